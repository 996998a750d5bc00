"""The switch at Cloudflare, for records with the proxy, a comment and tags."""

from dataclasses import replace

from e2e.kube import Document
from e2e.polling import eventually
from e2e.stack.installation import definitions
from e2e.suite.sources import EXTERNAL_DNS, Implementer, document
from e2e.suite.sources_examples import Applied
from e2e.switch.installation import Installation
from e2e.switch.queries import same_answers
from e2e.switch.reader import Reader
from e2e.switch.steps import PROGRAMMED, await_verdicts, preview, previews, record_sets, written_records
from e2e.switch.workloads import publish
from e2e.switch.zones import Record, Records
from e2e.toolchain import externaldns

SOURCES = ("--source=ingress", "--source=service", "--source=crd")
SPELLINGS = {
    "current": "cloudflare/",
    "former": "external-dns.kubernetes.io/cloudflare-",
    "alpha": "external-dns.alpha.kubernetes.io/cloudflare-",
}
"""How a DNSEndpoint's properties begin. Since v0.23, ExternalDNS takes all three."""
OPTIONS = {"proxied": "true", "record-comment": "shop front", "tags": "team:shop,tier:web"}


def without_default_proxy(installation: Installation) -> Installation:
    """Return the installation without `--cloudflare-proxied`, so that only an object can ask for the proxy."""
    flags = tuple(flag for flag in installation.flags if flag != "--cloudflare-proxied")
    return replace(installation, flags=flags, proxied=False)


def publish_with_options(applied: Applied, namespace: str, installation: Installation, address: str) -> Records:
    """Apply objects with Cloudflare's options in every spelling, and return the records that ExternalDNS gives them."""
    domain = installation.zone.domain
    with_options = Record(address, installation.ttl, proxied=True, comment="shop front", tags=("team:shop", "tier:web"))
    records: Records = {}

    annotations = {f"cloudflare-{name}": value for name, value in OPTIONS.items()}
    publish(applied, namespace, f"www.{domain}", address, **annotations)
    records["www", "A"] = with_options

    entries = []
    for name, prefix in SPELLINGS.items():
        entries.append(_make_entry(f"{name}.{domain}", address, prefix, OPTIONS))
        records[name, "A"] = with_options
        entries.append(_make_entry(f"{name}-direct.{domain}", address, prefix, {"proxied": "false"}))
        records[f"{name}-direct", "A"] = Record(address, installation.ttl)

    # dnsapi's default would not proxy these two as new records. ExternalDNS's default does.
    key_host = f"key-{address.rpartition('.')[2]}.example.net"
    entries.append({"dnsName": f"k1._domainkey.{domain}", "recordType": "CNAME", "targets": [key_host]})
    records["k1._domainkey", "CNAME"] = installation.record(key_host)
    spec = {"type": "LoadBalancer", "ports": [{"port": 22}], "allocateLoadBalancerNodePorts": False}
    service = document("v1", "Service", namespace, "ssh", spec, hostname=f"ssh.{domain}")
    applied.apply(service, implementer=Implementer(applied.cluster.kube, (address,)))
    records["ssh", "A"] = installation.record(address)

    definitions(applied.cluster.kube, externaldns.definitions())
    applied.apply(document(EXTERNAL_DNS, "DNSEndpoint", namespace, "site", {"endpoints": entries}))
    return records


def _make_entry(name: str, address: str, prefix: str, options: dict[str, str]) -> Document:
    properties = [{"name": prefix + option, "value": value} for option, value in options.items()]
    return {"dnsName": name, "recordType": "A", "targets": [address], "providerSpecific": properties}


def switch_and_move(
    applied: Applied, namespace: str, installation: Installation, reader: Reader, ours: Records
) -> None:
    """Follow the page to its end, and then give all objects a new address. No record may lose an option."""
    cluster, zone = applied.cluster, installation.zone
    before, since = zone.records(), zone.writes()
    cluster.apply(*installation.manifests(*SOURCES))

    with same_answers(zone, ours):
        preview(cluster, reader, previews(ours))
        reader.follow("Read the preview")
        reader.follow("Switch")
        await_verdicts(cluster, dict.fromkeys(ours, PROGRAMMED))
        assert zone.records() == before

        reader.follow("Finish")
        eventually(lambda: all("adoption" not in one["spec"] for one in record_sets(cluster)), what="no adoption")
        await_verdicts(cluster, dict.fromkeys(ours, PROGRAMMED))
        assert zone.records() == ours
        assert written_records(zone, since).isdisjoint(ours)

    moved = publish_with_options(applied, namespace, installation, "192.0.2.99")
    eventually(zone.records, moved.__eq__, what="new values with the same options")
