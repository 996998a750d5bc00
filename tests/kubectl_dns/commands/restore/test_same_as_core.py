"""The rules that `kubectl dns restore` repeats give the same answers as core's."""

from random import Random
from types import SimpleNamespace

import pytest

from core_controller.zoneunit.plan.ownership.conflicts import ItemOwner
from core_controller.zoneunit.plan.ownership.quota_previews import _needs_comparison
from kubectl_dns.objects.ledgers import Ledger
from kubectl_dns.objects.models import RecordSet, Zone, ZoneUnit
from kubectl_dns.shared.takeovers import over_quota
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.contract.record_sets import ZonePairRules
from libdnsapi.rules.ownership.owners import conflict
from libdnsapi.rules.ownership.unmanaged_filter import build_filter
from tests.apiserver.manifests import changed
from tests.kubectl_dns.commands.restore.ledgers import unit
from tests.kubectl_dns.memory_cluster import PUBLIC, claim

NAMES = ("www", "api")
TYPES = ("A", "AAAA", "CNAME", "TXT")


def choose_item(chance: Random, namespace: str, identifiers: tuple[str | None, ...]) -> RecordSetItem:
    return RecordSetItem(
        record_set_namespace=namespace,
        record_set_name=f"x{chance.getrandbits(32)}",
        name=chance.choice(NAMES),
        type=chance.choice(TYPES),
        set_identifier=chance.choice(identifiers),
    )


def as_claim(item: RecordSetItem) -> RecordSet:
    spec = {"spec__name": item.name, "spec__type": item.type.value, "spec__setIdentifier": item.set_identifier}
    return RecordSet.read(changed(claim(item.record_set_name), **spec))


def make_ledger(items: list[RecordSetItem], stored_filter: str = "") -> Ledger:
    documents = [item.to_json() for item in items]
    status = {"zone": {"unmanagedFilter": stored_filter}}
    return Ledger(ZoneUnit.read(changed(unit(), spec__recordSets=documents, status=status)), ())


@pytest.mark.parametrize("seed", range(4))
def test_an_item_stands_for_a_refused_record_set_if_core_finds_them_in_conflict(seed: int) -> None:
    chance = Random(seed)  # noqa: S311 — repeatable, and no secret
    for _ in range(50):
        items = [choose_item(chance, chance.choice(("other", "team-a")), (None, "blue")) for _ in range(3)]
        refused = choose_item(chance, "team-a", (None, "blue", "green"))
        owners = [ItemOwner(item) for item in items if item.name == refused.name]

        is_outside = bool(over_quota._list_outside(make_ledger(items), [as_claim(refused)]))

        assert is_outside == (conflict(ItemOwner(refused), owners, ZonePairRules(None, None)) is None)


@pytest.mark.parametrize("seed", range(4))
def test_the_command_waits_for_exactly_those_refused_record_sets_that_core_compares(seed: int) -> None:
    chance = Random(seed)  # noqa: S311 — repeatable, and no secret
    zone = Zone.read(PUBLIC)
    for _ in range(50):
        unmanaged = [choose_item(chance, "other", (None, "blue")) for _ in range(chance.randrange(4))]
        keys = [(item.name, item.type.value, item.set_identifier or "") for item in unmanaged]
        ledger = make_ledger([], build_filter("unit", keys))
        refused = choose_item(chance, "team-a", (None, "blue", "green"))
        name = SimpleNamespace(snapshot=SimpleNamespace(zone=zone, unit=ledger.unit), owners=[])

        is_compared = _needs_comparison(name, SimpleNamespace(claim=as_claim(refused), placed=()), refused)

        assert over_quota._may_have_record(ledger, as_claim(refused)) == is_compared
