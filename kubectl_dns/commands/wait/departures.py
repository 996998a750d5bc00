"""Follows the records of `wait --for gone`. In a protected Zone, they outlast their objects and RecordSets.

Such a record knows its RecordSet, but not its source object. So for an object that was gone from the start, and whose
names no file tells, all records of its namespace that were deleted by then count.
"""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from kubectl_dns.commands.wait.arguments import Awaited, Need
from kubectl_dns.commands.wait.poll import Poll
from kubectl_dns.commands.wait.rows import Row
from kubectl_dns.inputs import typed_names
from kubectl_dns.objects import claims, grants, origins, reading, unclaimed, waiting
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.shared.diagnosis.sources import marks
from kubectl_dns.terminal.commands import spell_dns
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION
from libdnsapi.api.status.states import State


class Departures:
    """Remembers in all polls which records are meant."""

    def __init__(self, awaited: Awaited, namespace: str) -> None:
        """Read nothing yet."""
        self._awaited = awaited
        self._namespace = namespace
        self._began_at: datetime | None = None
        self._blind: set[str] = set()
        """The namespaces in which something may have gone before the first poll, and nothing tells its names."""
        self._has_seen_record = False
        self._may_learn_more = False
        self._owners: set[ObjectKey] = set()
        """The RecordSets whose records are awaited."""
        self._names: set[tuple[str, str]] = set()
        """The namespaces and full names that the arguments and files tell."""
        self._notes: dict[ObjectKey, str] = {}
        """Why the records of some RecordSets stay."""
        for text in awaited.names:
            key = claims.parse_key(text, namespace)
            if "." in key.name:
                self._names.add((key.namespace, typed_names.dns_name(key.name)))
        for source, hosts in awaited.hosts.items():
            self._names.update((source.namespace, host) for host in hosts)

    def add_records(self, poll: Poll, rows: Sequence[Row]) -> list[Row]:
        """Return the rows of the objects, and one for each of their records that is still to be deleted."""
        self._may_learn_more = False
        self._owners.update(row.owner for row in rows if row.kind == "RecordSet")
        found = [self._judge_record_set(row) for row in rows]
        namespaces = {row.owner.namespace for row in rows} or {self._namespace}
        if self._began_at is None:
            self._began_at = poll.reader.now()
            self._blind = {namespace for namespace in namespaces if self._is_blind(namespace, rows)}
        for namespace in sorted(namespaces):
            found += self._follow_sources(poll, namespace)
            found += self._judge_records(poll, namespace, self._began_at)
        poll.notes += self._notes.values()
        return [replace(row, is_provisional=self._may_learn_more) for row in found]

    def _is_blind(self, namespace: str, rows: Sequence[Row]) -> bool:
        absent = {(row.kind, *row.owner) for row in rows if row.state is None}
        for key, need in self._awaited.objects.items():
            is_unseen = (key.kind, namespace, key.name) in absent and key.namespace == namespace
            if is_unseen and need is not Need.NONE and key not in self._awaited.hosts:
                return True
        return bool(self._awaited.selector)

    def _judge_record_set(self, row: Row) -> Row:
        claim = row.record_set
        if claim is None or not claim.metadata.deleting:
            return row
        if claim.metadata.annotations.get(DELETION_POLICY_ANNOTATION) == "Retain":
            self._note(claim, f"RecordSet {claim.key} retains it")
        return _end_if_held(row, claim)

    def _follow_sources(self, poll: Poll, namespace: str) -> list[Row]:
        """Note the RecordSets of the awaited objects. Return a row for each whose deletion is held."""
        sources = {key for key in self._awaited.objects if key.namespace == namespace}
        held = []
        for claim in poll.record_sets.list_namespace(namespace) if sources else ():
            is_own = not sources.isdisjoint(marks.contributors(claim))
            if is_own:
                self._owners.add(claim.key)
                row = _make_row(claim)
                held += [row] if claim.metadata.deleting and row.is_lasting else []
            if is_own and origins.is_kept(claim):
                self._note(claim, f"no pipeline deletes RecordSet {claim.key}")
            elif not is_own and not claim.metadata.deleting and self._is_meant(claim):
                self._note(claim, f"RecordSet {claim.key} publishes the name for others")
            else:
                self._notes.pop(claim.key, None)
        return held

    def _judge_records(self, poll: Poll, namespace: str, began_at: datetime) -> list[Row]:
        """Return the rows of the awaited records that have lost their RecordSets."""
        visible = unclaimed.read_visible(poll.cluster, namespace)
        is_blind = namespace in self._blind
        rows = []
        for claim in visible.records:
            if claim.key.namespace != namespace:
                continue
            if is_blind and claim.metadata.deleting and waiting.since(claim) <= began_at:
                self._owners.add(claim.key)
            if self._is_meant(claim) and claim.metadata.deleting:
                rows.append(_make_row(claim))
            elif self._is_meant(claim) or (is_blind and origins.is_named_by_a_source(claim)):
                self._note(claim, "the Zone keeps it")
        if rows:
            self._has_seen_record = True
        if rows or visible.has_ledgers:
            return rows
        if visible.hidden_kept:
            poll.notes.append(f"Not awaited: {grants.describe_kept_records(visible.hidden_kept)}")
        return self._judge_without_ledgers(poll, namespace, visible.doubt)

    def _judge_without_ledgers(self, poll: Poll, namespace: str, doubt: str) -> list[Row]:
        """Return a row unless the namespace's ZoneGrants, or its own Zones, would show a record that waits."""
        has_grant = bool(grants.read_grants(poll.cluster, namespace))
        has_own_zone = bool(reading.list_readable(poll.cluster, Zone, [namespace]))
        is_seen = unclaimed.read_records(poll.cluster, namespace)[1] if has_own_zone else has_grant
        if not is_seen:
            doubt = "you can read neither a ledger nor a ZoneGrant, so a deleted record may still answer"
        if doubt:
            step = "Ask the Zone's owner, who sees them with `kubectl dns records`."
            row = Row(ObjectKey(namespace, ""), namespace, State.LEAVING, doubt, kind="Namespace", next_step=step)
            return [replace(row, is_unknown=True)]
        # A ZoneGrant lists a record only a moment after its RecordSet has gone.
        self._may_learn_more |= has_grant and not self._has_seen_record
        return []

    def _is_meant(self, claim: RecordSet) -> bool:
        return claim.key in self._owners or (claim.key.namespace, claim.status.fqdn or "") in self._names

    def _note(self, claim: RecordSet, cause: str) -> None:
        self._notes[claim.key] = f"{claims.full_name(claim, {})} {claim.spec.type} stays in DNS, because {cause}."


def _make_row(claim: RecordSet) -> Row:
    """Return the row of a deleted record."""
    record = claims.describe_record(claim, {})
    summary = record.summary
    due_at = datetime.fromisoformat(record.due_at) if record.due_at else None
    label = f"{record.name} {record.title}"
    row = Row(claim.key, label, summary.state, summary.message, summary.reason, record_set=claim, due_at=due_at)
    return _end_if_held(row, claim)


def _end_if_held(row: Row, claim: RecordSet) -> Row:
    if row.state is not State.HELD:
        return row
    command = spell_dns("explain", claims.full_name(claim, {}), namespace=claim.key.namespace)
    return replace(row, is_lasting=True, next_step=f"To see who can act: {command}")
