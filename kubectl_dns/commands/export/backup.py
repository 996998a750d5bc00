"""Makes the backup of a Zone, with notes on what it lacks."""

from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import active_passive, claims, followers, inventory, sharing, unclaimed, zone_facts
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.objects.inventory import Inventory
from kubectl_dns.objects.zone_contents import ZoneContents, read_contents
from kubectl_dns.shared.exports import files, manifests, selection
from kubectl_dns.shared.exports.files import Entry, ExportedZone
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api._active_passive import is_active_record
from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION
from libdnsapi.api.states import State

Remark = tuple[str, Entry, str]
"""What happened to a record set, the record set, and why."""
LEFT_OUT = "left out"
DELIMITERS = {"csv": ",", "tsv": "\t"}
SHOWN = 20
"""How many record sets that are not Live are named."""


@dataclass(frozen=True, slots=True)
class Backup:
    """The text of a file, and its summary."""

    text: str
    notes: Sequence[str]


def read(
    cluster: Cluster, key: ZoneKey, shape: str, *, unmanaged: bool = False, find_team: Callable[[], str] | None = None
) -> Backup:
    """Return the backup of a Zone, or of a team's part of it, in one of the formats of `export`."""
    contents = read_contents(cluster, key, find_team or (lambda: key[0]))
    if contents.team:
        if unmanaged:
            raise CommandError("--unmanaged is for the Zone's owner", "For your own records, leave it out.")
        return of(contents.zone, contents.record_sets, shape, team=contents.team)
    return _read_as_owner(cluster, contents, shape, unmanaged=unmanaged)


def _read_as_owner(cluster: Cluster, contents: ZoneContents, shape: str, *, unmanaged: bool) -> Backup:
    zone, own, key = contents.zone, contents.record_sets, claims.key_of(contents.zone)
    left, has_ledger = unclaimed.read(cluster, key[0])
    others = inventory.read(cluster, zone).without(claims.records(own, {})) if unmanaged else None
    if others is not None and others.doubt and not others.items:
        raise CommandError(others.doubt.removesuffix("."), "For only the RecordSets, leave out --unmanaged.")
    found = of(zone, own, shape, others)
    notes = [
        _remark(LEFT_OUT, one, f"only the ledger has it ({one.why_unclaimed}): {one.shown}")
        for one in claims.records((one for one in left if claims.zone_of(one) == key), {})
    ]
    if others is not None and others.doubt:
        notes.append(f"  {others.doubt}")
    elif others is None and inventory.count(zone) and not active_passive.explain_passive(zone):
        way = "To add them: --unmanaged" + " -o bind" * (shape == "manifests")
        notes.append(f"  {inventory.describe_count(zone)}, which this backup lacks. {way}")
    if not has_ledger:
        notes.append(f"  {unclaimed.UNSEEN}")
    if sharing.is_shared(cluster, zone):
        notes.append("  The zone is shared: the records of other clusters are not in this backup.")
        notes.append(f"  A restore needs {sharing.PERMISSION}.")
    if not contents.is_whole:
        notes.append(f"You may not list RecordSets in all namespaces, so only those of {key[0]} are in this backup.")
    return Backup(found.text, [*found.notes, *notes])


def of(
    zone: Document, record_sets: Sequence[Document], shape: str, others: Inventory | None = None, team: str = ""
) -> Backup:
    """Return the backup of these objects, and of these unmanaged records. A team's has no manifest of the Zone."""
    domain = zone["spec"]["domainName"]
    why_not = selection.unwanted if shape == "manifests" else selection.unpublished
    if shape in DELIMITERS:
        why_not = selection.explain_missing_row
    reasons = {claims.key_of(one): why_not(one) for one in record_sets}
    everything = files.entries(record_sets, domain)
    reserved = (entry.record for entry in everything if is_active_record(entry.record.name, entry.record.type, domain))
    reasons |= {record.owner: "dnsapi names the active cluster in it" for record in reserved}
    taken = [one for one in everything if not reasons[one.record.owner]]
    remarks = [(LEFT_OUT, one, reasons[one.record.owner]) for one in everything if reasons[one.record.owner]]
    for item in others.items if others else ():
        entry = Entry(item.record, item.spec)
        if item.is_usable:
            taken.append(entry)
        if item.text:
            remarks.append(("changed" if item.is_usable else LEFT_OUT, entry, item.difference))
    taken.sort(key=lambda one: (one.record.name.split(".")[::-1], one.record.type, one.record.set_identifier))
    facts = replace(ExportedZone.of(zone), has_unmanaged=others is not None, team=team)
    if shape == "manifests":
        text = _manifests(zone, [one for one in record_sets if not reasons[claims.key_of(one)]], team)
    elif shape == "json":
        text = _json(facts, taken)
    else:
        text, further = _file(facts, taken, shape)
        remarks += further
    left = {id(one) for what, one, _ in remarks if what == LEFT_OUT}
    exported = [one.record for one in taken if id(one) not in left]
    notes = [
        f"{output.count(len(exported), 'RecordSet' if shape == 'manifests' else 'record set')} of {domain}.",
        *([f"  {files.PARTIAL.format(team=team)}"] if team else ()),
        *(_remark(what, one.record, why) for what, one, why in remarks),
        *_not_live([one for one in exported if one.summary.state is not State.LIVE], team),
        *(_lack_permission(zone, exported, record_sets) if shape == "manifests" and not team else ()),
        *(f"  {advice}" for advice in _advice(zone, has_zone=shape == "manifests" and not team)),
    ]
    return Backup(text, notes)


