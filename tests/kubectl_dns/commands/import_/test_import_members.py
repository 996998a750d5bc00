"""`import` and `export` keep members with their policies, and keep private and public zones apart."""

import json
from pathlib import Path

import pytest
import yaml

from kubectl_dns.client.cluster import Document
from libdnsapi.api.meta import is_object_name
from tests.apiserver.manifests import ABSENT, changed
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.exported import DOMAIN, LIVE, alias, all_stored, content, exported, stored
from tests.kubectl_dns.imported import Imported, imported, state
from tests.kubectl_dns.memory_cluster import PRIVATE, PUBLIC, SHARED_CLASS, MemoryCluster, claim

NAME, IN_DOMAIN = "www.example.com", "--domain=example.com"


def listed(identifier: object = "blue", **fields: object) -> Document:
    plain = {"Name": NAME, "Type": "A", "TTL": 60, "ResourceRecords": [{"Value": "192.0.2.1"}]}
    return plain | {"SetIdentifier": identifier, **fields}


def listing(*record_sets: Document) -> Document:
    return {"ResourceRecordSets": record_sets}


def resource(**values: object) -> Document:
    """Return a record as Terraform stores it, with empty values for what is not set."""
    blocks = {f"{kind}_routing_policy": [] for kind in ("weighted", "failover", "latency", "geolocation", "cidr")}
    unset = {**blocks, "multivalue_answer_routing_policy": False, "health_check_id": "", "alias": []}
    plain = {"zone_id": "Z1", "fqdn": NAME, "type": "A", "ttl": 60, "records": ["192.0.2.1"], "set_identifier": "blue"}
    return {"type": "aws_route53_record", "values": unset | plain | values}


def entry(properties: dict[str, str], **fields: object) -> Document:
    specific = [{"name": name, "value": value} for name, value in properties.items()]
    plain = {"dnsName": NAME, "recordType": "A", "recordTTL": 60, "targets": ["192.0.2.1"], "setIdentifier": "blue"}
    return plain | {"providerSpecific": specific, **fields}


def endpoints(*entries: Document) -> Document:
    return {"kind": "DNSEndpoint", "spec": {"endpoints": entries}}


def reasons(done: Imported) -> list[str]:
    return [one["reason"] for one in done.answer["left"]]


@pytest.mark.parametrize(
    ("options", "fields", "values", "properties"),
    [
        (
            {"weight": 0, "healthCheckID": "0f1e"},
            {"Weight": 0, "HealthCheckId": "0f1e"},
            {"weighted_routing_policy": [{"weight": 0}], "health_check_id": "0f1e"},
            {"aws/weight": "0", "aws/health-check-id": "0f1e"},
        ),
        (
            {"failover": "Primary", "healthCheckID": "0f1e"},
            {"Failover": "PRIMARY", "HealthCheckId": "0f1e"},
            {"failover_routing_policy": [{"type": "PRIMARY"}], "health_check_id": "0f1e"},
            {"aws/failover": "PRIMARY", "aws/health-check-id": "0f1e"},
        ),
        (
            {"latencyRegion": "eu-west-1"},
            {"Region": "eu-west-1"},
            {"latency_routing_policy": [{"region": "eu-west-1"}]},
            {"aws/region": "EU-West-1", "aws/multi-value-answer": "", "aws/weight": ""},
        ),
        (
            {"geolocation": {"country": "US", "subdivision": "CA"}},
            {"GeoLocation": {"CountryCode": "US", "SubdivisionCode": "CA"}},
            {"geolocation_routing_policy": [{"continent": "", "country": "US", "subdivision": "CA"}]},
            {"aws/geolocation-country-code": "US", "aws/geolocation-subdivision-code": "CA"},
        ),
        (
            {"multiValueAnswer": True},
            {"MultiValueAnswer": True},
            {"multivalue_answer_routing_policy": True},
            {"aws/multi-value-answer": ""},
        ),
    ],
)
def test_a_member_is_the_same_in_every_format(
    options: Document, fields: Document, values: Document, properties: dict[str, str], tmp_path: Path
) -> None:
    wanted = {"setIdentifier": "blue", "ttl": 60, "a": {"addresses": ["192.0.2.1"]}, "options": options}

    for file in (listing(listed(**fields)), state(resource(**values)), endpoints(entry(properties))):
        assert imported(tmp_path, file, IN_DOMAIN).specs == {("www", "A"): wanted}


