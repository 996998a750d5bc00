# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""Moves during which Pebble issues certificates. They are long, because the solver needs a stack of its own."""

from dataclasses import replace
from functools import partial

import pytest

from e2e.acme import site as certificates
from e2e.acme.objects import certificate, issuer
from e2e.claims import DNS
from e2e.emulators.cloudflare.remote import Remote
from e2e.followers.clouds import cloudflare_class
from e2e.followers.internet import no_missed_answer
from e2e.followers.site import HOSTS, NS_TTL, Site, key_of, outlast, with_spec
from e2e.kube import Document
from e2e.nameservers.knot import Knot
from e2e.polling import eventually
from e2e.stack import Stack, up
from e2e.stack.providers import cloudflare, processes, rfc2136
from e2e.switch.reader import Reader
from libdnsapi.api.names import ALLOW_RETAIN_ANNOTATION, DELETION_POLICY_ANNOTATION

pytestmark = pytest.mark.usefixtures("controllers")
NEW = "198.51.100.1"


def with_authority(site: Site) -> tuple[Site, certificates.Site]:
    """Start a stack with the solver, and a CA that asks the site's Unbound."""
    site.started.callback(Stack.down, site.folder / "stack")
    site = replace(site, stack=up(site.folder / "stack", print))
    rfc2136.start(site.stack, "--no-leader-elect")
    bind, unbound = site.internet.ports
    return site, site.started.enter_context(certificates.prepared(site.stack, unbound, cluster_port=bind))


def issue(site: Site, authority: certificates.Site, host: str, **config: object) -> None:
    (by,) = site.apply(issuer(authority.pebble, "moving", config=config))
    authority.cert_manager.request(wanted := certificate(site.team, by, *site.names([host])))
    authority.await_issued(wanted)
    eventually(authority.record_sets, lambda left: not left, what="no token")


def test_teams_work_throughout_a_move_from_cloudflare_which_then_deletes_the_zone(site: Site) -> None:
    site, authority = with_authority(site)
    at = processes.start_emulator(site.stack, cloudflare.NAME, "--token", cloudflare.TOKEN, f"--apex-ttl={NS_TTL}")
    remote, zone_class = Remote(at["http"]), cloudflare_class(site)
    site.kube.merge_patch(*key_of(zone_class), {"spec": {"parameters": {"zoneDeletionPolicy": "Retain"}}})
    old, host = site.zone("old", zone_class, protection={"deletionDelay": "1s"}), partial(site.host, ttl=60)
    hosts = HOSTS | dict.fromkeys(("old-active", "old-moved", "old-deleted", "late"), NEW)
    site.program(old, *(host(old, *one) for one in hosts.items()))
    new = site.follower(old, ns_ttl=NS_TTL, protection={"deletionDelay": "1s"})
    site.reaches(new.zone, "Equal")
    address = site.internet.connect(int(at["dns"].rpartition(":")[2]), site.name_servers(old))
    site.connect(new)
    site.internet.delegate(site.domain, site.name_servers(old), NS_TTL)

    def become(status: str, shown: str) -> None:
        remote.set_status(remote.zones()[0]["id"], status)
        site.compare(old)
        site.wait(old, lambda found: shown in str(found))

    def work(zone: Document, phase: str, **config: object) -> None:
        site.program(host(zone, f"new-{phase}", NEW))
        site.delete(host(zone, f"old-{phase}", NEW))
        hosts[f"new-{phase}"] = hosts.pop(f"old-{phase}")
        for port in (new.server.port, *site.internet.ports):
            site.await_answers(port, {f"new-{phase}": NEW, f"old-{phase}": ""})
        issue(site, authority, f"new-{phase}", **config)

    with no_missed_answer([*site.internet.ports, new.server.port], site.names()):
        become("active", "'active'")
        work(old, "active")

        site.delegate(new, ttl=NS_TTL)
        outlast(2 * NS_TTL)
        address.is_silent = True
        become("moved", "ZoneExpires")
        work(old, "moved")

        become("deleted", "ExternalResourceNotFound")
        remote.purge(remote.zones()[0]["id"])
        site.delete(host(old, "late", hosts.pop("late")))  # this deletion can never complete
        site.program(*(host(new.zone, *one) for one in hosts.items()))
        site.program(with_spec(new.zone, follows=None))
        work(new.zone, "deleted", zoneRef={"namespace": site.name, "name": "knot"})
        _remove_without_provider(site, old)
        site.await_answers(new.server.port, hosts | {"late": ""})


def _remove_without_provider(site: Site, old: Document) -> None:
    """Take the last steps of the guide."""
    owner = Reader(site.kube.kubeconfig, site.folder)
    assert site.copies() == ["late"]
    site.delete(*site.kube.list(DNS, "RecordSet", site.name))
    owner.run(f"kubectl dns keep {site.name}/old --yes")
    site.apply(with_spec(old, protection=None))
    site.annotate(old, ALLOW_RETAIN_ANNOTATION, "true")
    left = [one for one in site.kube.list(DNS, "RecordSet", site.team) if one["spec"]["zoneRef"]["name"] == "old"]
    for one in left:
        site.annotate(one, DELETION_POLICY_ANNOTATION, "Retain")
    site.delete(*left)
    site.delete(old)


def test_hosts_below_a_replaced_or_copied_alias_keep_the_followers_answer_during_a_challenge(site: Site) -> None:
    site, authority = with_authority(site)
    (zone_class,) = site.kube.list(DNS, "ZoneClass")
    metadata = {"namespace": zone_class["metadata"]["namespace"], "name": "moving"}
    open_class = {"apiVersion": DNS, "kind": "ZoneClass", "metadata": metadata, "spec": zone_class["spec"]}
    old = site.zone("old", *site.apply(with_spec(open_class, allowedZones={"namespaces": {"from": "All"}})))
    balancer = "web-1234567890.us-east-1.elb.amazonaws.com"
    site.internet.publish(balancer, "A", NEW)
    alias = {"alias": {"dnsName": f"{balancer}.", "hostedZoneID": "Z35SXDOTRQ7X7K", "evaluateTargetHealth": False}}
    wildcards = (site.host(old, name, NEW) for name in ("*.copied", "*.replaced"))
    site.program(old, *(with_spec(one, ttl=None, a=None, options=alias) for one in wildcards))
    new = site.hosted("knot", Knot, NS_TTL, follows={"name": "old", "aliases": "CNAME"})
    site.program(new.zone, site.record(new.zone, "*.replaced", "CNAME", {"target": balancer}))
    site.reaches(new.zone, "Equal")
    site.connect(new)
    site.delegate(new)
    hosts = ("a.copied", "b.replaced")

    with no_missed_answer([*site.internet.ports, new.server.port], site.names(hosts)):
        for host in hosts:
            issue(site, authority, host)
        site.reaches(new.zone, "Equal")
        eventually(site.copies, lambda left: left == ["*.copied"], what="only the wildcard's copy")
