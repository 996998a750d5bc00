"""The unit's own Programmed, from its zone and its record sets."""

from dataclasses import replace

import pytest

from libdnsapi.engine.zone.model import outcomes
from libdnsapi.engine.zone.model.actions import ZoneOutcome
from libdnsapi.engine.zone.model.items import ConditionValue, Item, ItemFacts
from libdnsapi.engine.zone.plan.zone.aggregate import aggregate
from tests.libdnsapi.engine.zone.plan.builders import item

YES, NO = ConditionValue("True", "Accepted", "", 1), ConditionValue("False", "DeniedByPolicy", "no", 1)
OPEN = ConditionValue("Unknown", "Reconciling", "open", 1)
DONE = ConditionValue("True", "Programmed", "", 1)
CONFLICT, FROZEN = ConditionValue("False", "ProviderConflict", "taken", 1), ConditionValue("False", "Frozen", "cold", 1)


def told(name: str, programmed: ConditionValue | None, accepted: ConditionValue | None = YES, **more: object) -> Item:
    return replace(item(name, **more), facts=ItemFacts(1, accepted=accepted, programmed=programmed))


@pytest.mark.spec("CORE-ZU-025")
@pytest.mark.parametrize(
    ("accepted", "zone", "items", "expected"),
    [
        (YES, DONE, [], ("True", "Programmed", "")),
        (YES, DONE, [told("www", DONE)], ("True", "Programmed", "")),
        (YES, None, [told("www", DONE)], ("Unknown", "Reconciling", "the zone: ")),
        (OPEN, DONE, [told("www", DONE)], ("Unknown", "Reconciling", "the zone: ")),
        (NO, DONE, [told("www", DONE)], ("False", "ProviderInvalidRequest", "the zone: not accepted: no")),
        (YES, DONE, [told("www", OPEN)], ("Unknown", "Reconciling", "RecordSet app/www: open")),
        (YES, DONE, [told("www", None)], ("Unknown", "Reconciling", "RecordSet app/www: ")),
        (
            YES,
            DONE,
            [told("api", OPEN), told("www", CONFLICT)],
            ("False", "ProviderConflict", "RecordSet app/www: taken"),
        ),
        (YES, OPEN, [told("www", CONFLICT)], ("False", "ProviderConflict", "RecordSet app/www: taken")),
        (YES, DONE, [told("www", FROZEN)], ("False", "ProviderInvalidRequest", "RecordSet app/www: cold")),
        (YES, CONFLICT, [told("api", FROZEN)], ("False", "ProviderConflict", "the zone: taken (1 more")),
        (
            YES,
            DONE,
            [told("www", CONFLICT), told("api", FROZEN)],
            ("False", "ProviderInvalidRequest", "RecordSet app/api"),
        ),
        (YES, DONE, [told("www", CONFLICT, leaving=True)], ("True", "Programmed", "")),
        (YES, DONE, [told("api", DONE), told("www", CONFLICT)], ("False", "ProviderConflict", "RecordSet app/www")),
        (
            YES,
            DONE,
            [told("api", CONFLICT, leaving=True), told("www", CONFLICT)],
            ("False", "ProviderConflict", "RecordSet app/www: taken"),
        ),
        (YES, DONE, [told("www", CONFLICT, allowed=False)], ("True", "Programmed", "")),
        (YES, DONE, [told("www", CONFLICT, accepted=NO)], ("True", "Programmed", "")),
        (YES, DONE, [told("www", CONFLICT, accepted=None)], ("True", "Programmed", "")),
    ],
)
def test_false_goes_before_unknown_and_the_zone_before_its_record_sets(
    accepted: ConditionValue, zone: ConditionValue | None, items: list[Item], expected: tuple[str, str, str]
) -> None:
    found = aggregate(ZoneOutcome(accepted), zone, {each.key: each for each in items}, {}, 7)
    status, reason, message = expected
    assert (found.status, found.reason, found.generation) == (status, reason, 7)
    assert found.message.startswith(message)


def test_what_this_pass_says_of_an_item_counts_before_what_stood_there() -> None:
    was, now = told("www", CONFLICT), told("api", DONE)
    said = {
        was.key: outcomes.outcome(was, outcomes.programmed(was)),
        now.key: outcomes.waiting(now, outcomes.progress(now)),
    }
    found = aggregate(ZoneOutcome(YES), DONE, {was.key: was, now.key: now}, said, 1)
    assert (found.status, found.reason) == ("False", "ProviderChangePending")
    assert found.message.startswith("RecordSet app/api: ")
