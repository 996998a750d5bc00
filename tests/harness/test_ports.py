"""Stacks that run side by side never get each other's ports."""

import subprocess
import sys

from e2e.toolchain.ports import free_ports, is_free


def test_a_port_that_is_not_in_use_yet_is_not_given_to_another_process() -> None:
    mine = free_ports(200)
    code = "from e2e.toolchain.ports import free_ports; print(*free_ports(200))"
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True)  # noqa: S603 — this very Python

    assert len({*mine, *map(int, done.stdout.split())}) == 400
    assert is_free(mine[0])
