"""The table of an item's life cycle agrees with the planner."""

import ast
from collections.abc import Iterator

import pytest
from pydantic.alias_generators import to_camel

from core_controller.zoneunit.snapshot import UnitSnapshot
from libdnsapi.api.dns.bodies import CONTENT_FIELDS
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.ledger.lifecycle import TRANSITIONS, state_of
from libdnsapi.ledger.transitions import StateFields
from tests.core_controller.zoneunit.situations import WWW, after, item_after
from tools.generated import ROOT

WAYS = {
    (None, "Active"): "live",
    (None, "Delayed"): "live, deleted protected, recreated protected",
    ("Active", None): "live, retained",
    ("Active", "Suspended"): "live, forbidden",
    ("Active", "Restored"): "live, restore",
    ("Active", "Orphaned"): "live, missing",
    ("Active", "Kept"): "live, namespace-ends",
    ("Active", "Reserved"): "live, deleted protected keep-records",
    ("Active", "Delayed"): "live, deleted protected",
    ("Active", "Deleting"): "live, deleted",
    ("Suspended", None): "live, forbidden, retained",
    ("Suspended", "Active"): "live, forbidden, live",
    ("Suspended", "Restored"): "live, forbidden, restore",
    ("Suspended", "Orphaned"): "live, forbidden, missing",
    ("Suspended", "Kept"): "live, forbidden, namespace-ends",
    ("Suspended", "Reserved"): "live, forbidden, deleted protected keep-records",
    ("Suspended", "Delayed"): "live, forbidden, deleted protected",
    ("Suspended", "Deleting"): "live, forbidden, deleted",
    ("Restored", None): "live, restore, retained",
    ("Restored", "Active"): "live, restore, edited",
    ("Restored", "Suspended"): "live, restore, finish-restore",
    ("Restored", "Orphaned"): "live, restore, missing",
    ("Restored", "Kept"): "live, restore, namespace-ends",
    ("Restored", "Delayed"): "live, restore, deleted protected",
    ("Restored", "Deleting"): "live, restore, deleted",
    ("Revoked", None): "live, deleted, misspelt, retained",
    ("Revoked", "Active"): "live, deleted, misspelt, live",
    ("Revoked", "Restored"): "live, deleted, misspelt, restore",
    ("Revoked", "Orphaned"): "live, deleted, misspelt, missing",
    ("Revoked", "Kept"): "live, deleted, misspelt, namespace-ends",
    ("Revoked", "Reserved"): "live, deleted, misspelt, deleted protected keep-records",
    ("Revoked", "Delayed"): "live, deleted, misspelt, deleted protected",
    ("Revoked", "Deleting"): "live, deleted, misspelt, deleted",
    ("Orphaned", None): "live, missing, finish-restore",
    ("Orphaned", "Active"): "live, missing, live",
    ("Orphaned", "Suspended"): "live, missing, forbidden",
    ("Orphaned", "Restored"): "live, restore, missing, live",
    ("Orphaned", "Revoked"): "live, deleted, misspelt, missing, forbidden",
    ("Orphaned", "Kept"): "live, missing, namespace-ends",
    ("Orphaned", "Reserved"): "live, missing, deleted protected keep-records",
    ("Orphaned", "Delayed"): "live, missing, deleted protected",
    ("Orphaned", "Deleting"): "live, missing, deleted",
    ("Kept", None): "live, namespace-ends, retained",
    ("Kept", "Active"): "live, namespace-ends, live",
    ("Kept", "Restored"): "live, restore, namespace-ends, live",
    ("Kept", "Reserved"): "live, namespace-ends, deleted protected keep-records",
    ("Kept", "Delayed"): "live, namespace-ends, deleted protected",
    ("Kept", "Deleting"): "live, namespace-ends, deleted",
    ("Reserved", None): "live, missing, deleted protected keep-records, finish-restore",
    ("Reserved", "Active"): "live, deleted protected keep-records, live",
    ("Reserved", "Restored"): "live, deleted protected keep-records, restore, live",
    ("Reserved", "Delayed"): "live, deleted protected keep-records, missing protected successor",
    ("Reserved", "Deleting"): "live, deleted protected keep-records, ledger-ends",
    ("Delayed", None): "live, deleted protected, missing keep-records zone-ends",
    ("Delayed", "Active"): "live, deleted protected, live",
    ("Delayed", "Suspended"): "live, deleted protected, misspelt",
    ("Delayed", "Restored"): "live, restore, deleted protected, misspelt",
    ("Delayed", "Revoked"): "live, deleted, misspelt, deleted protected, misspelt",
    ("Delayed", "Reserved"): "live, deleted protected, missing protected keep-records",
    ("Delayed", "Deleting"): "live, deleted protected, missing protected later",
    ("Deleting", None): "live, deleted, missing completed",
    ("Deleting", "Revoked"): "live, deleted, misspelt",
    ("Deleting", "Orphaned"): "live, missing, deleted, misspelt",
    ("Deleting", "Kept"): "live, namespace-ends, deleted, misspelt",
    ("Deleting", "Delayed"): "live, deleted protected, missing protected later, live",
}
"""For each transition, the situations that an item goes through. The last one causes it."""


def test_each_transition_of_the_table_has_a_way() -> None:
    assert WAYS.keys() == TRANSITIONS


@pytest.mark.slow
@pytest.mark.parametrize(("source", "target"), WAYS)
async def test_an_item_takes_each_transition(base: UnitSnapshot, source: str | None, target: str | None) -> None:
    earlier, _, last = WAYS[source, target].rpartition(", ")
    old = item_after(base, earlier)
    items = after(base, old, last)
    if copy := next((one for one in items.values() if one.moved_from), None):
        old = None
    new = copy or items.get(WWW)
    assert (old and state_of(old), new and state_of(new)) == (source, target)


def test_an_item_has_sixteen_state_fields() -> None:
    owner = {"record_set_namespace", "record_set_name", "record_set_uid", "observed_generation"}
    identity = owner | {"name", "type", "set_identifier"}
    identity |= {"disposable", "quotas", "over_quota", "undecided"}  # how quotas count it; no state follows from these
    assert RecordSetItem.model_fields.keys() - identity - {*CONTENT_FIELDS} == StateFields.__annotations__.keys()
    assert len(StateFields.__annotations__) == 16


def names_set_in(source: str) -> Iterator[object]:
    for node in ast.walk(ast.parse(source)):
        match node:
            case ast.Dict(keys=keys) | ast.Call(ast.Attribute(attr="fromkeys"), [ast.Tuple(keys), *_]):
                yield from (key.value for key in keys if isinstance(key, ast.Constant))
            case ast.Subscript(slice=ast.Constant(name), ctx=ast.Store()) | ast.keyword(name):
                yield name


def test_no_writer_of_ledgers_sets_a_state_field_itself() -> None:
    fields = {*StateFields.__annotations__, *map(to_camel, StateFields.__annotations__)}
    folders = ("core_controller", "libdnsapi/ledger", "kubectl_dns/commands/restore", "kubectl_dns/shared/takeovers")
    files = [file for folder in folders for file in (ROOT / folder).rglob("*.py")]
    setters = [file for file in files if fields & set(names_set_in(file.read_text()))]
    assert setters == [ROOT / "libdnsapi/ledger/transitions.py"]
