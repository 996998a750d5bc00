"""The Zone's owner has a stranger's A, AAAA or CNAME removed from a name that a RecordSet wants."""

import re
from collections.abc import Iterator
from contextlib import closing, contextmanager
from itertools import product

import pytest

from libdnsapi.api.dns.zone import ZONES
from tests.simulation.actors.contents import key
from tests.simulation.helpers import WWW, answers, status
from tests.simulation.simulation import Simulation
from tests.simulation.stories.commands import take_over
from tests.simulation.stories.history.undo_steps import People
from tests.simulation.world.providers import PROVIDERS

TYPES = ("A", "AAAA", "CNAME", "TXT")
NAMES = {
    "www": ("A AAAA", "A"),
    "api": ("CNAME", "A AAAA TXT"),
    "shop": ("A AAAA", "CNAME"),
    "app": ("AAAA", "A"),
}
"""What the stranger has, and what is wanted."""
FLAG = "--replace-other-types"


def list_types(s: Simulation, name: str = "www") -> str:
    return " ".join(type_ for type_ in TYPES if answers(s, name, type_))


def contest(s: Simulation, **names: tuple[str, str]) -> None:
    s.time.wait(30)
    for name, (theirs, _) in names.items():
        for type_ in theirs.split():
            s.stranger.write("put", name, type_)
    s.owner.ask_for_comparison()
    s.time.wait(30)
    for name, (_, wanted) in names.items():
        for type_ in wanted.split():
            s.tenants.create("team-a", name, type_)
    s.time.wait(90)


def confirm(s: Simulation, *, other_types: bool = True, wait: float = 120) -> None:
    s.owner.list_takeovers(other_types=other_types)
    s.owner.confirm_takeovers()
    s.time.wait(wait)


@contextmanager
def contested(theirs: str, wanted: str, provider: str = "rfc2136") -> Iterator[Simulation]:
    """The judge checks each step, but the long ending is left out."""
    s = Simulation(provider)
    with closing(s.time):
        contest(s, www=(theirs, wanted))
        yield s


def vary(first: set[object], cases: Iterator[tuple[str, ...]]) -> list[object]:
    return [pytest.param(*case, marks=() if case in first else pytest.mark.repetition) for case in cases]


@pytest.mark.parametrize("provider", vary({("route53",), ("azure",)}, product(PROVIDERS)))
def test_confirmed_types_go_and_the_guard_does_not_hold_them(provider: str) -> None:
    with Simulation(provider, most_deletions=1) as s:
        contest(s, **NAMES)
        confirm(s)
        assert [list_types(s, name) for name in NAMES] == [wanted for _, wanted in NAMES.values()]
        assert all(status(s, claim).startswith("Programmed") for claim in s.claims)
        assert not s.owner.list_takeovers(other_types=True)


def test_other_types_need_their_own_confirmation() -> None:
    with contested("A AAAA", "A") as s:
        confirm(s, other_types=False)
        assert (answers(s), list_types(s)) == (["192.0.1.1"], "A AAAA")
        s.machine.kill("engine")
        confirm(s)
        assert list_types(s) == "A"


def test_another_type_that_changes_after_the_list_stays() -> None:
    with contested("A AAAA", "CNAME") as s:
        s.owner.list_takeovers(other_types=True)
        s.stranger.write("put", "www", "AAAA", series=8)
        s.owner.confirm_takeovers()
        s.time.wait(60)
        assert list_types(s) == "A AAAA"


def test_the_other_family_stays_while_ours_is_in_conflict() -> None:
    with contested("A AAAA", "A") as s:
        s.owner.list_takeovers(other_types=True)
        s.stranger.write("put", "www", "A", series=8)
        s.owner.confirm_takeovers()
        s.time.wait(60)
        assert list_types(s) == "A AAAA"


def test_another_type_that_a_record_set_wants_stays() -> None:
    with contested("AAAA", "A") as s:
        theirs = answers(s, "www", "AAAA")
        s.owner.list_takeovers(other_types=True)
        s.tenants.create("team-a", "www", "AAAA")
        s.time.wait(60)
        s.owner.confirm_takeovers()
        s.time.wait(60)
        # The A still waits, because it would take that record's clients.
        assert (list_types(s), answers(s, "www", "AAAA")) == ("AAAA", theirs)


def test_a_text_keeps_a_cname_out() -> None:
    with contested("A TXT", "CNAME") as s:
        confirm(s)
        assert (list_types(s), s.owner.list_takeovers(other_types=True)) == ("A TXT", [])


