"""What is said of a build that takes long."""

import os
from pathlib import Path

import pytest

from e2e.toolchain import gowork
from e2e.toolchain.gowork import Work, minutes, work


@pytest.mark.parametrize(
    ("seconds", "said"),
    [(0, "less than a minute"), (50, "about a minute"), (100, "about 2 min"), (540, "about 9 min")],
)
def test_a_duration_is_said_in_minutes(seconds: float, said: str) -> None:
    assert minutes(seconds) == said


def test_only_packages_that_are_not_compiled_yet_count(tmp_path: Path) -> None:
    (tmp_path / "a.go").write_text("x" * 30)
    listed = f"go: downloading one v1.0.0\\none/a\\t{tmp_path}\\ta.go\\n\\n"
    go = tmp_path / "go"
    go.write_text(f"#!/bin/sh\nprintf '{listed}'\n")
    go.chmod(0o755)

    assert work("tool", str(go), ["."], tmp_path, dict(os.environ), tmp_path / "log") == Work(
        {"one/a": gowork.PACKAGE_BYTES + 30}
    )


def test_what_is_left_is_an_estimate_first_and_the_builds_own_pace_then(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(gowork, "BYTES_A_SECOND", 1000 / (os.cpu_count() or 1))
    task, log = Work({"small": 10_000, "large": 590_000}), tmp_path / "log"
    log.write_text("small\n")
    assert task.told(log, 60) == "2% compiled, about 9 min left"
    log.write_text("small\nlarge\n")
    assert task.told(log, 60) == "100% compiled, less than a minute left"
