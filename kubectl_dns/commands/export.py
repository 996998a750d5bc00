"""`kubectl dns export`: a backup of a Zone, as manifests or in another tool's format."""

from collections import Counter
from collections.abc import Iterator, Sequence

import click

from kubectl_dns.exports import files, manifests, selection
from kubectl_dns.exports.files import Entry, ExportedZone
from kubectl_dns.inputs import typed_names
from kubectl_dns.inputs.options import ZONE, ConnectionOptions, connected
from kubectl_dns.inputs.options import output as output_option
from kubectl_dns.objects import claims, sharing, unclaimed, zone_facts
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.claims import Document
from kubectl_dns.terminal import output
from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION
from libdnsapi.api.states import State

Remark = tuple[str, Entry, str]
"""What happened to a record set, the record set, and why."""
LEFT_OUT = "left out"
SHOWN = 20
"""How many record sets that are not Live are named."""


@click.command
@click.argument("zone", metavar="[NAMESPACE/]ZONE", type=ZONE)
@output_option("manifests", "bind", "octodns", "json")
@connected
def command(connection: ConnectionOptions, zone: str, shape: str) -> None:
    """Write a backup of a Zone on standard output.

    Manifests are the Zone and its RecordSets with `adoption`: `kubectl apply` restores them in another cluster. The
    other formats have only the records, and `kubectl dns import` reads them again. A record set that BIND or
    octoDNS cannot load, such as one with a routing policy, becomes a comment for `import`. Standard error names these,
    all that are left out, and those that are not Live.
    """
    with connection.open() as cluster:
        key = typed_names.zone(cluster, zone, connection)
        found = cluster.get("zones", key[1], key[0])
        listed, whole = claims.widest(cluster, "recordsets", key[0])
        is_shared = sharing.is_shared(cluster, found)
        left, has_ledger = unclaimed.read(cluster, key[0])
    export(found, [one for one in listed if claims.zone_of(one) == key], shape)
    for one in claims.records((one for one in left if claims.zone_of(one) == key), {}):
        _remark(LEFT_OUT, one, f"only the ledger has it ({one.why_unclaimed}): {one.shown}")
    if not has_ledger:
        output.say(f"  {unclaimed.UNSEEN}")
    if is_shared:
        output.say("  The zone is shared: the records of other clusters are not in this backup.")
        output.say(f"  A restore needs {sharing.PERMISSION}.")
    if not whole:
        output.say(f"You may not list RecordSets in all namespaces, so only those of {key[0]} are in this backup.")


def export(zone: Document, record_sets: Sequence[Document], shape: str) -> None:
    """Print the backup, and its summary on standard error."""
    domain = zone["spec"]["domainName"]
    why_not = selection.unwanted if shape == "manifests" else selection.unpublished
    reasons = {claims.key_of(one): why_not(one) for one in record_sets}
    everything = files.entries(record_sets, domain)
    taken = [one for one in everything if not reasons[one.record.owner]]
    remarks = [(LEFT_OUT, one, reasons[one.record.owner]) for one in everything if reasons[one.record.owner]]
    if shape == "manifests":
        _manifests(zone, [one for one in record_sets if not reasons[claims.key_of(one)]])
    elif shape == "json":
        _json(ExportedZone.of(zone), taken)
    else:
        remarks += _file(ExportedZone.of(zone), taken, shape)
    left = {one.record.owner for what, one, _ in remarks if what == LEFT_OUT}
    exported = [one.record for one in taken if one.record.owner not in left]
    output.say(f"{output.count(len(exported), 'RecordSet' if shape == 'manifests' else 'record set')} of {domain}.")
    for what, one, why in remarks:
        _remark(what, one.record, why)
    _not_live([one for one in exported if one.summary.state is not State.LIVE])
    if shape == "manifests":
        _lack_permission(zone, exported, record_sets)
    for advice in _advice(zone, shape):
        output.say(f"  {advice}")


def _remark(what: str, record: ClaimedRecord, why: str) -> None:
    output.say(f"  {what}  {record.name}  {record.title}  ({'/'.join(record.owner)})  {why}")


def _advice(zone: Document, shape: str) -> Iterator[str]:
    """Yield what a restore needs."""
    if zone_facts.is_private(zone):
        yield manifests.PRIVATE if shape == "manifests" else files.PRIVATE
    if shape == "manifests" and manifests.lacks_zone_id(zone):
        yield "The zone's id is not known. Before a restore, set the Zone's spec.adoption."


def _lack_permission(zone: Document, records: Sequence[ClaimedRecord], record_sets: Sequence[Document]) -> None:
    """List the RecordSets whose manifests adopt a record, which a protected Zone refuses to other namespaces."""
    tenants = (one for one in record_sets if sharing.needs_permission(zone, one["metadata"]["namespace"]))
    keys = {claims.key_of(one) for one in tenants if "adoption" in manifests.of_record_set(one)["spec"]}
    found = [one for one in records if one.owner in keys]
    for one in found:
        _remark("needs permission", one, "it is outside the protected Zone's namespace")
    if found:
        output.say(f"  For a restore, annotate the Zone with {ALLOW_ADOPTION_ANNOTATION}=true until these are live.")


def _not_live(records: Sequence[ClaimedRecord]) -> None:
    """List the records that are not Live. They are in the backup, because they may have been published earlier."""
    for state, number in Counter(one.summary.state for one in records).items():
        output.say(f"  {number} {state}: DNS may have other values than this backup, or none")
    for one in records[:SHOWN]:
        why = ": ".join(filter(None, [one.summary.state, one.summary.reason]))
        _remark("not live", one, why)
    if len(records) > SHOWN:
        output.say(f"  not live  and {len(records) - SHOWN} more: kubectl dns records --all-namespaces --problems")


def _manifests(zone: Document, record_sets: Sequence[Document]) -> None:
    from kubectl_dns.terminal.yaml_output import write  # noqa: PLC0415 — a slow import that JSON does not need

    if zone_facts.is_private(zone):
        click.echo(f"# {manifests.PRIVATE}")
    write([manifests.of_zone(zone), *map(manifests.of_record_set, sorted(record_sets, key=claims.key_of))])


def _json(zone: ExportedZone, entries: Sequence[Entry]) -> None:
    items = [{**one.record.as_json(), "alias": bool(one.alias), "content": one.content} for one in entries]
    output.document("RecordList", {"domain": zone.domain, **zone.facts, "items": items})


def _file(zone: ExportedZone, entries: Sequence[Entry], shape: str) -> list[Remark]:
    from kubectl_dns.exports import octodns, zone_file  # noqa: PLC0415 — slow imports that other formats do not need

    file = (zone_file if shape == "bind" else octodns).write(entries, zone)
    click.echo("\n".join(file.lines))
    named = {one.record.owner for one, _ in (*file.commented, *file.left)}
    reduced = (one for one in entries if one.has_other_options and one.record.owner not in named)
    copied = (one for one in entries if one.record.from_zone and one.record.owner not in named)
    return [
        *(("comment", one, why) for one, why in file.commented),
        *((LEFT_OUT, one, why) for one, why in file.left),
        *(("changed", one, "its options are left out; manifests have them") for one in reduced),
        *(("changed", one, "it has today's name servers of its child Zone; manifests keep fromZone") for one in copied),
    ]
