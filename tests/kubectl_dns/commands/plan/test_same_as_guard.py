"""A plan warns of exactly those deletions that the engine's guard can hold with its default settings."""

from datetime import UTC, datetime
from random import Random

import pytest

from kubectl_dns.shared.plans import changes
from kubectl_dns.shared.plans.changes import PlannedAction
from libdnsapi.engine.zone.model.state import DeletionGuard
from libdnsapi.engine.zone.plan.sending.deletions import _too_many
from libdnsapi.engine.zone.settings import ZoneUnitSettings
from tests.kubectl_dns.commands.plan.changes import change
from tests.libdnsapi.engine.zone.plan.blanks import blank_guard_case

NOW = datetime(2026, 1, 1, tzinfo=UTC)
DEFAULTS = ZoneUnitSettings(controller_name="controller", provider_name="provider")


def is_held(deletions: int, managed: int) -> bool:
    case = blank_guard_case(NOW, managed)
    return _too_many(deletions, DeletionGuard(), case, DEFAULTS)


@pytest.mark.parametrize("seed", range(4))
def test_a_plan_warns_if_a_zone_of_some_size_would_hold_the_deletions(seed: int) -> None:
    chance = Random(seed)  # noqa: S311 — repeatable, and no secret
    limit = DEFAULTS.max_delete_count
    for number in (limit, limit + 1, *chance.sample(range(1, 3 * limit), 10)):
        deletions = [change(PlannedAction.DELETE, f"x{index}") for index in range(number)]

        is_warned = bool(list(changes.warn_of_mass_deletions(deletions)))

        assert is_warned == is_held(number, managed=number), number
        assert is_warned or not is_held(number, managed=chance.randint(number, 4 * number)), number
