"""The world with its actors: what a story is written with."""

from collections.abc import Callable, Sequence
from functools import partial
from itertools import permutations
from typing import Self

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import JsonObject
from tests.simulation.actors.account import AccountHolder
from tests.simulation.actors.active_passive import Roles
from tests.simulation.actors.admin import Admin
from tests.simulation.actors.azure import Azure
from tests.simulation.actors.backups import Backups
from tests.simulation.actors.bridge import Bridge
from tests.simulation.actors.child import Child
from tests.simulation.actors.etcd import Etcd
from tests.simulation.actors.external_dns import ExternalDns
from tests.simulation.actors.faults import FaultyProvider, Machine
from tests.simulation.actors.gitops import GitOps
from tests.simulation.actors.migrations import Migrations
from tests.simulation.actors.owner import Owner
from tests.simulation.actors.quotas import Quotas
from tests.simulation.actors.recoveries import Recoveries
from tests.simulation.actors.stranger import Stranger
from tests.simulation.actors.tenants import Tenants
from tests.simulation.judge.history import UNSTORED
from tests.simulation.judge.objects import COMPARISON
from tests.simulation.world.process import MOST_DELETIONS
from tests.simulation.world.providers import PROVIDERS
from tests.simulation.world.vpcs import listed
from tests.simulation.world.world import Stage, World


class Cluster:
    """The actors in and around one cluster."""

    def __init__(self, stage: Stage, parameters: JsonObject, new_world: Callable[..., World] = World) -> None:
        self.world = world = new_world(stage, parameters)
        self.tenants, self.owner, self.stranger = Tenants(world), Owner(world), Stranger(world)
        self.azure, self.etcd = Azure(world), Etcd(world, stage)
        self.provider, self.machine = FaultyProvider(world), Machine(world)
        self.external_dns, self.child, self.bridge = ExternalDns(world), Child(world), Bridge(world)
        self.gitops, self.time = GitOps(world, self.tenants), stage
        self.backups = Backups(world, stage)
        self.account, self.admin = AccountHolder(world), Admin(world)
        self.quotas, self.roles = Quotas(world), Roles(world, self.owner)
        self.recoveries = Recoveries(world)
        self.migrations = Migrations(world)

    @property
    def claims(self) -> list[str]:
        """All RecordSets."""
        return [str(key) for key in self.world.keys(RECORD_SETS)]

    @property
    def waiting(self) -> list[str]:
        """The RecordSets that are gone, and whose items are not."""
        return sorted(map(str, self.world.judge.objects.released))


class Simulation(Cluster):
    """Begins with a new Zone. Each step raises BrokenPromiseError, and so does the end of a `with` block.

    A second cluster, `green`, has no Zone at first, and can only adopt. `tags` and `vpcs` belong to the first class.
    The guard holds more than `most_deletions` deletions in ten minutes. With `bulks`, two RecordSets count as many.
    """

    def __init__(  # noqa: PLR0913 — the options of a story
        self,
        provider: str,
        *,
        deletes_zones: bool = False,
        clusters: int = 1,
        tags: JsonObject | None = None,
        vpcs: Sequence[str] = (),
        protected: bool = False,
        most_deletions: int = MOST_DELETIONS,
        bulks: bool = False,
        grants: bool = False,
    ) -> None:
        stage = Stage(PROVIDERS[provider], most_deletions, bulks=bulks)
        deletion = {"zoneDeletionPolicy": "Delete" if deletes_zones else "Retain"}
        private = {"zoneType": "Private", "vpcs": listed(*vpcs)} if vpcs else {}
        parameters = {"zoneCreationPolicy": "Create", **deletion, **private} | ({"tags": tags} if tags else {})
        super().__init__(stage, parameters, partial(World, grants=grants))
        self.clusters: list[Cluster] = [self]
        if clusters > 1:
            own_tags = {"tags": {"cluster": "green"}} if provider == "route53" else {}
            self.green = Cluster(stage, {"zoneCreationPolicy": "Deny", **deletion, **own_tags})
            self.green.world.api._uids += 10**6  # no two clusters have a uid in common
            for judge, other in permutations(stage.judges):
                judge.roles.others.append(other.objects)
            self.clusters.append(self.green)
        if protected:
            self.owner.protect()
        self.owner.create_zone()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, error_type: type[BaseException] | None, *_: object) -> None:
        try:
            if error_type is None:
                self.end()
        finally:
            self.time.close()

    def end(self) -> None:
        """Stop the faults: everything must come to rest. Then delete all RecordSets: no record of ours may stay."""
        stage, networks = self.time, [each.world.network for each in self.clusters]
        for network in networks:
            network.accidents.clear()
        self.bridge.recover()
        # One cluster may wait for a name that the other frees after its own comparisons.
        stage.wait(
            max(0, *(each.works_again_at - stage.zone.now for each in networks)) + (1 + len(networks)) * COMPARISON
        )
        self._await_end_of_warnings()
        self._end_waits()
        self._check_end()
        rests_since, stale = stage.zone.now, self._stale_objects()
        stage.wait(COMPARISON)
        for finding in sorted(stale & self._stale_objects()):
            stage.judges[0].broken("It ends", finding)
        for judge in stage.judges:
            if judge.last_write > rests_since:
                judge.broken(
                    "It ends", f"something was written at {judge.last_write:.2f} s, long after the last change"
                )
        self._delete_everything()

    def _await_end_of_warnings(self) -> None:
        """The warning about repeated drift ends with a write, an hour after the last repair."""
        for api in (cluster.world.api for cluster in self.clusters):
            if any("RepeatedDrift" in str(api.read(RECORD_SETS, key).get("status")) for key in api.keys(RECORD_SETS)):
                self.time.wait(3600)

    def _stale_objects(self) -> set[str]:
        """A cache that stays wrong does harm only after further steps, which few stories have."""
        processes = (each for cluster in self.clusters for each in cluster.world.processes.items())
        return {f"{name} still caches an old {each}" for name, process in processes for each in process.stale_objects()}

    def _delete_everything(self) -> None:
        stage = self.time
        for cluster in self.clusters:
            cluster.owner.resume()
            cluster.owner.allow_retain(allowed=True)
            cluster.tenants.delete(*cluster.claims)
        for _ in range(4):
            for cluster in self.clusters:
                cluster.owner.confirm()
            stage.wait(120)
        for _ in range(2):
            self._end_waits(confirms=True)
        # A comparison may just have removed a marker that a deleted RecordSet had claimed. The history follows later.
        if any(judge.last_write > stage.zone.now - UNSTORED for judge in stage.judges):
            stage.wait(UNSTORED)
        self._check_end()

    def _end_waits(self, *, confirms: bool = False) -> None:
        """A record with a long delay would go while everything has to be at rest."""
        for cluster in (each for each in self.clusters if each.waiting):
            cluster.owner.end_wait()
            if confirms:
                cluster.owner.confirm()
            self.time.wait(COMPARISON)

    def _check_end(self) -> None:
        for judge in self.time.judges:
            judge.check_end()
