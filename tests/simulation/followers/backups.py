"""Restores of the leader alone, or of both Zones. Copies are in the backup, but in nobody's manifests."""

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import ObjectKey, ResourceType
from tests.simulation.actors.backups import LEDGER, Backups
from tests.simulation.actors.etcd import Etcd
from tests.simulation.followers.originals import is_deleted
from tests.simulation.judge.objects import Document, content_of, is_copy, key_of
from tests.simulation.judge.restores import RestoreJudge
from tests.simulation.world.cluster import ApiServer


class _RestoreJudge(RestoreJudge):
    """What core writes into a copy counts as a manifest of today. The judge of the pair checks it."""

    api: ApiServer

    def object_changed(self, kind: str, event: str, document: Document) -> None:
        if kind == "RecordSet" and is_copy(document):
            spec, old = document["spec"], self._claims.get("{namespace}/{name}".format_map(document["metadata"]))
            if self.api.writer == "core" and (old is None or content_of(old["spec"]) != content_of(spec)):
                self._wanted[key_of(spec)].add(content_of(spec))
            if old and is_deleted(document) and not is_deleted(old):
                self._deleted.add(key_of(spec))
        super().object_changed(kind, event, document)


class PairBackups(Backups):
    """Restores the Zones of the worlds that it is given."""

    def _replace_judges(self) -> None:
        judges, claims = self._stage.judges, self._today[RECORD_SETS]
        judges[-1].is_restored = True
        judges[-1].originals.restored([each["spec"] for each in claims.values() if self._world.has(each)])
        for number, world in enumerate(self._worlds):
            saved = [each for kind in LEDGER for each in self._saved[kind].values() if world.has(each)]
            judges[number] = _RestoreJudge(world.judge, saved, filter(world.has, claims.values()))
            judges[number].api = self._api
        self._today[RECORD_SETS] = {key: each for key, each in claims.items() if not is_copy(each)}

    def _applied(self, kind: ResourceType) -> list[ObjectKey]:
        return [key for key in self._keys(kind) if not is_copy(self._api.read(kind, key))]


class PairEtcd(PairBackups, Etcd):
    """A snapshot has both Zones."""
