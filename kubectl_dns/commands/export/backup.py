"""Makes the backup of a Zone, with notes on what it lacks."""

from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import active_passive, claims, inventory, sharing, unclaimed, zone_facts
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.inventory import DEFAULT_TTL, Inventory, explain_default_ttl
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.objects.zone_contents import ZoneContents, read_contents
from kubectl_dns.shared.exports import files, manifests, selection
from kubectl_dns.shared.exports.files import Entry, ExportedZone
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.status.active_passive import is_active_record
from libdnsapi.api.status.states import State

LEFT_OUT = "left out"
DELIMITERS = {"csv": ",", "tsv": "\t"}
SHOWN = 20
"""How many record sets are named that are not Live, or that need a permission."""


class Remark(NamedTuple):
    """What happened to a record set, and why."""

    what: str
    entry: Entry
    why: str


class RecordNote(NamedTuple):
    """A note about one record set. The terminal shows it as a line, and the console as a row."""

    what: str
    record: ClaimedRecord
    why: str

    def __str__(self) -> str:
        """Return the line."""
        origin = self.record.origin.removeprefix("RecordSet ")
        return f"  {self.what}  {self.record.name}  {self.record.title}  ({origin})  {self.why}"


Note = str | RecordNote


@dataclass(frozen=True, slots=True)
class Backup:
    """The text of a file, and its summary."""

    text: str
    notes: Sequence[Note]
    namespaces: frozenset[str]
    """The namespaces whose records it has."""


def read(
    cluster: Cluster, key: ObjectKey, shape: str, *, unmanaged: bool = False, find_team: Callable[[], str] | None = None
) -> Backup:
    """Return the backup of a Zone, or of a team's part of it, in one of the formats of `export`."""
    contents = read_contents(cluster, key, find_team or (lambda: key.namespace))
    if contents.team:
        if unmanaged:
            raise CommandError("--unmanaged is for the Zone's owner", "For your own records, leave it out.")
        return build_backup(contents.zone, contents.record_sets, shape, team=contents.team)
    return _read_as_owner(cluster, contents, shape, unmanaged=unmanaged)


def _read_as_owner(cluster: Cluster, contents: ZoneContents, shape: str, *, unmanaged: bool) -> Backup:
    zone = contents.zone
    namespace = zone.metadata.namespace
    ledger_only, has_ledger = unclaimed.read_records(cluster, namespace)
    others = _read_unmanaged(cluster, contents) if unmanaged else None
    backup = build_backup(zone, contents.record_sets, shape, others)

    # The other notes say what the backup lacks.
    notes = list(backup.notes)
    of_this_zone = [claim for claim in ledger_only if claim.zone_key == zone.key]
    for record in claims.describe_records(of_this_zone, {}):
        why = f"only the ledger has it ({record.why_unclaimed}): {record.shown}"
        notes.append(RecordNote(LEFT_OUT, record, why))

    if others is not None:
        if others.doubt:
            notes.append(f"  {others.doubt}")
    elif zone.status.unmanaged_record_sets and not active_passive.explain_passive(zone):
        flags = "--unmanaged -o bind" if shape == "manifests" else "--unmanaged"
        has = inventory.describe_count(zone, zone.status.unmanaged_record_sets)
        notes.append(f"  {has}, which this backup lacks. To add them: {flags}")

    if not has_ledger:
        notes.append(f"  {unclaimed.UNSEEN}")
    if sharing.is_shared(cluster, zone):
        notes.append("  The zone is shared: the records of other clusters are not in this backup.")
        notes.append(f"  A restore needs {sharing.PERMISSION}.")
    if not contents.is_whole:
        notes.append(f"You may not list RecordSets in all namespaces, so only those of {namespace} are in this backup.")
    return replace(backup, notes=notes)


def note_other_namespaces(backup: Backup, namespace: str) -> Backup:
    """Warn somebody who expects only this namespace's records, and may go on to edit all rows."""
    others = backup.namespaces - {namespace}
    if not others:
        return backup
    has = f"this has the records of {output.count(len(others), 'other namespace')}"
    note = f"  --namespace {namespace} does not limit the export: {has}. Before an edit, remove those."
    return replace(backup, notes=[*backup.notes, note])


def _read_unmanaged(cluster: Cluster, contents: ZoneContents) -> Inventory:
    """Return the records that no RecordSet owns. Raises CommandError if their list is missing."""
    stored = inventory.read_inventory(cluster, contents.zone)
    others = stored.without(claims.describe_records(contents.record_sets, {}))
    if others.doubt and not others.items:
        raise CommandError(others.doubt.removesuffix("."), "For only the RecordSets, leave out --unmanaged.")
    return others


