"""A zone as each provider lists it, and what `import` makes of it without a file.

The records are stored as a person has typed them. The real adapters read them, and the engine's code makes the pages.
"""

import asyncio
import json
import re
from collections.abc import Callable, Sequence
from functools import partial

import dns.zone
import pytest

from azure_controller import records as azure_records
from azure_controller.dialect import DIALECT as AZURE
from bridge_controller.dialect import DIALECT as BRIDGE
from bridge_controller.entries import Entry, record_set_of
from cloudflare_controller.dialect import DIALECT as CLOUDFLARE
from google_controller.dialect import DIALECT as GOOGLE
from google_controller.records import ApiRecordSet as GoogleRecordSet
from kubectl_dns.client.cluster import Document
from libdnsapi.api.dns.history_pages import history_label
from libdnsapi.api.names import API_VERSION, INVENTORY_LABEL, LIST_UNMANAGED_ANNOTATION
from libdnsapi.api.provider_table import BUILT_IN
from libdnsapi.dns.presentation import txt_octets
from libdnsapi.engine.adapter import Dialect, RecordSet
from libdnsapi.engine.zone.inventory.pages import describe_record_set, divide_entries
from rfc2136_controller.contents import ZoneContent
from rfc2136_controller.dialect import Rfc2136Dialect
from route53_controller.aws import shapes
from route53_controller.dialect import ROUTE53
from tests.apiserver.manifests import changed
from tests.cloudflare_controller.builders import without_sockets
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.imported import Imported
from tests.kubectl_dns.memory_cluster import PUBLIC, MemoryCluster

DOMAIN = "example.com"
ZONE = "dns/public"
Typed = Sequence[RecordSet]
"""Record sets whose values are spelled as in a zone file, with full names."""


def write_zone_file(typed: Typed) -> str:
    lines = [f"$ORIGIN {DOMAIN}.", "@ 300 SOA ns.example.net. admin.example.net. 1 1 1 1 1"]
    for record_set in typed:
        lines += (f"{record_set.key.name}. {record_set.ttl} {record_set.key.type} {text}" for text in record_set.values)
    return "\n".join(lines) + "\n"


def _list_at_route53(typed: Typed) -> list[RecordSet]:
    listed = []
    for record_set in typed:
        values = [{"Value": re.sub(r"\\(\d{3}|.)", _as_octal, text)} for text in record_set.values]
        name = record_set.key.name.replace("*", r"\052")
        shape = {"Name": f"{name}.", "Type": record_set.key.type, "TTL": record_set.ttl, "ResourceRecords": values}
        listed.append(shapes.record_set(shape))
    return listed


def _as_octal(escape: re.Match[str]) -> str:
    return f"\\{int(escape[1]):03o}" if escape[1].isdecimal() else escape[0]


def _list_at_cloudflare(typed: Typed) -> list[RecordSet]:
    async def create_and_read() -> list[RecordSet]:
        cloudflare = without_sockets()
        for record_set in typed:
            await cloudflare.create(record_set)
        return list((await cloudflare.read()).values())

    with asyncio.Runner(loop_factory=asyncio.new_event_loop) as runner:
        return runner.run(create_and_read())


def _list_at_google(typed: Typed) -> list[RecordSet]:
    return [GoogleRecordSet(f"{one.key.name}.", one.key.type, one.ttl, one.values).read() for one in typed]


def _list_at_azure(typed: Typed) -> list[RecordSet]:
    listed = []
    for record_set in typed:
        name = record_set.key.name.removesuffix(DOMAIN).removesuffix(".") or "@"
        properties = azure_records.body(record_set, None, private=False)["properties"]
        listed.append(azure_records.read(azure_records.ApiRecordSet(name, record_set.key.type, "", properties), DOMAIN))
    return listed


def _list_at_dns_server(typed: Typed) -> list[RecordSet]:
    zone = dns.zone.from_text(write_zone_file(typed), DOMAIN, relativize=False, check_origin=False)
    return [listed for listed in ZoneContent(zone.get_soa(), zone.nodes).record_sets() if listed.key.type != "SOA"]


def _list_at_bridge(typed: Typed, *, is_rough: bool = False) -> list[RecordSet]:
    """A rough provider lists no TTLs, and texts without quotes."""
    listed = []
    for record_set in typed:
        key = record_set.key
        targets = record_set.values
        if key.type == "TXT" and is_rough:
            targets = tuple(txt_octets(text).decode() for text in targets)
        entry = Entry(key.name, key.type, targets, None if is_rough else record_set.ttl)
        listed.append(record_set_of(key, [entry], "Bare" if is_rough else "Quoted"))
    return listed


PROVIDERS: dict[str, tuple[Dialect, Callable[[Typed], list[RecordSet]]]] = {
    "route53": (ROUTE53, _list_at_route53),
    "cloudflare": (CLOUDFLARE, _list_at_cloudflare),
    "google": (GOOGLE, _list_at_google),
    "azure": (AZURE, _list_at_azure),
    "rfc2136": (Rfc2136Dialect(), _list_at_dns_server),
    "bridge": (BRIDGE, _list_at_bridge),
    "bridge without TTLs": (BRIDGE, partial(_list_at_bridge, is_rough=True)),
}


def make_listing_zone(provider: str, listed: Sequence[RecordSet]) -> list[Document]:
    """Return a Zone and the pages of these unmanaged record sets."""
    dialect, _ = PROVIDERS[provider]
    (group,) = (row.group for row in BUILT_IN if row.group.partition(".")[0] == provider.split(maxsplit=1)[0])
    reference = {"name": group, "version": "v1alpha1"}
    zone = changed(PUBLIC, spec__provider=reference, status__unmanagedRecordSets=len(listed))
    zone["metadata"]["annotations"] = {LIST_UNMANAGED_ANNOTATION: "true"}

    objects = [zone]
    labels = {INVENTORY_LABEL: history_label("public")}
    for page in divide_entries([(one.key.name, describe_record_set(one, DOMAIN, dialect)) for one in listed]):
        metadata = {"namespace": "dns", "name": f"page-{page['page']}", "labels": labels}
        spec = {"zoneRef": {"name": "public"}, "provider": reference, **page}
        objects.append({"apiVersion": API_VERSION, "kind": "ZoneInventory", "metadata": metadata, "spec": spec})
    return objects


def serve(monkeypatch: pytest.MonkeyPatch, provider: str, typed: Typed) -> MemoryCluster:
    """Give commands a cluster whose Zone has these unmanaged record sets at a provider."""
    _, list_records = PROVIDERS[provider]
    return MemoryCluster(monkeypatch, *make_listing_zone(provider, list_records(typed)))


def import_unmanaged(*options: str) -> Imported:
    done = called("import", f"--zone={ZONE}", "-ojson", *options)
    return Imported(done.status, done.err, json.loads(done.out))
