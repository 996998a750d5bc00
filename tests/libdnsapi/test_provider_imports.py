"""Built-in providers use only the library's face, so an outside provider can do what they do."""

import ast
from collections.abc import Iterator
from fnmatch import fnmatch
from pathlib import Path

import grimp
import pytest

from libdnsapi import provider
from libdnsapi.api.provider_table import BUILT_IN, ProviderRow
from tests.examples.provider import FILE as EXAMPLE
from tests.package.project import PROJECT

ROOT = Path(__file__).parents[2]
FACE = "libdnsapi.provider"
APART = ("libdnsapi.dns.presentation", "libdnsapi.runtime.imports")
CONTRACTS = {contract["name"]: contract for contract in PROJECT["tool"]["importlinter"]["contracts"]}
PURE_MODULES = CONTRACTS["Deciding code is pure"]["source_modules"]

each_provider = pytest.mark.parametrize("row", BUILT_IN, ids=lambda row: row.name)


def list_library_imports(file: Path) -> Iterator[str]:
    """Yield the full path of each name that a file imports from libdnsapi."""
    for node in ast.walk(ast.parse(file.read_text())):
        if isinstance(node, ast.Import):
            yield from (alias.name for alias in node.names if alias.name.startswith("libdnsapi"))
        elif isinstance(node, ast.ImportFrom) and node.module.startswith("libdnsapi"):
            yield from (f"{node.module}.{alias.name}" for alias in node.names)


def is_within(path: str, *packages: str) -> bool:
    return any(fnmatch(f"{path}.", f"{package}.*") for package in packages)


def test_the_example_imports_only_the_face() -> None:
    assert {path.rpartition(".")[0] for path in list_library_imports(EXAMPLE)} == {FACE}


@each_provider
def test_a_provider_imports_only_the_face_and_its_own_models(row: ProviderRow) -> None:
    paths = set()
    for file in (ROOT / row.folder).rglob("*.py"):
        paths.update(list_library_imports(file))
    own = f"libdnsapi.api.providers.{row.name}"

    assert paths
    assert [path for path in paths if not is_within(path, FACE, *APART, own)] == []


@each_provider
def test_the_pure_modules_of_a_provider_take_only_pure_names_from_the_face(row: ProviderRow) -> None:
    """The import contract cannot see through the face, which also has names that do I/O."""
    homes = {path.rpartition(".")[2]: path for path in list_library_imports(Path(provider.__file__))}
    folder = ROOT / row.folder
    graph = grimp.build_graph(row.package, cache_dir=None)
    reached = set()
    for module in graph.modules:
        if is_within(module, *PURE_MODULES):
            reached |= {module, *graph.find_upstream_modules(module)}

    taken = set()
    for module in reached:
        path = folder.parent.joinpath(*module.split("."))
        file = path / "__init__.py" if path.is_dir() else path.with_suffix(".py")
        taken |= {homes[name.rpartition(".")[2]] for name in list_library_imports(file) if is_within(name, FACE)}

    assert taken
    assert [home for home in taken if not is_within(home, *PURE_MODULES)] == []
