"""Corrections to one service each, which fix_services.py loads on demand. A file has the name of moto's backend."""
