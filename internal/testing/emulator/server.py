"""Starts moto, corrected where it differs from AWS in ways that hashicorp/aws or the tests notice.

Run it with the Python of moto's virtual environment. It takes the arguments of moto_server:

    python internal/testing/emulator/server.py -H 127.0.0.1 -p 5000
"""

import importlib
import sys
from pathlib import Path

from moto.server import main

if __name__ == "__main__":
    sys.dont_write_bytecode = True  # Keeps __pycache__ out of the source tree.
    for fix in sorted(Path(__file__).parent.glob("fix_*.py")):
        importlib.import_module(fix.stem)
    main(sys.argv[1:])
