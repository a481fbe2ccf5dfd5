"""Starts moto, corrected where it differs from AWS in ways that hashicorp/aws or the tests notice.

Run it with the Python of moto's virtual environment. It prints its URL. With -p 0 the system chooses a free port.

    python internal/testing/emulator/server.py -H 127.0.0.1 -p 5000
"""

import argparse
import importlib
import os
import sys
from pathlib import Path

from moto.moto_server.werkzeug_app import DomainDispatcherApplication, MotoRequestHandler, create_backend_app
from werkzeug.serving import make_server

if __name__ == "__main__":
    parser = argparse.ArgumentParser()
    parser.add_argument("-H", "--host", default="127.0.0.1")
    parser.add_argument("-p", "--port", type=int, default=5000)
    args = parser.parse_args()

    sys.dont_write_bytecode = True  # Keeps __pycache__ out of the source tree.
    for fix in sorted(Path(__file__).parent.glob("fix_*.py")):
        importlib.import_module(fix.stem)

    application = DomainDispatcherApplication(create_backend_app)
    server = make_server(args.host, args.port, application, threaded=True, request_handler=MotoRequestHandler)
    os.environ.setdefault("MOTO_PORT", str(server.port))
    print(f"http://{args.host}:{server.port}", flush=True)
    server.serve_forever()
