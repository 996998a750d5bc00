"""Aliases at a follower of another provider: their CNAMEs, and the other records of their names."""

from collections.abc import Iterator
from contextlib import contextmanager

import pytest

from tests.simulation.followers.helpers import FIRST, OVERRIDE, SECOND, equal_pair, state
from tests.simulation.followers.simulation import PairSimulation
from tests.simulation.helpers import WWW

OLD, NEW, TEXT = ["host-1-1.example.net"], ["host-2-1.example.net"], ["text-1-1"]
SIX, SPF = "team-a/www-aaaa", "team-a/www-txt"


def settled(s: PairSimulation, seconds: int = 90) -> list[str]:
    s.time.wait(seconds)
    return sorted(each.value for each in s.follower.world.records.values())


def warnings(s: PairSimulation, claim: str) -> list[str]:
    status = s.world.judge.objects.claims[tuple(claim.split("/"))].document["status"]
    return sorted(each["reason"] for each in status.get("warnings", ()))


@contextmanager
def copied_alias(*more: str) -> Iterator[PairSimulation]:
    with equal_pair() as s:
        s.follower.copy_aliases()
        for claim in (WWW, *more):
            s.put_alias(claim)
        assert (settled(s), state(s)) == (OLD, ("Equal", 1 + len(more), 0))
        yield s


def test_a_cname_override_removes_no_text_and_enters_when_that_is_gone() -> None:
    with equal_pair("www") as s:
        s.tenants.create("team-a", "www", "TXT")
        s.time.wait(90)
        s.follower.override("dns", "www", "CNAME", series=1)
        assert settled(s) == FIRST + TEXT
        said = s.follower.world.judge.objects.claims["dns", "www-cname-f"].condition("Accepted")
        assert f"TXT (RecordSet {SPF})" in said["message"]
        s.tenants.delete(SPF)
        assert settled(s) == OLD


def test_a_cname_override_does_not_overtake_the_copy_of_a_text() -> None:
    with equal_pair() as s:
        s.provider.lose_call("write")
        s.tenants.create("team-a", "www", "TXT")
        s.time.wait(0.5)
        s.follower.override("team-a", "www", "CNAME")
        assert settled(s, 200) == TEXT


def test_a_refused_override_keeps_no_deleted_copy_alive() -> None:
    with equal_pair("www") as s:
        s.tenants.create("team-a", "www", "TXT")
        s.time.wait(90)
        s.follower.override("dns", "www", "CNAME")
        s.tenants.delete(WWW)
        assert settled(s) == TEXT


def test_a_text_override_removes_no_cname() -> None:
    with copied_alias() as s:
        s.follower.override("team-a", "www", "TXT")
        assert settled(s) == OLD


def test_without_the_field_an_alias_is_not_copied_and_its_override_is_compared() -> None:
    with equal_pair() as s:
        s.put_alias(WWW)
        assert (settled(s), warnings(s, WWW)) == ([], ["NotCopied"])
        s.follower.override("team-a", "www", "CNAME", series=1)
        s.follower.follow("Together")
        assert (settled(s, 200), state(s)) == (OLD, ("Serving", 1, 0))
        s.put_alias(WWW, series=2)
        s.put_alias("team-a/api-a")
        assert (settled(s), state(s)) == (OLD, ("Behind", 0, 2))
        assert warnings(s, WWW) == warnings(s, "team-a/api-a") == ["AnswersDiffer", "NotCopied"]


def test_a_name_that_a_serving_follower_cannot_publish_gets_a_warning() -> None:
    with equal_pair() as s:
        s.follower.follow("Together")
        s.time.wait(200)
        s.follower.owner.pause()
        s.tenants.create("team-a", "www", "A")
        assert (settled(s), warnings(s, WWW)) == ([], ["AnswersDiffer", "NotCopied"])
        s.follower.owner.resume()
        assert (settled(s), warnings(s, WWW)) == (FIRST, [])


def test_one_cname_follows_both_aliases_and_goes_with_the_last() -> None:
    with copied_alias(SIX) as s:
        s.put_alias(WWW, series=2)
        assert (settled(s), state(s)) == (NEW, ("Behind", 1, 1))
        s.put_alias(SIX, series=2)
        s.tenants.delete(WWW)
        assert (settled(s), state(s)) == (NEW, ("Equal", 1, 0))
        s.tenants.delete(SIX)
        assert settled(s) == []


