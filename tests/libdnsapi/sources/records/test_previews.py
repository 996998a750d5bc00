"""Pipelines that take over from ExternalDNS, and their previews."""

from dataclasses import replace

import pytest

from libdnsapi.sources.objects.endpoints import SourceEndpoint
from libdnsapi.sources.pipelines.model import Pipeline
from libdnsapi.sources.records.plan import Create, Delete, HostSnapshot, Update
from libdnsapi.sources.records.previews import plan_host
from tests.core_controller.zoneunit.objects import condition
from tests.libdnsapi.sources.pipelines.zones import pipeline, table, zone
from tests.libdnsapi.sources.records.endpoints import (
    HOST,
    MAIN,
    OLD,
    TAKES,
    endpoint,
    existing,
    kinds,
    made_by,
    plan,
    stored,
)

PREVIEW = replace(TAKES, preview=True)
ALIAS = endpoint("lb-1.eu-west-1.elb.amazonaws.com", type_="CNAME")
LEFT = {"warnings": [{"reason": "AliasLeftBehind", "message": ""}]}


def test_a_take_over_asks_for_its_owners_marker_and_corrects_unless_it_only_creates() -> None:
    assert made_by(PREVIEW).spec.adoption == {
        "enabled": True,
        "whenMissing": "Create",
        "whenDifferent": "Overwrite",
        "marker": {"txtOwnerId": "prod"},
        "preview": True,
    }
    assert made_by(replace(TAKES, policy="create-only")).spec.adoption["whenDifferent"] == "Fail"


@pytest.mark.parametrize("policy", ["sync", "upsert-only", "create-only"])
def test_the_switch_ends_the_preview_of_the_same_record_set(policy: str) -> None:
    before, after = replace(PREVIEW, policy=policy), replace(TAKES, policy=policy)
    assert plan(OLD, existing=(made_by(before),), table=table(before)) == []

    (action,) = plan(OLD, existing=(made_by(before),), table=table(after))
    assert isinstance(action, Update)
    assert action.patch["spec"]["adoption"]["preview"] is None


@pytest.mark.parametrize("pipelines", [(), (PREVIEW,), (TAKES,)])
def test_a_preview_that_nobody_asks_for_goes_whatever_the_policy(pipelines: tuple[Pipeline, ...]) -> None:
    assert kinds(plan(existing=(made_by(PREVIEW),), table=table(*pipelines))) == [Delete]
    assert plan(existing=(made_by(PREVIEW),), table=table(*pipelines), complete=False) == []


@pytest.mark.parametrize("asked", [(), (endpoint("192.0.2.9"),)])
def test_a_preview_neither_changes_nor_deletes_what_an_earlier_pipeline_of_its_name_published(
    asked: tuple[SourceEndpoint, ...],
) -> None:
    planned = plan_host(HostSnapshot(HOST, asked, table(replace(PREVIEW, policy="sync")), (existing(OLD),)))
    assert not {Create, Update, Delete}.intersection(kinds(planned.actions))
    assert [finding.reason for _, finding in planned.findings] == ["NotUpdatedInPreview"] * len(asked)


def test_a_preview_holds_up_no_pipeline_that_has_the_same_names_and_says_that_they_would_meet() -> None:
    both = table(MAIN, pipeline("next", zone("example.com"), preview=True))
    planned = plan_host(HostSnapshot(HOST, (endpoint("192.0.2.9"),), both, (existing(OLD),)))

    assert kinds(planned.actions) == [Update]
    assert [finding.reason for _, finding in planned.findings] == ["AmbiguousPipeline"]


def test_the_aaaa_alias_beside_an_a_alias_is_taken_over_and_stays_as_long_as_that() -> None:
    assert plan(ALIAS, existing=(made_by(TAKES, ALIAS),), table=table(TAKES)) == []

    (action,) = plan(ALIAS, existing=(made_by(TAKES, ALIAS, **LEFT),), table=table(TAKES))
    assert action.desired.type == "AAAA"

    both = (made_by(TAKES, ALIAS), stored(action.desired.body()))
    assert kinds(plan(ALIAS, existing=both)) == [Update, Update]
    assert kinds(plan(existing=both)) == [Delete, Delete]


@pytest.mark.spec("SRC-EP-056")
@pytest.mark.parametrize(("status", "told"), [({}, []), (LEFT, ["AliasLeftBehind"])])
def test_matching_tells_only_of_an_alias_that_is_there(status: dict[str, object], told: list[str]) -> None:
    matching = replace(MAIN, adopts=True)
    planned = plan_host(HostSnapshot(HOST, (ALIAS,), table(matching), (made_by(matching, ALIAS, **status),)))

    assert planned.actions == []
    assert [finding.reason for _, finding in planned.findings] == told


@pytest.mark.parametrize(
    ("accepted", "is_switched", "waits"), [("False", True, True), ("True", True, False), ("False", False, False)]
)
def test_only_a_refused_preview_waits_and_only_for_an_owner_whose_pipeline_is_switched(
    accepted: str, is_switched: bool, waits: bool
) -> None:
    theirs = pipeline("theirs", zone("example.com"), preview=True)
    owner = made_by(PREVIEW if is_switched else theirs, conditions=[condition("Accepted", "True", "Accepted")])
    owner = owner.model_copy(update={"metadata": owner.metadata.model_copy(update={"namespace": "other"})})
    mine = made_by(PREVIEW, conditions=[condition("Accepted", accepted, "Any")])
    planned = plan_host(HostSnapshot(HOST, (OLD,), table(TAKES, theirs), (mine,), preview_owners=(owner,)))

    assert (kinds(planned.actions), planned.awaits_switch) == ([] if waits else [Update], waits)


@pytest.mark.parametrize("forged", [{"metadata": {"name": "by-hand"}}, {"spec": {"name": "elsewhere"}}])
def test_no_preview_waits_for_a_record_set_that_a_team_has_only_marked_as_its_owner(forged: dict) -> None:
    owner = made_by(PREVIEW, conditions=[condition("Accepted", "True", "Accepted")]).to_json()
    owner["metadata"] |= {"namespace": "other", **forged.get("metadata", {})}
    owner["spec"] |= forged.get("spec", {})
    mine = made_by(PREVIEW, conditions=[condition("Accepted", "False", "Any")])
    owners = (type(mine).model_validate(owner),)

    assert kinds(plan_host(HostSnapshot(HOST, (OLD,), table(TAKES), (mine,), preview_owners=owners)).actions) == [
        Update
    ]
