"""`plan` and `wait` for the DNSEndpoint of a team that knows a Zone only from its ZoneGrant."""

import asyncio
import json
from collections.abc import Callable
from pathlib import Path
from types import SimpleNamespace

import pytest

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.wait import command as wait
from libdnsapi.api.externaldns.open_endpoints import CHART_VALUE
from libdnsapi.api.meta import NAMESPACES
from tests.kubectl_dns.calls import Ended, called
from tests.kubectl_dns.connection.rights import forbid
from tests.kubectl_dns.histories import make_namespace
from tests.kubectl_dns.memory_cluster import MemoryCluster, claim
from tests.kubectl_dns.shared.sources.beside import Beside
from tests.kubectl_dns.teams import Tenant

Plan = Callable[..., Ended]


def entry(host: str, type_: str, *targets: str, **more: object) -> Document:
    return {"dnsName": f"{host}.team-a.example.com", "recordType": type_, "targets": [*targets], **more}


def endpoint(*entries: object) -> Document:
    head = {"apiVersion": "externaldns.k8s.io/v1alpha1", "kind": "DNSEndpoint"}
    return head | {"metadata": {"namespace": "team-a", "name": "web", "uid": "1"}, "spec": {"endpoints": [*entries]}}


def event(reason: str, note: str) -> Document:
    """Return an Event of the sources about the first entry."""
    about = {"kind": "Event", "metadata": {"namespace": "team-a", "name": "web.1"}}
    about |= {"involvedObject": {"uid": "1"}, "action": "Publish", "reason": reason}
    origin = {"reportingComponent": "dnsapi-sources", "eventTime": "2026-01-01T00:00:00Z"}
    return about | origin | {"message": f"spec.endpoints[0]: {note}"}


WWW, API = entry("www", "A", "192.0.2.1"), entry("api", "A", "192.0.2.2")


class Team(Tenant):
    """Has DNSEndpoints and their Events."""

    def apply(self, *entries: object) -> None:
        self.objects["dnsendpoints", "team-a", "web"] = endpoint(*entries)

    def publish(self, *entries: object) -> None:
        """Apply the entries, and store the RecordSets that the real sources make of them, with a default TTL of 60."""
        self.apply(*entries)
        for made in asyncio.run(_run_sources(endpoint(*entries))):
            self.objects["recordsets", "team-a", made["metadata"]["name"]] = made

    @property
    def www(self) -> Document:
        return next(one for key, one in self.objects.items() if key[0] == "recordsets" and key[2].startswith("www"))


async def _run_sources(document: Document) -> list[Document]:
    with pytest.MonkeyPatch.context() as monkeypatch:
        sources = Beside(monkeypatch, defaults={"ttl": 60})
        sources.world.put(NAMESPACES, {"metadata": {"name": "team-a"}})
        await sources.apply(document)
        await sources.world.stop()
        return sources.world.record_sets()


@pytest.fixture
def team(monkeypatch: pytest.MonkeyPatch) -> Team:
    cluster, pauses = Team(monkeypatch), list[float]()
    cluster.grant("public")
    monkeypatch.setattr(wait, "time", SimpleNamespace(monotonic=lambda: sum(pauses), sleep=pauses.append))
    return cluster


@pytest.fixture
def plan(tmp_path: Path) -> Plan:
    def planned(*entries: object, options: tuple[str, ...] = ()) -> Ended:
        (tmp_path / "web.json").write_text(json.dumps(endpoint(*entries)))
        return called("plan", "--namespace=team-a", "-f", tmp_path / "web.json", *options)

    return planned


def lines(ended: Ended) -> list[str]:
    return [line[2:].removesuffix("  (DNSEndpoint team-a/web)") for line in ended.out.splitlines() if line[:2] == "  "]


def waited(*options: str) -> Ended:
    return called("wait", "dnsendpoint/web", "--namespace=team-a", "--timeout=30s", *options)


