"""An adapter that claims more than its provider does fails the conformance suite."""

from dataclasses import replace

import pytest

from libdnsapi.engine.adapter import Guard, Traits
from libdnsapi.testing import conformance
from libdnsapi.testing.memory import MemoryDialect
from tests.libdnsapi.testing.setups import setup_of

SUITE = conformance.TestTraits()
OLD_DATA = SUITE.test_the_guard_refuses_a_change_of_old_data
CREATION = SUITE.test_the_guard_refuses_a_creation_where_a_record_set_exists
ATOMIC = SUITE.test_an_atomic_batch_with_one_refused_change_changes_nothing
READS = SUITE.test_a_change_ends_and_all_reads_show_it
ZONES = SUITE.test_a_zone_is_created_once_for_a_token_or_granted


@pytest.mark.parametrize(
    ("real", "claim", "scenario", "arguments", "message"),
    [
        (Traits(), {"guard": Guard.CONTENT}, OLD_DATA, ("edit", "edited"), "CONTENT"),
        (Traits(), {"guard": Guard.CONTENT}, OLD_DATA, ("deletion", "edited"), "CONTENT"),
        (Traits(), {"guard": Guard.CONTENT}, CREATION, (), "CONTENT"),
        (Traits(Guard.PRESENCE), {"guard": Guard.CONTENT}, OLD_DATA, ("edit", "edited"), "CONTENT"),
        (Traits(), {"guard": Guard.PRESENCE}, OLD_DATA, ("edit", "deleted"), "PRESENCE"),
        (Traits(), {"atomic": True}, ATOMIC, (2,), "atomic"),
        (Traits(Guard.CONTENT), {"atomic": True}, ATOMIC, (1,), "atomic"),
        (Traits(), {"propagates": True}, READS, (), "propagates"),
        (Traits(propagates=True), {"propagates": False}, READS, (), "propagates"),
        (Traits(), {"versions": True}, READS, (), "versions"),
        (Traits(creates_zones=True), {"stores_tokens": True}, ZONES, (), "stores_tokens"),
        (Traits(creates_zones=True), {"creates_zones": False, "grants_zones": True}, ZONES, (), "zones of the domain"),
    ],
)
async def test_a_false_claim_is_found(real, claim, scenario, arguments, message) -> None:  # noqa: ANN001
    honest, lying = setup_of(real), setup_of(real)
    honest.service.keeps_tokens = lying.service.keeps_tokens = False
    await scenario(honest, *arguments)
    with pytest.raises(AssertionError, match=message):
        await scenario(replace(lying, dialect=MemoryDialect(replace(real, **claim))), *arguments)