@pytest.mark.parametrize(
    ("file", "why"),
    [
        (listing(listed(GeoProximityLocation={"Bias": 0})), "geoproximity routing is not supported"),
        (state(resource(geoproximity_routing_policy=[{"bias": 0}])), "geoproximity routing is not supported"),
        (endpoints(entry({"aws/geoproximity-bias": "1"})), "geoproximity routing is not supported"),
        (listing(listed(CidrRoutingConfig={"LocationName": "a"})), "(CIDR) routing is not supported"),
        (state(resource(cidr_routing_policy=[{"location_name": "a"}])), "(CIDR) routing is not supported"),
        (listing(listed(Weight=1, TrafficPolicyInstanceId="1")), "it belongs to a traffic policy"),
        (listing(listed(None, HealthCheckId="1")), "it has a health check, which only"),
        (state(resource(set_identifier="", health_check_id="1")), "it has a health check, which only"),
        (endpoints(entry({"aws/weight": "1"}, setIdentifier="")), "a routing policy, but no set identifier"),
        (endpoints(entry({"aws/weight": "ten"})), "its weight ten is not a whole number"),
        (endpoints(entry({"aws/weight": "256"})), "spec.options.weight"),
        (endpoints(entry({"aws/weight": "1", "aws/region": "eu-west-1"})), "several routing policies: weight, lat"),
        (endpoints(entry({"aws/weight": "1"}), entry({"aws/weight": "2"})), "with different routing policies"),
        (listing(listed(Weight=1), listed(Weight=2)), "this name, type and set identifier twice"),
        (listing(*(listed(str(number), Weight=1) for number in range(101))), "its group has more than 100 members"),
        (listing(listed(Weight=1), listed(None)), "both with and without a set identifier"),
        ({"www": {"type": "A", "value": "192.0.2.1", "dynamic": {}}}, "it has dynamic"),
    ],
)
def test_what_cannot_be_a_member_is_left_out_with_the_cause(file: Document, why: str, tmp_path: Path) -> None:
    (reason,) = reasons(imported(tmp_path, file, IN_DOMAIN))

    assert why in reason


@pytest.mark.parametrize("provider", ["cloudflare", "rfc2136"])
def test_a_provider_without_set_identifiers_gets_no_member(provider: str, tmp_path: Path) -> None:
    group = listing(listed(Weight=1), listed("green", Weight=1))
    done = imported(tmp_path, group, IN_DOMAIN, f"--provider={provider}", "--strict")

    assert (done.status, done.manifests) == (1, [])
    assert f"www.example.com  A [green]  it has a set identifier, and {provider} has no routing policies" in done.said


def test_endpoints_are_joined_by_set_identifier(tmp_path: Path) -> None:
    weight = {"aws/weight": "1"}
    file = endpoints(entry(weight), entry(weight, setIdentifier="green"), entry(weight, targets=["192.0.2.2"]))
    found = {one["spec"]["setIdentifier"]: one["spec"]["a"] for one in imported(tmp_path, file, IN_DOMAIN).manifests}

    assert found == {"blue": {"addresses": ["192.0.2.1", "192.0.2.2"]}, "green": {"addresses": ["192.0.2.1"]}}


def test_an_endpoints_alias_keeps_its_policy(tmp_path: Path) -> None:
    properties = {"alias": "true", "aws/failover": "SECONDARY", "aws/evaluate-target-health": "true"}
    file = endpoints(entry(properties, recordType="CNAME", targets=["a.eu-west-1.elb.amazonaws.com"]))
    options = imported(tmp_path, file, IN_DOMAIN).specs["www", "A"]["options"]

    assert (options["failover"], options["alias"]["evaluateTargetHealth"]) == ("Secondary", True)


