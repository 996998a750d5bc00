"""What people do with clusters that are rebuilt, and with the receipts in their zones."""

import asyncio

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.engine.zone.model.active_passive_receipts import Page, hash_record, make_receipt, name_pages
from tests.simulation.active_passive.publications import Publication
from tests.simulation.active_passive.roles import is_page
from tests.simulation.active_passive.world import Cluster, JudgedZone, Site
from tests.simulation.actors import contents
from tests.simulation.actors.active_passive import GROUP, Roles
from tests.simulation.actors.faults import FaultyProvider, Machine
from tests.simulation.actors.owner import Owner
from tests.simulation.actors.stranger import Stranger
from tests.simulation.actors.tenants import Tenants
from tests.simulation.sources.judge import ZoneLog
from tests.simulation.world.calls import Calls
from tests.simulation.world.network import Accident, Network, Request, Route
from tests.simulation.world.plain import key_of
from tests.simulation.world.world import Stage

FORGER = "team-b"
LONGEST_REMOVAL = 3600
START = 0.001
"""Seconds in which a process begins its tasks. One that is killed sooner leaves coroutines that never ran."""


class ZoneOwner(Owner):
    """Applies the Zone from Git."""

    def apply(self, activation: str = "Automatic", *, own_names: str = "") -> None:
        """Create the Zone, or change its field. Without an activation, a new Zone has no `spec.activePassive`."""
        world = self._world
        field = {"activePassive": {"group": GROUP, "activation": activation}} if activation else {}
        if own_names:
            field["activePassive"]["ownNames"] = own_names
        self.create_zone(**field)
        world.patch(ZONES, world.key, {"spec": field})
        world.annotate(ZONES, world.key, "list-unmanaged", "true")

    def remove_replaced_zone(self) -> None:
        """Delete the Zone and its RecordSets, if another cluster publishes it. Wait until all is gone."""
        site = self._world
        if site.judge.active in (None, site.ledger) or not site.ledger.zone:
            return
        for key in site.keys(RECORD_SETS):
            site.delete(RECORD_SETS, key)
        self.delete_zone()
        for _ in range(LONGEST_REMOVAL):
            if not (site.keys(ZONES) or site.keys(ZONE_UNITS)):
                site.expect_new_ledger()
                return
            site.wait(1)
        site.judge.broken("It ends", f"{site.ledger} is not deleted")

    def restore(self) -> None:
        """Confirm all takeovers, as with `kubectl dns take-over`."""
        self.list_takeovers(other_types=True)
        self.confirm_takeovers()

    def activate(self, *, takes_over: bool = True) -> None:
        """Confirm an activation. Without `takes_over`, say no to each record."""
        world = self._world
        status = (world.api.read(ZONES, world.key) or {}).get("status", {}).get("activePassive", {})
        if token := status.get("token"):
            tokens = [token, *self.list_takeovers()] if takes_over else [token]
            world.annotate(ZONES, world.key, "confirm-adoptions", ",".join(tokens))


class SlowProvider(FaultyProvider):
    """It can also keep one zone behind the others of its cluster."""

    def __init__(self, site: Site) -> None:
        super().__init__(site)
        self._site = site

    def hang(self, seconds: float) -> None:
        """Have this cluster's calls for this zone wait."""
        self._site.hangs_until = self._site.clock.monotonic() + seconds
        # A pass that waits for a call sees no change of its ledger meanwhile.
        self._network.stalls["engine"].append((self._site.clock.monotonic(), self._site.hangs_until))
        self._network.out_of_order(seconds)


class Forger:
    """Knows how the engine makes a receipt. The judge does not."""

    def __init__(self, site: Site, tenants: Tenants) -> None:
        self._site, self._tenants = site, tenants

    def forge_page(self, name: str, *, number: int = 0) -> None:
        """Publish a page with a RecordSet. It says that the forger's namespace owned the A record of this name."""
        site, key = self._site, contents.key(name, "A")
        found = site.judge.content(key)
        if not found or site.ledger.activation:
            return
        # Its own read meets none of the cluster's faults.
        network = Network(site.clock, site.network.counts)
        site.zone.logs[network] = ZoneLog(lambda _: None)
        service = site.provider.serve([Calls(site.zone, network)], site.provider.dialect)()
        listed = site.clock.loop.run_until_complete(service.page(site.zone.id)).record_sets
        for record_set in listed:
            if key_of(record_set) == key:
                record_hash = hash_record(site.zone.id, record_set.key, site.provider.dialect.digest(record_set))
                text = Page(own=frozenset([make_receipt(record_hash, FORGER)])).spell("0" * 16)
                spec = self._tenants.spec(f"{name_pages(GROUP)}{number}", "TXT", contents.body("TXT", 60, [text]))
                self._tenants.put(ObjectKey(FORGER, "page"), spec)
                now = site.zone.now
                site.judge.publications.all.append(Publication(key, FORGER, found, None, now, ended_at=now))

    def damage_page(self, action: str) -> None:
        """Somebody at the provider deletes the first page, or writes a text of no known form."""
        for key in sorted(filter(is_page, (record.key for record in self._site.zone.records.values())))[:1]:
            Stranger(self._site).write(action, key.name.partition(".")[0], "TXT")


