"""`python -m e2e.foreign` has the definitions of other projects' kinds ready before a test needs them."""

import sys

from e2e.toolchain import externaldns, gateway, istio
from e2e.toolchain.gomodule import ModuleMissingError


def fetch_definitions() -> None:
    """Download the kinds of other projects, because tests reach no other host. Raises ModuleMissingError."""
    gateway.definition_files()
    istio.definitions()
    externaldns.definitions()
    externaldns.find_source()


def main() -> int:
    """Fetch what is missing; exit code 1 with the reason where it cannot be had."""
    try:
        fetch_definitions()
    except ModuleMissingError as error:
        print(f"error: {error}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
