"""What a story about rebuilt clusters is written with."""

from unittest.mock import patch

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.engine.zone.plan.active_passive import pages
from tests.simulation.active_passive import results
from tests.simulation.active_passive.actors import Clusters
from tests.simulation.active_passive.ledgers import is_programmed
from tests.simulation.active_passive.publications import SETTLED
from tests.simulation.active_passive.world import ENDINGS, Cluster, make_zone
from tests.simulation.judge.objects import COMPARISON, key_of
from tests.simulation.simulation import Simulation
from tests.simulation.world.providers import PROVIDERS
from tests.simulation.world.world import Stage

RECEIPTS_A_PAGE = 3
"""So that the few records of a story need several pages."""


class RebuildSimulation(Simulation):
    """Begins with one cluster without Zones. `tenants`, `owner` and the others are those that `clusters` has chosen.

    With `apart`, each Zone has a namespace of its own.
    """

    def __init__(
        self,
        provider: str,
        *,
        zones: int,
        nameless: bool = False,
        protected: bool = False,
        creates_zones: bool = False,
        apart: bool = False,
    ) -> None:
        self.time = stage = Stage(PROVIDERS[provider])
        stage._closing.enter_context(patch.object(pages, "RECEIPTS_A_PAGE", RECEIPTS_A_PAGE))
        self.zones = {ending: make_zone(stage, ending, exists=not creates_zones) for ending in ENDINGS[:zones]}
        self.clusters = Clusters(stage, self.zones, protected=protected, apart=apart)
        self.clusters.build("" if nameless else "lab")

    def __getattr__(self, actor: str) -> object:
        return getattr(self.clusters.actors, actor)

    def end(self) -> None:
        """Stop the faults: all clusters that run must come to rest. Then delete all their RecordSets."""
        running = [cluster for cluster in self.clusters.all if not cluster.is_lost]
        for cluster in running:
            cluster.network.accidents.clear()
            for site in cluster.sites.values():
                self.clusters.use(cluster.number, site.ending)
                self.owner.resume()
        zones = self.zones.values()
        works_again_at = max(cluster.network.works_again_at for cluster in self.clusters.all)
        self.time.wait(max(0, works_again_at - self.time.zone.now) + COMPARISON + SETTLED)
        if len(running) > 1 and any(zone.judge.last_write > self.time.zone.now - COMPARISON for zone in zones):
            self.time.wait(COMPARISON)  # a passive cluster sees the active one's repairs only at its next comparison
        self._check_rest(running)
        self._check_silence(running)
        self._delete_record_sets(running)

    def _check_rest(self, running: list[Cluster]) -> None:
        for ending, zone in self.zones.items():
            zone.judge.found(results.check_rest(zone.judge, [cluster.sites[ending].ledger for cluster in running]))
            zone.judge.check()

    def _check_silence(self, running: list[Cluster]) -> None:
        """A restart reads everything again, as a drift check does, and also loses the last survey of the pages."""
        rests_since = self.time.zone.now
        versions = [zone.version for zone in self.zones.values()]
        for cluster in running:
            cluster.processes["engine"].kill(1)
        self.time.wait(SETTLED)
        for zone, version in zip(self.zones.values(), versions, strict=True):
            if zone.version != version or zone.judge.last_write > rests_since:
                zone.judge.broken("It ends", f"something was written at {zone.judge.last_write:.2f} s, at rest")
            zone.judge.check()

    def _delete_record_sets(self, running: list[Cluster]) -> None:
        owned = {ending: set() for ending in self.zones}
        for cluster in running:
            for ending, site in cluster.sites.items():
                if site.ledger is site.judge.active:
                    live = (claim for claim in site.ledger.claims.values() if is_programmed(claim.get("status", {})))
                    owned[ending] = {key_of(claim["spec"]) for claim in live}
                self.clusters.use(cluster.number, ending)
                self.tenants.delete(*map(str, site.keys(RECORD_SETS)))
        self.time.wait(30)
        for cluster in running:
            for ending in cluster.sites:
                self.clusters.use(cluster.number, ending)
                self.owner.confirm()
        self.time.wait(SETTLED)
        for ending, zone in self.zones.items():
            zone.judge.found(results.find_orphans(zone.judge, owned[ending]))
        self._check_rest(running)
