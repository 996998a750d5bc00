"""The Zone refuses a team's host, and the platform's wildcard answers for it."""

from collections.abc import Callable
from pathlib import Path

import pytest
import yaml

from core_controller.zoneunit.indexes.wildcard_hosts import WildcardLookup
from kubectl_dns.client.cluster import Document
from kubectl_dns.shared.diagnosis import dns_queries
from kubectl_dns.shared.plans import dry_run
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.adapter import RecordSet
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.shared.problems.faults import named
from tests.kubectl_dns.shared.problems.installation import (
    ADDRESS,
    NEIGHBOUR,
    TEAM,
    Installation,
    explain,
    ingress,
    list_problems,
)
from tests.kubectl_dns.shared.problems.other_zones import AtCloudflare, InPrivateZone
from tests.kubectl_dns.whole_zone.running import ZONE, record_set, stranger
from tests.sources_controller.world import INGRESSES

pytestmark = pytest.mark.slow
HOST, WILDCARD = "promo.fair.example.com", "*.example.com"
OTHER_ADDRESS, IPV6 = "192.0.2.99", "2001:db8::1"
BALANCER = "shop-1234.us-east-1.elb.amazonaws.com"
ONLY_THE_WILDCARD = [{"name": {"pattern": r"\*"}, "types": ["A", "AAAA", "CNAME"]}]
RULES = [{"namespaces": {"selector": {"matchLabels": {"team": "yes"}}}, "records": ONLY_THE_WILDCARD}]
Install = Callable[..., Installation]
Change = Callable[[Installation], None]


def front(target: str = ADDRESS, **annotations: str) -> Document:
    return named(ingress(WILDCARD, namespace=NEIGHBOUR, target=target, **annotations), "front")


def promo(target: str = ADDRESS, **annotations: str) -> Document:
    return ingress(HOST, target=target, **annotations)


def start(install: Install, *existing: RecordSet, **options: object) -> Installation:
    cluster = install(*existing, allowedRecordSets=RULES, **options)
    cluster.run_sources(["ingress"])
    cluster.add_pipeline()
    return cluster


def list_warnings(cluster: Installation) -> list[str]:
    own = [event for event in cluster.events if (event.regarding.kind, event.regarding.name) == ("Ingress", "promo")]
    return [event.reason for event in own if event.type == "Warning"]


def ask(cluster: Installation, tenant: str) -> set[bool]:
    """Return whether `wait`, `explain` and the list of problems find the host in order."""
    cluster.tenant = tenant
    waited = called("wait", "ingress/promo", f"--namespace={TEAM}", "--timeout=0s")
    results = {waited.status == 0, explain("ingress/promo").status == 0, not list_problems()["problems"]}
    cluster.tenant = ""
    return results


def add_managed(name: str, type_: str, value: str) -> Change:
    return lambda cluster: cluster.apply(record_set(ZONE.namespace, name, type_, value))


def add_unmanaged(name: str, type_: str, value: str) -> Change:
    def write_at_provider(cluster: Installation) -> None:
        cluster.route53.put(cluster.zone_id, stranger(name, type_, value))
        cluster.compare()

    return write_at_provider


def delete_wildcard(cluster: Installation) -> None:
    cluster.run(cluster.api.delete(INGRESSES, ObjectKey(NEIGHBOUR, "front")), seconds=400)


def edit_after_restart(cluster: Installation) -> None:
    cluster.run(cluster.core.restart(), cluster.engine.restart())
    cluster.run_sources(["ingress"])
    assert list_warnings(cluster) == []
    cluster.put(front(OTHER_ADDRESS))


ENDINGS: dict[str, Change] = {
    "the wildcard is edited": lambda cluster: cluster.put(front(OTHER_ADDRESS)),
    "the wildcard is edited after a restart": edit_after_restart,
    "the wildcard gets a second family": lambda cluster: cluster.put(front(f"{ADDRESS},{IPV6}")),
    "the wildcard is deleted": delete_wildcard,
    "the host moves": lambda cluster: cluster.put(promo(OTHER_ADDRESS)),
    "the host wants a second family": lambda cluster: cluster.put(promo(f"{ADDRESS},{IPV6}")),
    "a record at the host": add_managed("promo.fair", "TXT", "text"),
    "a record below the host": add_managed("_verify.promo.fair", "TXT", "text"),
    "a record beside the host": add_managed("tickets.fair", "A", ADDRESS),
    "a delegation in between": add_managed("fair", "NS", "ns.example.net"),
    "a nearer wildcard": add_managed("*.fair", "A", OTHER_ADDRESS),
    "an unmanaged record at the host": add_unmanaged("promo.fair", "A", OTHER_ADDRESS),
    "an unmanaged record below the host": add_unmanaged("a.promo.fair", "A", ADDRESS),
    "an unmanaged record in between": add_unmanaged("fair", "TXT", '"text"'),
    "an unmanaged family of the wildcard": add_unmanaged("*", "AAAA", IPV6),
}


