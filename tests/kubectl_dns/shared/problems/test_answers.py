"""The commands judge what DNS answers for a source object: no false all-clear, and no false alarm."""

from collections.abc import Callable

import pytest

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.check import findings
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.name_server import serving
from tests.kubectl_dns.screen import shown
from tests.kubectl_dns.shared.problems.installation import (
    ADDRESS,
    NEIGHBOUR,
    TEAM,
    Installation,
    endpoint,
    explain,
    gateway,
    ingress,
    list_problems,
    route,
    service,
)
from tests.kubectl_dns.whole_zone.running import record_set, stranger
from tests.sources_controller.world import PREFIX

pytestmark = pytest.mark.slow
Install = Callable[..., Installation]
HOST = "app.example.com"
HOSTS_ONLY = {"name": {"pattern": "[a-z]+"}, "types": ["A", "CNAME", "TXT"]}
NO_WILDCARDS = [{"namespaces": {"selector": {"matchLabels": {"team": "yes"}}}, "records": [HOSTS_ONLY]}]


@pytest.fixture
def cluster(install: Install) -> Installation:
    """Return an installation whose sources and pipeline publish all that the Zone allows."""
    made = install(allowedRecordSets=NO_WILDCARDS, protection={})
    made.run_sources(["ingress", "gateway-httproute", "service", "crd"])
    made.add_pipeline()
    return made


def read_reasons(cluster: Installation) -> list[str]:
    """Return the reasons of the team's problems, and see that `zones` and `check` agree."""
    listed = list_problems()
    reasons = [problem["reason"] for problem in listed["problems"]]
    expected = "wait" if reasons else "unknown" if listed["untold"] else "ok"
    assert next(findings.records(cluster, TEAM)).result == expected
    assert ("kubectl dns records --problems" in called("zones", f"--namespace={TEAM}").err) == bool(reasons)
    return reasons


def labelled(stored: Document, **labels: str) -> Document:
    return stored | {"metadata": stored["metadata"] | {"labels": labels}}


def test_without_a_pipeline_only_a_name_that_nothing_answers_is_a_problem(install: Install) -> None:
    cluster = install(stranger("*.wild", "A", "192.0.2.1"), stranger("old", "A", "192.0.2.2"))
    cluster.put(
        record_set(TEAM, "cdn", "CNAME", "cdn.example.net"),
        *(ingress(host) for host in ("a.wild.example.com", "old.example.com", "cdn.example.com", "far.example.org")),
        ingress("other.example.com", controller="other"),
        ingress(HOST),
    )

    assert [(problem["name"], problem["reason"]) for problem in list_problems()["problems"]] == [(HOST, "NoPipeline")]
    assert read_reasons(cluster) == ["NoPipeline"]
    for name in ("a", "old", "cdn"):
        ended = explain(f"ingress/{name}")
        assert (ended.status, "dnsapi publishes no name of Ingress" in ended.out + ended.err) == (1, True)
    assert explain("ingress/app").status == 1
    assert "sources.enabled=true" in [*findings.records(cluster, TEAM)][1].message
    shown("explain", "ingress/app", "--no-dns", "-n", TEAM).assert_fits("in sources.settings.source.")
    assert shown("records", "--problems", "-n", TEAM).text.endswith("in sources.settings.source.")


def test_a_team_cannot_tell_without_dns_whether_a_wildcard_answers(install: Install) -> None:
    cluster = install()
    cluster.put(ingress(HOST))
    cluster.tenant = TEAM

    said = called("records", "--problems", f"--namespace={TEAM}").err
    assert (read_reasons(cluster), list_problems()["untold"]) == ([], [HOST])
    assert "To ask DNS: kubectl dns explain ingress/app" in said
    assert said.endswith(f"No known problems in {TEAM}.\n")
    assert explain("ingress/app").status == 2
    for answers, status in (({}, 1), ({(HOST, "A"): [ADDRESS]}, 0), ({(HOST, "A"): ["192.0.2.1"]}, 1)):
        with serving(answers) as server:
            assert explain("ingress/app", f"--name-server={server}").status == status


