"""`python -m e2e.nameservers` has the DNS servers and dig ready before a test needs them, and prints where they are."""

import sys

from e2e.nameservers.programs import FOR_DNSSEC, PROGRAMS, find_dig, find_server
from e2e.toolchain.progress import ProgramError


def main() -> int:
    """Get what is missing; exit code 1 with the reasons where a server cannot be had."""
    try:
        for name in PROGRAMS | FOR_DNSSEC:
            print(find_server(name))
        print(find_dig())
    except ProgramError as error:
        print(f"error: {error}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
