import pytest
from grimp import ImportGraph

from tools.private_modules import PrivateModules


@pytest.mark.parametrize(
    ("importer", "imported", "kept"),
    [
        ("lib.dns.names", "lib.dns._labels", True),
        ("lib.dns", "lib.dns._labels", True),
        ("lib.dns.records.a", "lib.dns._labels", True),
        ("service", "lib.dns.__main__", True),
        ("service", "_thread", True),
        ("service", "lib.dns._labels", False),
        ("lib.dnssec", "lib.dns._labels", False),
        ("lib.dns.names", "lib.dns.records._generic", False),
        ("service", "lib._zone.plan", False),
        ("lib.dns", "lib._zone._plan", False),
    ],
)
def test_only_an_import_from_another_package_breaks_the_contract(importer: str, imported: str, kept: bool) -> None:
    graph = ImportGraph()
    graph.add_import(importer=importer, imported=imported)

    check = PrivateModules("product", {}, {}).check(graph, verbose=False)

    assert check.kept is kept
    assert check.metadata["imports"] == ([] if kept else [f"{importer} -> {imported}"])
