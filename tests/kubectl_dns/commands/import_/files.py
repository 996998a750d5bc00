"""Files of other tools for `import`, and the RecordSets that it makes of them."""

import json
from typing import Any

from e2e.emulators.azure.world import Zone
from kubectl_dns.commands.import_ import formats
from kubectl_dns.commands.import_.manifests import ImportResult, make
from kubectl_dns.readers.found import ReadOptions
from kubectl_dns.readers.target import ImportTarget, given_provider
from libdnsapi.api.meta import JsonObject, ObjectKey
from tests.docs.takeovers import DOMAIN

BIND = """\
$ORIGIN example.com.
$TTL 1h
@\tIN\tSOA\tns1 hostmaster ( 1 7200 3600 1209600 300 ) ; serial and times
\tIN\tNS\tns1.example.net.
@\t300\tIN\tA\t192.0.2.1
\t300\tIN\tA\t192.0.2.2
@\tIN\tMX\t10 Mail
@\tIN\tTXT\t"v=spf1; all" ; a comment
www\t60\tCNAME\t@
*.apps.example.com.\tIN\tAAAA\t2001:db8::1
_dmarc\tIN\tTXT\t( "v=DMARC1; "
\t"p=none" )
_sip._tcp\tIN\tSRV\t1 2 3 sip
$ORIGIN shop.example.com.
api\tIN\tCNAME\tlb.example.net.
"""
OCTODNS = """\
---
'':
  - {type: A, ttl: 300, values: [192.0.2.1, 192.0.2.2]}
  - {type: MX, values: [{exchange: mail.example.com., preference: 10}]}
  - {type: TXT, value: v=spf1\\; all}
www: {type: CNAME, ttl: 60, value: example.com.}
'*.apps': {type: AAAA, value: '2001:db8::1'}
_dmarc: {type: TXT, value: v=DMARC1\\; p=none}
_sip._tcp: {type: SRV, value: {priority: 1, weight: 2, port: 3, target: sip.example.com.}}
api.shop: {type: CNAME, value: lb.example.net.}
"""
SAME = {
    ("@", "A"): {"ttl": 300, "a": {"addresses": ["192.0.2.1", "192.0.2.2"]}},
    ("@", "MX"): {"ttl": 3600, "mx": {"records": [{"preference": 10, "exchange": "mail.example.com"}]}},
    ("@", "TXT"): {"ttl": 3600, "txt": {"values": ["v=spf1; all"]}},
    ("www", "CNAME"): {"ttl": 60, "cname": {"target": "example.com"}},
    ("*.apps", "AAAA"): {"ttl": 3600, "aaaa": {"addresses": ["2001:db8::1"]}},
    ("_dmarc", "TXT"): {"ttl": 3600, "txt": {"values": ["v=DMARC1; p=none"]}},
    ("_sip._tcp", "SRV"): {"ttl": 3600, "rdata": {"values": ["1 2 3 sip.example.com."]}},
    ("api.shop", "CNAME"): {"ttl": 3600, "cname": {"target": "lb.example.net"}},
}
ZONE_RESOURCE: JsonObject = {"type": "aws_route53_zone", "values": {"name": "example.com", "zone_id": "ZMAIN"}}
ENDPOINTS = """\
apiVersion: externaldns.k8s.io/v1alpha1
kind: DNSEndpoint
metadata: {name: shop, namespace: team-a}
spec:
  endpoints:
    - {dnsName: Shop.example.com., recordTTL: 60, recordType: A, targets: [192.0.2.1]}
    - {dnsName: a-gone.example.com, recordType: TXT, targets: ['"heritage=external-dns,external-dns/owner=x"']}
    - {dnsName: w.example.com, recordType: A, targets: [192.0.2.1], setIdentifier: blue}
"""
PUBLIC, PRIVATE = Zone("example.com"), Zone("example.com", private=True)
ADDRESS = PUBLIC.id.replace("dnszones/example.com", "publicIPAddresses/Ingress")


def resource(address: str, **values: object) -> JsonObject:
    usual = {"zone_id": "ZMAIN", "type": "A", "ttl": 60, "alias": []}
    return {"address": address, "type": "aws_route53_record", "values": {**usual, **values}}


TERRAFORM = [
    resource("aws_route53_record.www", fqdn="www.example.com", records=["192.0.2.1"]),
    resource('module.dns["a.b"].aws_route53_record.txt[0]', fqdn="t.example.com", type="TXT", records=['v=1" "2']),
    resource('module.dns["a.b"].aws_route53_record.txt[1]', fqdn="u.example.com", type="TXT", records=["x"]),
    resource("aws_route53_record.lb[0]", fqdn="lb.example.com", records=["192.0.2.1"]),
    resource("aws_route53_record.lb[1]", fqdn="lb2.example.com", records=["192.0.2.1"], set_identifier="blue"),
]


def target(domain: str = DOMAIN, **changes: Any) -> ImportTarget:  # noqa: ANN401 — any field of a target
    fields = {
        "zone": ObjectKey("dns", "zone"),
        "namespace": "team-a",
        "owners": (),
        "provider": given_provider("route53"),
    }
    return ImportTarget(domain=domain, **{**fields, **changes})


def made(content: str | bytes, name: str = "file", domain: str = "", **changes: Any) -> ImportResult:  # noqa: ANN401
    options = ReadOptions(domain, provider=changes.get("provider"))
    read = formats.read(content.encode() if isinstance(content, str) else content, name, options)
    return make(read.found, target(read.domain, **changes))


def specs(result: ImportResult) -> dict[tuple[str, ...], JsonObject]:
    """Return the contents by name and type; those of members also by their set identifier."""
    given = {"zoneRef", "provider", "adoption", "name", "type"}
    found = (manifest["spec"] for manifest in result.manifests)
    return {
        tuple(one[key] for key in ("name", "type", "setIdentifier") if key in one): {
            key: one[key] for key in one if key not in given
        }
        for one in found
    }


def terraform_state(*resources: JsonObject) -> str:
    return json.dumps({"terraform_version": "1.9.0", "values": {"root_module": {"resources": resources}}})
