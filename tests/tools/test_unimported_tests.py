import pytest
from grimp import ImportGraph

from tools.unimported_tests import UnimportedTests


@pytest.mark.parametrize(
    ("importer", "imported", "kept"),
    [
        ("tests.test_zones", "tests.zones", True),
        ("tests.test_zones", "tests.latest_zones", True),
        ("tests.test_zones", "tests.plan.test_records", False),
        ("benchmarks.zones", "e2e.test_zones", False),
    ],
)
def test_only_the_import_of_a_test_file_breaks_the_contract(importer: str, imported: str, kept: bool) -> None:
    graph = ImportGraph()
    graph.add_import(importer=importer, imported=imported)

    check = UnimportedTests("tests", {}, {}).check(graph, verbose=False)

    assert check.kept is kept
    assert check.metadata["imports"] == ([] if kept else [f"{importer} -> {imported}"])
