"""An operator who restores etcd from a snapshot while the replicas run, and follows the runbook."""

from kubectl_dns.commands.restore.loading import first_annotations
from libdnsapi.api.meta import NAMESPACES
from libdnsapi.engine.errors import Failure, ServiceError
from tests.simulation.actors.backups import CLAIMS, LEDGER, Backups
from tests.simulation.actors.faults import LEASE
from tests.simulation.judge.objects import COMPARISON
from tests.simulation.world.cluster import Snapshot
from tests.simulation.world.network import Accident, Network, Request


class Etcd(Backups):
    """A story has one restore. `apply_manifests` and `finish` follow as after any other."""

    _snapshot: Snapshot

    def back_up(self) -> None:
        """Save a snapshot. From now on each controller has a second replica."""
        super().back_up()
        self._snapshot = self._api.snapshot()
        self._replicas = [each.add_replica() for each in self._processes]

    def roll_back(self, *, raises_revision: bool, leaders_stay: bool = False, down_for: float = 60) -> None:
        """Restore the snapshot. From now on the provider refuses the controller's writes.

        Leaders stay if the outage is shorter than their leases, or without leader election. Otherwise the second
        replicas take over, whose caches are from before the restore.
        """
        if not self._saved or self._today:
            return
        world, api = self._world, self._api
        self._lose_cluster()
        self._tell_judges(is_unmarked=True)
        namespaces = self._read(NAMESPACES)[NAMESPACES]
        for take_over in () if leaders_stay else self._replicas:
            take_over(down_for + LEASE)
        api.stop()
        world.wait(down_for)
        self._refusals: dict[Network, Accident] = {}
        for each in self._worlds:
            self._refuse_next_write(each.network)
        api.start_from(self._snapshot, raises_revision=raises_revision)
        for kind, documents in self._read(*CLAIMS).items():
            for document in documents.values():
                for watcher in api.watchers:
                    watcher(kind.kind, "ADDED", document)
        for key in sorted(namespaces.keys() - set(api.keys(NAMESPACES))):
            api.seed(NAMESPACES, namespaces[key])

    def let_others_write(self, count: int) -> None:
        """Raise the revision, as the leases and Events of a busy cluster do."""
        self._api._version += count

    def mark(self) -> None:
        """Do what `kubectl dns restore --in-cluster` does, and give the controller its permissions back."""
        if not self._today:
            return
        for kind, documents in self._read(*LEDGER).items():
            for key, document in documents.items():
                self._world.patch(kind, key, {"metadata": {"annotations": first_annotations(document)}})
        self._tell_judges(is_unmarked=False)
        self._allow_writes()

    def _tell_judges(self, *, is_unmarked: bool) -> None:
        for judge in self._stage.judges[: len(self._worlds)]:
            judge.is_unmarked = is_unmarked

    def _allow_writes(self) -> None:
        for network, refusal in self._refusals.items():
            network.accidents.remove(refusal)

    def read_statuses(self) -> None:
        """Look at the RecordSets of the snapshot, a comparison after `mark`."""
        if self._today:
            self._world.wait(COMPARISON)
            self._stage.judges[0].check_statuses()

    def _refuse_next_write(self, network: Network) -> None:
        async def happen(_: Request) -> None:
            self._refuse_next_write(network)
            raise ServiceError(Failure.ACCESS_DENIED, "AccessDenied")

        self._refusals[network] = Accident("write", 0, False, happen)
        network.accidents.append(self._refusals[network])
