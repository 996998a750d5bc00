"""Built-in providers use the public library, so an outside provider can do what they do."""

import ast
from collections.abc import Iterator
from pathlib import Path

import pytest

from libdnsapi.api.provider_table import BUILT_IN, ProviderRow

ROOT = Path(__file__).parents[2]
EXCEPTIONS = {
    # `kubectl dns` shows Azure's aliases with the same text.
    "azure": {("dialect.py", "libdnsapi.api.providers.azure.resources.shown_alias")},
    # Route 53 has its own escapes. Others pass zone-file values to `ZoneFileDialect.spec_fields`.
    "route53": {
        ("specs.py", "libdnsapi.dns.rdata"),
        ("specs.py", "libdnsapi.engine.zone.model.spec_fields.plain_fields"),
    },
}


def imported(file: Path) -> Iterator[str]:
    for node in ast.walk(ast.parse(file.read_text())):
        if isinstance(node, ast.Import):
            yield from (one.name for one in node.names)
        elif isinstance(node, ast.ImportFrom):
            yield from (f"{node.module}.{one.name}" for one in node.names)


def is_private(name: str) -> bool:
    return name.startswith("libdnsapi.") and "._" in name.removesuffix(".__version__")


@pytest.mark.parametrize("row", BUILT_IN, ids=lambda row: row.name)
def test_a_provider_imports_no_private_name_except_its_own_models(row: ProviderRow) -> None:
    names = {(file.name, name) for file in (ROOT / row.folder).rglob("*.py") for name in imported(file)}
    own = f"libdnsapi.api.{row.name}."
    private = {(file, name) for file, name in names if is_private(name) and not name.startswith(own)}

    assert names
    assert private == EXCEPTIONS.get(row.name, set())