@pytest.mark.parametrize(
    ("filters", "stored"),
    [
        ({"labelFilter": "dns=public"}, labelled(ingress(HOST), dns="internal")),
        ({"annotationFilter": f"!{PREFIX}exclude"}, ingress(HOST, exclude="true")),
        ({"ingressClassNames": ["public"]}, ingress(HOST)),
        ({"domainFilter": {"exclude": [HOST]}}, ingress(HOST)),
    ],
    ids=["label", "annotation", "class", "domain"],
)
def test_what_a_filter_leaves_out_on_purpose_is_no_problem(
    filters: Document, stored: Document, install: Install
) -> None:
    cluster = install()
    cluster.add_pipeline(**filters)
    cluster.put(stored)

    assert (read_reasons(cluster), list_problems()["untold"]) == ([], [])


def test_a_team_learns_that_its_route_lost_the_name_or_that_it_cannot_tell(cluster: Installation) -> None:
    cluster.put(ingress(HOST, "old.example.net"), gateway("new.example.net"), route(HOST))

    for cluster.tenant in ("", TEAM):
        explained = explain("httproute/app")
        assert read_reasons(cluster) == ["SeveralHostnameTargets"]
        assert (explained.status, "is live" in explained.out) == (1, False)
        assert explain("ingress/app").status == 0
        assert "is published, but needs attention" in explain(HOST).out
    cluster.events.clear()
    assert (read_reasons(cluster), list_problems()["untold"]) == ([], [HOST])
    assert explain("httproute/app").status == 2


def test_a_team_cannot_tell_whether_its_route_follows_a_gateway_that_has_changed(cluster: Installation) -> None:
    cluster.put(gateway(ADDRESS), route(HOST), record_set(TEAM, "app", "TXT", "verify"))
    cluster.tenant = TEAM
    assert (list_problems()["untold"], explain("httproute/app").status) == ([], 0)

    cluster.put(gateway(HOST))

    assert cluster.answer(HOST) == [ADDRESS]
    assert (list_problems()["untold"], explain("httproute/app").status) == ([HOST], 2)


def test_a_refused_edit_whose_old_answer_stays_is_a_problem(cluster: Installation) -> None:
    cluster.put(ingress(HOST, target=ADDRESS), ingress(HOST, target="https://cdn.example.net/"))

    for cluster.tenant in ("", TEAM):
        assert (read_reasons(cluster), explain(HOST).status) == (["InvalidTarget"], 1)


@pytest.mark.parametrize(("address", "reasons"), [(ADDRESS, []), ("192.0.2.99", ["RecordSetConflict"])])
def test_a_host_of_two_namespaces_is_a_problem_only_with_other_values(
    address: str, reasons: list[str], cluster: Installation
) -> None:
    cluster.put(ingress(HOST, namespace=NEIGHBOUR), ingress(HOST, address))

    for cluster.tenant in ("", TEAM):
        assert (read_reasons(cluster), explain("ingress/app").status) == (reasons, len(reasons))
        assert len(list_problems()["items"]) == len(reasons)


def test_a_shared_host_stays_fine_while_its_owner_leaves_but_not_when_that_one_moves(cluster: Installation) -> None:
    cluster.put(ingress(HOST, namespace=NEIGHBOUR), ingress(HOST), ingress(HOST, "192.0.2.99", NEIGHBOUR))
    assert read_reasons(cluster) == ["RecordSetConflict"]

    cluster.put(ingress(HOST, namespace=NEIGHBOUR), ingress(HOST, namespace=NEIGHBOUR) | {"spec": {"rules": []}})

    for cluster.tenant in ("", TEAM):
        assert (list_problems()["problems"], explain("ingress/app").status, explain(HOST).status) == ([], 0, 0)


