"""`python -m e2e.toolchain.helm [--oldest]` prints the path of a helm; progress and version go to standard error."""

import sys

from e2e.toolchain.helm.binary import HelmMissingError, find_helm, find_oldest_helm
from e2e.toolchain.progress import say_version


def main() -> int:
    """Print the path; exit code 1 with the reasons where there is no helm."""
    try:
        program = find_oldest_helm() if "--oldest" in sys.argv else find_helm()
    except HelmMissingError as error:
        print(error, file=sys.stderr)
        return 1
    print(program)
    say_version(program, "version", "--short")
    return 0


if __name__ == "__main__":
    sys.exit(main())
