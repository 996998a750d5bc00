"""Records that only a ledger has: their RecordSet ended with its namespace, is missing, or was deleted a while ago."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field

from kubectl_dns.client.cluster import Cluster, Document, list_path
from kubectl_dns.objects import claims, grants, ledgers, waiting
from kubectl_dns.objects.claimed_record import KEPT, ORPHANED, WAITING, ClaimedRecord
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.objects.times import spell_time
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, RequestError
from libdnsapi.api.conditions import ConditionStatus, ConditionType
from libdnsapi.api.dns.fields.waits_for import WaitsFor
from libdnsapi.api.domains import fqdn
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.ledger.lifecycle import delay_in

UNSEEN = "You may not read all ledgers (ZoneUnits), so records that outlived their RecordSet can be missing here."
RETAIN_ZONE = "To keep the records, set zoneDeletionPolicy: Retain in the ZoneClass. They become unmanaged."
SOURCE_OBJECT = "the Ingress, route, Service or DNSEndpoint that asked for it"
ASK_AGAIN = "have an Ingress, route, Service or DNSEndpoint ask for it again"
"""The way back for a source's record. Its object may still exist, without the name."""
_GOES = "The record goes with the deleted Zone, once its owner confirms that."
_UNWRITTEN = "The provider may have other values, or none. Nothing is written without a RecordSet."


@dataclass(frozen=True, slots=True)
class Visible:
    """The records without a RecordSet that the user can see."""

    records: list[RecordSet] = field(default_factory=list)
    has_ledgers: bool = True
    has_grants: bool = False
    """True if ZoneGrants stand in for the ledgers. They have the waiting records, but no kept or orphaned ones."""
    omitted: dict[ObjectKey, int] = field(default_factory=dict)
    """How many older deletions the ZoneGrants of each Zone leave out."""
    hidden_kept: int = 0
    """How many kept records the ZoneGrants count among the namespace's names."""

    @property
    def doubt(self) -> str:
        """The sentence that says why waiting records can be missing, or ""."""
        if not (self.has_ledgers or self.has_grants):
            return UNSEEN
        return " ".join(
            f"The list of your deletions in Zone {zone} leaves out the oldest {number}. "
            "The Zone's owner sees all with `kubectl dns records`."
            for zone, number in self.omitted.items()
        )


def read_visible(cluster: Cluster, namespace: str, home: str = "") -> Visible:
    """Read all ledgers. If that is forbidden, read those in `home`, and a namespace's ZoneGrants ("" for all)."""
    found, is_whole = read_all_or_own_namespace(cluster, home or namespace)
    if is_whole:
        return Visible(found)
    known = {claim.zone_key for claim in found}
    listed = read_from_grants(cluster, namespace)
    found += [claim for claim in listed.records if claim.zone_key not in known]
    omitted = {zone: number for zone, number in listed.omitted.items() if zone not in known}
    return Visible(
        found, has_ledgers=False, has_grants=listed.has_grants, omitted=omitted, hidden_kept=listed.hidden_kept
    )


def list_first_paths(namespace: str) -> list[str]:
    """Return the paths that `read_visible` may need. It is not known yet whether the user is an owner or a team."""
    paths = ledgers.list_first_paths("")
    if namespace:
        paths += [*ledgers.list_first_paths(namespace), list_path("zonegrants", namespace)]
    return paths


def read_from_grants(cluster: Cluster, namespace: str) -> Visible:
    """Return the waiting records that a namespace's ZoneGrants list."""
    found = grants.read_grants(cluster, namespace)
    records: list[RecordSet] = []
    omitted: dict[ObjectKey, int] = {}
    kept = 0
    for grant in found or ():
        records += waiting.list_of_grant(grant)
        kept += grant.spec.kept_record_sets or 0
        deletions = grant.spec.deletions
        if deletions and deletions.omitted:
            zone = grant.spec.zone_ref.key
            omitted[zone] = omitted.get(zone, 0) + deletions.omitted
    return Visible(records, has_ledgers=False, has_grants=found is not None, omitted=omitted, hidden_kept=kept)


def ways_back(records: Iterable[ClaimedRecord]) -> list[str]:
    """Return the advice for those of these records whose deletion has not reached the provider."""
    undo = set()
    ask_again = set()
    for record in records:
        if not (record.deleted and record.has_full_name and record.unclaimed in {"", WAITING}):
            continue
        if record.of_source:
            ask_again.add(f"To undo the deletion of {record.name}, {ASK_AGAIN}.")
        else:
            command = spell_dns("undo", record.name, namespace=record.owner.namespace)
            undo.add(f"To print the manifests that undo the deletion: {command}")
    return [*sorted(undo), *sorted(ask_again)]


