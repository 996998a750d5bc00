"""Which zones decide about a target, and which names a change concerns."""

from dataclasses import replace

import pytest

from libdnsapi.api.meta import ObjectKey
from libdnsapi.dns.targets import targets_of
from libdnsapi.engine.adapter import RecordKey, RecordSet
from libdnsapi.engine.zone.observe.referrers import Referrers
from libdnsapi.engine.zone.plan.warnings.targets import TargetState, TargetZone, look_up

HOST = "host.sub.example.com"
(TARGET,) = targets_of("www", "CNAME", [HOST])
PUBLIC = TargetZone(ObjectKey("dns", "own"), "example.org", records={})
PRIVATE = replace(PUBLIC, private=True)
LOST = TargetZone(ObjectKey("dns", "lost"), "example.com", records={}, lost={HOST: frozenset({"A"})})
LOST_INSIDE = replace(LOST, private=True)
OWN_INSIDE = replace(LOST_INSIDE, lost={})
HAS = TargetZone(ObjectKey("dns", "has"), "example.com", records={HOST: (RecordSet(RecordKey(HOST, "A"), 1),)})
CHILD = replace(HAS, domain="sub.example.com")
CASES = {
    "another public zone": (PUBLIC, [LOST], TargetState.DELETED),
    "a public zone from inside": (PRIVATE, [LOST], TargetState.DELETED),
    "only the private twin has it": (PUBLIC, [replace(HAS, private=True), LOST], TargetState.DELETED),
    "the own private zone": (LOST_INSIDE, [HAS, LOST_INSIDE], TargetState.DELETED),
    "the tenant's private zone": (PRIVATE, [replace(LOST_INSIDE, key=ObjectKey("team", "x"))], TargetState.DELETED),
    "somebody else's private zone": (PRIVATE, [LOST_INSIDE], TargetState.FINE),
    "a private zone from outside": (PUBLIC, [LOST_INSIDE], TargetState.FINE),
    "it moved to a child": (LOST, [CHILD, LOST], TargetState.FINE),
    "a child at another provider": (LOST, [replace(CHILD, records=None, is_served=False), LOST], TargetState.FINE),
    "an unread child": (LOST, [replace(CHILD, records=None), LOST], TargetState.UNREAD),
    "a follower at another provider": (
        PUBLIC,
        [replace(HAS, records=None, is_served=False), replace(LOST, is_followed=True)],
        TargetState.DELETED,
    ),
    "never seen": (PUBLIC, [replace(LOST, lost={})], TargetState.ABSENT),
    "never seen, and meant for a private zone": (
        PUBLIC,
        [replace(CHILD, private=True, records={}), replace(LOST, lost={})],
        TargetState.UNSURE,
    ),
    "never seen in the own private zone": (OWN_INSIDE, [HAS, OWN_INSIDE], TargetState.ABSENT),
    "never seen, and a twin is at another provider": (
        PUBLIC,
        [replace(LOST, lost={}), replace(HAS, records=None, is_served=False)],
        TargetState.UNSURE,
    ),
    "no zone of ours": (PUBLIC, [], TargetState.FINE),
}


@pytest.mark.parametrize(("own", "above", "state"), CASES.values(), ids=CASES)
def test_the_zones_of_the_same_clients_decide(own: TargetZone, above: list[TargetZone], state: TargetState) -> None:
    assert look_up(TARGET, "team", own, above).state is state


def test_a_change_concerns_only_the_names_that_point_there_now() -> None:
    index = Referrers()
    for name, target in (("www", HOST), ("api", HOST), ("api", "example.com"), ("mail", "mx.example.net")):
        index.put(PUBLIC.key, name, {target})

    assert list(index.of(HOST)) == list(index.of("*.example.com")) == [(PUBLIC.key, "www")]


def test_a_delegated_acme_challenge_needs_no_record_at_its_target() -> None:
    assert targets_of("_acme-challenge.shop", "CNAME", [HOST]) == ()
    assert targets_of("_dmarc.shop", "CNAME", [HOST]) != ()
