"""`python -m e2e.toolchain.commands FOLDER NAME…` gets the commands that tests type into a shell.

Unless they are installed, it links them into FOLDER, which the Makefile puts at the end of the PATH.
"""

import shutil
import sys
from pathlib import Path

from e2e.toolchain.programs import BY_NAME
from e2e.toolchain.progress import ProgramError


def link(name: str, folder: Path) -> Path:
    """Return the installed command, or else a new link to a downloaded one. Raises ProgramError."""
    if installed := shutil.which(name):
        return Path(installed)
    program = BY_NAME[name].find()
    folder.mkdir(parents=True, exist_ok=True)
    (folder / name).unlink(missing_ok=True)  # its cache may have been deleted
    (folder / name).symlink_to(program)
    return folder / name


if __name__ == "__main__":
    try:
        for command in sys.argv[2:]:
            print(link(command, Path(sys.argv[1])))
    except ProgramError as error:
        sys.exit(f"error: {error}")
