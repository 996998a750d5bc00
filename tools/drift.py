"""Compares generated files with what their generators would write: `python -m tools.drift MODULE…`.

All generators run in one process, because each spends most of its time on the same imports.
"""

import runpy
import sys
from pathlib import Path

from tools.generated import CHECK


def has_drifted(module: str) -> bool:
    """Run one generator, which prints each file that differs."""
    sys.argv[1:] = [CHECK]
    try:
        runpy.run_path(str(Path(*module.split(".")).with_suffix(".py")), run_name="__main__")
    except SystemExit as end:
        return bool(end.code)
    return False


if __name__ == "__main__":
    drifted = [module for module in sys.argv[1:] if has_drifted(module)]
    sys.exit(1 if drifted else 0)
