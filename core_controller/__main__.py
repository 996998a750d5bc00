"""Entry point of `dnsapi-core` and `python -m core_controller`: runs the controllers, or the command `release`."""

import sys

from libdnsapi.runtime.imports import imports

ARGUMENTS = sys.argv[1:]

with imports(extra="core", without=["rich"], descriptions=False):
    if ARGUMENTS[:1] == ["release"]:
        from core_controller.release import main

        del ARGUMENTS[0]
    else:
        from core_controller.main import main


def run() -> int:
    """Run what the command line asks for and return the exit status."""
    return main(ARGUMENTS)


if __name__ == "__main__":
    sys.exit(run())
