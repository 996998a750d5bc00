"""The work for one host grows no faster than what a team writes, or that has a limit."""

from collections import Counter
from dataclasses import replace
from datetime import UTC, datetime

import pytest

from libdnsapi.api.kubernetes.selector_text import parse_selector
from libdnsapi.sources.objects.endpoints import EndpointOptions
from libdnsapi.sources.objects.metadata import SourceMetadata
from libdnsapi.sources.pipelines.object_filter import ObjectFilter
from libdnsapi.sources.pipelines.selection import PipelineSelection
from libdnsapi.sources.records.member_limit import MAX_IDENTIFIERS
from libdnsapi.sources.records.plan import Create, HostPlan, Update
from libdnsapi.sources.records.previews import plan_host
from tests.growth import MOST_GROWTH, Work, count_lines, measure_growth
from tests.libdnsapi.sources.records.crowds import CROWDS, PAIRS, ROUTING, as_members, change, entries, objects
from tests.libdnsapi.sources.records.endpoints import endpoint


def count_actions(plan: HostPlan) -> Counter[type]:
    return Counter(type(action) for action in plan.actions)


@pytest.mark.parametrize("crowd", CROWDS)
def test_the_work_grows_no_faster_than_the_crowd(crowd: str) -> None:
    def prepare(size: int) -> Work:
        snapshot = CROWDS[crowd](size)
        return lambda: plan_host(snapshot)

    assert measure_growth(prepare, 10) < MOST_GROWTH


@pytest.mark.parametrize("crowd", PAIRS)
def test_a_pair_costs_little(crowd: str) -> None:
    snapshot = PAIRS[crowd](60)
    assert count_lines(lambda: plan_host(snapshot)) < 150 * 60 * 60


def test_the_other_labels_and_annotations_of_an_object_cost_its_names_nothing() -> None:
    selector = parse_selector("team=shop")
    selection = PipelineSelection(objects=ObjectFilter(labels=selector, annotations=selector))
    picky = replace(ROUTING, selection=selection, copied_labels=("team",), preview=True)

    def prepare(size: int) -> Work:
        written = {f"key-{number}": "x" for number in range(size)} | {"team": "shop"}
        options = EndpointOptions(metadata=SourceMetadata.read(written, written))
        snapshot = change([], objects(1, options=options), picky)
        (created,) = plan_host(snapshot).actions
        assert created.desired.labels["team"] == "shop"
        return lambda: plan_host(snapshot)

    assert measure_growth(prepare, 100) == pytest.approx(1, abs=0.05)


def test_members_past_the_limit_get_one_finding_and_no_record_set() -> None:
    plan = plan_host(change([], entries(MAX_IDENTIFIERS + 50)))

    assert count_actions(plan) == {Create: MAX_IDENTIFIERS}
    ((_, finding),) = plan.findings
    assert f"more than {MAX_IDENTIFIERS} members, so 'member-{MAX_IDENTIFIERS}' and later ones" in finding.note


def test_each_type_has_its_own_limit() -> None:
    both = [*entries(MAX_IDENTIFIERS), *entries(MAX_IDENTIFIERS, "text", "TXT", prefix="other")]
    plan = plan_host(change([], both))
    assert (count_actions(plan), plan.findings) == ({Create: 2 * MAX_IDENTIFIERS}, [])


def test_members_that_exist_follow_their_edits_past_the_limit() -> None:
    size = MAX_IDENTIFIERS + 10
    plan = plan_host(change(entries(size), [*entries(5, prefix="new"), *entries(size, "192.0.2.2")]))
    assert count_actions(plan) == {Update: size}


def test_an_object_past_the_limit_keeps_the_member_that_it_had() -> None:
    older = [replace(member, created=datetime(2020, 1, 1, tzinfo=UTC)) for member in entries(MAX_IDENTIFIERS)]
    before = as_members(objects(1), "before")
    plan = plan_host(change(before, [*as_members(objects(1), "after"), *older]))

    assert count_actions(plan) == {Create: MAX_IDENTIFIERS}
    assert [source for source, _ in plan.findings] == [before[0].source]


def test_too_many_values_are_refused_with_their_limit_and_the_record_stays() -> None:
    addresses = [f"10.0.{number // 250}.{number % 250}" for number in range(401)]
    plan = plan_host(change([endpoint("192.0.2.1")], [endpoint(*addresses)]))

    assert plan.actions == []
    assert [finding.note for _, finding in plan.findings] == ["www A: a record set has at most 400 values"]
