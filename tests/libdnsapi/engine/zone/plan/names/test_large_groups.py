"""The work for a name with many members. A dialect compares them in pairs, and nothing may cost more than that."""

import asyncio
from collections import Counter
from collections.abc import Sequence
from dataclasses import replace

import pytest

from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.zone.model.items import Item, ItemFacts
from libdnsapi.engine.zone.model.tenancy import Tenancy
from libdnsapi.engine.zone.plan.evidence.context import AdoptionRules, ZoneContext
from libdnsapi.engine.zone.plan.evidence.record import RecordState
from libdnsapi.engine.zone.plan.names.records import RecordPlan, decide_records
from libdnsapi.engine.zone.plan.names.unmanaged_names import list_harmed
from route53_controller.dialect import ROUTE53
from tests.growth import MOST_GROWTH, Work, measure_growth
from tests.libdnsapi.engine.zone.plan.blanks import blank_item
from tests.libdnsapi.engine.zone.plan.builders import DOMAIN, ZONE_ID, context, record_set
from tests.libdnsapi.engine.zone.plan.names.groups import member, publish, published

NAME = f"www.{DOMAIN}"
RULES = AdoptionRules(tenancy=Tenancy("dns", allows_adoption=True), zone_namespace="dns")
PAIRS = 10 * MOST_GROWTH
"""Ten times the members are a hundred times the pairs."""


def content(number: int, ttl: int = 300) -> RecordSet:
    return ROUTE53.desired(RecordSetItem.model_validate(member(f"m{number:03}") | {"ttl": ttl}), DOMAIN)


def asking(wanted: RecordSet, *, is_published: bool = False) -> Item:
    identifier = wanted.key.set_identifier
    item = blank_item(ObjectKey("team", identifier), NAME, desired=wanted, digest=ROUTE53.digest(wanted))
    item = replace(item, set_identifier=identifier)
    return replace(item, facts=ItemFacts(mark=item.mark_in(ZONE_ID))) if is_published else item


def decide(items: Sequence[Item], *seen: RecordSet) -> RecordPlan:
    return decide_records({NAME: items}, context(*seen, adoption=RULES, items={NAME: items}, domain=DOMAIN))


def test_the_owners_of_a_name_are_found_once(monkeypatch: pytest.MonkeyPatch) -> None:
    built = Counter[ObjectKey]()
    state_of = ZoneContext.state_of

    def counting(zone: ZoneContext, item: Item) -> RecordState:
        built[item.key] += 1
        return state_of(zone, item)

    monkeypatch.setattr(ZoneContext, "state_of", counting)
    plan = decide([asking(content(number)) for number in range(20)], record_set("www", "TXT", '"text"'))

    assert len(plan.groups[0].after) == 20
    assert set(built.values()) == {2}


def test_a_refused_member_does_not_begin_the_comparisons_again() -> None:
    def prepare(size: int) -> Work:
        items = [asking(content(number, 300 if number < size / 2 else 60)) for number in range(size)]
        assert len(decide(items).outcomes) == size / 2
        return lambda: decide(items)

    assert measure_growth(prepare, 10) < PAIRS


def test_an_edit_that_passed_is_refused_when_the_old_content_of_a_later_one_stays() -> None:
    edits = [asking(content(number, ttl), is_published=True) for number, ttl in enumerate((60, 60, 120))]

    plan = decide(edits, content(0), content(1), content(2))

    assert plan.groups == []
    assert [result.programmed.reason for result in plan.outcomes.values()] == ["ProviderConflict"] * 3


def ipv6(number: int) -> RecordSet:
    document = member(f"m{number:03}") | {"type": "AAAA", "a": None, "aaaa": {"addresses": ["2001:db8::1"]}}
    return ROUTE53.desired(RecordSetItem.model_validate(document), DOMAIN)


def test_members_that_wait_for_an_unmanaged_group_cost_no_more_than_their_pairs() -> None:
    def prepare(size: int) -> Work:
        items = [asking(content(number)) for number in range(size)]
        theirs = [ipv6(number) for number in range(size)]
        plan = decide(items, *theirs)
        assert (len(plan.outcomes), plan.groups) == (size, [])
        return lambda: decide(items, *theirs)

    assert measure_growth(prepare, 6) < PAIRS


def test_the_answers_of_a_name_are_described_once_for_all_members() -> None:
    def prepare(size: int) -> Work:
        items = [asking(content(number, 60)) for number in range(size)]
        seen = (*map(content, range(size)), record_set("www", "TXT", '"text"'))
        zone = context(*seen, adoption=RULES, items={NAME: items}, domain=DOMAIN)
        return lambda: [list_harmed(zone.state_of(item), zone) for item in items]

    assert measure_growth(prepare, 10) < MOST_GROWTH


def test_the_edit_of_one_member_grows_only_with_its_group() -> None:
    def prepare(size: int) -> Work:
        world = asyncio.run(published(*(member(f"m{number}") for number in range(size))))
        edited = [member("m0", {"weight": 2}, observedGeneration=2)]
        edited += [member(f"m{number}") for number in range(1, size)]

        def edit() -> None:
            assert asyncio.run(publish(world, *edited)) == [["-m0", "+m0"]]

        return edit

    assert measure_growth(prepare, 10) < MOST_GROWTH
