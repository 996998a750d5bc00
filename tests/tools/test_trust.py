"""Each annotation, label, finalizer, field and kind that the controllers know has a row in the table of trust."""

import ast
import re
from collections.abc import Iterator
from importlib import import_module
from pathlib import Path

import pytest

from libdnsapi.api.dns.annotations import KNOWN
from libdnsapi.api.dns.recordset import RecordSetSpec
from libdnsapi.api.provider_table import BUILT_IN
from libdnsapi.engine.names import ControllerNames
from libdnsapi.sources.objects import annotations as source_annotations
from tools.generated import ROOT
from tools.kinds import KINDS
from tools.trust_rows import EXTERNAL_DNS, TRUST_ROWS, Form

SERVICES = ("libdnsapi", "core_controller", "sources_controller", "route53_controller", "providers", "webhook")
QUALIFIED_NAME = re.compile(r"[a-z0-9-]+(\.[a-z0-9-]+)+/[a-z][a-z0-9.-]*")
NO_METADATA = re.compile(
    r".*/v\d\w*"  # API versions
    r"|.*/controller"  # names of controllers
    r"|appthrust\.io/.*"  # tags at the provider
    r"|kubectl\.kubernetes\.io/.*|kubernetes\.io/metadata\.name"  # dropped from caches; read in selectors' text
)
PROVIDER_PREFIXES = re.compile("|".join(re.escape(f"{row.group}/") for row in BUILT_IN))


def list_constants(file: Path) -> Iterator[str]:
    """Yield the module's text constants that have a slash. Only such a module is imported."""
    source = file.read_text()
    names = re.findall(r'^([A-Z][A-Z0-9_]*)\b[^=\n]*= f?"[^" \n]*/[^" \n]*"', source, re.MULTILINE)
    if names:
        folder = ROOT / "providers" if file.is_relative_to(ROOT / "providers") else ROOT
        module = import_module(".".join(file.relative_to(folder).with_suffix("").parts))
        yield from (getattr(module, name) for name in names)


def list_inline_names(file: Path) -> Iterator[str]:
    """Yield the names that a module looks up in labels or annotations without a constant."""
    for lookup in re.findall(r'(?:labels|annotations)(?:\.get\(|\[)("[^"]*/[^"]*")', file.read_text()):
        yield ast.literal_eval(lookup)


@pytest.fixture(scope="module")
def known_names() -> set[str]:
    found = set[str]()
    for service in SERVICES:
        for file in (ROOT / service).rglob("*.py"):
            if "testing" not in file.parts:
                found.update(list_constants(file), list_inline_names(file))
    names = {name for name in found if QUALIFIED_NAME.fullmatch(name) and not NO_METADATA.fullmatch(name)}
    for row in BUILT_IN:
        controller = ControllerNames(row.name, row.group, row.name)
        names |= {controller.unit_finalizer, controller.in_use_finalizer}
    names |= {EXTERNAL_DNS + name for name in source_annotations.KNOWN}
    names |= {name for name, _ in source_annotations.DUALSTACK}
    return {PROVIDER_PREFIXES.sub("PROVIDER/", name) for name in names | KNOWN.keys()}


@pytest.mark.slow
def test_the_rows_have_exactly_the_names_that_the_controllers_know(known_names: set[str]) -> None:
    listed = {name for row in TRUST_ROWS if row.form is not Form.FIELD for name in row.names}

    assert sorted(known_names - listed) == [], "add these to tools/trust_rows.py"
    assert sorted(listed - known_names) == []


def test_each_field_of_a_record_set_has_a_row() -> None:
    listed = {name for row in TRUST_ROWS if row.kinds == ("RecordSet",) for name in row.names}
    fields = {f"spec.{field.alias or name}" for name, field in RecordSetSpec.model_fields.items()}

    assert sorted(fields - listed) == []


def test_each_kind_has_a_row_for_its_fields() -> None:
    listed = {kind for row in TRUST_ROWS if row.form is Form.FIELD for kind in row.kinds}

    assert sorted({kind.resource.kind for kind in KINDS} - listed) == []
