"""Runs a command, and prints its exit status, seconds, CPU seconds and peak KiB. The command's output is dropped.

It is a program of its own, and imports little, because Linux counts the memory of a parent in the peak of its child.
"""

import os
import sys
import time


def main() -> None:
    """Run the command that the arguments name."""
    command = sys.argv[1:]
    silenced = [(os.POSIX_SPAWN_OPEN, 1, os.devnull, os.O_WRONLY, 0)]
    began = time.monotonic()
    _, status, usage = os.wait4(os.posix_spawnp(command[0], command, os.environ, file_actions=silenced), 0)
    seconds = time.monotonic() - began
    print(os.waitstatus_to_exitcode(status), seconds, usage.ru_utime + usage.ru_stime, usage.ru_maxrss)


if __name__ == "__main__":
    main()
