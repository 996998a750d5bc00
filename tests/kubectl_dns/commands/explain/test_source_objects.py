"""`explain` starts at the object that asks for a name, whatever its kind and whatever the user may read."""

import json

import pytest

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects.source_kinds import KINDS
from libdnsapi.sources.kinds.table import KINDS as SOURCE_FLAGS
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.explain.team import Team, explain
from tests.kubectl_dns.connection.kinds import make_kinds
from tests.kubectl_dns.connection.rights import ADMIN
from tests.kubectl_dns.name_server import serving

NAME = "new.web.shop.test"
PREFIX = "external-dns.alpha.kubernetes.io/"
ADDRESS = {"loadBalancer": {"ingress": [{"hostname": "lb.example.net"}]}}
REFERENCE = {"name": "own"}
ACCEPTED = {"parents": [{"parentRef": REFERENCE, "conditions": [{"type": "Accepted", "status": "True"}]}]}
ROUTE = {"hostnames": [NAME], "parentRefs": [REFERENCE]}


@pytest.fixture
def team(monkeypatch: pytest.MonkeyPatch) -> Team:
    return Team(monkeypatch)


def made(kind: str, spec: Document, status: Document | None = None, name: str = "new", **annotations: str) -> Document:
    given = {PREFIX + key.replace("_", "-"): value for key, value in annotations.items()}
    metadata = {"namespace": "web", "name": name, "uid": name, "annotations": given}
    return {"kind": kind, "metadata": metadata, "spec": spec, "status": status or {}}


GATEWAY = made("Gateway", {"listeners": [{"name": "http", "port": 80, "protocol": "HTTP"}]}, name="own")


def event(reason: str, message: str, minute: int = 0, by: str = "dnsapi-sources") -> Document:
    return made("Event", {}, name=f"{reason}-{minute}") | {
        "involvedObject": {"kind": "Ingress", "name": "new", "uid": "new"},
        "reportingComponent": by,
        "eventTime": f"2026-12-31T23:{minute:02}:00.000000Z",
        "reason": reason,
        "message": message,
    }


def test_every_kind_of_the_sources_is_looked_for() -> None:
    assert {one.flag for one in KINDS} - {""} == set(SOURCE_FLAGS)


@pytest.mark.usefixtures("team")
@pytest.mark.parametrize(
    "typed", ["ingress/site", "ing/site", "Ingress/site", "ingresses.networking.k8s.io/site", "ingress/web/site"]
)
def test_an_object_is_named_as_for_kubectl_and_all_its_names_are_explained(typed: str) -> None:
    found = json.loads(explain(f"{typed} --output=json").out)

    assert [one["name"] for one in found["requests"]] == ["site.web.shop.test", "store.shop.test"]
    assert (found["records"], found["offer"]) == ([], None)


@pytest.mark.usefixtures("team")
def test_the_steps_of_a_record_set_begin_at_its_object() -> None:
    found = json.loads(explain("ingress/shop --output=json").out)
    refused, live = found["records"]

    assert [step["id"] for step in live["steps"]] == ["source", "pipeline", "zone", "claim", "policy", "provider"]
    assert live["sources"] == [{"kind": "Ingress", "namespace": "web", "name": "shop"}]
    assert (live["live"], refused["name"], refused["stoppedAt"]) == (True, "cart.shop.test", "policy")
    assert [one["name"] for one in found["requests"]] == ["www.shop.example"]


def test_a_record_set_in_a_namespace_called_like_a_kind_keeps_its_meaning(team: Team) -> None:
    claim = team.objects["recordsets", "web", "api"]
    team.add(claim | {"metadata": claim["metadata"] | {"namespace": "ingress", "name": "site"}})
    team.rights = ADMIN

    assert "api.web.shop.test A is live" in explain("ingress/site").out


@pytest.mark.usefixtures("team")
@pytest.mark.parametrize(
    ("typed", "said"),
    [
        ("ingress/absent", "there is no Ingress web/absent"),
        ("virtualservice/x", "this cluster serves no virtualservices"),
        ("ingress/", "is not a name"),
        ("ingress/site MX", "Ingress web/site asks for no MX record"),
    ],
)
def test_an_object_that_cannot_be_explained_is_an_error(typed: str, said: str) -> None:
    done = explain(typed)

    assert done.status == 2
    assert said in done.err