def test_a_plan_shows_new_changed_and_removed_entries_and_what_it_cannot_know(team: Team, plan: Plan) -> None:
    team.publish(WWW, API, entry("same", "A", "192.0.2.3"))

    ended = plan(entry("same", "A", "192.0.2.3"), entry("www", "A", "192.0.2.9"), entry("new", "TXT", "v=spf1 -all"))

    assert lines(ended) == [
        "- api.team-a.example.com A  60 192.0.2.2",
        '+ new.team-a.example.com TXT  300 "v=spf1 -all"',
        "~ www.team-a.example.com A  60 192.0.2.1 -> 60 192.0.2.9",
    ]
    assert (ended.status, "cannot see the pipelines" in ended.out, team.writes) == (0, True, [])


@pytest.mark.parametrize(
    ("bad", "note"),
    [
        (entry("www", "A", "192.0.2.1", "192.0.2.300"), 'spec.endpoints[1].targets: target "192.0.2.300" is neither'),
        (entry("www", "A", "example.net"), "it needs recordType: CNAME"),
        (WWW | {"recordTTL": "5m"}, "spec.endpoints[1]: www.team-a.example.com: recordTTL must be a number"),
        (WWW | {"dnsName": "www..example.com"}, "spec.endpoints[1].dnsName: "),
        ("www", "spec.endpoints[1]: must be an object"),
    ],
)
def test_a_bad_entry_is_refused_alone_and_deletes_nothing(team: Team, plan: Plan, bad: object, note: str) -> None:
    team.publish(WWW)

    ended = plan(API, bad)
    assert (ended.status, note in ended.out) == (1, True)
    assert ended.err == "1 to create, 1 refused, 0 unchanged.\n"

    team.publish(WWW, API)
    team.apply(API, bad)
    ended = waited("-ojson")
    assert [(one["entry"], one["state"]) for one in json.loads(ended.out)["objects"]] == [
        ("spec.endpoints[0]", "Live"),
        ("spec.endpoints[1]", "Refused"),
    ]
    assert ended.status == 1


def test_an_entry_without_targets_is_refused_once_a_default_of_the_pipeline_is_ruled_out(
    team: Team, plan: Plan
) -> None:
    typo = {"dnsName": WWW["dnsName"], "target": "192.0.2.1"}
    ended = plan(typo)
    assert (ended.status, "spec.endpoints[0].target: is an unknown field" in ended.out) == (1, True)
    assert plan({"dnsName": WWW["dnsName"]}).status == 2

    team.apply(typo)
    assert waited().status == 4
    team.add(event("InvalidTarget", "it has no target"))
    assert waited().status == 1


@pytest.mark.usefixtures("team")
def test_a_cname_excludes_other_entries_unless_it_may_become_an_alias(plan: Plan) -> None:
    text = entry("www", "TXT", "token")

    refused = plan(text, entry("www", "CNAME", "example.net"))
    alias = plan(text, entry("www", "CNAME", "web-1.eu-west-1.elb.amazonaws.com"))

    assert (refused.status, "spec.endpoints[1]: example.net is not published" in refused.out) == (1, True)
    assert (alias.status, "A  ALIAS web-1.eu-west-1.elb.amazonaws.com" in alias.out) == (0, True)


def test_a_name_outside_of_the_grants_is_refused(team: Team, plan: Plan) -> None:
    outside = WWW | {"dnsName": "www.example.org"}
    team.apply(outside)

    for ended in (plan(outside), waited()):
        assert (ended.status, "spec.endpoints[0].dnsName: www.example.org is in no Zone" in ended.out) == (1, True)
    del team.objects["zonegrants", "team-a", "public"]
    assert (plan(outside).status, waited().status) == (2, 4)


def test_without_the_kind_both_commands_name_the_chart_value(team: Team, plan: Plan) -> None:
    team.served = [kind for kind in team.served if kind.kind != "DNSEndpoint"]

    assert CHART_VALUE in plan(WWW).out
    assert CHART_VALUE in waited().err


