"""`dnsapi-route53`, or `python -m route53_controller`, runs the controllers."""

import sys

from libdnsapi.runtime.imports import imports

with imports(extra="route53", without=["rich", "httpx", "httpx2", "OpenSSL"], descriptions=False):
    from route53_controller.main import main


def run() -> int:
    """Run the controllers and return the exit status."""
    return main(sys.argv[1:])


if __name__ == "__main__":
    sys.exit(run())