def test_another_family_that_appears_later_causes_no_write() -> None:
    with contested("", "") as s:
        s.tenants.create("dns", "www", "A")  # a team's RecordSet would get a warning
        s.time.wait(30)
        s.stranger.write("put", "www", "AAAA")
        s.machine.kill("engine")
        s.time.wait(60)
        assert not s.owner.list_takeovers(other_types=True)


FAULTS = product(("azure", "route53", "cloudflare"), NAMES, ("crash", "lost answer", "lost call", "lag"))


@pytest.mark.parametrize(
    ("provider", "name", "fault"), vary({("azure", "shop", "crash"), ("route53", "app", "lost answer")}, FAULTS)
)
def test_a_removal_goes_on_after_a_fault(provider: str, name: str, fault: str) -> None:
    with contested(*NAMES[name], provider) as s:
        match fault:
            case "crash":
                s.machine.kill_at("write", after=True)
            case "lost answer":
                s.provider.lose_answer()
            case "lost call":
                s.provider.lose_call("write")
            case _:
                s.provider.lag(20)
        confirm(s, wait=200)
        assert list_types(s) == NAMES[name][1]
        assert all(status(s, claim).startswith("Programmed") for claim in s.claims)


@pytest.mark.parametrize(("theirs", "wanted", "back"), [("CNAME", "A AAAA", "CNAME"), ("A AAAA", "CNAME", "A")])
def test_another_type_comes_back_if_ours_is_refused(theirs: str, wanted: str, back: str) -> None:
    with contested(theirs, wanted, "azure") as s:
        s.provider.refuse("www", 100)
        confirm(s, wait=150)
        assert list_types(s) == back


def test_the_command_lists_other_types_and_removes_them_only_with_its_flag() -> None:
    with contested("A AAAA", "A") as s:
        for options, left in (([], "A AAAA"), ([FLAG], "A")):
            listed = take_over(s, "--dry-run", *options)
            assert (listed.status, "2001:db8::9:1" in listed.out) == (0 if options else 1, True)
            take_over(s, *re.findall(r"kubectl dns take-over (.*--confirm .*)", listed.err)[0].split())
            s.time.wait(30)
            assert list_types(s) == left
        assert (take_over(s, "--dry-run").status, status(s, WWW).startswith("Programmed")) == (0, True)


def test_the_command_removes_no_type_that_the_zone_does_not_grant() -> None:
    with contested("CNAME", "A") as s:
        rules = s.world.api.read(ZONES, s.world.key)["spec"]["allowedRecordSets"]
        narrow = [rule | {"records": [{"name": {"pattern": "www"}, "types": ["A"]}]} for rule in rules]
        s.world.patch(ZONES, s.world.key, {"spec": {"allowedRecordSets": narrow}})
        s.time.wait(10)
        listed = take_over(s, "--dry-run", FLAG)
        assert (listed.status, "--confirm" in listed.err) == (1, False)
        assert "does not grant team-a the type CNAME" in listed.out


@pytest.mark.parametrize("provider", vary({("cloudflare",)}, product(PROVIDERS)))
def test_an_equal_record_is_taken_over_while_the_other_family_goes(provider: str) -> None:
    with contested("A AAAA", "A", provider) as s:
        s.stranger.imitate(WWW)
        s.owner.ask_for_comparison()
        s.time.wait(30)
        assert all(word in take_over(s, "--dry-run").err for word in ("another cluster", "deletion-policy=Retain"))
        confirm(s)
        assert (list_types(s), status(s).startswith("Programmed")) == ("A", True)


def test_an_activation_changes_the_types_of_a_name_in_one_write() -> None:
    s = Simulation("rfc2136", clusters=2)
    with closing(s.time):
        for side, cluster in enumerate(s.clusters):
            cluster.roles.join()
            for name, types in NAMES.items():
                for type_ in types[side].split():
                    cluster.tenants.create("team-a", name, type_, series=side + 1)
            s.time.wait(60)
        began, tokens = (
            s.time.zone.now,
            [s.green.roles.status["token"], *s.green.owner.list_takeovers(other_types=True)],
        )
        s.green.world.annotate(ZONES, s.green.world.key, "confirm-adoptions", ",".join(tokens))
        s.time.wait(90)
        history = s.green.world.judge.ownership.history
        for name, (_, wanted) in NAMES.items():
            times = {time for type_ in TYPES for time, _ in history[key(name, type_)] if time >= began}
            assert (list_types(s, name), len(times)) == (wanted, 1)


def test_undo_brings_removed_types_back() -> None:
    with contested("A AAAA", "CNAME") as s:
        people = People(s, 0)
        before = people.published
        s.time.wait(5)
        confirm(s)
        people.follow(people.undo("www.example.com"))
        assert people.published == before
