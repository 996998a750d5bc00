"""ARCHITECTURE.md and the pages of internals name only files and functions that exist."""

import ast
import re
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.docs.pages import ROOT

ARCHITECTURE = ROOT / "ARCHITECTURE.md"
INTERNALS = [ROOT / "docs" / "develop" / name for name in ("records.md", "features.md")]
every_page = pytest.mark.parametrize("page", [ARCHITECTURE, *INTERNALS], ids=lambda page: page.name)

PATH = re.compile(r"`([\w*]+(?:/[\w.*-]*)+|\w+\.py)`")
NAME_IN_FILE = re.compile(r"`([\w.]+)`\s+in\s+`([\w/]+\.py)`")
SUBJECT = re.compile(r"^## (.+)$", re.MULTILINE)
DRAWN_TREE = re.compile(r"^    \S+/\n(?:        .*\n)+", re.MULTILINE)


def list_definitions(body: list[ast.stmt]) -> Iterator[str]:
    """Yield the names that a module defines, and the members of its classes as `Class.member`."""
    for node in body:
        match node:
            case ast.ClassDef(name=name):
                yield name
                yield from (f"{name}.{member}" for member in list_definitions(node.body))
            case ast.FunctionDef(name=name) | ast.AsyncFunctionDef(name=name):
                yield name
            case ast.Assign(targets=[ast.Name(id=name)]) | ast.AnnAssign(target=ast.Name(id=name)):
                yield name


def list_drawn_paths(tree: str) -> Iterator[Path]:
    """Yield the path of each line. A line lies in the folder above it that is indented one level less."""
    parts: list[str] = []
    for line in tree.splitlines():
        depth = (len(line) - len(line.lstrip())) // 4
        parts[depth - 1 :] = line.split()[:1]
        yield ROOT.joinpath(*parts)


@every_page
def test_each_path_begins_at_the_root_and_exists(page: Path) -> None:
    paths = PATH.findall(page.read_text())

    assert paths
    assert [path for path in paths if not any(ROOT.glob(path))] == []


@every_page
def test_each_function_is_in_the_file_that_the_page_gives(page: Path) -> None:
    named = NAME_IN_FILE.findall(page.read_text())
    missing = []
    for name, file in named:
        if name not in list_definitions(ast.parse((ROOT / file).read_text()).body):
            missing.append(f"{name} in {file}")

    assert named
    assert missing == []


def test_each_line_of_a_drawn_tree_exists() -> None:
    paths = [path for tree in DRAWN_TREE.findall(ARCHITECTURE.read_text()) for path in list_drawn_paths(tree)]

    assert ROOT / "libdnsapi/engine/zone/plan/planner.py" in paths
    assert [path for path in paths if not path.exists()] == []


@pytest.mark.parametrize("page", INTERNALS, ids=lambda page: page.name)
def test_each_feature_names_a_function_with_its_file(page: Path) -> None:
    _, *features = SUBJECT.split(page.read_text())
    texts = dict(zip(features[::2], features[1::2], strict=True))

    assert texts
    assert [heading for heading, text in texts.items() if not NAME_IN_FILE.search(text)] == []


@pytest.mark.parametrize("page", INTERNALS, ids=lambda page: page.name)
def test_the_architecture_page_links_to_each_feature(page: Path) -> None:
    linked = re.findall(rf"^\| \[(.+?)\]\(docs/develop/{page.name}#", ARCHITECTURE.read_text(), re.MULTILINE)

    assert linked == SUBJECT.findall(page.read_text())
