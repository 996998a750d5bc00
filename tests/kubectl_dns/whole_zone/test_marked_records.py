"""A record that ExternalDNS has marked is neither imported nor adopted by the way, and all commands say so."""

import json
import re
from collections.abc import Callable

import pytest
import yaml

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import (
    ALLOW_ADOPTION_ANNOTATION,
    ALLOW_MARKER_ADOPTION_ANNOTATION,
    LIST_MARKERS_ANNOTATION,
    REMOVE_MARKERS_ANNOTATION,
)
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.whole_zone.publishing import Publishing, ingress
from tests.kubectl_dns.whole_zone.running import ADOPTS, NEW, OLD, OVERWRITES, TEAMS, ZONE, record_set, states, stranger

Publish = Callable[..., Publishing]
OWNER = ZONE.namespace
MARKER = '"heritage=external-dns,external-dns/owner=prod,external-dns/resource=service/team-a/app"'
APP = stranger("app", "A", OLD)


def list_imported(*options: str, status: int = 0) -> list[str]:
    imported = called("import", f"--zone={ZONE}", *options).expect(status)
    return [each["spec"]["name"] for each in yaml.safe_load_all(imported.out)]


@pytest.mark.parametrize("place", ["a-app", "app", "edns-a-app", "txt.a-app", "a-app-own"])
def test_import_leaves_a_marked_record_out_and_says_why(publish: Publish, place: str) -> None:
    publish(APP, stranger(place, "TXT", MARKER), stranger("nas", "A", OLD))

    assert list_imported() == ["nas"]
    assert "app.example.com  A  ExternalDNS has marked it" in called("import", f"--zone={ZONE}").err
    assert list_imported("--no-adopt") == ["app", "nas"]


CASES = {
    "plain": (OWNER, OLD, ADOPTS, False),
    "team": ("team-a", OLD, ADOPTS, False),
    "creating": (OWNER, OLD, ADOPTS | {"whenMissing": "Create"}, False),
    "overwriting": (OWNER, NEW, OVERWRITES, True),
    "migrating": (OWNER, OLD, ADOPTS | {"marker": {"txtOwnerId": "prod"}}, True),
}
"""By name: the RecordSet's namespace, address and adoption, and whether it gets the marked record."""


def test_a_plan_refuses_exactly_the_adoptions_that_wait_and_a_new_record_does_not_wait(publish: Publish) -> None:
    markers = [stranger(f"a-{name}", "TXT", MARKER) for name in (*CASES, "new")]
    running = publish(*markers, *(stranger(name, "A", OLD) for name in CASES))
    running.annotate(ALLOW_ADOPTION_ANNOTATION, "true")
    manifests = [record_set(case[0], name, "A", case[1], adoption=case[2]) for name, case in CASES.items()]
    manifests.append(record_set("team-a", "new", "A", NEW))

    changes = json.loads(running.plan(*manifests, options=("-ojson",)).out)["changes"]
    running.apply(*manifests)

    expected = [*(case[3] for case in CASES.values()), True]
    assert [change["verdict"] == "accepted" for change in changes] == expected
    assert [states()[name] == "Live" for name in (*CASES, "new")] == expected
    assert "ExternalDNS has marked it in a-plain.example.com" in " ".join(changes[0]["notes"])
    assert "kubectl dns take-over" in " ".join(changes[0]["notes"])


def test_a_team_learns_whom_to_ask_and_the_owner_takes_one_step(publish: Publish) -> None:
    running = publish(APP, stranger("a-app", "TXT", MARKER))
    running.annotate(ALLOW_ADOPTION_ANNOTATION, "true")
    running.apply(record_set("team-a", "app", "A", NEW, adoption=ADOPTS))

    explained = called("explain", "app.example.com", "--no-dns", "--namespace=team-a")
    waited = called("wait", "app.example.com", "--namespace=team-a", "--timeout=0")
    for ended in (explained, waited):
        text = " ".join((ended.out + ended.err).split())
        assert ended.status != 0
        assert "with a marker of ExternalDNS, which may still write it. The Zone's owner can take it over" in text
    assert OLD not in waited.out + waited.err

    listed = called("take-over", f"--namespace={OWNER}", "--dry-run").out
    assert "a marker of ExternalDNS names the owner 'prod'" in listed
    (code,) = re.findall(r"^  (\w{12})  ", listed, re.MULTILINE)
    assert called("take-over", f"--namespace={OWNER}", "--confirm", code).status == 0
    running.run()
    assert states() == {"app": "Live"}


@pytest.mark.parametrize("place", ["a-app", "edns-a-app"])
def test_the_list_follows_a_marker_that_comes_and_goes_while_its_record_stays(publish: Publish, place: str) -> None:
    running = publish(APP)
    assert list_imported() == ["app"]

    running.route53.put(running.zone_id, stranger(place, "TXT", MARKER))
    running.compare()
    assert list_imported(status=1) == []

    settings = {"txtOwnerId": "prod", "txtPrefix": place.removesuffix("a-app")}
    running.annotate(REMOVE_MARKERS_ANNOTATION, json.dumps(settings))
    running.run()
    assert list_imported() == ["app"]


def test_a_teams_text_that_looks_like_a_marker_keeps_nothing_out_of_an_import(publish: Publish) -> None:
    running = publish(APP)
    running.apply(record_set("team-a", "a-app", "TXT", MARKER.strip('"')))
    running.compare()

    assert (states(), list_imported()) == ({"a-app": "Live"}, ["app"])


