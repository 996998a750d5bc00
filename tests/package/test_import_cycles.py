"""No product module imports itself through others. Imports in functions and for the type checker count too."""

from collections.abc import Iterator
from graphlib import CycleError, TopologicalSorter
from pathlib import Path

import grimp
import pytest

from tests.package.project import PROJECT


def needed(graph: grimp.ImportGraph, module: str) -> Iterator[str]:
    """Yield a module's imports, and the packages whose `__init__` they run. Its own packages have started already."""
    for imported in graph.find_modules_directly_imported_by(module):
        yield imported
        package = imported
        while (package := package.rpartition(".")[0]) and not f"{module}.".startswith(f"{package}."):
            yield package


def cycle_in(*packages: str) -> list[str]:
    """Return one cycle, in which each module imports the next, or an empty list."""
    graph = grimp.build_graph(*packages, exclude_type_checking_imports=False, cache_dir=None)
    try:
        TopologicalSorter({module: sorted(needed(graph, module)) for module in sorted(graph.modules)}).prepare()
    except CycleError as error:
        return error.args[1][::-1]
    return []


@pytest.mark.slow
def test_the_product_has_no_import_cycle() -> None:
    cycle = cycle_in(*PROJECT["tool"]["importlinter"]["root_packages"])

    assert not cycle, " imports ".join(cycle)


@pytest.mark.parametrize(
    ("file", "text"),
    [
        ("b.py", "import sample.a"),
        ("b.py", "if TYPE_CHECKING:\n    import sample.a"),
        ("b.py", "def late():\n    import sample.a"),
        ("__init__.py", "import sample.a"),
    ],
)
def test_each_kind_of_cycle_is_found(file: str, text: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    root = tmp_path / "sample"
    (root / "inner").mkdir(parents=True)
    for name in ("__init__.py", "inner/__init__.py", "inner/b.py"):
        (root / name).touch()
    (root / "a.py").write_text("import sample.inner.b")
    monkeypatch.syspath_prepend(tmp_path)
    assert cycle_in("sample") == []

    (root / "inner" / file).write_text(text)

    assert "sample.a" in cycle_in("sample")