def test_an_unmanaged_record_with_the_same_value_is_no_problem_for_anybody(install: Install) -> None:
    cluster = install(stranger("app", "A", ADDRESS), protection={})
    cluster.run_sources()
    cluster.add_pipeline()
    cluster.put(ingress(HOST))
    assert (read_reasons(cluster), explain("ingress/app").status) == ([], 0)

    cluster.tenant = TEAM
    assert (read_reasons(cluster), list_problems()["untold"]) == ([], [])
    told = explain("ingress/app")
    assert (told.status, "an unmanaged record has the same values" in told.out) == (0, True)
    assert "1 name has the right answer only from unmanaged records" in called("zones", f"--namespace={TEAM}").err
    with serving({(HOST, "A"): [ADDRESS]}) as server:
        assert explain("ingress/app", f"--name-server={server}").status == 0


def test_a_wildcard_of_a_certificate_is_no_alarm(cluster: Installation) -> None:
    cluster.add_pipeline()
    cluster.put(ingress(HOST, tls="*.example.com"))

    for cluster.tenant in ("", TEAM):
        of_object, of_name = explain("ingress/app"), explain("*.example.com")
        assert (read_reasons(cluster), list_problems()["untold"]) == ([], [])
        assert (of_object.status, "*.example.com" in of_object.out, "needs no record" in of_object.out) == (
            0,
            True,
            True,
        )
        assert (of_name.status, "spec.tls" in of_name.out, "to allow" in of_name.out) == (1, True, False)


def test_a_name_whose_target_has_no_record_is_not_live(cluster: Installation) -> None:
    cluster.put(gateway("edge.example.com"), route(HOST))

    for cluster.tenant in ("", TEAM):
        assert (read_reasons(cluster), explain("httproute/app").status) == (["DanglingTarget"], 1)
    shown("explain", HOST, "--no-dns", "-n", TEAM).assert_fits(f"explain edge.example.com --namespace {TEAM}")


def test_nobody_is_told_to_restore_an_ingress_that_only_lost_its_host(cluster: Installation) -> None:
    cluster.put(ingress(HOST), ingress(HOST) | {"spec": {"rules": [{"host": "new.example.com"}]}})

    explained = explain(HOST)

    assert "ask for it again" in explained.out
    assert "take-over" not in explained.out + explained.err


def test_the_annotation_of_a_gateway_has_no_effect_and_a_route_publishes_the_name(cluster: Installation) -> None:
    cluster.put(gateway(ADDRESS, hostname=HOST))
    explained = explain("gateway/infra/gw")
    assert (explained.status, "has no effect on a Gateway" in explained.out) == (1, True)
    assert f"Add {HOST} to spec.hostnames of a route" in explained.out

    cluster.put(route(HOST))

    assert (cluster.answer(HOST), explain("gateway/infra/gw").status) == ([ADDRESS], 0)


def test_an_empty_list_says_so_and_gives_a_team_no_advice_that_it_cannot_use(
    cluster: Installation, monkeypatch: pytest.MonkeyPatch
) -> None:
    cluster.put(service(HOST), ingress("far.example.com", namespace=NEIGHBOUR))
    monkeypatch.setattr("kubectl_dns.commands.records.command.namespace_of", lambda *_, **__: TEAM)
    assert "--all-namespaces" in called("records", "--problems").err

    cluster.tenant = TEAM
    ended = called("records", "--problems")

    assert (ended.out, ended.err) == ("", f"No problems in {TEAM}.\n")


def test_a_policy_that_is_published_with_its_quotes_is_listed(cluster: Installation) -> None:
    cluster.put(record_set(TEAM, "mail", "TXT", '"v=spf1 -all"'), record_set(TEAM, "note", "TXT", '"hello"'))
    cluster.put(endpoint("other.example.com", "TXT", "v=spf1 -all"))

    (problem,) = list_problems()["problems"]

    assert (problem["name"], "the quotes are published too" in problem["message"]) == ("mail.example.com", True)