def test_an_alias_beside_a_text_gets_no_cname() -> None:
    with equal_pair() as s:
        s.follower.copy_aliases()
        s.tenants.create("team-a", "www", "TXT")
        s.put_alias(WWW)
        assert (settled(s), warnings(s, WWW)) == (TEXT, ["NotCopied"])
        s.tenants.delete(SPF)
        assert settled(s) == OLD


def test_the_cname_of_an_alias_stays_when_a_text_appears() -> None:
    with copied_alias() as s:
        s.tenants.create("team-a", "www", "TXT")
        s.time.wait(90)
        s.follower.delete_copy("www")
        s.put_alias(WWW, series=2)
        assert (settled(s, 400), state(s), warnings(s, SPF)) == (NEW, ("Behind", 1, 1), ["NotCopied"])
        s.follower.override("team-a", "www", "A")
        assert settled(s) == OVERRIDE + TEXT


def test_a_text_does_not_replace_the_cname_when_the_alias_becomes_a_group() -> None:
    with copied_alias() as s:
        s.tenants.create("team-a", "www", "TXT")
        s.tenants.join("team-a/www-a-blue", weight=1)
        s.tenants.delete(WWW)
        assert (settled(s, 400), state(s)[0]) == (OLD, "Behind")


def test_an_alias_becomes_an_address_and_an_alias_again_without_a_gap() -> None:
    with copied_alias() as s:
        s.end_alias(WWW, series=2)
        assert (settled(s), state(s)) == (SECOND, ("Equal", 1, 0))
        s.put_alias(WWW)
        assert (settled(s), state(s)) == (OLD, ("Equal", 1, 0))


@pytest.mark.parametrize("retains", [False, True])
def test_the_cname_ends_as_its_alias_did(retains: bool) -> None:
    with copied_alias() as s:
        s.owner.allow_retain(allowed=True)
        (s.tenants.abandon if retains else s.tenants.delete)(WWW)
        assert (settled(s, 400), s.follower.copies()) == (OLD * retains, [])


@pytest.mark.parametrize("pause", [0, pytest.param(20, marks=pytest.mark.repetition)])
def test_an_address_replaces_the_cname_while_the_other_alias_waits_for_its_deletion(pause: int) -> None:
    with copied_alias(SIX) as s:
        s.owner.protect("5m")
        s.end_alias(WWW, series=2)
        s.time.wait(pause)
        s.tenants.delete(SIX)
        assert (settled(s), state(s), warnings(s, WWW)) == (SECOND, ("Equal", 1, 0), [])
        assert len(s.world.records) == 2
        assert (settled(s, 400), len(s.world.records)) == (SECOND, 1)


@pytest.mark.parametrize("pause", [0, pytest.param(20, marks=pytest.mark.repetition)])
def test_a_cname_replaces_both_addresses_while_one_waits_for_its_deletion(pause: int) -> None:
    with equal_pair("www") as s:
        s.owner.protect("5m")
        s.follower.copy_aliases()
        s.tenants.create("team-a", "www", "AAAA")
        assert len(settled(s)) == 2
        s.put_alias(WWW)
        s.time.wait(pause)
        s.tenants.delete(SIX)
        assert (settled(s), state(s), warnings(s, WWW)) == (OLD, ("Equal", 1, 0), [])
        assert len(s.world.records) == 2
        assert (settled(s, 400), len(s.world.records)) == (OLD, 1)


def test_the_cname_follows_the_alias_that_stays() -> None:
    with copied_alias(SIX) as s:
        s.owner.protect("5m")
        s.put_alias(SIX, series=2)
        s.tenants.delete(WWW)
        assert (settled(s), state(s), warnings(s, SIX)) == (NEW, ("Equal", 1, 0), [])


def test_the_cname_waits_with_its_aliases_if_no_address_stays() -> None:
    with copied_alias(SIX) as s:
        s.owner.protect("5m")
        s.tenants.delete(WWW, SIX)
        assert (settled(s), state(s)) == (OLD, ("Equal", 2, 0))
        assert settled(s, 400) == []


def test_a_copy_waits_with_its_original_if_the_alias_that_stays_gets_no_cname() -> None:
    with equal_pair("www") as s:
        s.owner.protect("5m")
        s.tenants.create("team-a", "www", "AAAA")
        both = settled(s)
        s.put_alias(WWW)
        s.tenants.delete(SIX)
        assert (len(both), settled(s)) == (2, both)
        assert settled(s, 400) == FIRST