def build_backup(
    zone: Zone, record_sets: Sequence[RecordSet], shape: str, others: Inventory | None = None, team: str = ""
) -> Backup:
    """Return the backup of these objects, and of these unmanaged records. A team's has no manifest of the Zone."""
    domain = zone.spec.domain_name
    reasons = {claim.key: _explain_omission(claim, shape) for claim in record_sets}
    taken: list[Entry] = []
    remarks: list[Remark] = []
    for entry in files.entries(record_sets, domain):
        record = entry.record
        if is_active_record(record.name, record.type, domain):
            reasons[record.owner] = "dnsapi names the active cluster in it"
        if reasons[record.owner]:
            remarks.append(Remark(LEFT_OUT, entry, reasons[record.owner]))
        else:
            taken.append(entry)

    for item in others.items if others else ():
        complete = item.with_ttl(DEFAULT_TTL) if item.lacks_ttl else item
        entry = Entry(complete.record, complete.spec)
        if item.lacks_ttl:
            remarks.append(Remark("changed", entry, explain_default_ttl(DEFAULT_TTL)))
        if item.is_usable:
            taken.append(entry)
        if item.text:
            remarks.append(Remark("changed" if item.is_usable else LEFT_OUT, entry, item.difference))
    taken.sort(key=_rank_entry)

    if shape == "manifests":
        text = _write_manifests(zone, [claim for claim in record_sets if not reasons[claim.key]], team)
    else:
        facts = replace(ExportedZone.from_zone(zone), has_unmanaged=others is not None, team=team)
        text, of_format = _write_records(facts, taken, shape)
        remarks += of_format

    exported = _list_exported(taken, remarks)
    namespaces = frozenset(record.owner.namespace for record in exported if record.owner.namespace)
    return Backup(text, _list_notes(zone, record_sets, exported, remarks, shape, team), namespaces)


def _list_exported(taken: Sequence[Entry], remarks: Sequence[Remark]) -> list[ClaimedRecord]:
    """Return the records of the taken entries, except those that the format has left out after all."""
    left = {id(remark.entry) for remark in remarks if remark.what == LEFT_OUT}
    return [entry.record for entry in taken if id(entry) not in left]


def _explain_omission(claim: RecordSet, shape: str) -> str:
    """Return why a backup in this format lacks a RecordSet, or ""."""
    if shape == "manifests":
        return selection.unwanted(claim)
    if shape in DELIMITERS:
        return selection.explain_missing_row(claim)
    return selection.unpublished(claim)


def _rank_entry(entry: Entry) -> tuple[list[str], str, str]:
    record = entry.record
    return record.name.split(".")[::-1], record.type, record.set_identifier


def _list_notes(
    zone: Zone,
    record_sets: Sequence[RecordSet],
    exported: Sequence[ClaimedRecord],
    remarks: Sequence[Remark],
    shape: str,
    team: str,
) -> list[Note]:
    """Return the summary of a backup."""
    noun = "RecordSet" if shape == "manifests" else "record set"
    has_zone = shape == "manifests" and not team

    notes: list[Note] = [f"{output.count(len(exported), noun)} of {zone.spec.domain_name}."]
    if team:
        notes.append(f"  {files.PARTIAL.format(team=team)}")
    notes += [RecordNote(remark.what, remark.entry.record, remark.why) for remark in remarks]
    notes += _list_not_live(exported, team)
    if has_zone:
        notes += _list_lacking_permission(zone, exported, record_sets)
    notes += [f"  {advice}" for advice in _list_advice(zone, has_zone=has_zone)]
    return notes


def _list_advice(zone: Zone, *, has_zone: bool) -> Iterator[str]:
    """Yield what a restore needs."""
    if zone.leader_key is not None:
        leader = str(zone.leader_key)
        yield f"It includes the copies from Zone {leader}. For their originals, run: {spell_dns('export', leader)}"
    if zone.spec.active_passive is not None:
        passive_note = active_passive.explain_passive(zone)
        pages = ", and so are those with receipts" if active_passive.is_automatic(zone) else ""
        yield f"The TXT record that names the active cluster is left out{pages}. {passive_note}".rstrip()
    if zone_facts.is_private(zone):
        yield manifests.PRIVATE if has_zone else files.PRIVATE
    if zone_facts.is_signed(zone):
        yield "The zone is signed, and no backup has its keys. Remove the parent's DS before a new zone serves it."
    if has_zone and manifests.lacks_zone_id(zone):
        yield "The zone's id is not known. Before a restore, set the Zone's spec.adoption."


