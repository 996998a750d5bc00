"""`python -m e2e.toolchain.promtool` prints the path of promtool; progress and its version go to standard error."""

import sys

from e2e.toolchain.progress import say_version
from e2e.toolchain.promtool import PromtoolMissingError, find_promtool


def main() -> int:
    """Print the path; exit code 1 with the reason where there is none."""
    try:
        program = find_promtool()
    except PromtoolMissingError as error:
        print(error, file=sys.stderr)
        return 1
    print(program)
    say_version(program)
    return 0


if __name__ == "__main__":
    sys.exit(main())
