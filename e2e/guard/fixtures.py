"""For a conftest.py: a test fails if it, or a process that it started, tried to reach another host."""

import atexit
import os
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

import pytest

from e2e.guard.sitecustomize import VARIABLE, install


def guard() -> None:
    """Guard this process, unless whoever started it has done so."""
    if os.environ.get(VARIABLE) and hasattr(sys.modules["socket"].getaddrinfo, "__wrapped__"):
        return
    folder = tempfile.TemporaryDirectory(prefix="dnsapi-guard-")
    atexit.register(folder.cleanup)
    install(os.environ.get(VARIABLE) or str(Path(folder.name) / "refused"))


@pytest.fixture
def plain_children(monkeypatch: pytest.MonkeyPatch) -> None:
    """Start children without the guard, for tests that count their imports."""
    monkeypatch.setenv(VARIABLE, "")


def _no_refusals() -> Iterator[None]:
    log = Path(os.environ.get(VARIABLE) or os.devnull)
    yield
    if log.exists() and (refused := log.read_text()):
        log.write_text("")
        pytest.fail("\n".join(dict.fromkeys(refused.splitlines())), pytrace=False)


only_loopback = pytest.fixture(autouse=True, name="only_loopback")(_no_refusals)
only_loopback_at_the_end = pytest.fixture(autouse=True, scope="session", name="only_loopback_at_the_end")(_no_refusals)