def _list_lacking_permission(
    zone: Zone, records: Sequence[ClaimedRecord], record_sets: Sequence[RecordSet]
) -> Iterator[Note]:
    """List the RecordSets whose manifests adopt a record, which the Zone refuses to other namespaces."""
    of_tenants = [claim for claim in record_sets if sharing.needs_permission(zone, claim.metadata.namespace)]
    adopting = {claim.key for claim in of_tenants if "adoption" in manifests.of_record_set(claim)["spec"]}
    refused = [record for record in records if record.owner in adopting]
    for record in refused[:SHOWN]:
        yield RecordNote("needs permission", record, "it is outside the Zone's namespace")
    if len(refused) > SHOWN:
        yield f"  needs permission  and {len(refused) - SHOWN} more"
    if refused:
        take_over = spell_dns("take-over", namespace=zone.key.namespace)
        yield f"  After you apply the backup, confirm these with: {take_over}"


def _list_not_live(records: Sequence[ClaimedRecord], team: str) -> Iterator[Note]:
    """List the records that are not Live. They are in the backup, because they may have been published earlier."""
    not_live = [record for record in records if record.summary.state is not State.LIVE]
    for state, number in Counter(record.summary.state for record in not_live).items():
        yield f"  {number} {state}: DNS may have other values than this backup, or none"
    named = [record for record in not_live if record.summary.state is not State.PASSIVE]
    for record in named[:SHOWN]:
        why = ": ".join(filter(None, [record.summary.state, record.summary.reason]))
        yield RecordNote("not live", record, why)
    if len(named) > SHOWN:
        command = spell_dns("records", all_namespaces=not team, problems=True)
        yield f"  not live  and {len(named) - SHOWN} more: {command}"


def _write_manifests(zone: Zone, record_sets: Sequence[RecordSet], team: str) -> str:
    from kubectl_dns.terminal.yaml_output import joined  # noqa: PLC0415 — a slow import that JSON does not need

    if team:  # no adoption is added, because the Zone would refuse it
        return f"# {files.PARTIAL.format(team=team)}\n" + joined(list(map(manifests.as_written, record_sets)))
    head = f"# {manifests.PRIVATE}\n" if zone_facts.is_private(zone) else ""
    in_order = sorted(record_sets, key=lambda claim: claim.key)
    return head + joined([manifests.of_zone(zone), *map(manifests.of_record_set, in_order)])


def _write_records(zone: ExportedZone, entries: Sequence[Entry], shape: str) -> tuple[str, list[Remark]]:
    """Return the text in a format that has only records, and what that format changes or lacks."""
    if shape in {"bind", "octodns"}:
        return _write_file(zone, entries, shape)

    known = [entry for entry in entries if not entry.has_unknown_type]
    remarks = [Remark(LEFT_OUT, entry, entry.explain_unknown_type()) for entry in entries if entry.has_unknown_type]
    if shape == "json":
        return _write_json(zone, known), remarks
    from kubectl_dns.commands.export import tables  # noqa: PLC0415 — a slow import for these formats only

    text, invalid = tables.write(known, DELIMITERS[shape])
    remarks += [Remark(LEFT_OUT, entry, files.INVALID) for entry in invalid]
    return text, remarks


def _write_json(zone: ExportedZone, entries: Sequence[Entry]) -> str:
    items = [{**entry.record.as_json(), "alias": bool(entry.alias), "content": entry.content} for entry in entries]
    part = {"namespace": zone.team} if zone.team else {}
    return output.json_text("RecordList", {"domain": zone.domain, **zone.facts, **part, "items": items})


def _write_file(zone: ExportedZone, entries: Sequence[Entry], shape: str) -> tuple[str, list[Remark]]:
    from kubectl_dns.commands.export import octodns, zone_file  # noqa: PLC0415 — slow imports for these formats only

    file = zone_file.write(entries, zone) if shape == "bind" else octodns.write(entries, zone)
    remarks = [Remark("comment", entry, why) for entry, why in file.commented]
    remarks += [Remark(LEFT_OUT, entry, why) for entry, why in file.left]

    named = {id(remark.entry) for remark in remarks}
    written = [entry for entry in entries if id(entry) not in named]
    for entry in written:
        if entry.has_other_options:
            remarks.append(Remark("changed", entry, "its options are left out; manifests have them"))
    for entry in written:
        if entry.record.from_zone:
            why = f"it has today's {entry.record.followed} of its child Zone; manifests keep fromZone"
            remarks.append(Remark("changed", entry, why))
    return "\n".join(file.lines) + "\n", remarks