def test_object_names_are_unique_and_do_not_depend_on_other_members(tmp_path: Path) -> None:
    def names(*identifiers: str) -> list[str]:
        done = imported(tmp_path, listing(*(listed(one, Weight=1) for one in identifiers)), IN_DOMAIN)
        return [one["metadata"]["name"] for one in done.manifests]

    identifiers = ["blue", "Blue", "a b", "a-b", "a.b", "\u00e4", "-", "x" * 128]
    found = names(*identifiers)

    assert found == names(*reversed(identifiers))[::-1]
    assert (found[0], len(set(found))) == ("www.example.com-a-blue", len(identifiers))
    assert all(map(is_object_name, found))


def test_a_set_identifier_that_yaml_has_read_as_a_number_is_refused(tmp_path: Path) -> None:
    done = imported(tmp_path, endpoints(entry({"aws/weight": "1"}, setIdentifier=1)), IN_DOMAIN)

    assert (done.status, "record 1 has a set identifier that is not a text" in done.said) == (2, True)


def test_a_group_in_manifests_stays_in_one_namespace(tmp_path: Path) -> None:
    blue = claim("blue", spec__setIdentifier="blue", spec__options={"weight": 1})
    green = changed(blue, metadata__namespace="team-b", spec__setIdentifier="green")
    done = imported(tmp_path, {"kind": "List", "items": [blue, green]}, IN_DOMAIN)

    assert reasons(done) == ["all members of a group must be in one namespace, and the first is in team-a"]


BALANCER = alias("lb", "A", "a.eu-west-1.elb.amazonaws.com.", "Z32O12XQLNTSW2")
MEMBERS = [
    content("www", "CNAME", {"target": "blue.example.net"}, weight=0, healthCheckID="0f1e") | {"setIdentifier": "blue"},
    content("www", "CNAME", {"target": "green.example.net"}, weight=9) | {"setIdentifier": 'green"; #\u2028'},
    changed(BALANCER, setIdentifier="first", options__failover="Primary"),
    content("geo", "A", {"addresses": ["192.0.2.1"]}, geolocation={"country": "*"}) | {"setIdentifier": "rest"},
]
FOLLOWING = stored("route53", content("child", "NS", {"fromZone": {"name": "child"}}), "delegation")
RESOLVED = changed(FOLLOWING, status__nameServers=["ns1.example.org", "ns2.example.org"])


def restored(folder: Path, backup: str) -> list[Document]:
    done = imported(folder, backup, name=f"{DOMAIN}.yaml")
    return [changed(one, metadata__generation=1, status={"conditions": LIVE}) for one in done.manifests]


@pytest.mark.parametrize("shape", ["manifests", "json", "bind", "octodns"])
def test_export_import_export_is_equal(shape: str, tmp_path: Path) -> None:
    delegation = RESOLVED if shape in {"bind", "octodns"} else FOLLOWING
    first = exported("route53", [*all_stored("route53", MEMBERS), delegation], shape).out
    again = restored(tmp_path, first)
    members = [one["spec"] for one in again if "setIdentifier" in one["spec"]]

    assert exported("route53", again, shape).out == first
    assert all(any(one.items() <= spec.items() for spec in members) for one in MEMBERS)


@pytest.mark.parametrize("shape", ["bind", "octodns"])
def test_a_file_has_members_only_as_comments_and_the_name_servers_of_a_child(shape: str) -> None:
    done = exported("route53", [*all_stored("route53", MEMBERS), RESOLVED], shape)
    loaded = "\n".join(line for line in done.out.splitlines() if line[0] not in ";#")

    assert not any(name in loaded for name in ("www", "lb", "geo", "fromZone"))
    assert "ns2.example.org." in loaded
    assert f"comment  www.{DOMAIN}  CNAME [blue]  (dns/r0)  it has a routing policy" in done.err
    assert "(dns/delegation)  it has today's name servers of its child Zone" in done.err


