"""What resolvers see of a record set beside the others of its zone."""

from collections.abc import Iterator
from dataclasses import dataclass, field

import pytest

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.fields.notices import Delegation
from libdnsapi.api.meta import ObjectKey
from libdnsapi.dns.name_order import NameOrder
from libdnsapi.dns.visibility import LISTED, OtherZone, Published, Visibility, visibility
from libdnsapi.rules.warnings.visibility_advice import lasting_advice, passing_advice, wildcard_advice

A, AAAA, TXT, CNAME, MX, NS = (RecordType(name) for name in ("A", "AAAA", "TXT", "CNAME", "MX", "NS"))


@dataclass(frozen=True)
class Record:
    """A published record set of a RecordSet that is named like it."""

    name: str
    type: RecordType = A
    servers: tuple[str, ...] = ()

    @property
    def key(self) -> ObjectKey:
        return ObjectKey("team", f"{self.type.lower()}-{self.name}")


@dataclass
class Names:
    """A zone example.com of these record sets that counts how often it is asked."""

    records: tuple[Record, ...]
    zones: dict[str, OtherZone] = field(default_factory=dict)
    domain: str = "example.com"
    asked: int = 0

    def __post_init__(self) -> None:
        self.order = NameOrder()
        for record in self.records:
            self.order.add(record.name)

    def at(self, name: str) -> list[Record]:
        self.asked += 1
        return [record for record in self.records if record.name == name]

    def below(self, name: str) -> Iterator[str]:
        for found in self.order.below(name):
            self.asked += 1
            yield found

    def count_below(self, name: str) -> int:
        return self.order.count_below(name)

    def has_zone(self, domain: str) -> bool:
        return domain in self.zones

    def zone_of(self, domain: str) -> OtherZone | None:
        return self.zones.get(domain)


@dataclass(frozen=True)
class Everybody:
    """A reader who may know all owners, or none."""

    knows: bool = True

    def may_know(self, record: Published) -> bool:
        del record
        return self.knows

    def may_know_zone(self, zone: OtherZone, record: Published) -> bool:
        del zone, record
        return self.knows


EU = Record("eu", NS, ("ns1.example.net", "ns1.eu.example.com"))
DELEGATED: list[tuple[str, Record, tuple[Record, ...], bool]] = [
    ("a name below it", Record("web.eu"), (EU,), True),
    ("a name deep below it", Record("a.b.c.eu", TXT), (EU,), True),
    ("a wildcard below it", Record("*.eu"), (EU,), True),
    ("another type at the delegated name", Record("eu"), (EU,), True),
    ("a delegation below it", Record("x.eu", NS), (EU,), True),
    ("the address of its own name server", Record("ns1.eu"), (EU,), False),
    ("another type at its name server's name", Record("ns1.eu", TXT), (EU,), True),
    ("the delegation itself", EU, (EU,), False),
    ("a name that only ends like it", Record("web-eu"), (EU,), False),
    ("a name above it", Record("@", TXT), (EU,), False),
    ("a zone without delegation", Record("web.eu"), (Record("eu"),), False),
]


@pytest.mark.parametrize(("what", "mine", "others", "hidden"), DELEGATED, ids=[row[0] for row in DELEGATED])
def test_a_delegation_hides_what_is_below_it(what: str, mine: Record, others: tuple[Record, ...], hidden: bool) -> None:
    assert (visibility(mine, Names(others)).hidden_by is not None) is hidden, what


def test_the_delegation_nearest_to_the_apex_is_named() -> None:
    found = visibility(Record("a.b.eu"), Names((Record("b.eu", NS), EU)))
    assert found.hidden_by == EU


def test_a_new_delegation_tells_whose_names_go_dark() -> None:
    hidden = [Record(f"h{number}.eu") for number in range(7)]
    seen = visibility(EU, Names((*hidden, Record("eu", MX), Record("ns1.eu"), Record("www"))))
    assert (seen.hidden, len(seen.hides)) == (8, LISTED)
    [advice] = passing_advice(EU, seen, "example.com", Everybody())
    assert advice.message.startswith(
        "This delegation hides 8 record sets from resolvers: MX eu.example.com of RecordSet team/mx-eu, A h0.eu."
    )
    assert " and 3 more. " in advice.message


def test_a_delegation_above_nothing_says_nothing() -> None:
    seen = visibility(EU, Names((Record("ns1.eu"), Record("www"))))
    assert seen == Visibility(delegation=Delegation.ABANDONED)


CHILD = OtherZone(ObjectKey("team", "eu"), "eu.example.com", ("ns9.example.org",))


@pytest.mark.parametrize(
    ("mine", "belongs", "past"),
    [
        (Record("web.eu"), True, False),
        (Record("eu", TXT), True, False),
        (Record("eu", NS, ("ns9.example.org",)), False, False),
        (Record("eu", NS, ("ns1.example.org",)), False, True),
        (Record("www"), False, False),
    ],
)
def test_a_name_of_a_zone_of_its_own_belongs_there(mine: Record, belongs: bool, past: bool) -> None:
    found = visibility(mine, Names((), {"eu.example.com": CHILD}))
    assert (found.belongs_to is not None, found.delegates_past is not None) == (belongs, past)


