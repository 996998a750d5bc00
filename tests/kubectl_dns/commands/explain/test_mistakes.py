"""For each ordinary mistake of a team, `explain` names the cause and the next step, with that team's rights."""

import pytest

from tests.apiserver.manifests import changed
from tests.kubectl_dns.commands.explain.team import Team, explain
from tests.kubectl_dns.connection.rights import ADMIN
from tests.kubectl_dns.memory_cluster import zone
from tests.kubectl_dns.name_server import serving

GRANT = r"web may use shop.test, Zone dns-platform/shop.test: ([a-z0-9-]+\.)?web|shared (A,AAAA,CNAME,TXT,MX)"
MISTAKES = {
    # the argument, what the steps say, and what follows "Who can act"
    "an Ingress without an address": (
        "site.web.shop.test",
        ["Ingress web/site asks for it", "IngressWithoutAddress"],
        "author. Wait if the Ingress is new. Otherwise check its Services",
    ),
    "a host outside the pattern, before the Ingress has an address": (
        "store.shop.test",
        ["Ingress web/site asks for it", "would refuse it: RecordSet name is not allowed", GRANT],
        "Or change Ingress web/site to what the grant allows",
    ),
    "a host outside the pattern": (
        "cart.shop.test",
        ["Ingress web/shop asks for it", "ClusterDNSProvider main", "RecordSet name is not allowed", GRANT],
        'owner of the Zone. The owner of Zone dns-platform/shop.test has to allow A at "cart" for namespace web',
    ),
    "a host in no Zone": (
        "www.shop.example",
        ["Ingress web/shop asks for it", "no Zone that namespace web may use contains www.shop.example", GRANT],
        "author. Use a name of a Zone that web may use",
    ),
    "a route that its Gateway refuses": (
        "blog.web.shop.test",
        ["HTTPRoute web/blog", "Gateway gateways/public does not accept the route (NotAllowedByListeners"],
        "ask the Gateway's owner to admit it",
    ),
    "a route without its Gateway's namespace": (
        "docs.web.shop.test",
        ["HTTPRoute web/docs names Gateway web/public, which does not exist"],
        "author. Correct the reference, with its namespace",
    ),
    "a load balancer that is pending": (
        "db.web.shop.test",
        ["Service web/db: the load balancer of Service db has no address"],
        "author. Wait if the Service is new",
    ),
    "a ClusterIP Service": (
        "cache.web.shop.test",
        ["Service web/cache", "A ClusterIP Service is"],
        "author. Change its type",
    ),
    "a Service without a name": ("service/plain", ["has no host name"], "external-dns.kubernetes.io/hostname"),
    "a bad address in a DNSEndpoint": (
        "bad.web.shop.test",
        ['DNSEndpoint web/records: spec.endpoints[1].targets: target "192.0.2.300" is neither'],
        "author. Correct the target",
    ),
    "a bad entry beside a good one of its name": (
        "good.web.shop.test",
        ["good.web.shop.test A is live", "spec.endpoints[2].targets: ", "write each like 10 mail.example.com"],
        "author. Correct what the message names",
    ),
    "a misspelt Zone": (
        "zn.web.shop.test",
        ["Zone dns-platform/shop-test does not exist", GRANT],
        "`zoneRef: {namespace: dns-platform, name: shop.test}`",
    ),
    "the wrong provider": (
        "moved.web.shop.test",
        ["ProviderMismatch"],
        "create it again with `provider: {name: route53.dns.appthrust.io, version: v1alpha1}`",
    ),
    "a type that is not allowed": ("web.shop.test", ["type is not allowed", GRANT], 'to allow CAA at "web"'),
    "a namespace that is not admitted": (
        "mine.shop.test --namespace=new",
        ["namespace is not allowed"],
        'to allow A at "mine" for namespace new in `spec.allowedRecordSets`',
    ),
    "an Ingress in a namespace that is not admitted": (
        "first.shop.test --namespace=new",
        ["first.shop.test A is not live (Refused). Ingress new/first asks for it", "namespace is not allowed"],
        'to allow A at "first" for namespace new',
    ),
    "another team's name": (
        "shared.shop.test",
        ["allocated to RecordSet other/shared"],
        "shows the owner what to delete: kubectl dns explain shared.shop.test",
    ),
    "a full name in spec.name": (
        "full.web.shop.test",
        ["RecordSet web/full has the full name in spec.name"],
        'create it again with `name: "full.web"`',
    ),
    "a full name that the Zone refuses": ("rset/full", ["spec.name is relative"], "author. `spec.name` is relative"),
    "a full name that the Zone accepts": ("twice.labs.test", ["means twice.labs.test.labs.test"], '`name: "twice"`'),
    "a CNAME beside another type": (
        "api.web.shop.test CNAME",
        ["A name with a CNAME can have no other type"],
        "Remove this CNAME or the A of RecordSet web/api",
    ),
    "a stranger's record at the provider": (
        "legacy.web.shop.test",
        ["Ingress web/legacy asks for it", "which no RecordSet of this Zone owns", "ask its owner for the annotation"],
        "=annotation-only. Otherwise the owner of the Zone must act. Follow the message.",
    ),
    "a Certificate whose token is not allowed": (
        "certificate/www",
        ["Certificate web/www asks for it", "does not allow namespace web the TXT record", GRANT],
        'to allow TXT at "_acme-challenge.www.web" for namespace web in `spec.allowedRecordSets`. That needs a rule '
        "for this namespace alone, as `init --owner web=_acme-challenge.www.web` writes it, or its own subdomain, as "
        "`init --subdomains` gives. An issuer with HTTP-01 needs",
    ),
    "a deleted record": ("gone.web.shop.test", ["the RecordSet was deleted. The record stays until"], "To keep the"),
}
NOT_OF_THIS_CASE = ("allow-retain", "ns.fromZone", ".[", "No RecordSet asks", "would accept a RecordSet")


