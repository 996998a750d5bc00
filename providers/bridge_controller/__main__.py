"""`dnsapi-bridge`, or `python -m bridge_controller`, runs the controllers."""

import sys

from libdnsapi.runtime.imports import imports

with imports(extra="bridge", without=["rich"], descriptions=False):
    from bridge_controller.main import main


def run() -> int:
    """Run the controllers and return the exit status."""
    return main(sys.argv[1:])


if __name__ == "__main__":
    sys.exit(run())
