"""Every order of adding and removing the field, switching, dying, returning, and losing the record or a Zone.

Afterwards the clusters must leave each other's records alone, and somebody must publish or fail.
"""

from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import timedelta
from itertools import product

import pytest

from libdnsapi.testing.items import a
from tests.libdnsapi.engine.zone.active_passive.clusters import BLUE, EDITED, GREEN, MAIL, RECORD, Cluster, Site

ADDRESSES = {"blue": BLUE, "green": GREEN, "red": EDITED}
COMPARISON = timedelta(seconds=700)
EVENTS = (
    "toggle blue",
    "toggle green",
    "activate blue",
    "activate green",
    "activate red",
    "crash blue",
    "renew green",
    "lose record",
    "add name",
)
IN_CI = ("toggle blue", "activate green")


@dataclass
class Fleet:
    """Blue published first. `order` says which cluster notices a change first."""

    site: Site
    order: tuple[str, ...]
    clusters: dict[str, Cluster] = field(default_factory=dict)
    dead: set[str] = field(default_factory=set)
    names: list[str] = field(default_factory=lambda: ["www"])

    @property
    def living(self) -> list[Cluster]:
        return [self.clusters[name] for name in self.order if name in self.clusters.keys() - self.dead]

    def list_items(self, name: str) -> list[dict]:
        return [MAIL, *(a(host, ADDRESSES[name]) for host in self.names)]

    async def work(self, seconds: float) -> None:
        for cluster in self.living:
            await cluster.work(seconds)

    async def compare(self) -> None:
        """Let the time pass until each cluster compares the zone."""
        self.site.clock.jump(COMPARISON)
        await self.work(10)

    async def apply(self, event: str) -> None:
        """An event that cannot happen now does nothing."""
        verb, name = event.split()
        match verb:
            case "toggle" if name not in self.dead:
                cluster = self.clusters[name]
                await (cluster.leave() if has_field(cluster) else cluster.join())
            case "activate" if name not in self.dead:
                await self.activate(name)
            case "crash":
                self.dead ^= {name}
                self.clusters[name].start()
            case "renew":
                uid = f"{self.clusters[name].unit.metadata.uid}-again"
                self.clusters[name] = await self.site.add(uid, *self.list_items(name), cluster_name=name)
            case "lose" if await self.site.active():
                await self.site.remove(RECORD, "TXT")
            case "add":
                self.names.append(f"new-{len(self.names)}")
                for name in self.clusters.keys() - self.dead:
                    await self.clusters[name].set_items(*self.list_items(name))
        await self.work(40)

    async def activate(self, name: str) -> None:
        if name not in self.clusters:
            self.clusters[name] = await self.site.add(name, *self.list_items(name))
        cluster = self.clusters[name]
        await cluster.compare()
        if cluster.status is not None and cluster.status.token:
            await cluster.activate()


def has_field(cluster: Cluster) -> bool:
    return cluster.unit.spec.zone.active_passive is not None


async def find_faults(events: tuple[str, ...], order: tuple[str, ...], *, blue_has_field: bool) -> list[str]:
    site = Site()
    fleet = Fleet(site, order)
    for name, group in (("blue", "prod" if blue_has_field else ""), ("green", "prod")):
        fleet.clusters[name] = await site.add(name, *fleet.list_items(name), group=group)
    for event in events:
        await fleet.apply(event)
    fleet.dead.clear()  # a dead active cluster is a limit that the manual states
    await fleet.compare()
    await fleet.compare()

    for cluster in fleet.living:
        cluster.calls.log.clear()
    await fleet.compare()
    faults = []
    # With neither the field nor the record, nothing tells two clusters of each other.
    is_coordinated = bool(await site.active()) or any(map(has_field, fleet.living))
    if is_coordinated and any(cluster.calls.writes for cluster in fleet.living):
        faults.append("the clusters keep writing")
    publishers = [cluster for cluster in fleet.living if cluster.status is None or cluster.status.role == "Active"]
    if not publishers and all(cluster.zone_condition() == "True Programmed" for cluster in fleet.living):
        faults.append("nobody publishes, and no Zone fails")
    if sum(map(has_field, publishers)) > 1:
        faults.append("two clusters are active")
    if not (await site.values("www") and await site.values("@", "MX")):
        faults.append("a record is lost")
    return faults


def list_cases() -> Iterator:
    """Each case has all orders that begin with its event."""
    for length, first in product((2, 3), EVENTS):
        is_in_ci = length == 2 and first in IN_CI
        yield pytest.param(first, length, marks=[] if is_in_ci else [pytest.mark.repetition])


@pytest.mark.slow
@pytest.mark.parametrize(("first", "length"), list(list_cases()))
async def test_no_order_ends_in_a_fight_or_in_silence(first: str, length: int) -> None:
    orders = (("blue", "green", "red"), ("red", "green", "blue"))
    found = {}
    for rest, order, blue_has_field in product(product(EVENTS, repeat=length - 1), orders, (True, False)):
        if faults := await find_faults((first, *rest), order, blue_has_field=blue_has_field):
            found[first, *rest, order[0], blue_has_field] = faults
    assert found == {}