@pytest.mark.parametrize(
    ("objects", "said"),
    [
        ([made("Ingress", {"tls": [{"hosts": [NAME.upper()]}]})], "IngressWithoutAddress"),
        ([made("Ingress", {}, hostname=f"a.example, {NAME}.", target="lb.example")], "has the target lb.example"),
        (
            [made("Ingress", {"rules": [{"host": NAME}]}, ADDRESS, controller="other")],
            "assigns it to another controller",
        ),
        (
            [made("Service", {"type": "ClusterIP", "clusterIP": "10.0.0.1"}, internal_hostname=NAME)],
            "no pipeline has made",
        ),
        ([made("HTTPRoute", {"hostnames": [NAME]})], "names no Gateway"),
        ([made("HTTPRoute", ROUTE, ACCEPTED), GATEWAY], "Gateway web/own has no address"),
        ([made("HTTPRoute", ROUTE), GATEWAY], "has not answered"),
        ([made("VirtualService", {"hosts": ["reviews", NAME]})], "VirtualService web/new asks for it"),
        (
            [made("IngressRoute", {"routes": [{"match": f"Host(`{NAME}`)"}, {"match": "("}]})],
            "Set the annotation target",
        ),
        ([made("Route", {"host": NAME})], "no router admits the Route"),
        (
            [made("DNSEndpoint", {"endpoints": [{"dnsName": NAME, "recordType": "a"}]})],
            "record type a is not supported; write recordType: A",
        ),
        (
            [made("DNSEndpoint", {"endpoints": ["text", {"dnsName": NAME}]})],
            "DNSEndpoint web/new: spec.endpoints[1].targets",
        ),
    ],
)
def test_an_object_says_itself_what_it_lacks(objects: list[Document], said: str, team: Team) -> None:
    team.served += make_kinds("networking.istio.io/v1", "VirtualService")
    team.served += make_kinds("traefik.io/v1alpha1", "IngressRoute")
    team.served += make_kinds("route.openshift.io/v1", "Route")
    team.add(*objects)
    with serving({}) as server:
        done = explain(f"{NAME} --dns --name-server={server}")

    assert (done.status, done.err) == (1, "")
    assert said in done.out


@pytest.mark.parametrize(
    ("type_", "target", "is_valid"),
    [
        *(("A", "192.0.2.1", True), ("A", "2001:db8::1", False), ("A", "lb.example.net", False)),
        *(("CNAME", "LB.example.net.", True), ("CNAME", "192.0.2.1", False), ("", "lb.example.net", True)),
        *(("MX", "10 mail.example.net.", True), ("TXT", "v=spf1 -all", True), ("NS", "ns.example.net.", True)),
        *(("SRV", "0 0 80 a.example.net", True), ("SRV", "80", False), ("CAA", '0 issue "ca.example.net"', True)),
    ],
)
def test_an_entry_is_checked_without_its_event(type_: str, target: str, is_valid: bool, team: Team) -> None:
    team.add(made("DNSEndpoint", {"endpoints": [{"dnsName": NAME, "recordType": type_, "targets": [target]}]}))

    explained = explain(NAME).out
    assert "asks for it" in explained
    assert ("FAIL  source" not in explained) == is_valid


@pytest.mark.parametrize(
    ("events", "is_cause"),
    [
        ([event("NotSelected", f"{NAME} is not published")], True),
        ([event("NotSelected", f"{NAME} is not published", by="dnsapi-core")], True),
        ([event("RecordSetRefused", "the API refused A new.web")], True),
        ([event("WebhookUnreachable", "A new.web cannot be written")], True),
        ([event("RecordSetRefused", "the API refused A two.web")], False),
        ([event("NotSelected", "two.web.shop.test is not published")], False),
        ([event("NotSelected", NAME), event("RecordSetCreated", "A new.web", 1)], False),
        ([event("IngressWithoutAddress", NAME)], False),
        ([event("InvalidTTL", "ttl is wrong")], False),
        ([event("ObjectTooLarge", "the object asks for more than 50,000 names")], False),
        ([event("NotSelected", NAME, by="another-controller")], False),
    ],
)
def test_only_the_last_event_about_this_name_is_a_cause(events: list[Document], is_cause: bool, team: Team) -> None:
    team.add(made("Ingress", {"rules": [{"host": NAME}, {"host": "two.web.shop.test"}]}, ADDRESS), *events)

    explained = explain(NAME).out
    assert "asks for it" in explained
    assert ("(Event, 60m ago)" in explained) == is_cause


def test_kinds_that_may_not_be_read_are_named_and_missing_ones_are_not(team: Team) -> None:
    team.forbid_also("ingresses", "httproutes", "events", "virtualservices")
    done = explain("site.web.shop.test")

    assert done.status == 2
    assert "You may not list these kinds in web: Ingress, HTTPRoute. If one asks" in done.err
    assert "Ingress web/shop asks for it" in explain("www.web.shop.test").out