@pytest.mark.parametrize("has_events", [True, False], ids=["with Events", "after an hour"])
@pytest.mark.parametrize(("typed", "causes", "next_step"), MISTAKES.values(), ids=MISTAKES)
def test_the_cause_and_the_next_step_are_named(
    typed: str, causes: list[str], next_step: str, has_events: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    team = Team(monkeypatch)
    if not has_events:
        team.drop("events")
    done = explain(typed)
    steps, _, advice = done.out.partition("Who can act: ")

    assert done.status == 1
    assert [one for one in causes if one not in steps] == []
    assert next_step in advice
    assert [one for one in NOT_OF_THIS_CASE if one in done.out + done.err] == []


@pytest.mark.parametrize("has_events", [True, False], ids=["with Events", "after an hour"])
def test_a_name_that_no_pipeline_covers_is_not_live_unless_another_record_answers(
    has_events: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    team = Team(monkeypatch)
    if not has_events:
        team.drop("events")
    with serving({}) as server:
        done = explain(f"try.labs.test --dns --name-server={server}")
    steps, _, advice = done.out.partition("Who can act: ")

    assert (done.status, explain("try.labs.test").status) == (1, 2)
    assert "Ingress web/lab has the target 192.0.2.1" in steps
    assert "no pipeline has made a RecordSet for it" in steps
    assert "that a pipeline selects this one" in advice
    assert "sources.enabled" not in advice  # the team has RecordSets of other Ingresses


def test_a_misspelt_pipeline_is_known_from_its_event_and_its_absence_is_no_cause(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    team = Team(monkeypatch)
    told = explain("pinned.web.shop.test")
    team.drop("events")
    later = explain("pinned.web.shop.test")

    assert "names ClusterDNSProvider mian, which does not exist" in told.out
    assert "author. Correct the annotation." in told.out
    assert "no pipeline has made a RecordSet for it" in later.out
    assert "mian" not in later.out  # a team cannot know whether that pipeline exists
    assert "Event" not in later.out


@pytest.mark.parametrize("namespace", ["default", "new"], ids=["forbidden", "another of one's own"])
def test_the_wrong_namespace_on_the_command_line_is_hinted_at(namespace: str, monkeypatch: pytest.MonkeyPatch) -> None:
    Team(monkeypatch)
    done = explain(f"api.web.shop.test --namespace={namespace}")

    assert done.status == 2
    assert f"in {namespace}" in done.err
    assert "If your objects are in another namespace, add --namespace." in done.err


@pytest.mark.parametrize("typed", ["rset/zn", "rset/zn --output=json", "zn.web.shop.test"])
def test_a_missing_zone_is_neither_unreadable_nor_part_of_a_name(typed: str, monkeypatch: pytest.MonkeyPatch) -> None:
    Team(monkeypatch)
    done = explain(typed)

    assert "zn.web" in done.out
    assert "[dns-platform" not in done.out
    assert "may not read" not in done.out


def test_a_second_record_set_of_a_name_is_explained_itself(monkeypatch: pytest.MonkeyPatch) -> None:
    team = Team(monkeypatch)
    first = team.objects["recordsets", "web", "api"]
    lost = {"type": "Accepted", "status": "False", "reason": "RecordSetConflict", "message": "It is taken."}
    status = {"fqdn": "api.web.shop.test", "conditions": [lost | {"observedGeneration": 1}]}
    team.add(first | {"metadata": first["metadata"] | {"name": "dup", "generation": 1}, "status": status})
    done = explain("rset/dup A")

    assert (done.status, explain("rset/api A").status, explain("api.web.shop.test A").status) == (1, 0, 0)
    assert "is not live (Conflict). RecordSet web/dup asks for it" in done.out
    assert "keep either this one or web/api" in done.out


@pytest.mark.parametrize("name", ["legacy.web.shop.test", "old.web.shop.test"])
def test_no_takeover_is_advised_while_another_cluster_is_active(name: str, monkeypatch: pytest.MonkeyPatch) -> None:
    warning = {"reason": "OtherClusterActive", "message": "Cluster green is active. Set spec.activePassive.group."}
    shop = changed(zone("shop.test", warnings=[warning]), metadata__namespace="dns-platform")
    cluster = Team(monkeypatch)
    cluster.rights = ADMIN
    cluster.add(changed(shop, spec__domainName="shop.test"))

    _, _, advice = explain(name).out.partition("Who can act: ")

    assert "Set spec.activePassive.group." in advice
    assert "take-over" not in advice
