"""An operator who restores the parent Zone and its children. The judge stays, because resolvers forget nothing."""

from kubectl_dns.commands.restore import finishing, loading
from kubectl_dns.commands.restore.review import Review
from kubectl_dns.objects import ledgers
from kubectl_dns.objects.models import RecordSet, Zone
from libdnsapi.api.dns.recordset import RECORD_SETS
from tests.simulation.actors.backups import CLAIMS, LEDGER, Backups, read_ledger_object
from tests.simulation.actors.faults import BEFORE_LIST
from tests.simulation.dnssec.objects import is_live, key


class SignedBackups(Backups):
    """The ways are those of `Backups`, and "snapshot": etcd is restored while the controllers keep their memory."""

    def back_up(self) -> None:
        super().back_up()
        self._snapshot = self._api.snapshot()

    def recover(self, way: str) -> None:
        """Follow the whole runbook."""
        if not self._saved:
            return
        if way == "snapshot":
            self._roll_back()
        else:
            self.restore(way)
            self._world.below.processes["engine"].kill(1)
        self.apply_manifests()
        self._world.wait(120)
        if way in {"etcd", "command", "snapshot"}:  # nothing was written yet, so only today's wishes count
            self._world.judge.may_lose_ds = self._might_lose_ds
        self.finish()

    def finish(self) -> None:
        """Do what `kubectl dns restore --yes` does, for each Zone."""
        world = self._world
        objects = [read_ledger_object(each) for found in self._read(*LEDGER).values() for each in found.values()]
        for ledger in ledgers.group_objects(objects):
            zone = world.objects.zone(ledger.key.name)
            record_sets = {name: RecordSet.read(each) for name, each in self._read(RECORD_SETS)[RECORD_SETS].items()}
            left = finishing.left_over(Review(ledger, Zone.read(zone) if zone else None, record_sets))
            for each in (*ledger.slices, ledger.unit):
                place = each.resource, key(each.key.name)
                if found := self._api.read(*place):
                    body = finishing.make_finished(read_ledger_object(found), left, adopts=False)
                    world.run(self._api.replace(*place, body))

    def _lose_cluster(self) -> None:
        world = self._world
        world.end_faults()
        world.wait(60)
        self._today = {
            kind: {name: each for name, each in documents.items() if is_live(each)}
            for kind, documents in self._read(*CLAIMS).items()
        }
        world.judge.restored_at, self._might_lose_ds = world.judge.now, world.judge.may_lose_ds

    def _roll_back(self) -> None:
        self._lose_cluster()
        self._api.stop()
        self._api.start_from(self._snapshot, raises_revision=True)
        self._world.network.out_of_order(BEFORE_LIST)
        for kind, documents in self._read(*LEDGER).items():
            for name, document in documents.items():
                self._world.patch(kind, name, {"metadata": {"annotations": loading.first_annotations(document)}})
