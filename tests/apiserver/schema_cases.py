"""Manifests that the CRDs accept, and those that they refuse."""

from tests.apiserver.manifests import (
    ABSENT,
    IDENTITY,
    ITEM,
    PROVIDER_OBJECT,
    RECORD_SET,
    ZONE,
    ZONE_CLASS,
    ZONE_UNIT,
    ZONE_UNIT_SLICE,
    Document,
    changed,
    record_set,
)

SELECTOR = "spec__allowedRecordSets"
RECORDS = [{"name": {"pattern": ".*"}, "types": ["A"]}]
FOLLOWING_DS = changed(RECORD_SET, spec__type="DS", spec__a=ABSENT, spec__rdata={"fromZone": {"name": "child"}})
ACCEPTED = {
    "a provider": PROVIDER_OBJECT,
    "a class": ZONE_CLASS,
    "a class without from": changed(ZONE_CLASS, spec__allowedZones__namespaces={}),
    "a class with an empty selector": changed(
        ZONE_CLASS, spec__allowedZones__namespaces={"from": "Selector", "selector": {}}
    ),
    "a zone": ZONE,
    "a protected zone": changed(ZONE, spec__protection={}),
    **{
        f"the delay {text}": changed(ZONE, spec__protection={"deletionDelay": text}) for text in ("0s", "1h30m", "168h")
    },
    "a single-label zone": changed(ZONE, spec__domainName="internal"),
    "a zone with a thousand rules": changed(
        ZONE, **{SELECTOR: [{"namespaces": {"selector": {"matchLabels": {"team": "a"}}}, "records": RECORDS}] * 1000}
    ),
    "a zone that admits by labels": changed(
        ZONE,
        **{SELECTOR: [{"namespaces": {"selector": {"matchLabels": {"team": "a"}}}, "records": RECORDS}]},
    ),
    "an A record set": RECORD_SET,
    "an A record set without body or ttl, which a provider may allow": changed(
        RECORD_SET, spec__a=ABSENT, spec__ttl=ABSENT, spec__options={"alias": {}}
    ),
    "an AAAA record set": record_set("AAAA", addresses=["2001:db8::1"]),
    "a TXT record set": record_set("TXT", values=["v=spf1 -all"]),
    "a CNAME record set": record_set("CNAME", target="example.net"),
    "an MX record set": record_set("MX", records=[{"preference": 10, "exchange": "mail.example.net"}]),
    "a null MX record set": record_set("MX", records=[{"preference": 0, "exchange": "."}]),
    "a CAA record set": record_set("CAA", records=[{"flags": 0, "tag": "issue", "value": "ca.example"}]),
    "a delegation to a Zone": record_set("NS", fromZone={"name": "child"}),
    "a DS that follows a Zone": FOLLOWING_DS,
    "a delegation": record_set("NS", nameServers=["ns1.example.net"]),
    "a unit": ZONE_UNIT,
    "a unit without items": changed(ZONE_UNIT, spec__recordSets=ABSENT),
    "a slice": ZONE_UNIT_SLICE,
    "an identity": IDENTITY,
    "an identity with a secret": changed(IDENTITY, spec__credentials={"secretRef": {"name": "keys"}}),
}
VERSION = "spec__versions__0"
TWO_VERSIONS = [{"name": "v1", "served": True, "storage": True}, {"name": "v1", "served": True}]
CONVERSION = {"toStorage": {"cel": "self", "webhook": {"clientConfig": {"service": {"namespace": "a", "name": "b"}}}}}
DISABLED = [{"name": "require-adoption", "when": "true"}]
ROLE = "arn:aws:iam::123456789012:role/dns"
NULL_MX = {"preference": 0, "exchange": "."}
MX = {"preference": 10, "exchange": "mail.example.net"}
REFUSED: dict[str, tuple[Document, str, str]] = {
    **{
        f"the delay {text!r}": (
            changed(ZONE, spec__protection={"deletionDelay": text}),
            "spec.protection.deletionDelay",
            "from 0s to 168h",
        )
        for text in ("", "5", "-1s", "2d", "168h1s", "999999h")
    },
    "a delegation with name servers and a Zone": (
        record_set("NS", nameServers=["ns1.example.net"], fromZone={"name": "child"}),
        "spec.ns",
        "exactly one of nameServers and fromZone",
    ),
    "a DS with values and a Zone": (changed(FOLLOWING_DS, spec__rdata__values=["1 13 2 ab"]), "spec.rdata", "not both"),
    "an empty rdata": (changed(FOLLOWING_DS, spec__rdata={}), "spec.rdata", "must have values"),
    "a PTR that follows a Zone": (changed(FOLLOWING_DS, spec__type="PTR"), "spec.rdata", "for type DS"),
    "no storage version": (
        changed(PROVIDER_OBJECT, **{f"{VERSION}__storage": False}),
        "spec.versions",
        "exactly one version must have storage: true",
    ),
    "two versions of one name": (
        changed(PROVIDER_OBJECT, spec__versions=TWO_VERSIONS),
        "spec.versions[1]",
        "Duplicate value",
    ),
    "a record type listed twice": (
        changed(PROVIDER_OBJECT, **{f"{VERSION}__recordSet__supportedTypes": ["A", "A"]}),
        "spec.versions[0].recordSet.supportedTypes",
        "a record type is listed only once",
    ),
    "a record type without a body": (
        changed(PROVIDER_OBJECT, **{f"{VERSION}__recordSet__supportedTypes": ["SRV"]}),
        "spec.versions[0].recordSet.supportedTypes[0]",
        "Unsupported value",
    ),
    "both conversion strategies": (
        changed(PROVIDER_OBJECT, **{f"{VERSION}__zone": {"conversion": CONVERSION}}),
        "spec.versions[0].zone.conversion.toStorage",
        "exactly one of cel and webhook must be set",
    ),
    "a validation that nobody may disable": (
        changed(PROVIDER_OBJECT, **{f"{VERSION}__recordSet__disableValidations": DISABLED}),
        "spec.versions[0].recordSet.disableValidations",
        "only these validations can be disabled: require-ttl",
    ),
    "a controller name without a path": (
        changed(ZONE_CLASS, spec__controllerName="route53"),
        "spec.controllerName",
        "such as route53.dns.appthrust.io/controller",
    ),
    "from Selector without a selector": (
        changed(ZONE_CLASS, spec__allowedZones__namespaces={"from": "Selector"}),
        "spec.allowedZones.namespaces.selector",
        "selector is required when from is Selector",
    ),
    "an unknown from": (
        changed(ZONE_CLASS, spec__allowedZones__namespaces={"from": "Some"}),
        "spec.allowedZones.namespaces.from",
        "Unsupported value",
    ),
    "an upper-case domain": (
        changed(ZONE, spec__domainName="Example.com"),
        "spec.domainName",
        "must be lower case: write example.com",
    ),
    "a domain with a final dot": (
        changed(ZONE, spec__domainName="example.com."),
        "spec.domainName",
        "must not end with a dot: write example.com",
    ),
    "a domain with an underscore": (changed(ZONE, spec__domainName="a_b.com"), "spec.domainName", "must be a domain"),
    "a domain with a long label": (
        changed(ZONE, spec__domainName="a" * 64 + ".com"),
        "spec.domainName",
        "must be a domain name: labels of up to 63",
    ),
    "a domain that is not ASCII": (changed(ZONE, spec__domainName="bücher.de"), "spec.domainName", "IDN as Punycode"),
    "a class for a domain in upper case": (
        changed(ZONE_CLASS, spec__allowedZones__domainNames=["Example.com"]),
        "spec.allowedZones.domainNames[0]",
        "must be lower case: write example.com",
    ),
    "an empty namespace selector": (
        changed(ZONE, **{SELECTOR: [{"namespaces": {"selector": {}}, "records": RECORDS}]}),
        "spec.allowedRecordSets[0].namespaces.selector",
        "name at least one label",
    ),
    "an expression without values": (
        changed(
            ZONE_CLASS,
            spec__allowedZones__namespaces={
                "from": "Selector",
                "selector": {"matchExpressions": [{"key": "team", "operator": "In"}]},
            },
        ),
        "spec.allowedZones.namespaces.selector.matchExpressions[0].values",
        "In and NotIn need values",
    ),
    "a body of another type": (
        changed(RECORD_SET, spec__txt={"values": ["x"]}),
        "spec.txt",
        "txt may be set only when type is TXT",
    ),
    "a CNAME without its body": (
        changed(RECORD_SET, spec__type="CNAME", spec__a=ABSENT),
        "spec.cname",
        "cname is required when type is CNAME",
    ),
    "an unknown type": (changed(RECORD_SET, spec__type="SPF", spec__a=ABSENT), "spec.type", "Unsupported value"),
    "SRV without rdata": (
        changed(RECORD_SET, spec__type="SRV", spec__a=ABSENT),
        "spec.rdata",
        "all other types need it",
    ),
    "A with rdata": (changed(RECORD_SET, spec__rdata={"values": ["192.0.2.1"]}), "spec.rdata", "their own fields"),
    **{
        f"DS at {name}": (
            changed(RECORD_SET, spec__type="DS", spec__name=name, spec__a=ABSENT, spec__rdata={"values": ["x"]}),
            "spec.name",
            "belongs in the parent zone",
        )
        for name in ("@", "*.a")
    },
    "a ttl of zero": (changed(RECORD_SET, spec__ttl=0), "spec.ttl", "greater than or equal to 1"),
    "no address": (changed(RECORD_SET, spec__a={"addresses": []}), "spec.a.addresses", "at least 1 items"),
    "an IPv6 address in an A record set": (
        changed(RECORD_SET, spec__a={"addresses": ["192.0.2.1", "2001:db8::1"]}),
        "spec.a.addresses[1]",
        "must be an IPv4 address",
    ),
    "an octet too large": (
        changed(RECORD_SET, spec__a={"addresses": ["192.0.2.256"]}),
        "spec.a.addresses[0]",
        "must be an IPv4 address",
    ),
    "an IPv6 address with a scope": (
        record_set("AAAA", addresses=["fe80::1%eth0"]),
        "spec.aaaa.addresses[0]",
        "must be an IPv6 address",
    ),
    "a v4-mapped IPv6 address": (
        record_set("AAAA", addresses=["::ffff:192.0.2.1"]),
        "spec.aaaa.addresses[0]",
        "must be an IPv6 address",
    ),
    "a null MX beside another one": (
        record_set("MX", records=[NULL_MX, MX]),
        "spec.mx.records",
        "must be the only record and have preference 0",
    ),
    "a null MX with a preference": (
        record_set("MX", records=[{**NULL_MX, "preference": 10}]),
        "spec.mx.records",
        "must be the only record and have preference 0",
    ),
    "a preference too large": (
        record_set("MX", records=[{**MX, "preference": 65536}]),
        "spec.mx.records[0].preference",
        "less than or equal to 65535",
    ),
    "a CAA tag in upper case": (
        record_set("CAA", records=[{"flags": 0, "tag": "ISSUE", "value": "ca.example"}]),
        "spec.caa.records[0].tag",
        "must be lower-case letters and digits, such as issue",
    ),
    "a delegation of the apex": (
        changed(record_set("NS", nameServers=["ns1.example.net"]), spec__name="@"),
        "spec.name",
        "an NS record set delegates a child name",
    ),
    "a delegation of a wildcard": (
        changed(record_set("NS", nameServers=["ns1.example.net"]), spec__name="*.a"),
        "spec.name",
        "an NS record set delegates a child name",
    ),
    "two items of one claim": (
        changed(ZONE_UNIT, spec__recordSets=[ITEM, ITEM]),
        "spec.recordSets[1]",
        "Duplicate value",
    ),
    "no credentials": (
        changed(IDENTITY, spec__credentials={}),
        "spec.credentials",
        "exactly one of runtime and secretRef must be set",
    ),
    "two kinds of credentials": (
        changed(IDENTITY, spec__credentials={"runtime": {}, "secretRef": {"name": "keys"}}),
        "spec.credentials",
        "exactly one of runtime and secretRef must be set",
    ),
    "an account id of eleven digits": (
        changed(IDENTITY, spec__accountID="12345678901"),
        "spec.accountID",
        "must be an AWS account id: twelve digits, written as a string",
    ),
    "a region that is none": (
        changed(IDENTITY, spec__region="europe"),
        "spec.region",
        "must be an AWS region such as eu-central-1",
    ),
    "a role of a short account": (
        changed(IDENTITY, spec__assumeRoleChain=[{"roleARN": "arn:aws:iam::123:role/dns"}]),
        "spec.assumeRoleChain[0].roleARN",
        "must be the ARN of an IAM role such as arn:aws:iam::111122223333:role/dns",
    ),
    "a session name with a space": (
        changed(IDENTITY, spec__assumeRoleChain=[{"roleARN": ROLE, "sessionName": "dns api"}]),
        "spec.assumeRoleChain[0].sessionName",
        "must be letters, digits and _ + = , . @ -",
    ),
}
