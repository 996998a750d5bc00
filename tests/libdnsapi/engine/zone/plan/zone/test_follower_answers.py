"""What the controller reports of a leader's or follower's zone."""

from datetime import timedelta
from unittest.mock import AsyncMock

import pytest
from hypothesis import given
from hypothesis import strategies as st

from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.zone.model.hosts import UncoveredHosts
from libdnsapi.rules.zones.followers import lacks_address
from route53_controller.service import Route53Service
from tests.libdnsapi.engine.zone.plan.zone.apex import CHANGE, COMPARISON, ONE, Apex
from tests.libdnsapi.engine.zone.world import DOMAIN, UNIT, a


@pytest.fixture
async def world() -> Apex:
    made = Apex()
    await made.run()
    await made.edit(ZONE_UNITS, UNIT, {"spec": {"zone": {"followed": True}}})
    return made


async def test_a_server_that_a_person_removes_is_cached_for_its_ttl(world: Apex) -> None:
    world.by_hand(ONE)
    await world.run()
    assert ONE in world.unit.status.zone.answers.name_servers
    world.by_hand()
    removed_at = world.clock.now()
    await world.pass_time(COMPARISON)
    assert ONE not in world.unit.status.zone.answers.name_servers
    assert world.report.cached_until > removed_at + timedelta(seconds=world.records.ttl)
    world.quiet()
    world.start()
    await world.pass_time(COMPARISON)
    assert world.kubernetes.writes() == {}


async def test_a_denied_read_of_the_signing_leaves_only_that_unknown(world: Apex) -> None:
    world.route53.fail("GetDNSSEC", Failure.INVALID_REQUEST, "not allowed")  # as the client reports this denial
    await world.tick(10)
    answers = world.unit.status.zone.answers
    assert (answers.signed, bool(answers.name_servers), world.zone_condition()) == (None, True, "True Programmed")
    await world.pass_time(COMPARISON)
    assert world.unit.status.zone.answers.signed is False


@pytest.mark.parametrize("read", ["is_signed", "apex_servers"])
async def test_a_standby_repeats_a_denied_read_only_on_request(
    world: Apex, read: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(Route53Service, read, call := AsyncMock(side_effect=ServiceError(Failure.ACCESS_DENIED, "no")))
    for _ in range(3):
        await world.tick(2)
        world.clock.jump(COMPARISON)
    assert call.call_count == 1
    await world.annotate(**{"reconcile-request": "now"})
    await world.tick(2)
    assert call.call_count == 2


async def test_a_server_inside_the_zone_is_added_only_with_its_address(world: Apex) -> None:
    await world.want(f"second.{DOMAIN}")
    assert (world.route53.calls[CHANGE], "no address" in str(world.report.problem)) == (0, True)
    await world.set_items(a("second"))
    await world.run()
    assert (world.others, world.report.problem) == ([f"second.{DOMAIN}"], None)


@pytest.mark.parametrize(
    ("record", "lacks"),
    [("ns.dns AAAA", False), ("dns NS", False), ("*.dns A", True), ("ns.dns CNAME", True), ("@ NS", True)],
)
def test_a_name_server_needs_its_own_address_or_a_delegation(record: str, lacks: bool) -> None:
    owner, type_ = record.split()
    assert lacks_address("ns.dns.example.com", "example.com", lambda name: [type_] * (name == owner)) is lacks


@pytest.mark.parametrize(
    ("names", "hosts"),
    [
        ("* _dmarc.shop", {"shop"}),
        ("* a.b.c", {"b.c", "c"}),
        ("* *.apps", {"apps"}),
        ("* a.b.c c", set()),
        ("* s1._domainkey", set()),
        ("*.apps a.b", set()),
    ],
)
def test_only_hosts_that_a_wildcard_reaches_count(names: str, hosts: set[str]) -> None:
    assert UncoveredHosts(dict.fromkeys(names.split(), ())).hosts == hosts


@given(st.lists(st.sets(st.sampled_from(["*.z", "a.z", "*.a.z", "b.a.z", "c.b.a.z", "d.c.b.a.z", "_x.e.z"]))))
def test_the_index_of_hosts_follows_each_change(steps: list[set[str]]) -> None:
    index, before = UncoveredHosts({}), set[str]()
    for names in steps:
        records = dict.fromkeys(names, ())
        index.note_changes(names ^ before, records)
        assert index.hosts == UncoveredHosts(records).hosts
        before = names