def test_an_offline_plan_compares_with_the_old_manifest(plan: Plan, tmp_path: Path) -> None:
    (tmp_path / "old.json").write_text(json.dumps(endpoint(WWW, API)))

    ended = plan(WWW | {"recordTTL": 60}, options=("--offline", f"--old={tmp_path / 'old.json'}"))

    assert lines(ended) == [
        "- api.team-a.example.com A  300 192.0.2.2",
        "~ www.team-a.example.com A  TTL 300 -> 60",
    ]


@pytest.mark.parametrize(
    "entries",
    [
        [entry("www", "A", "192.0.2.9")],
        [WWW],
        [WWW | {"recordTTL": 30, "providerSpecific": [{"name": "a", "value": "b"}]}],
        [WWW | {"recordTTL": 30}, entry("www", "AAAA", "2001:db8::1")],
        [WWW | {"recordTTL": 30}, API],
    ],
    ids=["another value", "the default TTL", "an option", "another type", "another name"],
)
def test_wait_does_not_believe_the_record_sets_of_earlier_entries(team: Team, entries: list[Document]) -> None:
    team.publish(WWW | {"recordTTL": 30})
    assert waited().status == 0

    team.apply(*entries)

    assert waited().status == 4


def test_wait_needs_the_verdict_on_the_present_record_set(team: Team) -> None:
    team.publish(WWW)
    team.www["metadata"]["generation"] = 2
    assert waited().status == 4

    refused = {"type": "Accepted", "status": "False", "reason": "NotAllowedByZone", "observedGeneration": 2}
    team.www["status"] = {"conditions": [refused | {"message": "no"}]}
    assert (
        waited().out
        == "DNSEndpoint team-a/web spec.endpoints[0] www.team-a.example.com A: Refused, NotAllowedByZone: no\n"
    )


def test_an_event_ends_the_wait_only_while_its_entry_has_no_record_set(team: Team) -> None:
    team.add(event("NoPipeline", "nothing covers it"))
    team.apply(WWW)
    ended = waited()
    assert (ended.status, "nothing covers it" in ended.out) == (1, True)

    team.publish(WWW)
    assert waited().status == 0


def test_wait_succeeds_on_no_entries_and_on_no_object_only_for_gone(team: Team) -> None:
    assert (waited().status, waited("--for=gone").status) == (4, 0)
    team.apply()
    assert (waited().status, waited("--for=gone").status) == (1, 4)
    team.publish(WWW)
    del team.objects["dnsendpoints", "team-a", "web"]
    assert waited("--for=gone").status == 4


def test_a_wait_that_another_entry_ends_names_the_cause_of_a_name_in_no_zone(team: Team) -> None:
    team.apply(WWW | {"dnsName": "www.example.org"}, entry("api", "A", "192.0.2.300"))

    ended = waited()

    assert (ended.status, "Pending, spec.endpoints[0].dnsName: www.example.org is in no Zone" in ended.out) == (1, True)


def test_an_object_that_may_not_be_read_is_counted_once(team: Team, plan: Plan) -> None:
    team.faults = forbid("/dnsendpoints")

    assert plan(WWW).err == "1 could not be checked, 0 unchanged.\n"


@pytest.mark.usefixtures("team")
def test_wait_leaves_certificates_to_kubectl() -> None:
    ended = called("wait", "certificate/site", "--namespace=team-a")

    assert (ended.status, "kubectl wait --for=condition=Ready certificate/site" in ended.err) == (2, True)


@pytest.mark.parametrize(
    ("has_namespace", "meant"), [(True, "ingress/old: absent"), (False, "Ingress team-a/old: absent")]
)
def test_a_namespace_called_like_a_kind_keeps_its_meaning(
    monkeypatch: pytest.MonkeyPatch, has_namespace: bool, meant: str
) -> None:
    cluster = MemoryCluster(monkeypatch, claim("www", metadata__namespace="ingress"))
    if has_namespace:
        cluster.add(make_namespace("ingress"))

    assert called("wait", "ingress/www", "--namespace=team-a").status == 0
    assert called("wait", "ingress/old", "--for=gone", "--namespace=team-a").out.startswith(meant)
