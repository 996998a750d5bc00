"""A plan says what a new, changed or deleted pipeline does to the cluster's objects. The controllers then do it."""

import json
from collections.abc import Callable
from contextlib import closing
from pathlib import Path

import pytest
import yaml

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.plan.pipeline_effects import DISCOVERS, NEEDS_CLUSTER, NEEDS_RIGHTS
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS
from libdnsapi.api.meta import ObjectKey
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.connection.rights import ADMIN, Right
from tests.kubectl_dns.whole_zone.pipeline_preview import DOMAIN, BeforeFirstApply
from tests.kubectl_dns.whole_zone.planned_records import follow_plan, read_records
from tests.kubectl_dns.whole_zone.publishing import PIPELINE, Publishing, ingress
from tests.kubectl_dns.whole_zone.running import NEW, OLD, read_json, record_set, stranger
from tests.sources_controller.world import INGRESSES

Publish = Callable[..., Publishing]
MAIN = ObjectKey("", "main")
WWW = record_set("team-a", "www", "A", OLD)
AN_HOUR = 3600
MANAGED = {
    "type": "aws",
    "config": {"aws-account-id": "123456789012"},
    "domainFilter": {"include": ["example.net"]},
    "allowedNamespaces": {"selector": {"matchLabels": {"team": "yes"}}},
    "allowedRecords": {},
}


def pipeline(name: str = "main", **spec: object) -> Document:
    head = {"apiVersion": CLUSTER_DNS_PROVIDERS.api_version, "kind": "ClusterDNSProvider"}
    return head | {"metadata": {"name": name}, "spec": PIPELINE | spec}


def plan_and_edit(running: Publishing, *in_files: Document, **spec: object) -> dict[str, str]:
    """Plan an edit of the pipeline, make it, and compare. Return the action or the refusal for each first label."""
    before = read_records(running, running.zone_id)
    ended = running.plan(pipeline(**spec), *in_files, options=("-ojson",))
    changes = json.loads(ended.out)["changes"]
    running.run(running.api.merge_patch(CLUSTER_DNS_PROVIDERS, MAIN, {"spec": PIPELINE | spec}), seconds=AN_HOUR)

    assert ended.status == 0
    assert read_records(running, running.zone_id) == follow_plan(before, changes)
    return {
        change["name"].partition(".")[0]: change["action"] if change["verdict"] == "accepted" else change["verdict"]
        for change in changes
    }


@pytest.fixture
def published(publish: Publish) -> Publishing:
    running = publish(protection={})
    running.start_sources()
    running.put(ingress("team-a", "shop", OLD), ingress("team-b", "blog", NEW))
    return running


