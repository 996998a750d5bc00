# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""The switch from ExternalDNS by the commands of the migration page, on zones as ExternalDNS writes them."""

from functools import partial

import pytest

from e2e.claims import DNS
from e2e.polling import eventually
from e2e.protection import confirm
from e2e.repetitions import repeated
from e2e.stack import Stack
from e2e.suite import manifests
from e2e.suite.cluster import Cluster
from e2e.suite.sources import EXTERNAL_DNS, Implementer, document
from e2e.suite.sources_examples import Applied
from e2e.switch.installation import NAME, OWNER, Installation, marker_text
from e2e.switch.providers import HOME, PROVIDERS, bind, withdraw
from e2e.switch.proxy import publish_with_options, switch_and_move
from e2e.switch.queries import same_answers
from e2e.switch.reader import Reader
from e2e.switch.steps import (
    NOT_MARKED,
    PROGRAMMED,
    await_verdicts,
    leave,
    preview,
    previews,
    record_sets,
    ttl_corrections,
    written_records,
)
from e2e.switch.workloads import publish, publish_usual
from e2e.switch.zones import Record, Records

pytest_plugins = ("e2e.suite.sources_process", "e2e.switch.fixtures")
pytestmark = pytest.mark.usefixtures("sources")

INGRESSES = "--source=ingress"


def seed(installation: Installation, ours: Records) -> None:
    """Write markers in the newer format, in both formats for `www`, and only in the older one for `direct`."""
    old = {key: ours[key] for key in (("www", "A"), ("direct", "A"))}
    new = {key: one for key, one in ours.items() if key != ("direct", "A")}
    installation.zone.put(installation.marked(new) | installation.marked(old, template=installation.old_marker))


@pytest.mark.parametrize("installation", repeated(PROVIDERS, first=["route53"]), indirect=True)
def test_the_switch_changes_no_answer_and_leaves_other_owners_alone(
    cluster: Cluster, applied: Applied, team: str, installation: Installation, reader: Reader
) -> None:
    zone, address = installation.zone, installation.record("192.0.2.9")
    ours = publish_usual(applied, team, installation)
    seed(installation, ours)
    theirs = installation.marked({("shared", "A"): address, ("theirs", "A"): address}, "green")
    others = theirs | {("by-hand", "A"): address}
    zone.put(others | installation.marked({("forgotten", "A"): address}))
    asking = [publish(applied, team, f"{name}.{zone.domain}", address.value) for name in ("shared", "by-hand")]
    left = {("shared", "A"): NOT_MARKED, ("by-hand", "A"): NOT_MARKED}
    cluster.apply(*installation.manifests(INGRESSES))
    before, since = zone.records(), zone.writes()

    with same_answers(zone, [key for key in before if key[1] != "TXT"]):
        preview(cluster, reader, previews(ours) | left)
        assert f"forgotten.{zone.domain}" in reader.follow("Read the preview")
        assert zone.writes() == since

        reader.follow("Switch")
        await_verdicts(cluster, dict.fromkeys(ours, PROGRAMMED) | left)
        cluster.delete(*asking)
        await_verdicts(cluster, dict.fromkeys(ours, PROGRAMMED))
        assert written_records(zone, since) == ttl_corrections(ours).keys()
        assert zone.records() == before | ttl_corrections(ours)

        since = zone.writes()
        reader.follow("Finish")
        eventually(lambda: all("adoption" not in one["spec"] for one in record_sets(cluster)), what="no adoption")
        await_verdicts(cluster, dict.fromkeys(ours, PROGRAMMED))
        assert zone.records() == ours | ttl_corrections(ours) | others | {("forgotten", "A"): address}
        assert written_records(zone, since) == before.keys() - zone.records().keys()

    publish(applied, team, f"www.{zone.domain}", "192.0.2.99")
    zones = partial(cluster.kube.list, DNS, "Zone", HOME)
    confirm(cluster.kube, *eventually(lambda: [one for one in zones() if "waitingDeletions" in one["status"]]))
    www = [("www", "A"), ("www", "AAAA")]
    now = lambda: [answer.removesuffix(" proxied") for answer in zone.answers(www).values()]  # noqa: E731 — used once
    eventually(now, ["192.0.2.99", ""].__eq__, what="records that follow their Ingress")


@pytest.mark.parametrize("installation", ["cloudflare"], indirect=True)
def test_no_record_loses_its_proxy_comment_or_tags(
    applied: Applied, team: str, installation: Installation, reader: Reader
) -> None:
    ours = publish_with_options(applied, team, installation, "192.0.2.1")
    installation.zone.put(installation.marked(ours))

    switch_and_move(applied, team, installation, reader, ours)


def test_an_apex_without_a_marker_is_taken_over_by_the_printed_step_and_follows_its_ingress(
    cluster: Cluster, applied: Applied, team: str, installation: Installation, reader: Reader
) -> None:
    zone, old, apex, www = installation.zone, installation.record("192.0.2.1"), ("@", "A"), ("www", "A")
    zone.put(installation.marked({www: old}) | {apex: old})
    for host in (zone.domain, f"www.{zone.domain}"):
        publish(applied, team, host, old.value)
    cluster.apply(*installation.manifests(INGRESSES))
    preview(cluster, reader, previews({www: old}) | {apex: NOT_MARKED})
    reader.follow("Switch")
    await_verdicts(cluster, {www: PROGRAMMED, apex: NOT_MARKED})

    (status,) = map(reader.type, reader.commands("Check"))
    (step,) = (line for line in status.stdout.splitlines() if "--confirm" in line)
    assert status.returncode == 3
    reader.run(step)
    assert "2 managed by dnsapi" in reader.follow("Check")

    publish(applied, team, zone.domain, "192.0.2.99")
    eventually(lambda: zone.answers([apex])[apex].startswith("192.0.2.99"), what="an apex that follows its Ingress")


