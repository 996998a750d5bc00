# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""A provider falls silent, its API fails, or the domain leaves it."""

from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace

import pytest

from e2e.followers.internet import HOUR, lookup, no_missed_answer, transfer
from e2e.followers.site import HOSTS, NS_TTL, PAUSE, TTL, Site, outlast, with_spec
from e2e.nameservers.bind import Bind
from e2e.nameservers.knot import Knot
from e2e.nameservers.queries import ask
from e2e.nameservers.server import HOST
from e2e.polling import eventually
from e2e.stack.providers import rfc2136
from e2e.toolchain.relay import Passage, Relay
from libdnsapi.api.names import ALLOW_RETAIN_ANNOTATION, DELETION_POLICY_ANNOTATION

BOTH = ["bind.servers.example.", "knot.servers.example."]
NEW = "198.51.100.1"


def test_control_both_resolvers_fail_when_the_only_provider_is_silent(site: Site) -> None:
    leader, ports = site.leader(), site.internet.ports
    address = site.connect(leader)
    site.delegate(leader)
    assert [site.answers(port) for port in ports] == [HOSTS, HOSTS]

    address.is_silent = True
    outlast(TTL)

    with ThreadPoolExecutor() as clients:
        assert [*clients.map(lambda port: site.answers(port, ["www"]), ports)] == [{"www": ""}] * 2


def test_control_the_clients_of_both_resolvers_notice_a_record_that_is_missing_for_a_while(site: Site) -> None:
    leader, ports = site.leader(TTL, protection=None), site.internet.ports
    site.connect(leader)
    site.delegate(leader)

    def make_a_gap() -> None:
        www, *_ = site.hosts(leader.zone)
        site.delete(www)
        outlast(5 * TTL)
        site.program(www)

    with pytest.raises(AssertionError, match=r"www.*www"), no_missed_answer(ports, site.names()):
        make_a_gap()


@pytest.mark.parametrize("silent", ["leader", "follower"])
def test_both_resolvers_answer_every_name_while_one_provider_is_silent(site: Site, silent: str) -> None:
    leader, ports = site.leader(), site.internet.ports
    follower = site.follower(leader.zone, "Together")
    addresses = {"leader": site.connect(leader), "follower": site.connect(follower)}
    site.internet.delegate(site.domain, site.reaches(follower.zone, "Serving")["nameServers"], HOUR)
    failing = addresses.pop(silent)
    (other,) = addresses.values()

    other.is_silent = True  # the worst warm cache: all of it comes from the provider that will fail
    assert [lookup(port, site.domain, "NS") for port in ports] == [BOTH, BOTH]
    assert [site.answers(port) for port in ports] == [HOSTS, HOSTS]
    other.is_silent, failing.is_silent = False, True
    outlast(TTL)
    assert [site.answers(port) for port in ports] == [HOSTS, HOSTS]

    for resolver in site.internet.resolvers:
        resolver.restart()
    assert [site.answers(port) for port in ports] == [HOSTS, HOSTS]


@pytest.mark.nightly("Real resolvers wait for TTLs.")
def test_a_delegation_from_the_leader_gains_and_loses_the_followers_servers(site: Site) -> None:
    parent, domain = site.hosted("parent", Knot), f"child.{site.domain}"
    leader = site.leader(NS_TTL, domainName=domain)
    delegation = site.record(parent.zone, "child", "NS", {"fromZone": {"name": "bind"}}, NS_TTL)
    delegation["metadata"]["namespace"] = site.name
    site.program(parent.zone, delegation)
    follower = site.follower(leader.zone, "Standby", NS_TTL, domainName=domain)
    *_, leaving = (site.connect(one) for one in (parent, leader, follower))
    site.delegate(parent)

    def listed() -> list[list[str]]:
        return [[*ask(one.server, domain, "NS")] for one in (parent, leader, follower)]

    with no_missed_answer(site.internet.ports, [f"www.{domain}"]):
        site.apply(with_spec(follower.zone, follows={"name": "bind", "serve": "Together"}))
        site.reaches(follower.zone, "Serving")
        eventually(listed, lambda seen: seen == [BOTH] * 3, pause=PAUSE)

        site.apply(follower.zone)
        site.reaches(follower.zone, "Equal")
        assert listed() == [BOTH[:1], BOTH[:1], BOTH[1:]]
        leaving.is_silent = True
        outlast(TTL)


@pytest.mark.nightly("Real resolvers wait for TTLs.")
def test_an_edit_reaches_the_follower_while_the_leaders_api_fails_and_a_new_name_waits(site: Site) -> None:
    leader = site.hosted("bind", Bind)
    api = site.started.enter_context(Relay(HOST, leader.server.port))
    site.apply(*rfc2136.platform(replace(leader.server, port=api.port), f"{site.name}-bind"))
    site.program(leader.zone, *site.hosts(leader.zone))
    follower = site.follower(leader.zone)
    site.reaches(follower.zone, "Equal")

    api.turn(Passage.REFUSED)
    new, _ = site.apply(site.host(leader.zone, "new", NEW), site.host(leader.zone, "www", NEW))
    site.await_answers(follower.server.port, {"www": NEW})
    site.wait(new, lambda status: "ProviderUnavailable" in str(status))
    site.apply(site.host(leader.zone, "api", NEW))  # by now, dnsapi knows of the failure
    site.await_answers(follower.server.port, {"api": NEW})
    assert site.answers(leader.server.port) == HOSTS
    assert site.copies() == sorted(HOSTS)

    api.turn(Passage.OPEN)
    site.reaches(follower.zone, "Equal", equal=len(HOSTS) + 1)
    assert transfer(follower.server) == transfer(leader.server)


@pytest.mark.nightly("Real resolvers wait for TTLs.")
def test_a_whole_move_misses_no_answer_and_needs_no_confirmation(site: Site) -> None:
    old = site.leader(NS_TTL)
    before = transfer(old.server)
    address = site.connect(old)
    site.delegate(old, ttl=NS_TTL)

    with no_missed_answer(site.internet.ports, site.names()):
        new = site.follower(old.zone, ns_ttl=NS_TTL)
        site.reaches(new.zone, "Equal")
        filled = new.server.serial(site.domain)
        site.connect(new)
        site.delegate(new, ttl=NS_TTL)
        outlast(2 * NS_TTL)  # that of the delegation, then that of the old apex
        address.is_silent = True

        site.program(*site.hosts(new.zone))
        eventually(site.copies, lambda left: not left, pause=PAUSE, what="no copy")
        site.annotate(old.zone, ALLOW_RETAIN_ANNOTATION, "true")
        for one in site.hosts(old.zone):
            site.annotate(one, DELETION_POLICY_ANNOTATION, "Retain")
        site.delete(*site.hosts(old.zone))
        site.program(with_spec(new.zone, follows=None))
        site.delete(old.zone)
        assert new.server.serial(site.domain) == filled

        site.program(site.host(new.zone, "www", NEW))
        for port in site.internet.ports:
            site.await_answers(port, HOSTS | {"www": NEW})
    assert not site.get(new.zone)["status"].keys() & {"heldDeletions", "waitingDeletions", "following"}
    assert transfer(old.server) == before
