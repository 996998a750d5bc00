"""Stored Zones with every record type and with what each provider has of its own, and their exports."""

import contextlib
import io
from collections.abc import Sequence

from hypothesis import strategies as st

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.export import backup
from kubectl_dns.commands.export.command import show
from kubectl_dns.generated.built_in import PROVIDERS as PROVIDER_OBJECTS
from kubectl_dns.objects.models import RecordSet, Zone
from libdnsapi.api.provider_table import BUILT_IN
from libdnsapi.dns import generic, rdata
from tests.apiserver.manifests import API
from tests.apiserver.program import condition
from tests.dialects.rdata_values import VALUES
from tests.kubectl_dns.calls import Ended

DOMAIN = "example.test"
PROVIDERS = {row.name: {"name": row.group, "version": "v1alpha1"} for row in BUILT_IN}
ZONE_DATA: Document = {
    "route53": {"hostedZoneID": "ZOWN"},
    "cloudflare": {"zone": {"id": "0a" * 16}},
    "rfc2136": {},
    "google": {"managedZoneID": "1234567890"},
    "azure": {"zoneID": f"{DOMAIN}@0123456789ab"},
    "bridge": {},
}
LIVE = [condition("Accepted", "True", "Accepted"), condition("Programmed", "True", "Programmed")]
ADDRESS = {"addresses": ["192.0.2.1", "192.0.2.2"]}


def content(name: str, type_: str, body: object, ttl: int | None = 300, **options: object) -> Document:
    body = {"values": body} if isinstance(body, list) else body
    fields = {"name": name, "type": type_, "ttl": ttl, rdata.body_field(type_): body, "options": options}
    return {field: value for field, value in fields.items() if value}


def alias(name: str, type_: str, target: str, hosted_zone: str) -> Document:
    made = {"dnsName": target, "hostedZoneID": hosted_zone, "evaluateTargetHealth": type_ == "A"}
    return content(name, type_, None, None, alias=made)


def auto(name: str, type_: str, body: object, **options: object) -> Document:
    made = content(name, type_, body, None)
    return made | {"options": {"ttl": "Auto", **options}}


ANYWHERE = [
    *(content(name, "A", ADDRESS) for name in ("host2", "host10", "10", "9", "*.apps", "no", "under_score")),
    content("host2", "AAAA", {"addresses": ["2001:db8::1"]}, 86400),
    content("@", "TXT", ["v=spf1 -all", "v=DKIM1; k=rsa", '"quoted"', "back\\slash", "long" * 100]),
    content("chunks", "TXT", ['one" "two']),
    content("many", "TXT", [f"value {number}" for number in range(101)]),
    content("@", "MX", {"records": [{"preference": 10, "exchange": "mail.example.net"}]}),
    content("null", "MX", {"records": [{"preference": 0, "exchange": "."}]}),
    content("@", "CAA", {"records": [{"flags": 128, "tag": "issue", "value": "ca.example.net; a=b"}]}),
    content("www", "CNAME", {"target": "_x.example.net"}),
    content("ds", "NS", {"nameServers": ["ns1.example.net", "ns2.example.net"]}),
    content("lone", "DS", [rdata.TYPES["DS"].example]),
    content("_sip._tcp", "SRV", ["0 0 0 ."]),
    content("enum", "NAPTR", ['100 10 "u" "E2U+sip" "!^(.*)$!sip:\\\\1@example.net!" .']),
    content("unbalanced", "NAPTR", ['100 10 "u" "E2U+sip" "!^(.*$!sip:x@example.net!" .']),
    content("@", "HTTPS", ['1 . mandatory="alpn" alpn="h2,h3" no-default-alpn port="443" ipv4hint="192.0.2.1"']),
]
OWN = {
    "route53": [
        alias("@", "A", "d111111abcdef8.cloudfront.net.", "Z2FDTNDATAQYW2"),
        alias("@", "AAAA", "d111111abcdef8.cloudfront.net.", "Z2FDTNDATAQYW2"),
        alias("inside", "A", f"host2.{DOMAIN}.", "ZOWN"),
        alias("other", "A", "x.awsapprunner.com.", "ZOTHER"),
    ],
    "cloudflare": [
        auto("@", "CNAME", {"target": "pages.example.net"}, proxied=True),
        auto("proxied", "A", ADDRESS, proxied=True, comment="für; cf_tags=x", tags=["team:a, b", "flag"]),
        auto("auto", "TXT", ["x"]),
        content("noted", "A", ADDRESS, comment="cf_tags=cf-proxied:true"),
        content("spaces", "A", ADDRESS, comment=" a\tb"),
        content("both", "CNAME", {"target": "one.example.net"}),
        content("both", "TXT", ["x"]),
    ],
    "rfc2136": [
        content("fast", "A", ADDRESS, 1),
        content("fast", "TXT", ["cf_tags=cf-proxied:true"], 1),
        content("south", "LOC", ["33 51 35.900 S 151 12 40.000 W -2.50m 30.00m 20.00m 2.00m"]),
    ],
}


def every_type(provider: str) -> list[Document]:
    """Return the contents of a zone that has all types of a provider."""
    declared = PROVIDER_OBJECTS[PROVIDERS[provider]["name"]]["spec"]["versions"][0]["recordSet"]["rdataTypes"]
    common = (one for one in ANYWHERE if not rdata.is_generic(one["type"]) or one["type"] in declared)
    return [
        *(one for one in common if (provider, one["type"]) != ("bridge", "CAA")),  # it has no such records
        *OWN.get(provider, ()),
        *(content(one.lower(), one, [rdata.TYPES[one].example]) for one in declared),
    ]


def _admitted(values: dict[str, str]) -> list[Document]:
    valid = {type_: text for type_, text in values.items() if generic.problem(type_, text) is None}
    return [content("_sip._tcp", type_, [text]) for type_, text in valid.items()]


RANDOM_ZONES = st.fixed_dictionaries(VALUES).map(_admitted)
"""One random value of each type with an `rdata` body."""


def zone(provider: str) -> Document:
    spec = {"domainName": DOMAIN, "zoneClassRef": {"name": "public"}, "provider": PROVIDERS[provider]}
    status = {"nameServers": ["ns1.example.net", f"ns.{DOMAIN}"], "provider": {"data": ZONE_DATA[provider]}}
    metadata = {"namespace": "dns", "name": "z"}
    return {"apiVersion": API, "kind": "Zone", "metadata": metadata, "spec": spec, "status": status}


def stored(provider: str, spec: Document, name: str = "x") -> Document:
    """Return a RecordSet that is live."""
    spec = {"zoneRef": {"namespace": "dns", "name": "z"}, "provider": PROVIDERS[provider], **spec}
    metadata = {"namespace": "dns", "name": name, "generation": 1}
    return {"apiVersion": API, "kind": "RecordSet", "metadata": metadata, "spec": spec, "status": {"conditions": LIVE}}


def all_stored(provider: str, specs: Sequence[Document]) -> list[Document]:
    return [stored(provider, spec, f"r{number}") for number, spec in enumerate(specs)]


def exported(provider: str, record_sets: Sequence[Document], shape: str) -> Ended:
    out, err = io.TextIOWrapper(io.BytesIO(), "utf-8", newline=""), io.StringIO()
    with contextlib.redirect_stdout(out), contextlib.redirect_stderr(err):
        show(backup.build_backup(Zone.read(zone(provider)), list(map(RecordSet.read, record_sets)), shape))
    out.seek(0)
    return Ended(0, out.read(), err.getvalue())
