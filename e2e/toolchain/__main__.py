"""`python -m e2e.toolchain NAME…` gets programs before a test needs them, and prints their paths."""

import sys

from e2e.toolchain.programs import BY_NAME
from e2e.toolchain.progress import ProgramError

if __name__ == "__main__":
    try:
        for name in sys.argv[1:]:
            print(BY_NAME[name].find())
    except ProgramError as error:
        sys.exit(f"error: {error}")