@pytest.mark.parametrize("teams", [4, pytest.param(200, marks=pytest.mark.repetition)])
def test_an_empty_zone_gets_exactly_the_records_of_the_first_plan(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path, teams: int
) -> None:
    running = BeforeFirstApply(monkeypatch, tmp_path, teams)
    with closing(running.clock):
        ended = called("plan", "-f", running.manifests, "--namespace=default", "-ojson")
        running.apply_manifests()
        records = read_records(running, running.new_zone_id)
    plan = json.loads(ended.out)
    lines = [change for change in plan["changes"] if change.get("indirect")]
    contested = [change for change in lines if change["verdict"] == "unknown"]

    assert ended.status == 0
    assert {change["name"].partition(".")[0] for change in lines if change["verdict"] == "refused"} == {"*"}
    assert {change["name"] for change in contested} == {f"both{tens}.{DOMAIN}" for tens in range((teams + 9) // 10)}
    for name in {change["name"] for change in contested}:
        _, values = records.pop((name, "A"))
        assert values in [change["after"]["values"] for change in contested if change["name"] == name]
    assert records == follow_plan({}, lines)
    assert len(records) > 3 * teams
    assert any("does not exist yet" in note for note in plan["notes"])


def test_a_host_that_two_namespaces_want_goes_to_the_one_that_keeps_it(publish: Publish) -> None:
    running = publish(stranger("taken", "A", NEW))
    running.put(ingress("team-a", "shop", OLD), ingress("team-b", "shop", NEW), ingress("team-a", "taken", OLD))

    both = running.plan(pipeline(), options=("--exit-code",))
    running.run(running.api.delete(INGRESSES, ObjectKey("team-a", "shop")))
    one = running.plan(pipeline())
    running.start_sources()

    assert (both.status, both.out.count("The namespaces team-a, team-b want this name")) == (0, 2)
    assert "! taken.example.com A" in both.out
    assert f"+ shop.example.com A  300 {NEW}  (Ingress team-b/shop)" in one.out
    assert (running.answers("shop"), running.answers("taken")) == ({"A": (NEW,)}, {"A": (NEW,)})


@pytest.mark.parametrize(
    ("spec", "expected"),
    [
        ({"namespaces": ["team-a"]}, {"blog": "delete"}),
        ({"domainFilter": {"exclude": ["blog.example.com"]}}, {"blog": "refused"}),
        ({"defaults": {"ttl": 60}}, {"shop": "change", "blog": "change"}),
        ({"sources": ["ingress"]}, {}),
        *(
            pytest.param(spec, expected, marks=pytest.mark.repetition)
            for spec, expected in (
                ({"labelFilter": "dns=yes"}, {"shop": "delete", "blog": "delete"}),
                ({"ingressClassNames": ["public"]}, {"shop": "delete", "blog": "delete"}),
                ({"excludeRecordTypes": ["A"]}, {"shop": "delete", "blog": "delete"}),
                ({"targetNetFilter": {"exclude": [f"{NEW}/32"]}}, {"blog": "delete"}),
                ({"namespaces": ["team-a"], "policy": "upsert-only"}, {"blog": "none"}),
            )
        ),
    ],
)
def test_an_edit_lists_each_record_that_goes_or_changes(
    published: Publishing, spec: Document, expected: dict[str, str]
) -> None:
    assert plan_and_edit(published, **spec) == expected


def test_an_object_in_the_files_loses_its_record_too(published: Publishing) -> None:
    assert plan_and_edit(published, ingress("team-b", "blog", NEW), namespaces=["team-a"]) == {"blog": "delete"}


def test_a_policy_that_deletes_lists_the_records_of_deleted_objects(publish: Publish) -> None:
    running = publish()
    running.start_sources(policy="upsert-only")
    running.put(ingress("team-a", "shop", OLD))
    running.run(running.api.delete(INGRESSES, ObjectKey("team-a", "shop")))

    assert plan_and_edit(running, policy="sync") == {"shop": "delete"}


def test_the_end_of_a_preview_lists_new_records(publish: Publish) -> None:
    running = publish()
    running.start_sources(preview=True)
    running.put(ingress("team-a", "shop", OLD))

    assert plan_and_edit(running, preview=False) == {"shop": "create"}


def test_a_deleted_pipeline_leaves_its_records(published: Publishing, tmp_path: Path) -> None:
    old = tmp_path / "old.yaml"
    old.write_text(yaml.safe_dump(pipeline()))
    before = read_records(published, published.zone_id)

    ended = published.plan(options=(f"--old={old}",))
    replaced = published.plan(pipeline("second"), options=(f"--old={old}",))
    published.run(published.api.delete(CLUSTER_DNS_PROVIDERS, MAIN), seconds=AN_HOUR)

    assert "ClusterDNSProvider main is deleted." in ended.out
    assert ended.out.count("The record stays, but no longer follows this object.") == 2
    assert replaced.err == "0 unchanged. No effect on objects outside these files was found.\n"
    assert read_records(published, published.zone_id) == before


def test_the_pipeline_of_a_namespace_concerns_only_its_objects(publish: Publish) -> None:
    running = publish()
    running.put(ingress("team-a", "shop", OLD), ingress("team-b", "blog", NEW))
    own = pipeline() | {"kind": "DNSProvider", "metadata": {"namespace": "team-a", "name": "own"}}

    assert running.plan(own).out.splitlines() == [
        f"  + shop.example.com A  300 {OLD}  (Ingress team-a/shop)",
        "DNSProvider team-a/own is new.",
    ]


def test_a_plan_says_what_it_cannot_know(published: Publishing, tmp_path: Path) -> None:
    old = tmp_path / "old.yaml"
    old.write_text(yaml.safe_dump_all([WWW, pipeline()]))
    edited = pipeline(namespaces=["team-a"])
    managed = pipeline("aws") | {"spec": MANAGED}
    published.put(ingress("team-a", "far", OLD) | {"spec": {"rules": [{"host": "far.example.net"}]}})

    assert published.plan(pipeline()).err == "0 unchanged. 1 of other kinds skipped.\n"
    assert published.plan(managed).out == f"ClusterDNSProvider aws is new. {DISCOVERS}\n"
    assert f"main changes. {NEEDS_CLUSTER}" in published.plan(WWW, edited, options=(f"--old={old}", "--offline")).out

    published.rights = [Right(but=["ingresses"])]
    assert "may not list everywhere: Ingress." in published.plan(edited).out
    published.rights = [Right(but=["recordsets"])]
    assert published.plan(edited).out == f"ClusterDNSProvider main changes. {NEEDS_RIGHTS}\n"
    published.tenant = "team-a"
    assert published.plan(edited).out == f"ClusterDNSProvider main may be new or changed. {NEEDS_RIGHTS}\n"
    published.rights = ADMIN
    assert "Outside these files: 1 to delete" in published.plan(edited, options=("-omarkdown",)).out


def test_the_zone_of_a_dns_server_may_have_records_without_an_adoption(published: Publishing) -> None:
    published.put(ingress("team-a", "far", OLD) | {"spec": {"rules": [{"host": "far.example.net"}]}})
    server = ("--provider=rfc2136", "--public", "--rfc2136-host=127.0.0.1", "--rfc2136-tsig-keyname=dnsapi")
    printed = called("init", "example.net", *server, "--owner=team-a=far")

    ended = published.plan(*yaml.safe_load_all(printed.out))

    assert f"+ far.example.net A  300 {OLD}  (Ingress team-a/far)" in ended.out
    assert "Zone dns-platform/example.net does not exist yet" in ended.out


def test_an_invalid_pipeline_is_refused_and_has_no_effect(published: Publishing, tmp_path: Path) -> None:
    file = tmp_path / "invalid.yaml"
    file.write_text(yaml.safe_dump(pipeline(policy="never")))

    (change,) = read_json("plan", "-f", file, "--namespace=default")["changes"]

    assert (change["kind"], change["verdict"]) == ("ClusterDNSProvider", "refused")
    assert "spec.policy" in change["notes"][0]
