"""`make` alone tells a newcomer which targets exist, and which matter most."""

import re
import subprocess

from tests.makefiles import TARGETS, TEXT
from tools.generated import ROOT


def listed() -> list[list[str]]:
    """Return the targets in each section of the help."""
    printed = subprocess.check_output(["make", "--no-print-directory"], cwd=ROOT, text=True)  # noqa: S607 — the user's make
    return [re.findall(r"^  make (\S+) +\S", section, re.MULTILINE) for section in printed.split("\n\n")]


def test_ten_everyday_targets_come_first() -> None:
    first = listed()[0]

    assert len(first) == 10
    assert {"demo", "quick", "test"} <= set(first)


def test_each_described_target_of_each_file_is_listed_once() -> None:
    described = re.findall(r"^([a-z0-9-]+):.*## ", TEXT, re.MULTILINE)

    assert sorted(target for section in listed() for target in section) == sorted(described)


def test_no_file_or_folder_can_stand_in_for_a_target() -> None:
    phony = " ".join(re.findall(r"^\.PHONY: (.*)", TEXT, re.MULTILINE))

    assert set(phony.split()) >= TARGETS
