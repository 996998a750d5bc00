"""What the end of a pause does to each record. `resume` and its page in the console both show it."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum
from hashlib import sha256
from typing import NamedTuple

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import claims, ledgers, problems, reading, waiting, zone_facts
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.shared.deletions import heirs, keeping, unsaved
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.output import count
from libdnsapi.api.conditions import ConditionType
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import WarningReason
from libdnsapi.api.status.states import State, summarise
from libdnsapi.api.status.waits import HELD_CAUSES, WaitCause

NOW = "now"
_UNREAD = "You may not read the Zone, so its waiting changes cannot be listed."
_UNCOMPARED = "Changes at the provider since the last comparison are overwritten too. To list them, first run: {}"


class Write(StrEnum):
    """What is sent to the provider for a record."""

    OVERWRITE = "overwrite"
    """Somebody has changed it at the provider."""
    DELETE = "delete"
    CHANGE = "change"
    CREATE = "create"


class WaitingChange(NamedTuple):
    """A change that the pause keeps back."""

    record: ClaimedRecord
    write: Write
    when: str
    """NOW, or the words for a later time."""


@dataclass(frozen=True, slots=True)
class Resumption:
    """What the end of a pause would do."""

    notes: Sequence[str]
    warning: Sequence[str] = ()
    """What the user may not expect, and should agree to."""
    changes: Sequence[WaitingChange] = ()
    """Those that take something away come first."""

    @property
    def token(self) -> str:
        """Identifies the records that are deleted or overwritten at once. Empty if there are none."""
        losses = []
        for record, write, when in self.changes:
            if write in {Write.DELETE, Write.OVERWRITE} and when == NOW:
                losses.append((record.name, record.title, write.value))
        return sha256(repr(losses).encode()).hexdigest()[:12] if losses else ""


def read_resumption(cluster: Cluster, key: ObjectKey) -> Resumption:
    """Read what waits in a paused Zone. The right to read the Zone is not needed."""
    zone = reading.find_readable(cluster, Zone, key)
    if zone is None:
        return Resumption([_UNREAD])
    awaits_restore = WarningReason.RESTORE_UNFINISHED in zone_facts.warnings(zone)
    if not zone_facts.is_paused(zone) and not awaits_restore:
        return Resumption(["It is not paused, so nothing waits."])

    listed = keeping.list_record_sets(cluster, key)
    ledger = ledgers.find_readable(cluster, key) if zone_facts.waiting_deletions(zone) else None
    delayed = waiting.drop_shown(listed, waiting.list_waiting_records(ledger)) if ledger else []
    changes = []
    deleted_now = []
    for claim in (*listed, *delayed):
        if change := _find_change(claim, zone, cluster.now()):
            changes.append(change)
            if (change.write, change.when) == (Write.DELETE, NOW):
                deleted_now.append(claim)
    changes.sort(key=lambda change: (list(Write).index(change.write), change.when != NOW, change.record.name))

    warning = [*_warn_of_overwrites(changes), *unsaved.warning(listed, zone, "resuming")]
    if awaits_restore:
        return Resumption([f"Changes still wait for a restore. To finish it: {spell_dns('restore')}"], warning)
    notes = [_sum_up(changes), *heirs.describe_takeovers(cluster, zone, deleted_now)]
    if len(deleted_now) > zone_facts.DELETIONS_AT_ONCE:
        notes.append("So many deletions may be held until you confirm them.")
    return Resumption([*notes, _UNCOMPARED.format(spell_dns("reconcile", str(key)))], warning, changes)


def _find_change(claim: RecordSet, zone: Zone, now: datetime) -> WaitingChange | None:
    record = claims.describe_record(claim, claims.index_domains([zone]), {zone.key: zone})
    summary = summarise(claim.document, [ConditionType.PROGRAMMED])
    if claim.metadata.deleting:
        is_retained = claims.deletion_policy(claim) == "Retain" and keeping.may_retain(claim, zone)
        if is_retained or not claims.has_finalizer(claim):
            return None
        return WaitingChange(record, Write.DELETE, _find_deletion_time(claim, zone, summary.waits_for, now))
    if summary.waits_for == WaitCause.PAUSED_REPAIR:
        return WaitingChange(record, Write.OVERWRITE, NOW)

    # The controllers may not have seen an edit of the last seconds.
    if summary.waits_for == WaitCause.RESUME or record.summary.state is State.PENDING:
        return WaitingChange(record, Write.CHANGE if _has_record(claim, zone) else Write.CREATE, NOW)
    return None


def _has_record(claim: RecordSet, zone: Zone) -> bool:
    """Return True for an edited RecordSet from before the pause."""
    created = claim.metadata.creation_timestamp
    paused = zone.status.paused
    is_new = created is not None and paused is not None and created > paused.since
    return claim.metadata.generation > 1 and not is_new


def _find_deletion_time(claim: RecordSet, zone: Zone, cause: str, now: datetime) -> str:
    if cause == WaitCause.SUCCESSOR:
        return "when its successor is published"
    if problems.is_confirmed(claim, zone, cause):
        return NOW
    if cause in HELD_CAUSES or (zone_facts.held_deletions(zone) and not claim.is_unguarded):
        return "after a confirmation"
    if claim.due_at:
        return f"at {claim.due_at}" if datetime.fromisoformat(claim.due_at) > now else NOW
    return "after the deletion delay" if zone_facts.is_protected(zone) and not claims.has_tokens(claim) else NOW


def _sum_up(changes: Sequence[WaitingChange]) -> str:
    if not changes:
        return "No change waits."
    writes = [change.write for change in changes if change.when == NOW]
    parts = [f"{writes.count(write)} to {write}" for write in Write if write in writes]
    sentences = [f"Sent to the provider now: {', '.join(parts) or 'nothing'}."]
    if later := len(changes) - len(writes):
        sentences.append(f"{count(later, 'deletion follows', 'deletions follow')} later.")
    return " ".join(sentences)


def _warn_of_overwrites(changes: Sequence[WaitingChange]) -> list[str]:
    records = [change.record for change in changes if change.write is Write.OVERWRITE]
    if not records:
        return []
    text = (
        "Warning: somebody changed these records at the provider, and resuming overwrites that. To keep such a "
        "change, first put it into the RecordSet or its source object:"
    )
    return [text, *(f"  {record.name} {record.title} ({record.owner})" for record in records)]