WILD = (Record("*.apps"),)
ENDED: list[tuple[str, Record, tuple[Record, ...], tuple[str, tuple[RecordType, ...]] | None]] = [
    ("a name below one that it answered for", Record("_acme-challenge.shop.apps", TXT), WILD, ("shop.apps", ())),
    ("another type at a name", Record("shop.apps", TXT), WILD, ("shop.apps", (A,))),
    ("an address takes the place of an address", Record("shop.apps"), WILD, None),
    ("a CNAME answers everything", Record("shop.apps", CNAME), (*WILD, Record("*.apps", MX)), None),
    ("an address beside a wildcard for mail", Record("shop.apps"), (*WILD, Record("*.apps", MX)), ("shop.apps", (MX,))),
    ("the name was there before", Record("shop.apps", TXT), (*WILD, Record("shop.apps")), None),
    ("names below it were there before", Record("shop.apps", TXT), (*WILD, Record("x.shop.apps")), None),
    ("a sister was there before", Record("b.shop.apps", TXT), (*WILD, Record("a.shop.apps")), None),
    ("a wildcard nearer to it", Record("*.shop.apps"), WILD, ("shop.apps", ())),
    ("the wildcard of the whole zone", Record("*.apps"), (Record("*", CNAME),), ("apps", ())),
    ("the closest encloser has no wildcard", Record("x.apps", TXT), (Record("*"), Record("y.apps")), None),
    ("a name that no host has", Record("_dmarc.apps", TXT), WILD, None),
    ("a second type of the wildcard itself", Record("*.apps", AAAA), WILD, None),
    ("a delegation on purpose", Record("shop.apps", NS), WILD, None),
]


@pytest.mark.parametrize("published", [False, True], ids=["new", "published"])
@pytest.mark.parametrize(("what", "mine", "others", "ended"), ENDED, ids=[row[0] for row in ENDED])
def test_a_wildcard_no_longer_answers_for_names_that_come_into_being(
    what: str,
    mine: Record,
    others: tuple[Record, ...],
    ended: tuple[str, tuple[RecordType, ...]] | None,
    published: bool,
) -> None:
    ends = visibility(mine, Names((*others, mine) if published else others)).ends
    assert (None if ends is None else (ends.name, ends.types)) == ended, what


def test_the_warning_names_the_wildcard_and_the_name_that_loses_its_answer() -> None:
    mine = Record("_acme-challenge.shop.apps", TXT)
    seen = visibility(mine, Names(WILD))
    [advice] = passing_advice(mine, seen, "example.com", Everybody())
    assert seen.ends is not None
    assert "*.apps.example.com" in advice.message
    assert "for shop.apps.example.com and the names below it" in advice.message
    owner = wildcard_advice(mine, seen.ends, "example.com", known=False)
    assert owner.message == (
        "*.apps.example.com no longer answers for shop.apps.example.com and the names below it, since "
        "_acme-challenge.shop.apps.example.com exists."
    )


def test_nobody_learns_of_owners_whom_they_may_not_know() -> None:
    worlds = [
        (Record("web.eu"), Names((EU,), {"eu.example.com": CHILD})),
        (Record("web.eu"), Names((), {"eu.example.com": CHILD})),
        (EU, Names((Record("web.eu"),), {"eu.example.com": CHILD})),
        (Record("x.shop.apps", TXT), Names(WILD)),
    ]
    for mine, names in worlds:
        seen = visibility(mine, names)
        for knows in (False, True):
            told = [
                advice.message
                for tell in (lasting_advice, passing_advice)
                for advice in tell(mine, seen, "example.com", Everybody(knows))
            ]
            assert told
            assert ("team/" in "".join(told)) is knows


def test_the_cost_of_a_question_does_not_grow_with_the_zone() -> None:
    counts = []
    for size in (100, 10_000):
        names = Names(tuple(Record(f"n{number}.apps") for number in range(size)))
        for mine in (Record("apps", NS), Record("x.y.apps", TXT), Record("n1.apps")):
            visibility(mine, names)
        counts.append(names.asked)
    assert counts[0] == counts[1]


def test_a_ds_belongs_to_the_parent_side_of_its_delegation() -> None:
    signed, delegation = Record("child", RecordType.DS), Record("child", NS, ("ns.example.net",))
    deeper = Record("a.child", RecordType.DS)
    child = {"child.example.com": OtherZone(ObjectKey("dns", "child"), "child.example.com")}

    assert visibility(signed, Names((Record("*"),), child)) == Visibility()
    assert visibility(signed, Names((signed, delegation), child)) == Visibility()
    assert visibility(delegation, Names((signed, delegation, deeper), child)).hides == (deeper,)
    assert visibility(deeper, Names((signed, delegation, deeper), child)).hidden_by == delegation