def test_an_event_names_an_object_that_may_not_be_read(team: Team) -> None:
    team.forbid_also("httproutes")
    done = explain("blog.web.shop.test")

    assert (done.status, done.err) == (1, "")
    assert "HTTPRoute web/blog asks for it" in done.out
    assert "RouteNotAccepted" in done.out


def test_an_administrator_finds_an_object_of_any_namespace_and_sees_that_there_is_no_pipeline(team: Team) -> None:
    team.rights = ADMIN

    assert "no pipeline covers this name" in explain("try.labs.test --namespace=default").out


def test_a_published_record_is_a_problem_while_its_object_has_a_fault_and_when_it_outlasts_that(team: Team) -> None:
    team.objects["ingresses", "web", "shop"]["status"] = {}
    faulty = explain("www.web.shop.test")
    team.drop("ingresses")
    gone = explain("www.web.shop.test")

    assert (faulty.status, gone.status) == (1, 1)
    assert "warn  source    IngressWithoutAddress" in faulty.out
    assert "Ingress web/shop, which no longer exists" in gone.out
    assert "RecordSetNotDeleted: Ingress web/shop no longer asks for it" in gone.out
    assert "Ingress web/shop asks" not in gone.out


def test_an_object_beside_a_written_record_set_does_not_make_it_fail(team: Team) -> None:
    team.drop("events")
    team.add(made("Ingress", {"rules": [{"host": "api.web.shop.test"}]}))
    done = explain("ingress/new")

    assert "api.web.shop.test A is live. RecordSet web/api asks for it" in done.out
    assert "Ingress web/new asks for this name too" in done.out


def test_a_certificate_is_pointed_to_until_it_is_issued(team: Team) -> None:
    waiting = explain("www.web.shop.test")
    team.objects["certificates", "web", "www"]["status"] = {"conditions": [{"type": "Ready", "status": "True"}]}
    team.drop("challenges")
    issued = explain("cert/www")

    assert "kubectl dns explain certificate/www --namespace web" in waiting.err
    assert (issued.status, explain("www.web.shop.test").err) == (0, "")
    assert "If the issuer uses dnsapi's solver: the owner" in issued.out


def test_the_zone_is_not_blamed_for_a_challenge_of_another_solver(team: Team) -> None:
    challenge = team.objects["challenges", "web", "www-1-2-3"]
    challenge["spec"]["solver"], challenge["status"]["reason"] = {"http01": {}}, "wrong status code"
    done = explain("certificate/www")

    assert "has another solver than dnsapi's: wrong status code" in done.out
    assert "Zone" not in done.out


def test_the_number_of_requests_does_not_grow_with_the_objects(team: Team) -> None:
    counts = []
    for number in (50, 200):
        team.add(*(made("Ingress", {"rules": [{"host": NAME}]}, name=f"i{one}") for one in range(number)))
        team.paths.clear()
        explain(NAME)
        counts.append(len(team.paths))

    assert counts[0] == counts[1] < 50


def test_a_bad_entry_fails_although_its_earlier_record_stays(team: Team) -> None:
    team.objects["dnsendpoints", "web", "records"]["spec"]["endpoints"][0]["targets"] = ["192.0.2.300"]
    done = explain("good.web.shop.test A")

    assert (done.status, "FAIL  source    InvalidTarget" in done.out) == (1, True)
    assert "DNS keeps the earlier values" in done.out


def test_a_mistyped_address_is_no_host_name_for_explain_either(team: Team) -> None:
    team.add(made("DNSEndpoint", {"endpoints": [{"dnsName": NAME, "recordType": "CNAME", "targets": ["192.0.2.1o"]}]}))

    assert 'spec.endpoints[0].targets: target "192.0.2.1o" is neither' in explain(NAME).out


def test_what_a_filter_leaves_out_is_no_problem_for_a_team_either(team: Team) -> None:
    team.add(made("Ingress", {"rules": [{"host": NAME}]}, ADDRESS))
    for reason, is_listed in (("NotSelected", False), ("RecordSetRefused", True)):
        team.drop("events")
        team.add(event(reason, f"{NAME} is not published"))

        listed = called("records", "--problems", "--namespace=web").expect(0)
        assert (NAME in listed.out) == is_listed


def test_a_gateway_of_istio_comes_before_one_of_the_gateway_api(team: Team) -> None:
    team.add(made("Gateway", {"servers": [{"hosts": [NAME]}]}, name="own", target="192.0.2.1"))
    of_gateway_api = explain("gateway/own")
    team.served += make_kinds("networking.istio.io/v1", "Gateway")

    assert "only gives its routes their addresses" in of_gateway_api.out
    assert "Gateway web/own has the target 192.0.2.1" in explain("gateway/own").out
