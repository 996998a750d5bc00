"""`kubectl dns export`: the records of a Zone for a backup, or for another tool."""

from collections import Counter

import click

from kubectl_dns import claims, output
from kubectl_dns.claims import ClaimedRecord, Document
from kubectl_dns.options import ZONE, ConnectionOptions, connected
from kubectl_dns.options import output as output_option
from kubectl_dns.zone_actions import key_of
from libdnsapi.api.names import CONFIRM_DELETIONS_ANNOTATION, RECONCILE_REQUEST_ANNOTATION, RECREATE_ZONE_ANNOTATION

KEPT = ("labels", "annotations")
"""Metadata that belong to a manifest, beside the name."""
PASSING = {
    "kubectl.kubernetes.io/last-applied-configuration",
    CONFIRM_DELETIONS_ANNOTATION,
    RECONCILE_REQUEST_ANNOTATION,
    RECREATE_ZONE_ANNOTATION,
}
"""Annotations that are about one moment of an object."""


@click.command
@click.argument("zone", metavar="[NAMESPACE/]ZONE", type=ZONE)
@output_option("manifests", "bind", "octodns", "json")
@connected
def command(connection: ConnectionOptions, zone: str, shape: str) -> None:
    """Write the RecordSets of a Zone on standard output.

    Manifests are all RecordSets with their Zone, and `kubectl dns import` reads them again. The other formats have the
    records that are accepted.
    """
    key = key_of(zone, connection)
    with connection.open() as cluster:
        found = cluster.get("zones", key[1], key[0])
        listed, _ = claims.widest(cluster, "recordsets", key[0])
    domain = found["spec"]["domainName"]
    ours = [one for one in listed if claims.zone_of(one) == key]
    if shape == "manifests":
        _manifests([found, *sorted(ours, key=_order)])
        output.say(f"{output.count(len(ours), 'RecordSet')} of {domain}.")
        return
    accepted = [one for one in ours if claims.accepted(one)]
    records = claims.records(accepted, {key: domain})
    _write(records, domain, shape)
    left = Counter(one.summary.state.value for one in claims.records(ours, {key: domain}))
    left.subtract(one.summary.state.value for one in records)
    output.say(f"{output.count(len(records), 'record set')} of {domain}.")
    for state, count in (+left).items():
        output.say(f"  left out  {output.count(count, 'RecordSet')} that the Zone has not accepted: {state}")


def _write(records: list[ClaimedRecord], domain: str, shape: str) -> None:
    if shape == "json":
        output.document("RecordList", {"domain": domain, "items": [one.as_json() for one in records]})
        return
    from kubectl_dns.exports import texts  # noqa: PLC0415 — dnspython is slow to import, and JSON does not need it

    lines = texts.bind(records, domain) if shape == "bind" else texts.octodns(records, domain)
    click.echo("\n".join(lines))
    for one in filter(texts.invalid, records):
        output.say(f"  left out  {one.name}  {one.type}  RecordSet {'/'.join(one.owner)} has an invalid name or value")


def _order(claim: Document) -> tuple[str, str]:
    return claim["metadata"]["namespace"], claim["metadata"]["name"]


def _manifests(found: list[Document]) -> None:
    from kubectl_dns.yaml_output import write  # noqa: PLC0415 — a slow import that the other formats do not need

    write(map(_manifest, found))


def _manifest(stored: Document) -> Document:
    """Return what an author writes: no status, nothing of the server, and no adoption, which has done its work."""
    metadata = {name: stored["metadata"][name] for name in ("namespace", "name")}
    for name in KEPT:
        kept = {key: value for key, value in (stored["metadata"].get(name) or {}).items() if key not in PASSING}
        metadata |= {name: kept} if kept else {}
    spec = {name: value for name, value in stored["spec"].items() if name != "adoption"}
    return {"apiVersion": stored["apiVersion"], "kind": stored["kind"], "metadata": metadata, "spec": spec}
