"""A signed child Zone and its parent, both in two clusters that replace each other."""

from collections.abc import Iterator
from contextlib import contextmanager
from unittest.mock import patch

import pytest

from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES
from libdnsapi.api.meta import JsonObject, ResourceType
from tests.simulation.dnssec.actors import Child, Parent
from tests.simulation.dnssec.objects import PARENT, key
from tests.simulation.dnssec.provider import PLAIN
from tests.simulation.dnssec.simulation import DnssecSimulation
from tests.simulation.dnssec.world import SignedWorld
from tests.simulation.judge.objects import condition

CHILD = "blue"
FIELD = {"activePassive": {"group": "prod"}}


class Spare(SignedWorld):
    """The second cluster. The first one's judge sees its calls too."""

    def __init__(self, s: DnssecSimulation) -> None:
        provider = s.world.provider
        with (
            patch.object(provider, "add_zone", return_value=provider.zones[s.world.parent_id].zone),
            patch("tests.simulation.dnssec.world.ChainJudge", return_value=s.world.judge),
        ):
            super().__init__(s.time, provider, deletes_zones=True, interval=600)
        self.api._uids += 10**6
        self.parent, self.child = Parent(self, PARENT), Child(self, CHILD)

    def apply(self, resource: ResourceType, name: str, spec: JsonObject) -> None:
        super().apply(resource, name, spec | FIELD if resource == ZONES else spec)

    def activate(self, *zones: str) -> None:
        for zone in zones:
            tokens = [self.objects.zone(zone)["status"]["activePassive"]["token"]]
            for kind in (ZONE_UNITS, ZONE_UNIT_SLICES):
                for ledger in self.api.keys(kind):
                    entries = self.api.read(kind, ledger)["status"].get("recordSets", ())
                    tokens += [entry["adoptable"]["token"] for entry in entries if "adoptable" in entry]
            self.annotate(ZONES, key(zone), "confirm-adoptions", ",".join(tokens))
            self.wait(5)
            assert self.objects.zone(zone)["status"]["activePassive"]["role"] == "Active"


@contextmanager
def begin(state: str = "Signed", *, registry: bool = False) -> Iterator[tuple[DnssecSimulation, Spare]]:
    with DnssecSimulation(PLAIN, deletes_zones=True, registry=registry, zone_ttl=60, unseen_ttl=600) as s:
        s.end = s.world.judge.check  # the usual end expects the first cluster to publish
        if state == "Signed":
            s.secure()
        else:
            s.blue.create(state)
            s.parent.delegate()
            s.time.wait(30)
        for zone in (PARENT, CHILD):
            s.world.patch(ZONES, key(zone), {"spec": FIELD})
        spare = Spare(s)
        if not registry:
            spare.parent.create(protected=False)
        spare.child.create(state)
        spare.parent.delegate()
        spare.parent.follow()
        s.time.wait(70)
        yield s, spare


def read_delegation(s: DnssecSimulation) -> list[object]:
    return [(answer.values, answer.since) for answer in map(s.world.judge.caches.current, ("NS", "DS"))]


@pytest.mark.sample(1)
@pytest.mark.parametrize(
    "zones", [(CHILD,), (CHILD, PARENT), pytest.param((PARENT, CHILD), marks=pytest.mark.repetition)], ids="-".join
)
def test_the_old_cluster_deletes_its_child_zone_before_it_has_noticed_the_switch(zones: tuple[str, ...]) -> None:
    with begin() as (s, spare):
        before = read_delegation(s)
        spare.activate(*zones)
        assert s.objects.zone(CHILD)["status"]["activePassive"]["role"] == "Active"
        s.blue.delete()
        s.time.wait(120)
        assert (s.objects.zone(CHILD), read_delegation(s)) == ({}, before)
        assert (spare.objects.keys(CHILD).signs, set(spare.objects.status(CHILD)["ds"])) == (True, s.ds)
        said = condition(spare.objects.claim("ds")["status"], "Programmed")
        assert said["reason"] == ("Programmed" if PARENT in zones else "Passive")


def test_a_zone_is_not_deleted_while_another_cluster_publishes_its_delegation() -> None:
    with begin("Unsigned") as (s, spare):
        spare.activate(PARENT)
        s.parent.prune("ns")
        s.blue.delete()
        s.time.wait(120)
        assert spare.objects.keys(CHILD)
        assert "dns/parent still delegates" in condition(s.objects.zone(CHILD)["status"], "Programmed")["message"]
        spare.parent.prune("ns")
        s.time.wait(900)
        assert (s.objects.zone(CHILD), spare.objects.keys(CHILD)) == ({}, None)


def test_a_passive_cluster_leaves_the_start_of_signing_to_the_active_one() -> None:
    with begin("Unsigned") as (s, spare):
        spare.child.ask("Signed")
        s.time.wait(30)
        assert (spare.objects.cause(CHILD), s.objects.keys(CHILD).signs) == ("Role", False)
        s.blue.ask("Signed")
        s.time.wait(30)
        spare.activate(CHILD, PARENT)
        s.time.wait(1500)
        assert s.ds


def test_a_passive_cluster_asks_nobody_to_remove_the_ds_at_the_registrar() -> None:
    with begin(registry=True) as (s, spare):
        spare.child.ask("Unsigned")
        s.time.wait(30)
        assert spare.objects.cause(CHILD) == "Role"
        spare.activate(CHILD)
        assert (spare.objects.cause(CHILD), s.objects.keys(CHILD).signs) == ("Registrar", True)


def test_signing_outlives_a_ds_that_the_other_cluster_withdraws() -> None:
    with begin() as (s, spare):
        spare.activate(CHILD)
        spare.child.ask("Unsigned")
        s.time.wait(300)
        assert (spare.objects.cause(CHILD), bool(s.ds)) == ("ParentDS", True)
        s.blue.ask("Unsigned")
        s.time.wait(2400)
        assert (s.objects.keys(CHILD).signs, bool(s.ds)) == (False, False)
