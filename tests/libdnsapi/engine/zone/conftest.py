"""Every plan of every test here is held against the one that takes no short cut."""

from dataclasses import replace

import pytest

from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.zone import reconciler
from libdnsapi.engine.zone.model.actions import Plan
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.observation import Observation
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.plan import planner


@pytest.fixture(autouse=True)
def plans_are_those_made_from_all_names(monkeypatch: pytest.MonkeyPatch) -> None:
    def checked(snapshot: ZoneSnapshot, observation: Observation) -> Plan:
        plan = planner.make_plan(snapshot, observation)
        whole = planner.make_plan(_without_short_cuts(snapshot), replace(observation, fresh=None))
        assert plan == whole
        assert _list_resting(plan, observation) == _list_resting(whole, observation)
        return plan

    monkeypatch.setattr(reconciler, "make_plan", checked)


def _list_resting(plan: Plan, observation: Observation) -> set[str]:
    """Return the names that rest after a plan."""
    if plan.resting is None:
        return set()
    decided = plan.resting.decided
    left_alone = () if decided is None else observation.resting.rests.keys() - decided
    return {*left_alone, *plan.resting.rests}


def _without_short_cuts(snapshot: ZoneSnapshot) -> ZoneSnapshot:
    items = dict[ObjectKey, Item](snapshot.items)
    return replace(snapshot, open_names=None, unsettled_items=items)
