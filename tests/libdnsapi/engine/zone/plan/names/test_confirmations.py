"""The digest by which `kubectl dns` knows takeovers that differ only in a TTL which they keep."""

from dataclasses import replace

import pytest

from libdnsapi.api.dns.fields.adoptable import Adoptable
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.zone.model.decisions import Refuse
from libdnsapi.engine.zone.plan.names.decision import decide_staying
from tests.libdnsapi.engine.zone.plan.cases import NEW, OLD, THEIRS, UNMARKED, Case


def offer(found: RecordSet, wanted: RecordSet) -> Adoptable:
    case = Case(found, item=replace(UNMARKED, desired=wanted))
    refusal = decide_staying(case.state, (), case.context)
    assert isinstance(refusal, Refuse)
    assert refusal.adoptable is not None
    return refusal.adoptable


OTHERS = {
    "another TTL that stays": (replace(THEIRS, ttl=1), replace(NEW, ttl=1), True),
    "another found value": (OLD, NEW, False),
    "another wanted value": (THEIRS, OLD, False),
    "equal": (THEIRS, THEIRS, False),
}


@pytest.mark.parametrize(("found", "wanted", "is_shared"), OTHERS.values(), ids=OTHERS)
def test_the_same_values_share_a_digest(found: RecordSet, wanted: RecordSet, *, is_shared: bool) -> None:
    digest = offer(found, wanted).values_digest

    assert digest is not None
    assert (digest == offer(THEIRS, NEW).values_digest) is is_shared


def test_a_ttl_that_changes_gives_no_digest() -> None:
    assert offer(replace(THEIRS, ttl=1), NEW).values_digest is None
