"""An operator who makes a backup, loses the cluster later, and restores it. The manifests are those of today."""

from kubectl_dns.commands.restore import finishing, loading
from kubectl_dns.commands.restore.review import Review
from kubectl_dns.objects import ledgers, models
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zonehistory import ZONE_HISTORIES
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES
from libdnsapi.api.meta import ObjectKey, ResourceType
from tests.simulation.judge.objects import Document, condition
from tests.simulation.judge.restores import RestoreJudge
from tests.simulation.world.world import Stage, World

LEDGER, CLAIMS = (ZONE_UNITS, ZONE_UNIT_SLICES), (ZONES, RECORD_SETS)
Store = dict[ResourceType, dict[ObjectKey, Document]]


class Backups:
    """A story has one restore. The ways:

    - "kubectl": the ledger without its generations, by `kubectl create` and `kubectl replace`.
    - "command": `kubectl dns restore FILE`.
    - "velero": the ledger with its status as it was saved, the Zone and the live RecordSets; "velero-all": all of them.
    - "etcd": everything exactly as it was, then `kubectl dns restore --in-cluster`.
    """

    def __init__(self, world: World, stage: Stage, *others: World) -> None:
        self._worlds = world, *others
        self._processes = [*dict.fromkeys(process for each in self._worlds for process in each.processes.values())]
        self._world, self._api, self._stage = world, world.api, stage
        self._saved: Store = {}
        self._today: Store = {}

    def back_up(self) -> None:
        self._saved = self._read(*LEDGER, *CLAIMS)

    def restore(self, way: str, *, core_after: float = 1, engine_after: float = 1) -> None:
        if not self._saved.get(ZONE_UNITS) or self._today:
            return
        self._lose_cluster()
        self._world.processes["core"].kill(core_after)
        for each in self._worlds:
            each.processes["engine"].kill(engine_after)
        for kind in (*LEDGER, *CLAIMS, ZONE_HISTORIES):
            for key in self._keys(kind):
                self._api.drop(kind, key)
        for kind, documents in self._saved.items():
            for document in documents.values():
                self._put_back(way, kind, document)
        if way == "kubectl":
            self.apply_manifests()

    def apply_manifests(self) -> None:
        """Bring today's Zone and RecordSets to the cluster, and prune the others."""
        world, api = self._world, self._api
        for kind, documents in self._today.items():
            for key in set(self._applied(kind)) - documents.keys():
                world.delete(kind, key)
            for key, document in documents.items():
                found = api.read(kind, key) or {"metadata": {"name": key.name}}
                metadata = found["metadata"] | {"annotations": document["metadata"].get("annotations", {})}
                body = found | {"metadata": metadata, "spec": document["spec"]}
                if "uid" not in metadata:
                    world.run(api.create(kind, key.namespace, body))
                elif "deletionTimestamp" not in metadata:
                    world.run(api.replace(kind, key, body))

    def finish(self, *, adopts: bool = False) -> None:
        """Do what `kubectl dns restore --yes` does. Like the command, wait until the list is complete."""
        for world in self._worlds if self._today else ():
            self._finish(world, adopts=adopts)

    def _finish(self, world: World, *, adopts: bool) -> None:
        api = self._api
        for _ in range(15):
            if (review := self.review(world)).is_complete:
                break
            world.wait(60)
        else:
            self._stage.judges[0].broken("It ends", "the list of changes is never complete")
        world.annotate(ZONES, world.key, "keep-records", ",".join(sorted(finishing.deleted_uids(review))) or None)
        world.wait(30)
        for kind in reversed(LEDGER):
            for key in world.keys(kind):
                if found := api.read(kind, key):
                    body = finishing.make_finished(
                        read_ledger_object(found), finishing.left_over(review), adopts=adopts
                    )
                    world.run(api.replace(kind, key, body))

    def review(self, world: World) -> Review:
        """Read what the command would list."""
        read = self._api.read
        objects = (read_ledger_object(read(kind, key)) for kind in LEDGER for key in world.keys(kind))
        (ledger,) = ledgers.group_objects(objects)
        zone = read(ZONES, world.key)
        record_sets = {key: models.RecordSet.read(read(RECORD_SETS, key)) for key in world.keys(RECORD_SETS)}
        return Review(ledger, models.Zone.read(zone) if zone else None, record_sets)

    def _lose_cluster(self) -> None:
        """Wait for calls that are on their way. From then on, another judge decides."""
        for world in self._worlds:
            world.network.accidents.clear()
        self._stage.wait(max(0, *(each.network.works_again_at - each.zone.now for each in self._worlds)) + 120)
        self._today = {
            kind: {key: each for key, each in documents.items() if "deletionTimestamp" not in each["metadata"]}
            for kind, documents in self._read(*CLAIMS).items()
        }
        self._replace_judges()

    def _replace_judges(self) -> None:
        world, old = self._world, self._world.judge
        saved = [each for kind in LEDGER for each in self._saved[kind].values()]
        new = RestoreJudge(old, saved, self._today[RECORD_SETS].values())
        self._stage.judges[:], self._api.watchers[:] = [new], [new.object_changed]
        world.zone.logs[world.network] = new

    def _put_back(self, way: str, kind: ResourceType, document: Document) -> None:
        if way in {"command", "etcd"} and kind in LEDGER:
            saved = document["metadata"].get("annotations") or {}
            document["metadata"]["annotations"] = saved | loading.first_annotations(document)
        if way == "etcd":
            self._api.seed(kind, document)
        elif kind in LEDGER:
            status = document.get("status", {})
            self._create(kind, document, without_generations(status) if way == "kubectl" else status)
        elif way.startswith("velero") and (kind is ZONES or way == "velero-all" or _is_live(document)):
            if kind is RECORD_SETS and not _is_live(document):
                self._stage.judges[0].restored_by_tool(document)
            self._create(kind, document, {})

    def _create(self, kind: ResourceType, document: Document, status: Document) -> None:
        """Keep what Velero keeps of the metadata (`resetMetadata` in its pkg/restore/restore.go)."""
        kept = ("namespace", "name", "labels", "annotations", "finalizers")
        metadata = {name: value for name, value in document["metadata"].items() if name in kept}
        self._api.seed(kind, document | {"metadata": metadata, "status": status})

    def _keys(self, kind: ResourceType) -> list[ObjectKey]:
        return sorted({key for world in self._worlds for key in world.keys(kind)})

    def _applied(self, kind: ResourceType) -> list[ObjectKey]:
        """Return the objects that come from manifests."""
        return self._keys(kind)

    def _read(self, *kinds: ResourceType) -> Store:
        return {kind: {key: self._api.read(kind, key) for key in self._keys(kind)} for kind in kinds}


def read_ledger_object(document: Document) -> ledgers.LedgerObject:
    return (models.ZoneUnit if document["kind"] == "ZoneUnit" else models.ZoneUnitSlice).read(document)


def _is_live(claim: Document) -> bool:
    said = condition(claim.get("status", {}), "Programmed")
    return said["status"] == "True" and said["observedGeneration"] == claim["metadata"]["generation"]


def without_generations(part: object) -> object:
    if isinstance(part, dict):
        return {name: without_generations(value) for name, value in part.items() if name != "observedGeneration"}
    return [*map(without_generations, part)] if isinstance(part, list) else part
