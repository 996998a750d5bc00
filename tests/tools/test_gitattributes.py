"""`.gitattributes` marks the generated files, so that a review shows only what people wrote."""

import runpy
import shutil
import subprocess
import sys
from collections.abc import Iterable
from pathlib import Path
from unittest import mock

import pytest

from tools.generated import ROOT

pytestmark = pytest.mark.needs("git")

NO_WHOLE_FILES = {"__init__", "generated"}
NO_WHOLE_FILES |= {"address", "dnssec_states", "lifecycle", "provider_lists", "trust", "versions"}
"""Modules that mention `--check` and own no file. Those of the second line write parts of hand-written files."""


@pytest.fixture(scope="module")
def generated() -> set[str]:
    """The files that the generators write. The generators are found as the Makefile finds them."""
    found = set[str]()
    for module in sorted((ROOT / "tools").glob("*.py")):
        if module.stem in NO_WHOLE_FILES or "--check" not in module.read_text():
            continue
        with (
            mock.patch("tools.generated.write") as write,
            mock.patch.object(sys, "argv", [str(module)]),
            pytest.raises(SystemExit),
        ):
            runpy.run_path(str(module), run_name="__main__")
        found.update(str(path.relative_to(ROOT)) for path in write.call_args.args[0])
    return found


def marked(paths: Iterable[str], folder: Path) -> set[str]:
    """Return the paths that git takes for generated. It gets a new repository, because a source archive has none."""
    shutil.copy(ROOT / ".gitattributes", folder)
    subprocess.run(["git", "init", "--quiet"], cwd=folder, check=True)  # noqa: S607 — the user's git
    command = ["git", "check-attr", "--stdin", "linguist-generated"]
    done = subprocess.run(command, cwd=folder, input="\n".join(paths), capture_output=True, text=True, check=True)  # noqa: S603 — the user's git
    return {line.partition(": ")[0] for line in done.stdout.splitlines() if line.endswith(": set")}


def test_every_file_that_a_generator_writes_is_marked(generated: set[str], tmp_path: Path) -> None:
    assert "kubectl_dns/generated/helps.py" in generated
    assert sorted(generated - marked(generated, tmp_path)) == [], "add these to .gitattributes"


def test_no_hand_written_file_is_marked(generated: set[str], tmp_path: Path) -> None:
    folders = {ROOT / Path(path).parts[0] for path in generated}
    beside = {str(path.relative_to(ROOT)) for folder in folders for path in folder.rglob("*") if path.is_file()}

    assert sorted(marked(beside - generated, tmp_path)) == []