class Actors:
    """Those of one zone in one cluster."""

    def __init__(self, site: Site) -> None:
        self.world = site
        self.tenants, self.owner, self.stranger = Tenants(site), ZoneOwner(site), Stranger(site)
        self.provider, self.machine = SlowProvider(site), Machine(site)
        self.roles, self.forger = Roles(site, self.owner), Forger(site, self.tenants)


class Clusters:
    """The operator. The other actors work in the cluster and zone that were built or chosen last."""

    def __init__(self, stage: Stage, zones: dict[str, JudgedZone], *, protected: bool, apart: bool) -> None:
        self._stage, self._zones, self._is_protected, self._is_apart = stage, zones, protected, apart
        self.all: list[Cluster] = []
        self._actors: dict[tuple[int, str], Actors] = {}
        self.number, self._ending = 0, "com"

    @property
    def actors(self) -> Actors:
        return self._actors[self.number, self._ending]

    @property
    def _current(self) -> Cluster:
        return self.all[self.number - 1]

    def build(self, name: str = "lab") -> None:
        """Install dnsapi in an empty cluster. They are numbered from 1."""
        self.number, self._ending = len(self.all) + 1, "com"
        self.all.append(Cluster(self._stage, self.number, name, self._zones, apart=self._is_apart))
        for ending, site in self._current.sites.items():
            self._actors[self.number, ending] = actors = Actors(site)
            if self._is_protected:
                actors.owner.protect("1m")
        self._stage.counts["clusters"] += 1
        self._stage.wait(START)

    def use(self, number: int = 0, zone: str = "com") -> None:
        """Without a number, stay in the cluster."""
        self.number, self._ending = min(number or self.number, len(self.all)), zone

    def lose(self) -> None:
        self._current.stop()

    def lose_at(self, route: Route, *, after: bool, skip: int = 0) -> None:
        """Lose the cluster in one of its requests. If it makes none for two minutes, lose it then."""
        cluster = self._current

        async def happen(_: Request) -> None:
            cluster.stop()
            await asyncio.Future()

        accident = Accident(route, skip, after, happen)
        cluster.network.accidents.append(accident)
        for _ in range(120):
            if not cluster.is_lost:
                self._stage.wait(1)
        if accident in cluster.network.accidents:
            cluster.network.accidents.remove(accident)
        cluster.stop()

    def bring_back(self) -> None:
        self._stage.counts["returns"] += self._current.is_lost
        self._current.start()
        self._stage.wait(START)

    def load_backup(self, *, with_status: bool = True) -> None:
        """Give the new cluster the ledgers of the one before it, as a backup tool does."""
        if self.number == 1 or self._current.ledgers:
            return
        old, new = self.all[self.number - 2], self._current
        # Nothing shows that a ledger is from a backup if no controller has served it, or it is empty and has no status.
        if not all("status" in old.api.read(ZONE_UNITS, key) for key in old.api.keys(ZONE_UNITS)):
            return
        for kind in (ZONE_UNITS, ZONE_UNIT_SLICES):
            for key in old.api.keys(kind):
                new.api.seed(kind, _copy_from_backup(old.api.read(kind, key), with_status=with_status))
        for site in new.sites.values():
            site.ledger.is_from_backup |= any(site.ledger.list_items())


def _copy_from_backup(document: JsonObject, *, with_status: bool) -> JsonObject:
    """Keep what Velero keeps of the metadata."""
    kept = ("namespace", "name", "labels", "annotations", "finalizers")
    copy = document | {"metadata": {name: value for name, value in document["metadata"].items() if name in kept}}
    if not with_status:
        copy.pop("status", None)
    return copy