def migrate(running: Publishing, settings: dict[str, str], *names: str) -> None:
    adoption = OVERWRITES | {"marker": {"txtOwnerId": "prod", **settings}, "whenMissing": "Create"}
    for number, name in enumerate(names):
        manifest = record_set("team-a", name, "A", OLD, adoption=adoption)
        running.apply(manifest | {"metadata": {"namespace": "team-a", "name": f"host-{number}"}})


def delete(running: Publishing, number: int) -> None:
    running.run(running.api.delete(RECORD_SETS, ObjectKey("team-a", f"host-{number}")), seconds=180)


def test_a_marker_that_a_wildcard_shares_with_a_host_goes_with_the_last_of_them(publish: Publish) -> None:
    settings = {"txtPrefix": "edns-", "txtWildcardReplacement": "star"}
    running = publish(stranger("*", "A", OLD), stranger("star", "A", OLD), stranger("edns-a-star", "TXT", MARKER))
    running.annotate(ALLOW_MARKER_ADOPTION_ANNOTATION, json.dumps({"txtOwnerId": "prod", **settings}))
    migrate(running, settings, "*", "star")

    delete(running, 0)
    assert (states(), list(running.answers("edns-a-star"))) == ({"star": "Live"}, ["TXT"])
    delete(running, 1)
    assert (states(), running.answers("edns-a-star")) == ({}, {})


def test_a_team_cannot_choose_a_prefix_that_deletes_another_records_marker(publish: Publish) -> None:
    running = publish(APP, stranger("a-app", "TXT", MARKER))
    running.annotate(ALLOW_ADOPTION_ANNOTATION, "true")
    migrate(running, {"txtPrefix": "a-a"}, "pp")
    assert states() == {"pp": "Live"}

    delete(running, 0)
    assert (states(), list(running.answers("a-app"))) == ({}, ["TXT"])


def test_the_zone_lists_the_records_of_a_migration_that_have_no_marker(publish: Publish) -> None:
    running = publish(APP, stranger("a-app", "TXT", MARKER))
    running.annotate(ALLOW_ADOPTION_ANNOTATION, "true")
    migrate(running, {}, "app", "new")
    running.apply(record_set("team-a", "unrelated", "A", NEW))
    running.annotate(LIST_MARKERS_ANNOTATION, '{"txtOwnerId":"prod"}')

    report = running.api.read(ZONES, ZONE)["status"]["markers"]
    assert (report["unmarked"], report["unmarkedCount"]) == ([{"name": "new.example.com", "type": "A"}], 1)


def start_migration(publish: Publish, resource: str, **pipeline: object) -> Publishing:
    marker = f'"heritage=external-dns,external-dns/owner=prod,external-dns/resource={resource}"'
    running = publish(APP, stranger("a-app", "TXT", marker))
    running.annotate(ALLOW_MARKER_ADOPTION_ANNOTATION, '{"txtOwnerId":"prod"}')
    running.start_sources(takeOver={"txtOwnerId": "prod"}, **pipeline)
    return running


def list_reasons(running: Publishing) -> dict[str, str]:
    reasons = {}
    for key in running.api.keys(RECORD_SETS):
        conditions = running.api.read(RECORD_SETS, key)["status"]["conditions"]
        failed = [one["reason"] for one in conditions if one["status"] != "True" and one["type"] != "Reconciling"]
        reasons[key.namespace] = next(iter(failed), "")
    return reasons


@pytest.mark.parametrize("with_preview", [False, True])
@pytest.mark.parametrize("rivals_target", [OLD, NEW, "lb.example.net"])
@pytest.mark.parametrize("order", [TEAMS, TEAMS[::-1]])
def test_only_the_namespace_in_the_marker_gets_the_record(
    publish: Publish, order: tuple[str, str], rivals_target: str, with_preview: bool
) -> None:
    live, rival = TEAMS
    running = start_migration(publish, f"ingress/{live}/app", preview=with_preview)
    for namespace in order:
        running.put(ingress(namespace, "app", OLD if namespace == live else rivals_target))
        assert running.answers("app") == {"A": (OLD,)}
    if with_preview:
        # A preview of another type meets no marker, so it keeps the name until the switch.
        is_blocked = order[0] == rival and rivals_target == "lb.example.net"
        assert list_reasons(running)[live] == ("RecordSetConflict" if is_blocked else "WouldAdopt")
        running.run(running.api.merge_patch(CLUSTER_DNS_PROVIDERS, ObjectKey("", "main"), {"spec": {"preview": None}}))
        running.run(seconds=120)
        assert running.answers("app") == {"A": (OLD,)}

    running.put(ingress(live, "app", "192.0.2.77"))

    assert running.answers("app") == {"A": ("192.0.2.77",)}
    assert list_reasons(running) == {live: "", rival: "RecordSetConflict"}


def test_the_owner_can_give_a_record_to_another_namespace_than_the_markers(publish: Publish) -> None:
    running = start_migration(publish, "ingressroute/former/app")
    running.put(ingress(TEAMS[0], "app", NEW))

    listed = called("take-over", "--dry-run", f"--namespace={OWNER}")
    assert running.answers("app") == {"A": (OLD,)}
    assert "Needs its own confirmation: a marker of ExternalDNS names the namespace 'former'." in listed.out

    (code,) = re.findall(r"(\w{12})  differs", listed.out)
    called("take-over", f"--namespace={OWNER}", "--confirm", code).expect(0)
    assert running.answers("app") == {"A": (NEW,)}


@pytest.mark.parametrize("resource", ["node/worker", "node//worker", ""])
def test_a_marker_without_a_namespace_proves_ownership_for_any(publish: Publish, resource: str) -> None:
    running = start_migration(publish, resource)
    running.put(ingress(TEAMS[0], "app", NEW))

    assert running.answers("app") == {"A": (NEW,)}
