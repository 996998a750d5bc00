"""`dnsapi-azure`, or `python -m azure_controller`, runs the controllers."""

import sys

from libdnsapi.runtime.imports import imports

# requests would load chardet at the start, only because it is installed.
with imports(extra="azure", without=["rich", "chardet"], descriptions=False):
    from azure_controller.main import main


def run() -> int:
    """Run the controllers and return the exit status."""
    return main(sys.argv[1:])


if __name__ == "__main__":
    sys.exit(run())