def test_the_way_there_and_back_writes_no_record_and_gives_no_false_warning(
    cluster: Cluster, applied: Applied, team: str, installation: Installation, reader: Reader
) -> None:
    zone, ours = installation.zone, publish_usual(applied, team, installation)
    seed(installation, ours)
    cluster.apply(*installation.manifests(INGRESSES))
    preview(cluster, reader, previews(ours))
    reader.follow("Switch")
    assert f"{len(ours)} managed by dnsapi" in reader.follow("Check")

    leave(cluster, reader, "Go back")

    assert written_records(zone) == set()
    events = cluster.kube.list("events.k8s.io/v1", "Event", team)
    # NoPipeline is true before the pipeline is applied, and after it is deleted.
    assert {one["reason"] for one in events if one["type"] == "Warning"} <= {"NoPipeline"}


def test_a_preview_shows_answers_that_would_change_and_can_be_abandoned(
    cluster: Cluster, applied: Applied, team: str, installation: Installation, reader: Reader
) -> None:
    zone, ours = installation.zone, publish_usual(applied, team, installation)
    seed(installation, ours | {("short", "A"): Record("198.51.100.3", 120)})
    publish(applied, team, f"new.{zone.domain}", "192.0.2.5")
    cluster.apply(*installation.manifests(INGRESSES))
    changes = {("short", "A"): "False/WouldOverwrite", ("new", "A"): "False/WouldCreate"}
    preview(cluster, reader, previews(ours) | changes)

    (status,) = map(reader.type, reader.commands("Read the preview"))
    assert status.returncode == 3
    assert "198.51.100.3" in status.stdout

    leave(cluster, reader, "Abandon a preview")
    assert not zone.writes()


def test_a_marker_that_a_tenant_wrote_takes_nothing_even_if_it_was_retained(
    cluster: Cluster, applied: Applied, team: str, installation: Installation
) -> None:
    zone, address = installation.zone, Record("198.51.100.1", 300)
    zone.put(installation.marked({("www", "A"): address}) | {("mail", "A"): address, ("vpn", "A"): address})
    shared = manifests.zone(HOME, team, zone.domain, class_name=manifests.RETAIN, shared=True)
    shared["spec"]["adoption"] = {"hostedZoneId": cluster.zone_ids(zone.domain)[0]}
    shared["metadata"]["annotations"] = {f"dns.appthrust.io/allow-{one}": "true" for one in ("adoption", "retain")}
    reference, marker = {"namespace": HOME, "name": team}, {"ttl": 300, "txt": {"values": [marker_text(OWNER)]}}
    forged, retained = (
        manifests.record_set(team, name, reference, {"name": name, "type": "TXT", **marker})
        for name in ("a-mail", "a-vpn")
    )
    retained["metadata"]["annotations"] = {"dns.appthrust.io/deletion-policy": "Retain"}
    applied.apply(shared, forged, retained)
    cluster.programmed(forged, retained)
    cluster.delete(retained)
    assert zone.records()["a-vpn", "TXT"].value == f'"{marker_text(OWNER)}"'
    since = zone.writes()

    spec = {"type": "aws", "zones": {"refs": [reference]}, "takeOver": {"txtOwnerId": OWNER}}
    applied.apply({"apiVersion": EXTERNAL_DNS, "kind": "ClusterDNSProvider", "metadata": {"name": NAME}, "spec": spec})
    for name in ("www", "mail", "vpn"):
        publish(applied, team, f"{name}.{zone.domain}", "192.0.2.66")

    await_verdicts(cluster, {("www", "A"): PROGRAMMED, ("mail", "A"): NOT_MARKED, ("vpn", "A"): NOT_MARKED})
    assert written_records(zone, since) == {("www", "A")}


def test_two_deployments_with_one_owner_id_become_two_pipelines_that_keep_their_sources(
    stack: Stack, applied: Applied, team: str, installation: Installation, reader: Reader
) -> None:
    cluster, public, domain = applied.cluster, installation.zone, installation.zone.domain
    www, db = {("www", "A"): Record("192.0.2.1", 300)}, {("db", "A"): Record("10.0.0.5", 300)}
    publish(applied, team, f"www.{domain}", "192.0.2.1")
    service = document(
        "v1", "Service", team, "db", {"ports": [{"port": 80}], "type": "LoadBalancer"}, hostname=f"db.{domain}"
    )
    applied.apply(service, implementer=Implementer(cluster.kube, ("10.0.0.5",)))
    with bind(stack, reader.folder / "bind", domain) as internal:
        try:
            public.put(installation.marked(www))
            internal.zone.put(internal.marked(db))
            since = internal.zone.writes()
            cluster.apply(*installation.manifests(INGRESSES), *internal.manifests("--source=service", name="internal"))
            preview(cluster, reader, previews(www))
            await_verdicts(cluster, previews(db), "internal")

            reader.follow("Switch")
            reader.saying({f"{one} {NAME}": f"{one} internal" for one in ("deployment", "provider")}).follow("Switch")

            await_verdicts(cluster, dict.fromkeys(db, PROGRAMMED), "internal")
            await_verdicts(cluster, dict.fromkeys(www, PROGRAMMED))
            assert written_records(public) == written_records(internal.zone, since) == set()
        finally:
            withdraw(applied)
