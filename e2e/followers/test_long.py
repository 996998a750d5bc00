# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""The scenarios that are not part of `make test-all`, such as crashes and a lost cluster."""

from contextlib import suppress
from functools import partial
from random import Random

import pytest

from e2e import protection
from e2e.claims import DNS, verdict
from e2e.dnssec.controllers import Controllers
from e2e.followers import company
from e2e.followers.acts import Team
from e2e.followers.clouds import cloudflare_class
from e2e.followers.internet import HOUR, lookup, put, remove, transfer
from e2e.followers.site import HOSTS, NS_TTL, TTL, Site, outlast, with_spec
from e2e.kube import Document, KubeError
from e2e.nameservers.knot import Knot
from e2e.polling import eventually
from e2e.stack.providers import cloudflare, processes
from e2e.stack.sources import sources
from e2e.suite import manifests
from e2e.switch.reader import Reader
from e2e.toolchain import daemons
from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION

NEW = "198.51.100.1"
AT_ONCE = {"deletionDelay": "0s"}


def test_transfers_of_both_servers_are_equal_after_500_random_acts_with_crashes(
    site: Site, controllers: Controllers
) -> None:
    leader = site.leader(protection={"deletionDelay": "1s"})
    follower = site.follower(leader.zone)
    untouched, random = transfer(leader.server), Random(1)  # noqa: S311 — the same acts in each run
    team = Team(site, leader.zone, random)
    site.reaches(follower.zone, "Equal")

    def differences() -> list[set[str]]:
        protection.confirm(site.kube, *(one for one in map(site.get, (leader.zone, follower.zone)) if _is_held(one)))
        return [transfer(one.server) ^ (untouched | team.lines) for one in (leader, follower)]

    for number in range(10):
        team.act(40)
        if number % 2:
            server = (leader, follower)[number // 2 % 2].server
            assert server.daemon is not None
            daemons.kill(server.daemon)
            team.act(10)
            server.restart()
        else:
            with controllers.killed():
                team.act(10)

    eventually(differences, lambda found: not any(found), pause=1, within=300, what="the team's records at both")
    site.reaches(follower.zone, "Equal", equal=len(HOSTS) + len(team.records))
    assert transfer(follower.server) == transfer(leader.server)


def test_a_restore_from_an_old_backup_costs_no_answer(site: Site, controllers: Controllers) -> None:
    leader = site.leader()
    follower = site.follower(leader.zone, "Together")
    site.reaches(follower.zone, "Serving")
    operator = Reader(site.kube.kubeconfig, site.folder)
    operator.run(f"kubectl get zoneunits,zoneunitslices --namespace {site.name} --output json > ledger.json")
    today = HOSTS | {"www": NEW, "newer": NEW}
    records = [site.host(leader.zone, *one) for one in today.items()]
    site.program(*records)
    site.await_answers(follower.server.port, today)
    serials = [one.server.serial(site.domain) for one in (leader, follower)]

    with site.judged(leader, follower):
        with controllers.killed():
            _lose_objects(site)
        operator.run("kubectl dns restore ledger.json")
        site.apply(leader.zone, follower.zone, *records)
        finish = f"kubectl dns restore --namespace {site.name} --adopt-matching --yes"
        assert "comes first" in operator.type(finish).stdout
        eventually(lambda: site.kube.list(DNS, "RecordSet", site.name), lambda copies: len(copies) == len(today))
        operator.run(finish)

        site.reaches(follower.zone, "Serving", equal=len(today))
        assert [one.server.serial(site.domain) for one in (leader, follower)] == serials
        site.program(site.host(leader.zone, "newer", HOSTS["www"]), site.host(leader.zone, "api", NEW))
        site.await_answers(follower.server.port, today | {"newer": HOSTS["www"], "api": NEW})


def test_after_a_lost_ledger_leaving_lasts_until_a_person_has_removed_the_servers(
    site: Site, controllers: Controllers
) -> None:
    leader = site.leader(NS_TTL)
    follower = site.follower(leader.zone, "Together", NS_TTL)
    site.reaches(follower.zone, "Serving")
    site.connect(leader)
    site.delegate(leader)
    with controllers.killed():
        _lose_objects(site)
    site.program(leader.zone)
    site.annotate(leader.zone, ALLOW_ADOPTION_ANNOTATION, "true")
    site.program(*(with_spec(one, adoption={"enabled": True}) for one in site.hosts(leader.zone)))
    site.program(follower.zone)
    site.reaches(follower.zone, "Serving")

    site.apply(with_spec(follower.zone, follows={"name": "bind"}))
    for one, own, other in ((leader, "bind", "knot"), (follower, "knot", "bind")):
        step = f"Remove {other}.servers.example from the apex NS of Zone {site.name}/{own}"
        status = site.wait(follower.zone, partial(_says, step))
        assert status["following"]["state"] == "Leaving"
        remove(one.server, "@", "NS", f"{other}.servers.example.")
        site.compare(one.zone)
    site.reaches(follower.zone, "Equal")
    for port in site.internet.ports:
        assert lookup(port, site.domain, "NS") == ["bind.servers.example."]


def test_together_waits_for_the_address_of_a_name_server_inside_the_zone(site: Site) -> None:
    leader, follower = site.leader(), site.hosted("knot", Knot, follows={"name": "bind", "serve": "Together"})
    site.connect(leader)
    address = site.internet.connect(follower.server.port, []).host
    put(follower.server, "ns1", HOUR, "A", address)
    put(follower.server, "@", HOUR, "NS", "ns1")
    remove(follower.server, "@", "NS", "knot.servers.example.")
    site.program(follower.zone)
    assert f"name server ns1.{site.domain}" in site.reaches(follower.zone, "Behind", differing=1)["message"]
    assert lookup(leader.server.port, site.domain, "NS") == ["bind.servers.example."]

    site.annotate(follower.zone, ALLOW_ADOPTION_ANNOTATION, "true")
    site.program(site.host(leader.zone, "ns1", address, HOUR))
    site.internet.delegate(
        site.domain, [f"{one}." for one in site.reaches(follower.zone, "Serving")["nameServers"]], HOUR
    )
    for port in site.internet.ports:
        site.await_answers(port, HOSTS | {"ns1": address})
    leader.server.stop()
    outlast(TTL)
    for port in site.internet.ports:
        site.await_answers(port, HOSTS)


@pytest.mark.usefixtures("controllers")  # another test also starts Cloudflare
def test_a_host_that_only_cloudflares_wildcard_covers_differs(site: Site) -> None:
    leader = site.zone("cloudflare", cloudflare_class(site))
    policy = site.record(leader, "dmarc", "TXT", {"values": ["v=DMARC1; p=none"]}, 60)
    site.program(leader, site.host(leader, "*", NEW, 60), with_spec(policy, name="_dmarc.shop"))
    follower = site.follower(leader, ns_ttl=NS_TTL)
    site.reaches(follower.zone, "Behind", examples=["shop: only Zone cloudflare answers from the wildcard"])
    site.connect(follower)
    site.delegate(follower)
    emulator = int(processes.start_emulator(site.stack, cloudflare.NAME)["dns"].rpartition(":")[2])
    assert site.answers(emulator, ["shop", "a._dmarc.shop"]) == {"shop": NEW, "a._dmarc.shop": ""}
    for port in site.internet.ports:
        site.await_answers(port, {"other": NEW, "shop": ""})

    site.program(site.host(leader, "shop", NEW, 60))
    site.reaches(follower.zone, "Equal", equal=3)
    for port in site.internet.ports:
        site.await_answers(port, {"shop": NEW})


def _says(words: str, status: Document) -> bool:
    return words in status["following"].get("message", "")


def _lose_objects(site: Site) -> None:
    """Remove the site's claims, ledgers and history while no controller runs."""
    kinds = ("RecordSet", "ZoneUnit", "ZoneUnitSlice", "ZoneHistory", "Zone")
    (webhooks,) = site.kube.list("admissionregistration.k8s.io/v1", "ValidatingWebhookConfiguration")
    key = ("admissionregistration.k8s.io/v1", "ValidatingWebhookConfiguration", "", webhooks["metadata"]["name"])
    site.kube.merge_patch(*key, {"webhooks": None})  # a lost cluster asks no webhook
    for kind, namespace in [("RecordSet", site.team), *((kind, site.name) for kind in kinds)]:
        for one in site.kube.list(DNS, kind, namespace):
            found = (DNS, kind, namespace, one["metadata"]["name"])
            with suppress(KubeError):  # the garbage collector was faster
                site.kube.merge_patch(*found, {"metadata": {"finalizers": None}})
            site.kube.delete(*found)
        assert not site.kube.list(DNS, kind, namespace)
    site.kube.merge_patch(*key, {"webhooks": webhooks["webhooks"]})


def _is_held(zone: Document) -> bool:
    return "heldDeletions" in zone["status"]


def test_a_twin_keeps_its_answers_when_it_gets_another_leader(site: Site) -> None:
    old, new = site.leader(), site.hosted("new", Knot)
    twin = site.follower(old.zone)
    site.program(new.zone, *site.hosts(new.zone))
    site.reaches(twin.zone, "Equal")

    with site.judged(twin):
        site.program(with_spec(twin.zone, follows=None))
        site.program(with_spec(twin.zone, follows={"name": "new"}), site.host(new.zone, "www", NEW))

        site.await_answers(twin.server.port, HOSTS | {"www": NEW})
        site.reaches(twin.zone, "Equal")


@pytest.mark.parametrize("aliases", ["Skip", "CNAME"])
def test_each_record_of_a_company_resolves_alike_or_is_listed_as_differing(site: Site, aliases: str) -> None:
    records, follower = company.follow_as_advised(site, company.ZONE_FILE, aliases)
    expected = {"@ A", "cases A", "support A"}

    site.reaches(follower.zone, "Behind", equal=len(records) - len(expected), differing=len(expected))
    eventually(lambda: company.find_warned(site, records), expected.__eq__, pause=1)
    assert company.find_differing(site, records, follower) == expected


@pytest.mark.usefixtures("controllers")  # its sources would also serve the pipelines of other scenarios
def test_the_cname_of_an_ingress_follows_its_load_balancer_and_removes_no_mail(site: Site) -> None:
    leader = site.zone("old", *site.apply(manifests.zone_class(site.name, "Retain")))
    mail = site.record(leader, "help", "MX", {"records": [{"preference": 10, "exchange": "mail.example.net"}]})
    follower = site.hosted("new", Knot, follows={"name": "old", "aliases": "CNAME"})
    site.program(leader, mail, follower.zone)
    site.connect(follower)
    site.delegate(follower)
    site.started.enter_context(sources(site.stack, site.folder, "--source=ingress", "--no-leader-elect"))
    metadata, (shop, help_) = {"namespace": site.team, "name": "web"}, site.names(["shop", "help"])
    kind, rules = ("networking.k8s.io/v1", "Ingress"), [{"host": shop}, {"host": help_}]
    site.apply({"apiVersion": kind[0], "kind": kind[1], "metadata": metadata, "spec": {"rules": rules}})

    def publish(balancer: str, *zones: str) -> None:
        spec = {"type": "dns-api", "zones": {"refs": [{"namespace": site.name, "name": one} for one in zones]}}
        pipeline = {"apiVersion": "externaldns.k8s.io/v1alpha1", "kind": "DNSProvider", "metadata": metadata}
        site.apply(pipeline | {"spec": spec | {"sources": ["ingress"]}})
        status = {"loadBalancer": {"ingress": [{"hostname": balancer}]}}
        site.kube.merge_patch(*kind, site.team, "web/status", {"status": status})
        eventually(lambda: lookup(follower.server.port, shop, "CNAME"), [f"{balancer}."].__eq__, pause=1)

    def verdicts() -> list[str]:
        found = (one for one in site.kube.list(DNS, "RecordSet", site.team) if one["spec"]["type"] == "CNAME")
        return sorted(verdict(one, "Accepted") for one in found)

    first, second = (f"web-{number}.us-east-1.elb.amazonaws.com" for number in (1, 2))
    site.internet.publish(second, "A", NEW)
    publish(first, "old")
    publish(second, "old")
    publish(second, "old", "new")

    eventually(verdicts, ["False/RecordSetConflict", "True/Accepted"].__eq__, pause=1)
    site.reaches(follower.zone, "Behind", equal=2, differing=1)
    for port in site.internet.ports:
        assert (lookup(port, shop), lookup(port, help_, "MX")) == ([NEW], ["10 mail.example.net."])
