"""Hosts below a wildcard record keep their answers during a Challenge. The judge asks after each write."""

import pytest

from libdnsapi.api.dns.zone import ZONES
from tests.simulation.acme.answers import resolve
from tests.simulation.acme.judge import token
from tests.simulation.acme.simulation import ChallengeSimulation
from tests.simulation.acme.wildcard import ONLY_WILDCARD_AND_TOKENS
from tests.simulation.helpers import answers, repeated_everywhere
from tests.simulation.world.records import full_name
from tests.simulation.world.world import ZONE

ONE, TWO, TOKEN = "team-a/one", "team-a/two", "_acme-challenge.shop"
TEAMS = "team-a team-b"


def begin(s: ChallengeSimulation, challenge: str = ONE, name: str = TOKEN, *, within: float = 120) -> None:
    s.cert_manager.begin(challenge, name)
    s.time.wait(within)
    assert token(challenge) in answers(s, name, "TXT")


def replace_left_over(s: ChallengeSimulation) -> None:
    s.stranger.write("put", TOKEN, "TXT", value=token("left over"))
    s.cert_manager.begin(ONE, TOKEN)
    s.time.wait(60)
    s.remove_left_overs()
    s.time.wait(60)
    assert answers(s, TOKEN, "TXT") == [token(ONE)]


def address(s: ChallengeSimulation, host: str, type_: str = "A") -> list[str]:
    return resolve(s.world.zone.records, full_name(host), type_)


def list_namespaces_of_copies(s: ChallengeSimulation) -> set[str]:
    return {claim.partition("/")[0] for claim in s.claims if "copy" in claim}


def warning(s: ChallengeSimulation) -> str:
    return "".join(one.note for one in s.world.events if one.regarding.kind == "Challenge")


@repeated_everywhere
def test_a_host_and_the_names_below_and_between_keep_their_answers(provider: str) -> None:
    with ChallengeSimulation(provider, teams=TEAMS, protected=True) as s:
        s.wildcard.create("team-b", "A", "AAAA")
        begin(s, name="_acme-challenge.api.shop", within=240)
        assert list_namespaces_of_copies(s) == {"team-b"}
        s.wildcard.edit(2)
        s.time.wait(60)
        assert (address(s, "api.shop"), warning(s)) == (["192.0.2.1"], "")


def test_copies_go_together_although_their_controller_dies_between_two_writes() -> None:
    with ChallengeSimulation("rfc2136") as s:
        s.wildcard.create("team-a", "A", "AAAA")
        s.machine.kill_at("sources", after=True, skip=1, down_for=20)
        begin(s)
        s.machine.kill_at("sources", after=True, skip=1, down_for=20)
        s.cert_manager.finish(ONE)
        s.time.wait(120)
        assert s.claims == ["team-a/any-a", "team-a/any-aaaa"]


def test_a_deletion_of_copies_that_has_begun_is_finished_before_the_next_challenge_gets_them() -> None:
    with ChallengeSimulation("rfc2136") as s:
        s.wildcard.create("team-a", "A")
        begin(s)
        s.machine.kill_at("sources", after=True, skip=1, down_for=40)
        s.cert_manager.finish(ONE)
        s.time.wait(10)
        begin(s, TWO, within=240)


@pytest.mark.parametrize("pause", [0.5, 2.5, 5])
def test_a_challenge_that_begins_while_the_copies_of_the_last_one_go_keeps_the_answers(pause: float) -> None:
    with ChallengeSimulation("rfc2136") as s:
        s.wildcard.create("team-a", "CNAME")
        begin(s)
        s.cert_manager.finish(ONE)
        s.time.wait(pause)
        begin(s, TWO)


@pytest.mark.parametrize(("namespace", "type_"), [("team-a", "A"), ("team-b", "A"), ("team-b", "CNAME")])
def test_a_copy_yields_to_any_record_set_without_a_gap(namespace: str, type_: str) -> None:
    with ChallengeSimulation("rfc2136", teams=TEAMS, protected=True) as s:
        s.wildcard.create("team-a", "A")
        begin(s)
        s.wildcard.claim(namespace, "shop", type_)
        for _ in range(100):
            s.time.wait(0.1)
            assert address(s, "shop")
        assert address(s, "shop") in (["192.0.7.1"], ["host-7-1.example.net"])
        assert not [claim for claim in s.claims if "copy" in claim]


def test_the_annotation_of_earlier_zones_switches_nothing_off() -> None:
    with ChallengeSimulation("rfc2136") as s:
        s.world.annotate(ZONES, ZONE, "keep-wildcard-answers", "false")
        s.wildcard.create("team-a", "A")
        begin(s)
        assert (address(s, "shop"), warning(s)) == (["192.0.1.1"], "")


@repeated_everywhere
def test_a_copy_needs_only_the_permission_of_its_wildcard(provider: str) -> None:
    with ChallengeSimulation(provider, teams=TEAMS, protected=True) as s:
        s.owner.allow(ONLY_WILDCARD_AND_TOKENS)
        s.wildcard.create("team-b", "A", "AAAA")
        begin(s, name="_acme-challenge.api.shop", within=240)
        assert list_namespaces_of_copies(s) == {"dns"}
        s.wildcard.edit(2)
        s.time.wait(60)
        assert (address(s, "api.shop"), warning(s)) == (["192.0.2.1"], "")
        s.cert_manager.finish(ONE)
        s.time.wait(200)
        assert {one.key.name for one in s.world.zone.records.values() if "shop" in one.key.name} == set()


