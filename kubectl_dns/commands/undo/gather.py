"""Reads what an undo needs besides the histories: RecordSets, waiting deletions, and which namespaces exist."""

from collections.abc import Sequence
from datetime import datetime

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.commands.undo.plan import UndoContext
from kubectl_dns.objects import ledgers, reading, unclaimed, waiting, zone_facts
from kubectl_dns.objects.models import Namespace, RecordSet, Stored, Zone
from kubectl_dns.shared.history import events
from kubectl_dns.shared.history.reading import Histories
from kubectl_dns.shared.history.writes import History, Subject, Write
from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, RequestError
from libdnsapi.api.meta import ObjectKey


def read_context(cluster: Cluster, histories: Histories, subject: Subject) -> UndoContext:
    """Read the present state of the Zones and namespaces that an undo can concern."""
    namespaces = _list_writing_namespaces(histories.readable, subject)
    delayed: dict[ObjectKey, list[RecordSet]] = {}
    reserved: list[RecordSet] = []
    ledger_reader = ledgers.LedgerReader(cluster)
    for history in histories.readable:
        needs_ledger = history.zone is None or zone_facts.may_have_unclaimed_records(history.zone)
        ledger = ledger_reader.find_readable(history.key) if needs_ledger else None
        if ledger is not None:
            delayed[history.key] = waiting.list_waiting_records(ledger)
            reserved += unclaimed.reserved(ledger)
            namespaces.update(claim.metadata.namespace for claim in delayed[history.key])

    zone_namespaces = {history.key.namespace for history in histories.readable}
    record_sets, unseen = _read_record_sets(cluster, namespaces | zone_namespaces, histories.home)
    gone = _find_gone_namespaces(cluster, namespaces, record_sets)
    unread_zones = [history.key for history in histories.readable if history.zone is None]
    missing = frozenset(key for key in unread_zones if _is_gone(cluster, Zone, key))

    deleted = []
    if subject.name and histories.forbidden:
        deleted = _read_times_of_deleted(cluster, histories.home, record_sets, subject)
    return UndoContext(record_sets, gone, unseen, delayed, missing, reserved, deleted=deleted)


def _list_writing_namespaces(histories: Sequence[History], subject: Subject) -> set[str]:
    """Return the namespaces that have had a record at one of the subject's names."""
    writes: list[Write] = []
    for history in histories:
        writes += history.writes()
    names = {write.entry.name for write in writes if subject.covers(write)}
    namespaces = set()
    for write in writes:
        if write.entry.name in names:
            namespaces |= {write.record_set.namespace, write.old_record_set.namespace}
    return namespaces - {""}  # a marker has no RecordSet


def _read_record_sets(cluster: Cluster, namespaces: set[str], home: str) -> tuple[list[RecordSet], frozenset[str]]:
    """Return all RecordSets, or else those of `namespaces` and `home`. Also return which `namespaces` are forbidden."""
    everywhere = _list_unless_forbidden(cluster, "")
    if everywhere is not None:
        return everywhere, frozenset()

    record_sets = []
    unseen = set()
    for namespace in sorted(namespaces):
        listed = _list_unless_forbidden(cluster, namespace)
        if listed is None:
            unseen.add(namespace)
        else:
            record_sets += listed
    if home not in namespaces:
        record_sets += _list_unless_forbidden(cluster, home) or []
    return record_sets, frozenset(unseen)


def _list_unless_forbidden(cluster: Cluster, namespace: str) -> list[RecordSet] | None:
    try:
        return reading.list_objects(cluster, RecordSet, namespace)
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
    return None


def _find_gone_namespaces(cluster: Cluster, namespaces: set[str], record_sets: Sequence[RecordSet]) -> frozenset[str]:
    """Return the namespaces that are gone or terminating. One with a RecordSet that is not deleted is not asked for."""
    candidates = namespaces | {claim.metadata.namespace for claim in record_sets}
    candidates -= {claim.metadata.namespace for claim in record_sets if not claim.metadata.deleting}
    return frozenset(name for name in candidates if _is_gone(cluster, Namespace, ObjectKey("", name)))


def _is_gone(cluster: Cluster, model: type[Stored], key: ObjectKey) -> bool:
    """Return True if an object is missing or being deleted. One that may not be read counts as existing."""
    try:
        return reading.get_object(cluster, model, key).metadata.deleting
    except RequestError as error:
        if error.status not in {FORBIDDEN, NOT_FOUND}:
            raise
        return error.status == NOT_FOUND


def _read_times_of_deleted(
    cluster: Cluster, namespace: str, existing: Sequence[RecordSet], subject: Subject
) -> list[datetime]:
    """Return the times of the Events of the subject's RecordSets that no longer exist."""
    listed = events.read_events(cluster, namespace) or ()
    return [event.time for event in events.select_events(listed, existing, subject, since=None, zones=())]
