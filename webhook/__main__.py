"""`dnsapi-webhook`, or `python -m webhook`."""

import sys

from libdnsapi.runtime.imports import imports

with imports(extra="webhook", without=["rich"], descriptions=False):
    from webhook.main import main


def run() -> int:
    """Serve and return the exit status."""
    return main(sys.argv[1:])


if __name__ == "__main__":
    sys.exit(run())