def test_an_edit_of_the_wildcard_while_its_copies_are_created_leaves_no_gap() -> None:
    with ChallengeSimulation("route53", teams=TEAMS, protected=True) as s:
        s.wildcard.create("team-a", "A")
        s.cert_manager.begin("team-a/c0", TOKEN)
        s.time.wait(0.03)
        s.wildcard.edit(2)
        s.time.wait(120)
        assert address(s, "api.shop") == ["192.0.2.1"]


def change_rules_during_a_challenge(before: str, after: str) -> set[str]:
    with ChallengeSimulation("rfc2136", teams=TEAMS) as s:
        s.owner.allow(before)
        s.wildcard.create("team-b", "A")
        begin(s)
        s.owner.allow(after)
        s.time.wait(60)
        return list_namespaces_of_copies(s)


def test_copies_stay_where_they_are_when_the_rules_change() -> None:
    assert change_rules_during_a_challenge(ONLY_WILDCARD_AND_TOKENS, ".*") == {"dns"}
    assert change_rules_during_a_challenge(".*", ONLY_WILDCARD_AND_TOKENS) == {"team-b"}


@pytest.mark.parametrize(("namespace", "type_"), [("team-a", "A"), ("team-b", "CNAME"), ("dns", "A")])
def test_a_copy_in_the_zones_namespace_yields_without_a_gap(namespace: str, type_: str) -> None:
    with ChallengeSimulation("rfc2136", teams=TEAMS, protected=True) as s:
        s.owner.allow(ONLY_WILDCARD_AND_TOKENS)
        s.wildcard.create("team-b", "A")
        begin(s)
        s.owner.allow(".*")
        s.wildcard.claim(namespace, "shop", type_)
        for _ in range(100):
            s.time.wait(0.1)
            assert address(s, "shop")
        assert address(s, "shop") in (["192.0.7.1"], ["host-7-1.example.net"])
        assert not list_namespaces_of_copies(s)


def test_a_wildcard_that_has_lost_its_permission_is_not_copied() -> None:
    with ChallengeSimulation("rfc2136") as s:
        s.wildcard.create("team-a", "A")
        s.owner.allow(r"_acme-challenge\..*")
        s.time.wait(30)
        s.judge.answers = None
        begin(s, within=10)
        assert not list_namespaces_of_copies(s)
        assert "says NotAllowedByZone, so it cannot be copied" in warning(s)


def test_no_copy_is_published_below_a_strangers_name() -> None:
    with ChallengeSimulation("rfc2136") as s:
        s.wildcard.create("team-a", "A")
        s.wildcard.give_to_stranger("shop")
        begin(s, name="_acme-challenge.api.shop", within=30)
        assert address(s, "api.shop") == []


def test_no_copy_is_published_beside_a_strangers_record() -> None:
    with ChallengeSimulation("rfc2136") as s:
        s.wildcard.create("team-a", "AAAA")
        s.wildcard.give_to_stranger("shop")
        begin(s, within=20)
        assert (address(s, "shop", "AAAA"), address(s, "below.shop", "AAAA")) == ([], [])


def test_the_names_below_a_strangers_record_of_the_wildcards_type_get_no_copy() -> None:
    with ChallengeSimulation("cloudflare") as s:
        s.wildcard.create("team-a", "A")
        s.wildcard.give_to_stranger("shop")
        begin(s, within=20)


def test_a_copy_does_not_replace_a_record_whose_deletion_is_delayed() -> None:
    with ChallengeSimulation("rfc2136", protected=True) as s:
        s.wildcard.create("team-a", "A")
        s.wildcard.claim("team-a", "shop", "A")
        s.time.wait(20)
        s.tenants.delete("team-a/shop-a")
        s.time.wait(10)
        begin(s, within=100)
        assert address(s, "shop") == ["192.0.7.1"]
        s.time.wait(300)
        s.judge.answers.claimed.clear()  # The judge now demands the wildcard's answers at and below the host.


@repeated_everywhere
def test_the_zones_owner_removes_a_left_over_token(provider: str) -> None:
    with ChallengeSimulation(provider, protected=True) as s:
        replace_left_over(s)


def test_the_permission_for_a_left_over_token_removes_no_later_one() -> None:
    with ChallengeSimulation("rfc2136") as s:
        replace_left_over(s)
        s.cert_manager.finish(ONE)
        s.time.wait(120)
        s.stranger.write("put", TOKEN, "TXT", value=token("in use"))
        s.cert_manager.begin(TWO, TOKEN)
        s.time.wait(120)
        assert answers(s, TOKEN, "TXT") == [token("in use")]


def test_no_annotation_removes_a_text_that_is_no_token() -> None:
    with ChallengeSimulation("rfc2136") as s:
        s.stranger.write("put", TOKEN, "TXT", value="verification")
        s.cert_manager.begin(ONE, TOKEN)
        s.time.wait(60)
        s.remove_left_overs()
        s.time.wait(60)
        assert answers(s, TOKEN, "TXT") == ["verification"]
