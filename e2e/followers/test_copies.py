# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""What a follower gets, what it keeps, and what it must never get."""

import pytest

from e2e.claims import verdict
from e2e.followers.clouds import cloudflare_class
from e2e.followers.internet import no_missed_answer, put, transfer
from e2e.followers.site import HOSTS, TTL, Site, outlast, with_spec
from e2e.followers.twins import VPC, private_class
from e2e.suite import manifests

NEW, SECRET = "198.51.100.1", "203.0.113.66"


def test_a_prune_that_outlasts_the_delay_and_its_revert_cost_no_answer(site: Site) -> None:
    leader = site.leader(protection={"deletionDelay": "10s"})
    follower = site.follower(leader.zone, protection={"deletionDelay": "0s"})
    site.reaches(follower.zone, "Equal")

    with site.judged(leader, follower):
        site.delete(*site.hosts(leader.zone))
        outlast(10)
        site.wait(leader.zone, lambda status: status.get("heldDeletions", {}).get("count") == len(HOSTS))
        assert site.copies() == sorted(HOSTS)

        site.program(*site.hosts(leader.zone), site.host(leader.zone, "www", NEW))
        site.await_answers(follower.server.port, HOSTS | {"www": NEW})
        site.reaches(follower.zone, "Equal")


@pytest.mark.nightly("Real resolvers wait for TTLs.")
def test_a_change_of_type_and_the_change_back_cost_no_answer(site: Site) -> None:
    leader = site.leader()
    follower = site.follower(leader.zone)
    site.reaches(follower.zone, "Equal")
    address = site.host(leader.zone, "www", NEW)
    cname = site.record(leader.zone, "www", "CNAME", {"target": f"shop.{site.domain}"})
    serial = follower.server.serial(site.domain)

    with site.judged(leader, follower):
        site.delete(address)
        site.program(cname)
        site.await_answers(follower.server.port, {"www": HOSTS["shop"]})

        site.apply(address)  # the other order
        site.delete(cname)
        site.await_answers(follower.server.port, {"www": NEW})
        site.reaches(follower.zone, "Equal")
    assert follower.server.serial(site.domain) == serial + 2, "one update for each change leaves no gap, however short"
    assert transfer(follower.server) == transfer(leader.server)


def test_the_value_of_a_tenant_in_conflict_never_reaches_the_follower(site: Site) -> None:
    leader = site.leader()
    put(leader.server, "legacy", TTL, "A", NEW)
    follower = site.follower(leader.zone)
    site.await_answers(follower.server.port, HOSTS)
    serial = follower.server.serial(site.domain)
    site.apply(manifests.namespace(f"{site.name}-rival", manifests.TEAM_LABEL))
    claims = [site.host(leader.zone, "legacy", SECRET), *(site.host(x.zone, "www", SECRET) for x in (leader, follower))]
    for one in claims:
        one["metadata"]["namespace"] = f"{site.name}-rival"

    unmanaged, *taken = site.apply(*claims)
    site.wait(unmanaged, lambda status: "ProviderConflict" in str(status))
    for one in taken:
        site.wait(one, lambda status: "RecordSetConflict" in str(status))
    site.apply(*(with_spec(one, ttl=5) for one in claims), site.host(leader.zone, "api", NEW))

    site.await_answers(follower.server.port, HOSTS | {"api": NEW, "legacy": ""})
    site.compare(leader.zone)
    site.wait(follower.zone, lambda status: "legacy" in str(status["following"].get("examples")))
    site.reaches(follower.zone, "Behind")
    assert follower.server.serial(site.domain) == serial + 1, "only the edit of api was written"
    assert site.copies() == sorted(HOSTS)


@pytest.mark.nightly("Real resolvers wait for TTLs.")
def test_the_origin_of_a_proxied_record_never_reaches_the_follower(site: Site) -> None:
    leader = site.zone("cloudflare", cloudflare_class(site))
    always, later = (
        with_spec(site.host(leader, name, SECRET), ttl=None, options={"ttl": "Auto", "proxied": True})
        for name in ("www", "api")
    )
    site.program(leader, always, site.host(leader, "api", NEW, 60))
    follower = site.follower(leader)
    site.reaches(follower.zone, "Behind", equal=1, differing=1)

    site.program(later)

    site.reaches(follower.zone, "Behind", differing=2)
    for one in (always, later):
        site.wait(one, lambda status: "NotCopied" in str(status.get("warnings")))
        assert verdict(site.get(one), "Programmed").startswith("True")
    assert transfer(follower.server) == {f"api 60 A {NEW}"}
    assert follower.server.serial(site.domain) == 2, "nothing else was ever written"
    assert SECRET not in str(site.get(follower.zone))


@pytest.mark.nightly("Real resolvers wait for TTLs.")
def test_a_private_twin_overrides_one_name_and_answers_all_others(site: Site) -> None:
    leader = site.leader()
    twin = site.zone("inside", private_class(site), follows={"name": "bind"})
    site.program(twin)
    site.reaches(twin, "Equal")
    inside, override = site.stack.emulator.vpc_dns_port(VPC), site.host(twin, "api", "10.0.0.2")

    with site.judged(leader), no_missed_answer([inside], site.names()):
        site.program(override, site.host(leader.zone, "api", NEW), site.host(leader.zone, "www", NEW))

        site.await_answers(inside, HOSTS | {"www": NEW, "api": "10.0.0.2"})
        for port in site.internet.ports:
            site.await_answers(port, HOSTS | {"www": NEW, "api": NEW})
        site.reaches(twin, "Equal")
