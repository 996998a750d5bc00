"""Records that only a ledger has: their RecordSet ended with its namespace, is missing, or was deleted a while ago."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import claims, grants, ledgers, waiting
from kubectl_dns.objects.claimed_record import KEPT, ORPHANED, UNCLAIMED, WAITING, ClaimedRecord
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, RequestError
from libdnsapi.api._lifecycle import delay_in, fields_of
from libdnsapi.api._waits import WaitCause
from libdnsapi.api.reasons import Reason

UNSEEN = "You may not read all ledgers (ZoneUnits), so records that outlived their RecordSet can be missing here."
RETAIN_ZONE = "To keep the records, set zoneDeletionPolicy: Retain in the ZoneClass. They become unmanaged."
SOURCE_OBJECT = "the Ingress, route, Service or DNSEndpoint that asked for it"
ASK_AGAIN = "have an Ingress, route, Service or DNSEndpoint ask for it again"
"""The way back for a source's record. Its object may still exist, without the name."""
_GOES = "The record goes with the deleted Zone, once its owner confirms that."
_UNWRITTEN = "The provider may have other values, or none. Nothing is written without a RecordSet."
_DEFERRED = {"type": "Programmed", "status": "False", "reason": Reason.PROVIDER_CHANGE_DEFERRED}
_HELD = {"conditions": [_DEFERRED], "waitsFor": {"cause": WaitCause.CONFIRMATION, "needsPerson": True}}


@dataclass(frozen=True, slots=True)
class Visible:
    """The records without a RecordSet that the user can see."""

    records: list[Document] = field(default_factory=list)
    has_ledgers: bool = True
    has_grants: bool = False
    """True if ZoneGrants stand in for the ledgers. They have the waiting records, but no kept or orphaned ones."""
    omitted: dict[ZoneKey, int] = field(default_factory=dict)
    """How many older deletions the ZoneGrants of each Zone leave out."""
    hidden_kept: int = 0
    """How many kept records the ZoneGrants count among the namespace's names."""

    @property
    def doubt(self) -> str:
        """The sentence that says why waiting records can be missing, or ""."""
        if not (self.has_ledgers or self.has_grants):
            return UNSEEN
        return " ".join(
            f"The list of your deletions in Zone {'/'.join(zone)} leaves out the oldest {number}. "
            "The Zone's owner sees all with `kubectl dns records`."
            for zone, number in self.omitted.items()
        )


def visible(cluster: Cluster, namespace: str, home: str = "") -> Visible:
    """Read all ledgers. If that is forbidden, read those in `home`, and a namespace's ZoneGrants ("" for all)."""
    found, whole = widest(cluster, home or namespace)
    if whole:
        return Visible(found)
    known = set(map(claims.zone_of, found))
    listed = of_grants(cluster, namespace)
    found += [one for one in listed.records if claims.zone_of(one) not in known]
    omitted = {zone: number for zone, number in listed.omitted.items() if zone not in known}
    return Visible(
        found, has_ledgers=False, has_grants=listed.has_grants, omitted=omitted, hidden_kept=listed.hidden_kept
    )


def of_grants(cluster: Cluster, namespace: str) -> Visible:
    """Return the waiting records that a namespace's ZoneGrants list."""
    found, omitted = grants.read(cluster, namespace), dict[ZoneKey, int]()
    for spec in (one["spec"] for one in found or ()):
        if number := (spec.get("deletions") or {}).get("omitted"):
            omitted[grants.zone_of(spec)] = omitted.get(grants.zone_of(spec), 0) + number
    records = [claim for one in found or () for claim in waiting.of_grant(one)]
    kept = sum(grant["spec"].get("keptRecordSets", 0) for grant in found or ())
    return Visible(records, has_ledgers=False, has_grants=found is not None, omitted=omitted, hidden_kept=kept)


