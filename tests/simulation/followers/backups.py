"""Restores of the leader alone, or of both Zones. Copies are in the backup, but in nobody's manifests."""

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import ObjectKey, ResourceType
from tests.simulation.actors.backups import LEDGER, Backups
from tests.simulation.actors.etcd import Etcd
from tests.simulation.followers.judge import PairJudge
from tests.simulation.followers.originals import is_deleted
from tests.simulation.judge.objects import REACTION, Document, _annotation, content_of, is_copy, key_of
from tests.simulation.judge.restores import RestoreJudge
from tests.simulation.world.world import World


class _RestoreJudge(RestoreJudge):
    """What core writes into a copy counts as a manifest of today. The judge of the pair checks it."""

    pair: PairJudge

    def object_changed(self, kind: str, event: str, document: Document) -> None:
        if kind == "RecordSet" and is_copy(document):
            spec, old = document["spec"], self._claims.get("{namespace}/{name}".format_map(document["metadata"]))
            if self.pair.judges_the_write and (old is None or content_of(old["spec"]) != content_of(spec)):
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
            judges[number].pair = judges[-1]
            judges[number]._must_be_live -= {str(key) for key, each in claims.items() if self._has_no_source(each)}
        self._today[RECORD_SETS] = {key: each for key, each in claims.items() if self._has_manifest(each)}

    def _has_manifest(self, claim: Document) -> bool:
        """Former copies are ordinary RecordSets."""
        follows = any("follows" in each["spec"] for each in self._today[ZONES].values())
        return not (follows and _annotation(claim, "original"))

    def _finish(self, world: World, *, adopts: bool) -> None:
        """The leader comes first. Then the operator deletes the copies that the command names."""
        if world is not self._world:
            world.wait(60)
            for name in self.review(world).list_stale_copies(self._today[RECORD_SETS]):
                world.delete(RECORD_SETS, world.key._replace(name=name))
        super()._finish(world, adopts=adopts)

    def _has_no_source(self, claim: Document) -> bool:
        """Return True for a copy that has changed since the backup, and that no live original can bring up to date."""
        leader, _, pair = self._stage.judges
        saved = self._saved[RECORD_SETS].get(ObjectKey(claim["metadata"]["namespace"], claim["metadata"]["name"]))
        if not is_copy(claim) or (saved and content_of(saved["spec"]) == content_of(claim["spec"])):
            return False
        return pair.is_frozen or _annotation(claim, "original") not in leader._must_be_live

    def _applied(self, kind: ResourceType) -> list[ObjectKey]:
        return [key for key in self._keys(kind) if self._has_manifest(self._api.read(kind, key))]


class PairEtcd(PairBackups, Etcd):
    """A snapshot has both Zones. Until it is marked, core takes it for the present, and both providers refuse."""

    def _replace_judges(self) -> None:
        super()._replace_judges()
        self._stage.judges[-1].is_unmarked = True

    def _allow_writes(self) -> None:
        self._stage.wait(REACTION)
        self._stage.judges[-1].is_unmarked = False
        super()._allow_writes()
