"""Who owns a name, among the claims of that name."""

from dataclasses import dataclass, replace
from datetime import UTC, datetime

import pytest

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.rules.ownership.owners import MAX_MEMBERS, NameClaim, conflict, displaced, seniority

A, AAAA, TXT, CNAME = RecordType.A, RecordType.AAAA, RecordType.TXT, RecordType.CNAME


@dataclass(frozen=True)
class Claim:
    """A claim of the name."""

    key: ObjectKey
    type: RecordType
    leaving: bool = False

    def to_json(self) -> JsonObject:
        return {"type": self.type.value}


@dataclass(frozen=True)
class Rules:
    """A Provider that lets CNAMEs coexist, or has something against a pair of types."""

    coexists: bool = False
    against: frozenset[RecordType] = frozenset()

    def coexist(self, one: NameClaim, other: NameClaim) -> bool:
        return self.coexists

    def problem(self, one: NameClaim, other: NameClaim) -> str:
        return "not these two" if {one.type, other.type} == self.against else ""


def of(team: str, type_: RecordType = A) -> Claim:
    return Claim(ObjectKey(team, type_.value.lower()), type_)


def leaving(claim: Claim) -> Claim:
    return replace(claim, leaving=True)


PLAIN, LENIENT, STRICT = Rules(), Rules(coexists=True), Rules(against=frozenset({A, TXT}))


@pytest.mark.parametrize(
    ("claim", "owners", "rules", "owner", "problem"),
    [
        (of("a"), [], PLAIN, None, ""),
        (of("a"), [of("b")], PLAIN, of("b"), ""),
        (of("a"), [of("b", TXT)], PLAIN, None, ""),
        (of("a"), [of("b", TXT), of("b", AAAA), of("c")], PLAIN, of("c"), ""),
        (of("a"), [of("b", CNAME)], PLAIN, of("b", CNAME), ""),
        (of("a", CNAME), [of("b", TXT)], PLAIN, of("b", TXT), ""),
        (of("a", CNAME), [of("b", TXT)], LENIENT, None, ""),
        (of("a", CNAME), [of("b", CNAME)], LENIENT, of("b", CNAME), ""),
        (of("a"), [of("b", TXT)], STRICT, of("b", TXT), "not these two"),
        (of("a"), [leaving(of("a"))], PLAIN, None, ""),
        (of("a"), [leaving(of("b"))], PLAIN, leaving(of("b")), ""),
        (of("a", CNAME), [leaving(of("a"))], PLAIN, None, ""),
        (of("a", TXT), [leaving(of("a"))], STRICT, None, ""),
    ],
)
def test_a_claim_gets_its_name_unless_an_owner_excludes_it(
    claim: Claim, owners: list[Claim], rules: Rules, owner: Claim | None, problem: str
) -> None:
    found = conflict(claim, owners, rules)
    assert (found.owner if found else None, found.problem if found else "") == (owner, problem)


@pytest.mark.parametrize(
    ("claims", "rules", "published", "lost"),
    [
        ([of("a")], PLAIN, [], []),
        ([of("a"), of("b"), of("c")], PLAIN, [], [of("b"), of("c")]),
        ([of("a"), of("b", TXT)], PLAIN, [], []),
        ([of("a"), of("b", CNAME), of("c", TXT)], PLAIN, [], [of("b", CNAME)]),
        ([of("a", CNAME), of("b"), of("c", TXT)], PLAIN, [], [of("b"), of("c", TXT)]),
        ([of("a", CNAME), of("b")], LENIENT, [], []),
        ([of("a", CNAME), of("b"), of("c", TXT)], PLAIN, [of("b")], [of("c", TXT)]),
        ([of("a"), of("b")], PLAIN, [of("b")], [of("b")]),
    ],
)
def test_of_several_owners_the_first_keeps_the_name(
    claims: list[Claim], rules: Rules, published: list[Claim], lost: list[Claim]
) -> None:
    assert displaced(claims, rules, lambda claim: claim in published) == lost


def test_the_oldest_claim_comes_first_and_then_the_name_decides() -> None:
    old, new = datetime(2026, 1, 1, tzinfo=UTC), datetime(2026, 1, 2, tzinfo=UTC)
    ages = [(None, "a/a"), (new, "b/a"), (new, "a/b"), (old, "z/z")]
    ordered = sorted(ages, key=lambda age: seniority(age[0], ObjectKey.parse(age[1])))
    assert [name for _, name in ordered] == ["z/z", "a/b", "b/a", "a/a"]


@dataclass(frozen=True)
class Member(Claim):
    """A claim with a set identifier."""

    set_identifier: str = ""


def member(team: str, identifier: str, type_: RecordType = A) -> Member:
    return Member(ObjectKey(team, identifier), type_, set_identifier=identifier)


@pytest.mark.parametrize(
    ("one", "other", "conflicts"),
    [
        (member("a", "blue"), member("a", "green"), False),
        (member("a", "blue", CNAME), member("a", "green", CNAME), False),
        (member("a", "blue"), member("b", "blue", AAAA), False),
        (member("a", "blue"), member("a", "blue"), True),
        (member("a", "blue"), member("b", "green"), True),
        (member("a", "blue"), of("a"), True),
        (member("a", "blue"), member("a", "green", CNAME), True),
    ],
)
def test_a_group_has_one_namespace_and_each_identifier_once(one: Claim, other: Claim, conflicts: bool) -> None:
    assert (conflict(one, [other], PLAIN) is not None, conflict(other, [one], PLAIN) is not None) == (conflicts,) * 2
    assert displaced([one, other], PLAIN, lambda _: False) == ([other] if conflicts else [])


def test_a_published_member_gives_way_only_to_the_same_record_set() -> None:
    claims = [member("a", "blue"), member("b", "green"), member("b", "blue")]
    assert displaced(claims, PLAIN, lambda _: True) == claims[2:]


def test_a_full_group_takes_a_member_when_another_leaves() -> None:
    group: list[Claim] = [member("a", f"m{number}") for number in range(MAX_MEMBERS)]
    found = conflict(member("a", "more"), group, PLAIN)

    assert found is not None
    assert "at most 100" in found.problem
    assert conflict(member("a", "more"), [leaving(group[0]), *group[1:], of("a", TXT)], PLAIN) is None