def read_all_or_own_namespace(cluster: Cluster, namespace: str) -> tuple[list[RecordSet], bool]:
    """Read the ledgers of all namespaces, or of one if that is forbidden. Also return whether all were read."""
    found, is_whole = read_records(cluster, "")
    if namespace and not is_whole:
        found, _ = read_records(cluster, namespace)
    return found, is_whole


def read_records(cluster: Cluster, namespace: str) -> tuple[list[RecordSet], bool]:
    """Return the records that only a ledger has, as RecordSets, and whether the ledgers could be read."""
    try:
        found = ledgers.read_without_claimed_items(cluster, namespace)
    except RequestError as error:
        if error.status not in {FORBIDDEN, NOT_FOUND}:
            raise
        return [], False
    records: list[RecordSet] = []
    for ledger in found:
        records += waiting.list_waiting_records(ledger)
        records += _list_left_over(ledger)
    return [record for record in records if not claims.is_preview(record)], True


def going_with_zone(ledger: ledgers.Ledger | None) -> list[RecordSet]:
    """Return the kept and orphaned records that a confirmation deletes, because the class deletes their zone."""
    if ledger is None:
        return []
    return [claim for claim in _list_left_over(ledger) if claim.metadata.deleting]


def reserved(ledger: ledgers.Ledger | None) -> list[RecordSet]:
    """Return the records that `keep` has reserved for their namespace."""
    if ledger is None:
        return []
    return [claim for claim in _list_left_over(ledger) if claim.item and claim.item.reserved]


def _list_left_over(ledger: ledgers.Ledger) -> Iterator[RecordSet]:
    held = find_held(ledger) if ledger.unit.metadata.deleting else set()
    for row in ledger.rows():
        item = row.item
        if (item.kept or item.orphaned) and not delay_in(item) and not row.entry.deletion_completed:
            yield _describe_left_over(ledger, row, is_held=item.key in held)


def _describe_left_over(ledger: ledgers.Ledger, row: ledgers.Row, *, is_held: bool) -> RecordSet:
    """Return a kept or orphaned item as a RecordSet. It is a deleted one if it goes with its Zone."""
    item = row.item
    document = ledger.make_claim_document(row)
    waits_for = WaitsFor.of(WaitCause.CONFIRMATION) if is_held else row.entry.waits_for
    needs_confirmation = waits_for is not None and waits_for.cause in {WaitCause.CONFIRMATION, WaitCause.ZONE_NAMESPACE}

    message = _UNWRITTEN
    deleted_at = ledger.unit.metadata.deletion_timestamp
    if deleted_at and needs_confirmation and not ledgers.is_deleted(item):
        document["metadata"]["deletionTimestamp"] = spell_time(deleted_at)
        message = _GOES

    # A deferred change gets our message, which has the whole cause.
    conditions = [ledgers.ACCEPTED]
    deferred = Reason.PROVIDER_CHANGE_DEFERRED
    if is_held:
        conditions.append(ledgers.make_condition(ConditionType.PROGRAMMED, ConditionStatus.FALSE, deferred, message))
    elif programmed := ledgers.find_programmed(row.entry):
        shown = message if programmed.reason == deferred else programmed.message
        conditions.append(programmed.to_json() | {"message": shown})

    domain = ledger.unit.spec.zone.domain_name
    document["status"] = {
        "fqdn": fqdn(item.name, domain),
        "conditions": conditions,
        "warnings": [warning.to_json() for warning in row.entry.warnings or ()],
        "waitsFor": waits_for.to_json() if waits_for else None,
    }
    return RecordSet.read(document).model_copy(update={"item": item, "unclaimed": KEPT if item.kept else ORPHANED})


def find_held(ledger: ledgers.Ledger) -> set[ObjectKey]:
    """Return the keys of the items whose deletion is held, from the state of the deletion guard.

    The status entries of kept items do not show the hold while the Zone still has a RecordSet.
    """
    from libdnsapi.ledger.zone_size import short_hash  # noqa: PLC0415 — a slow import that few commands need

    # The state is the provider controller's own. Its model would load the engine.
    provider = ledger.unit.status.provider
    state: Document = (provider.state if provider else None) or {}
    hashes = set(state.get("deletionGuard", {}).get("held", ()))
    return {item.key for item in ledger.items() if short_hash(item.key) in hashes}