def _remark(what: str, record: ClaimedRecord, why: str) -> str:
    return f"  {what}  {record.name}  {record.title}  ({record.origin.removeprefix('RecordSet ')})  {why}"


def _advice(zone: Document, *, has_zone: bool) -> Iterator[str]:
    """Yield what a restore needs."""
    if leader := "/".join(followers.leader_of(zone) or ()):
        yield f"It includes the copies from Zone {leader}. For their originals, run: {spell_dns('export', leader)}"
    if "activePassive" in zone["spec"]:
        passive_note = active_passive.explain_passive(zone)
        yield f"The TXT record that names the active cluster is left out. {passive_note}".rstrip()
    if zone_facts.is_private(zone):
        yield manifests.PRIVATE if has_zone else files.PRIVATE
    if zone_facts.is_signed(zone):
        yield "The zone is signed, and no backup has its keys. Remove the parent's DS before a new zone serves it."
    if has_zone and manifests.lacks_zone_id(zone):
        yield "The zone's id is not known. Before a restore, set the Zone's spec.adoption."


def _lack_permission(
    zone: Document, records: Sequence[ClaimedRecord], record_sets: Sequence[Document]
) -> Iterator[str]:
    """List the RecordSets whose manifests adopt a record, which a protected Zone refuses to other namespaces."""
    tenants = (one for one in record_sets if sharing.needs_permission(zone, one["metadata"]["namespace"]))
    keys = {claims.key_of(one) for one in tenants if "adoption" in manifests.of_record_set(one)["spec"]}
    found = [one for one in records if one.owner in keys]
    for one in found:
        yield _remark("needs permission", one, "it is outside the protected Zone's namespace")
    if found:
        yield f"  For a restore, annotate the Zone with {ALLOW_ADOPTION_ANNOTATION}=true until these are live."


def _not_live(records: Sequence[ClaimedRecord], team: str) -> Iterator[str]:
    """List the records that are not Live. They are in the backup, because they may have been published earlier."""
    for state, number in Counter(one.summary.state for one in records).items():
        yield f"  {number} {state}: DNS may have other values than this backup, or none"
    records = [record for record in records if record.summary.state is not State.PASSIVE]
    for one in records[:SHOWN]:
        why = ": ".join(filter(None, [one.summary.state, one.summary.reason]))
        yield _remark("not live", one, why)
    if len(records) > SHOWN:
        command = spell_dns("records", all_namespaces=not team, problems=True)
        yield f"  not live  and {len(records) - SHOWN} more: {command}"


def _manifests(zone: Document, record_sets: Sequence[Document], team: str) -> str:
    from kubectl_dns.terminal.yaml_output import joined  # noqa: PLC0415 — a slow import that JSON does not need

    if team:  # no adoption is added, because a protected Zone would refuse it
        return f"# {files.PARTIAL.format(team=team)}\n" + joined(list(map(manifests.as_written, record_sets)))
    head = f"# {manifests.PRIVATE}\n" if zone_facts.is_private(zone) else ""
    return head + joined(
        [manifests.of_zone(zone), *map(manifests.of_record_set, sorted(record_sets, key=claims.key_of))]
    )


def _json(zone: ExportedZone, entries: Sequence[Entry]) -> str:
    items = [{**one.record.as_json(), "alias": bool(one.alias), "content": one.content} for one in entries]
    part = {"namespace": zone.team} if zone.team else {}
    return output.json_text("RecordList", {"domain": zone.domain, **zone.facts, **part, "items": items})


def _file(zone: ExportedZone, entries: Sequence[Entry], shape: str) -> tuple[str, list[Remark]]:
    from kubectl_dns.commands.export import octodns, tables, zone_file  # noqa: PLC0415 — slow imports for these formats only

    if shape in DELIMITERS:
        text, invalid = tables.write(entries, DELIMITERS[shape])
        return text, [(LEFT_OUT, entry, files.INVALID) for entry in invalid]
    file = (zone_file if shape == "bind" else octodns).write(entries, zone)
    named = {id(one) for one, _ in (*file.commented, *file.left)}
    reduced = (one for one in entries if one.has_other_options and id(one) not in named)
    copied = (one for one in entries if one.record.from_zone and id(one) not in named)
    return "\n".join(file.lines) + "\n", [
        *(("comment", one, why) for one, why in file.commented),
        *((LEFT_OUT, one, why) for one, why in file.left),
        *(("changed", one, "its options are left out; manifests have them") for one in reduced),
        *(
            ("changed", one, f"it has today's {one.record.followed} of its child Zone; manifests keep fromZone")
            for one in copied
        ),
    ]
