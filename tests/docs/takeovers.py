"""Record sets as Route 53 lists them, and the claims that take them over."""

from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import JsonObject

DOMAIN = "example.com"
ALIAS: JsonObject = {
    "HostedZoneId": "Z35SXDOTRQ7X7K",
    "DNSName": "Dualstack.lb.example.net.",
    "EvaluateTargetHealth": True,
}


def plain(name: str, type_: str, *values: str, ttl: int = 300) -> JsonObject:
    """Return a record set as Route 53 lists it."""
    return {"Name": name, "Type": type_, "TTL": ttl, "ResourceRecords": [{"Value": value} for value in values]}


MEMBER = plain("w.example.com.", "A", "192.0.2.1") | {"SetIdentifier": "blue"}


KEPT = [
    MEMBER | {"Weight": 0, "HealthCheckId": "0f1e"},
    MEMBER | {"SetIdentifier": "Blue!", "Failover": "SECONDARY"},
    MEMBER | {"SetIdentifier": "west", "Region": "eu-west-1"},
    MEMBER | {"SetIdentifier": "many", "MultiValueAnswer": True},
    MEMBER | {"SetIdentifier": "ca", "GeoLocation": {"CountryCode": "US", "SubdivisionCode": "CA"}},
    {"Name": "lb.example.com.", "Type": "A", "AliasTarget": ALIAS, "SetIdentifier": "blue", "Weight": 9},
    plain("example.com.", "A", "192.0.2.1", "192.0.2.2"),
    plain("apex.example.com.", "A", "192.0.2.3"),
    plain("\\052.apps.example.com.", "AAAA", "2001:db8::1"),
    plain("example.com.", "TXT", '"v=spf1 ~all"', '"say \\"a\\\\b\\""', '"a\\\\1 \\052"'),
    plain("\\052.example.com.", "TXT", '"v=spf1 ip4:192.0.2.1 ""ip4:192.0.2.2 ~all"'),
    plain("_dmarc.example.com.", "TXT", f'"{"x" * 255}" "{"y" * 10}"'),
    plain("_x.example.com.", "CNAME", "_Y.acm-validations.aws."),
    plain("blog.example.com.", "CNAME", "www.example.com", ttl=60),
    plain("example.com.", "MX", "10 Mail.example.net.", "20 mail2.example.net."),
    plain("null.example.com.", "MX", "0 ."),
    plain("wide.example.com.", "MX", "10  mail.example.net.", "20\tmail2.example.net"),
    plain("example.com.", "CAA", '0 issue "letsencrypt.org"', '128 iodef "mailto:a@example.com"'),
    plain("labs.example.com.", "NS", "ns1.example.net.", "ns2.example.net."),
    {"Name": "www.example.com.", "Type": "A", "AliasTarget": ALIAS},
    {"Name": "www2.example.com.", "Type": "A", "AliasTarget": {**ALIAS, "HostedZoneId": "/hostedzone/ZAAA"}},
    {"Name": "m.example.com.", "Type": "MX", "AliasTarget": {**ALIAS, "DNSName": "\\052._pool.example.com."}},
]


LEFT = [
    (plain("sip.example.com.", "SRV", "1 2 3 sip.example.net."), "its type is none of the seven"),
    (MEMBER | {"GeoProximityLocation": {"AWSRegion": "eu-west-1"}}, "geoproximity routing is not supported"),
    (MEMBER | {"CidrRoutingConfig": {"LocationName": "a"}}, "IP-based (CIDR) routing is not supported"),
    (MEMBER | {"Weight": 1, "TrafficPolicyInstanceId": "1"}, "it belongs to a traffic policy"),
    (MEMBER, "its routing policy is not supported"),
    (plain("h.example.com.", "A", "192.0.2.1") | {"HealthCheckId": "1"}, "it has a health check"),
    (plain("a\\100b.example.com.", "A", "192.0.2.1"), "its name has signs that no name may have here"),
    (plain("a.\\052.example.com.", "A", "192.0.2.1"), "its name has signs that no name may have here"),
    (plain("s1_2048._domainkey.example.com.", "TXT", '"x"'), "its name has signs that no name may have here"),
    (plain("-a.example.com.", "A", "192.0.2.1"), "its name has signs that no name may have here"),
    (plain("_a.example.com.", "A", "192.0.2.1"), "only TXT and CNAME may have underscores"),
    (plain("my_host.example.com.", "A", "192.0.2.1"), "only TXT and CNAME may have underscores"),
    (plain("c.example.com.", "CNAME", "\\052.example.net."), "its target has signs that no target may have here"),
    (plain("c.example.com.", "CNAME", "my_lb.example.net."), "its target has signs that no target may have here"),
    (plain("m.example.com.", "MX", "10 mail_1.example.net."), "its target has signs that no target may have here"),
    (plain("n.example.com.", "NS", "ns_1.example.net."), "its target has signs that no target may have here"),
    (plain("i.example.com.", "MX", "10 mail.example.net.", "20 192.0.2.1."), "its target is an address"),
    (plain("i.example.com.", "CNAME", "192.0.2.1"), "its target is an address"),
    (plain("i.example.com.", "MX", "0 .", "10 mail.example.net."), "it says beside others that there is no mail"),
    (plain("c.example.com.", "CAA", '0 issue "\\303\\244"'), "its value is not printable ASCII alone"),
    (plain("\\052.n.example.com.", "NS", "ns1.example.net."), "a wildcard cannot be delegated here"),
    (plain("e.example.com.", "TXT", '"x"', '""'), "it has an empty text"),
    (plain("d.example.com.", "TXT", '"a" "b"', '"ab"'), "two of its texts are the same"),
    (plain("c.example.com.", "CAA", '0 issue ""'), "it has an empty value"),
    (plain("v.example.com.", "AAAA", "::ffff:192.0.2.1"), "it has an IPv4 address among its IPv6 addresses"),
    (plain("t.example.com.", "TXT", '"\\303\\244"'), "its text is not printable ASCII alone"),
    (plain("z.example.com.", "A", "192.0.2.1", ttl=0), "its TTL is 0"),
]


def item(claim: RecordSet) -> RecordSetItem:
    """Return the ledger's item of a claim."""
    content = claim.spec.model_dump(by_alias=True, exclude_none=True, exclude={"zone_ref", "provider"})
    owner = {"recordSetNamespace": claim.metadata.namespace, "recordSetName": claim.metadata.name}
    return RecordSetItem.model_validate({**content, **owner})