@pytest.mark.sample(5)
@pytest.mark.parametrize("ending", ENDINGS.values(), ids=ENDINGS)
def test_the_host_is_in_order_for_as_long_as_the_wildcard_answers_as_it_asks(ending: Change, install: Install) -> None:
    cluster = start(install, stranger("mail", "A", OTHER_ADDRESS))
    cluster.put(front(), promo())
    assert (list_warnings(cluster), ask(cluster, TEAM)) == ([], {True})

    ending(cluster)

    assert set(list_warnings(cluster)) == {"NotAllowedByZone"}
    assert ask(cluster, TEAM) == ask(cluster, "") == {False}


def test_the_host_is_in_order_again_when_the_record_in_the_way_has_gone(install: Install) -> None:
    cluster = start(install)
    beside = record_set(ZONE.namespace, "tickets.fair", "A", ADDRESS)
    cluster.put(front(), beside, promo())
    assert ask(cluster, TEAM) == {False}

    cluster.run(cluster.api.delete(RECORD_SETS, ObjectKey(ZONE.namespace, beside["metadata"]["name"])))

    assert ask(cluster, TEAM) == {True}


def test_a_deleted_wildcard_counts_for_as_long_as_its_record_stays(install: Install) -> None:
    cluster = start(install, protection={"deletionDelay": "1h"})
    cluster.put(front(), promo())

    delete_wildcard(cluster)
    assert (cluster.answer(WILDCARD), list_warnings(cluster), ask(cluster, TEAM)) == ([ADDRESS], [], {True})

    cluster.run(seconds=3600)
    assert (cluster.answer(WILDCARD), ask(cluster, TEAM)) == ([], {False})
    assert set(list_warnings(cluster)) == {"NotAllowedByZone"}


@pytest.mark.parametrize("delegate", [add_managed, add_unmanaged])
def test_a_wildcard_below_a_delegation_does_not_count(delegate: Callable[..., Change], install: Install) -> None:
    cluster = start(install)
    cluster.put(record_set(ZONE.namespace, "*.fair", "A", ADDRESS), promo())
    assert ask(cluster, TEAM) == {True}

    delegate("fair", "NS", "ns.example.net")(cluster)

    assert list_warnings(cluster)
    assert ask(cluster, TEAM) == ask(cluster, "") == {False}


def test_a_host_that_comes_just_before_its_wildcard_gets_no_warning(install: Install) -> None:
    cluster = start(install, stranger("mail", "A", OTHER_ADDRESS))
    cluster.run(*(cluster.api.create(INGRESSES, new["metadata"]["namespace"], new) for new in (promo(), front())))
    assert (list_warnings(cluster), ask(cluster, TEAM)) == ([], {True})


WEIGHTED = {"set-identifier": "blue", "aws-weight": "1"}
FORMS = {
    "both families": ([front(f"{ADDRESS},{IPV6}"), promo(f"{IPV6},{ADDRESS}")], True),
    "a CNAME": ([front("lb.example.net"), promo("lb.example.net")], True),
    "an alias": ([front(BALANCER), promo(BALANCER)], True),
    "a CNAME to the target of an alias": ([record_set(ZONE.namespace, "*", "CNAME", BALANCER), promo(BALANCER)], True),
    "another TTL": ([front(ttl="60"), promo(ttl="3600")], True),
    "a wildcard of the Zone's namespace": ([record_set(ZONE.namespace, "*", "A", ADDRESS), promo()], True),
    "one more address": ([front(f"{ADDRESS},{OTHER_ADDRESS}"), promo()], False),
    "a member of a group": ([front(**WEIGHTED), promo()], False),
}


@pytest.mark.parametrize(("documents", "is_same"), FORMS.values(), ids=FORMS)
def test_the_owners_plan_foresees_which_answers_are_the_same(
    documents: list[Document], install: Install, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, *, is_same: bool
) -> None:
    monkeypatch.setattr(dry_run, "has_webhook", lambda *_: False)
    wildcard, host = documents
    cluster = start(install)
    cluster.put(wildcard)
    file = tmp_path / "host.yaml"
    file.write_text(yaml.safe_dump(host))

    before = called("plan", "-f", file, f"--namespace={TEAM}")
    cluster.put(host)
    cluster.tenant = TEAM
    of_team = called("plan", "-f", file, f"--namespace={TEAM}")

    assert (before.status == 0, of_team.status == 0) == (is_same, is_same), (before.out, of_team.out)
    assert {not list_warnings(cluster)} == ask(cluster, TEAM) == ask(cluster, "") == {is_same}