def ways_back(records: Iterable[ClaimedRecord]) -> list[str]:
    """Return the advice for those of these records whose deletion has not reached the provider."""
    deleted = [one for one in records if one.deleted and one.has_full_name and one.unclaimed in {"", WAITING}]
    restore = {f"To undo the deletion of {one.name}, {ASK_AGAIN}." for one in deleted if one.of_source}
    deleted = [one for one in deleted if not one.of_source]
    commands = {spell_dns("undo", one.name, namespace=one.owner[0]) for one in deleted}
    return [f"To print the manifests that undo the deletion: {command}" for command in sorted(commands)] + sorted(
        restore
    )


def widest(cluster: Cluster, namespace: str) -> tuple[list[Document], bool]:
    """Read the ledgers of all namespaces, or of one if that is forbidden. Also return whether all were read."""
    found, whole = read(cluster, "")
    return found if whole or not namespace else read(cluster, namespace)[0], whole


def read(cluster: Cluster, namespace: str) -> tuple[list[Document], bool]:
    """Return the records that only a ledger has, as RecordSets, and whether the ledgers could be read."""
    try:
        objects = [one for kind in ledgers.RESOURCES.values() for one in cluster.list(kind, namespace, exact=False)]
    except RequestError as error:
        if error.status not in {FORBIDDEN, NOT_FOUND}:
            raise
        return [], False
    return [one for ledger in ledgers.grouped(objects) for one in _of(ledger) if not claims.is_preview(one)], True


def going_with_zone(ledger: ledgers.Ledger | None) -> list[Document]:
    """Return the kept and orphaned records that a confirmation deletes, because the class deletes their zone."""
    return [one for one in _left_over(ledger) if "deletionTimestamp" in one["metadata"]] if ledger else []


def reserved(ledger: ledgers.Ledger | None) -> list[Document]:
    """Return the records that `keep` has reserved for their namespace."""
    return [one for one in _left_over(ledger) if fields_of(one["spec"]).reserved] if ledger else []


def _of(ledger: ledgers.Ledger) -> Iterator[Document]:
    yield from waiting.of(ledger)
    yield from _left_over(ledger)


def _left_over(ledger: ledgers.Ledger) -> Iterator[Document]:
    deleted_at = ledger.unit["metadata"].get("deletionTimestamp")
    held = find_held(ledger) if deleted_at else set()
    for item, stored in ledger.pairs():
        entry = stored | _HELD if ledgers.owner(item) in held else stored
        fields = fields_of(item)
        if (fields.kept or fields.orphaned) and not delay_in(item) and not entry.get("deletionCompleted"):
            claim = ledger.as_claim(item)
            is_held = (entry.get("waitsFor") or {}).get("cause") == WaitCause.CONFIRMATION
            if goes := deleted_at and is_held and not ledgers.is_deleted(item):
                claim["metadata"]["deletionTimestamp"] = deleted_at
            name = claims.record(claim, ledger.domains).name
            status = {
                "fqdn": name,
                "conditions": [ledgers.ACCEPTED, *_programmed(entry, _GOES if goes else _UNWRITTEN)],
                "warnings": entry.get("warnings"),
            }
            status["waitsFor"] = entry.get("waitsFor")
            yield claim | {"status": status, UNCLAIMED: KEPT if fields.kept else ORPHANED}


def find_held(ledger: ledgers.Ledger) -> set[tuple[str, str]]:
    """Return the keys of the items whose deletion is held, from the state of the deletion guard.

    The status entries of kept items do not show the hold while the Zone still has a RecordSet.
    """
    from libdnsapi.api.meta import ObjectKey  # noqa: PLC0415 — slow imports that few commands need
    from libdnsapi.ledger._zone_size import short_hash  # noqa: PLC0415

    state = ledger.unit.get("status", {}).get("provider", {}).get("state") or {}
    hashes = set(state.get("deletionGuard", {}).get("held", ()))
    keys = (ledgers.owner(item) for item, _ in ledger.pairs())
    return {key for key in keys if short_hash(ObjectKey(*key)) in hashes}


def _programmed(entry: Document, message: str) -> Iterator[Document]:
    """Yield an entry's Programmed condition. A deferred change gets `message`, which has the whole cause."""
    if said := ledgers.programmed(entry):
        yield said | {"message": message} if said["reason"] == Reason.PROVIDER_CHANGE_DEFERRED else said