@pytest.mark.parametrize("shape", ["bind", "octodns", "json"])
def test_a_delegation_without_name_servers_still_follows_its_child_after_a_restore(shape: str, tmp_path: Path) -> None:
    (again,) = restored(tmp_path, exported("route53", [changed(FOLLOWING, metadata__namespace="a")], shape).out)

    assert again["spec"]["ns"] == {"fromZone": {"namespace": "a", "name": "child"}}


@pytest.fixture
def twins(monkeypatch: pytest.MonkeyPatch) -> MemoryCluster:
    return MemoryCluster(monkeypatch, PUBLIC, PRIVATE, claim("outer"), claim("inner", "inside", "10.0.0.1"))


@pytest.mark.usefixtures("twins")
@pytest.mark.parametrize("shape", ["manifests", "bind", "octodns", "json"])
def test_the_backup_of_a_private_zone_says_so_to_import(shape: str, tmp_path: Path) -> None:
    private, public = (called("export", f"dns/{name}", "-o", shape) for name in ("inside", "public"))

    assert "this zone is private" in private.err.lower()
    assert "its records become public unless Zone dns/z is private" in imported(tmp_path, private.out).said
    assert "private" not in imported(tmp_path, public.out).said


@pytest.mark.usefixtures("twins")
def test_manifests_of_a_private_zone_keep_its_class_and_say_what_it_needs() -> None:
    done = called("export", "dns/inside")
    zone, inner = yaml.safe_load_all(done.out)

    assert (zone["spec"]["zoneClassRef"], inner["metadata"]["name"]) == (PRIVATE["spec"]["zoneClassRef"], "inner")
    assert "zoneType: Private" in done.out.splitlines()[0]


def test_the_backup_of_a_shared_zone_says_what_a_restore_needs(monkeypatch: pytest.MonkeyPatch) -> None:
    MemoryCluster(monkeypatch, PUBLIC, SHARED_CLASS)

    assert "A restore needs the annotation dns.appthrust.io/allow-adoption=true" in called("export", "dns/public").err


@pytest.mark.usefixtures("twins")
@pytest.mark.parametrize("shape", ["manifests", "bind", "octodns"])
def test_two_backups_of_one_domain_in_one_file_are_not_mixed(shape: str, tmp_path: Path) -> None:
    both = "\n---\n" if shape == "manifests" else "\n"
    both = both.join(called("export", f"dns/{name}", "-o", shape).out for name in ("public", "inside"))

    assert imported(tmp_path, both).status == 2


SOA = {"Name": "example.com.", "Type": "SOA", "TTL": 900, "ResourceRecords": [{"Value": "a. b. 1 2 3 4 5"}]}
LOOKED_UP = {"mode": "data", "type": "aws_route53_zone", "values": {"zone_id": "Z1", "name": "example.com"}}


@pytest.mark.parametrize(
    ("file", "said"),
    [
        (listing(SOA, listed(None), SOA), "it lists two hosted zones"),
        ("$ORIGIN example.com.\n@ 1 SOA a b 1 2 3 4 5\n@ 1 SOA c b 1 2 3 4 5\n", "line 3: this is a second, different"),
        (state(resource(), changed(LOOKED_UP, mode=ABSENT, values__vpc=[{}]), LOOKED_UP), "is a private zone"),
        (
            state(resource(), {"type": "aws_route53_zone_association", "values": {"zone_id": "Z1", "vpc_id": "vpc-1"}}),
            "is a private zone. To import it, give --zone-id Z1",
        ),
    ],
)
def test_a_private_zone_is_not_taken_for_a_public_one(file: object, said: str, tmp_path: Path) -> None:
    done = imported(tmp_path, file if isinstance(file, str) else json.dumps(file))

    assert (done.status, said in done.said) == (2, True), done.said