PLANS = {
    "the wildcard is edited": (front(OTHER_ADDRESS), True),
    "a record beside the host": (record_set(ZONE.namespace, "tickets.fair", "A", ADDRESS), True),
    "a record below the host": (record_set(ZONE.namespace, "_verify.promo.fair", "TXT", "text"), True),
    "the wildcard gets another TTL": (front(ttl="60"), False),
    "a record elsewhere": (record_set(ZONE.namespace, "tickets", "A", OTHER_ADDRESS), False),
    "a nearer wildcard with the same answer": (record_set(ZONE.namespace, "*.fair", "A", ADDRESS), False),
}


@pytest.mark.parametrize(("manifest", "is_lost"), PLANS.values(), ids=PLANS)
def test_a_plan_names_the_hosts_outside_its_files_that_lose_their_answer(
    manifest: Document, install: Install, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, *, is_lost: bool
) -> None:
    monkeypatch.setattr(dry_run, "has_webhook", lambda *_: False)
    cluster = start(install)
    cluster.put(front(), promo())
    file = tmp_path / "change.yaml"
    file.write_text(yaml.safe_dump(manifest))

    plan = called("plan", "-f", file)
    cluster.put(manifest)

    assert (f"{HOST} ({TEAM})" in plan.out + plan.err) is is_lost, plan
    assert ask(cluster, TEAM) == {not is_lost}


def test_the_list_of_records_says_that_a_refused_host_has_its_answer(install: Install) -> None:
    cluster = start(install)
    cluster.put(front(), promo())
    assert "another record gives the same answer" in called("records", f"--namespace={TEAM}").err

    cluster.put(front(OTHER_ADDRESS))
    assert "same answer" not in called("records", f"--namespace={TEAM}").expect(0).err


def test_at_cloudflare_a_record_below_the_host_does_not_end_the_wildcard(install: Install) -> None:
    cluster = start(install, at=AtCloudflare)
    cluster.put(front(), promo())
    cluster.cloudflare.stranger(OTHER_ADDRESS, f"a.{HOST}")
    cluster.compare()
    assert (list_warnings(cluster), ask(cluster, TEAM)) == ([], {True})

    cluster.put(front(**{"cloudflare-proxied": "true"}))
    assert ask(cluster, TEAM) == ask(cluster, "") == {False}


@pytest.mark.parametrize(("at", "annotations"), [(InPrivateZone, {}), (AtCloudflare, {"cloudflare-proxied": "true"})])
def test_only_the_owner_learns_of_values_that_dns_does_not_show_everybody(
    at: type[Installation], annotations: dict[str, str], install: Install
) -> None:
    cluster = start(install, at=at)
    cluster.put(front(**annotations), promo(**annotations))
    assert (ask(cluster, TEAM), ask(cluster, "")) == ({False}, {True})


@pytest.mark.parametrize(("ipv6", "status"), [((), 0), ((IPV6,), 1)])
def test_a_team_learns_of_an_unmanaged_wildcard_from_dns(
    ipv6: tuple[str, ...], status: int, install: Install, monkeypatch: pytest.MonkeyPatch
) -> None:
    values = {"A": (ADDRESS,), "AAAA": ipv6}
    cluster = start(install, *(stranger("*", type_, *found) for type_, found in values.items() if found))
    cluster.put(promo())
    assert ask(cluster, "") == {status == 0}

    def look_up(servers: list[str], _name: str, type_: str, **_: object) -> dns_queries.NameAnswer:
        return dns_queries.NameAnswer(servers[0], type_, values[type_])

    monkeypatch.setattr(dns_queries, "look_up", look_up)
    cluster.tenant = TEAM
    listed = called("records", "--problems", "--dns", f"--namespace={TEAM}")
    assert (HOST in listed.out) is (status == 1)


def test_another_name_costs_no_look_at_the_hosts_of_a_wildcard(
    install: Install, monkeypatch: pytest.MonkeyPatch
) -> None:
    cluster = start(install)
    cluster.put(record_set(ZONE.namespace, "*.fair", "A", ADDRESS), promo())
    looked_up = []
    find = WildcardLookup.find
    monkeypatch.setattr(WildcardLookup, "find", lambda self, host: looked_up.append(host) or find(self, host))

    cluster.put(*(record_set(ZONE.namespace, name, "A", ADDRESS) for name in ("www", "tickets.fair", "a.b.fair")))
    assert looked_up == []

    cluster.put(record_set(ZONE.namespace, "a.promo.fair", "A", ADDRESS))
    assert set(looked_up) == {"promo.fair"}
