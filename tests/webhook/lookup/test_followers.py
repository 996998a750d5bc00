"""Admission of followers, their leaders and their copies, through the webhook's own caches."""

import pytest

from libdnsapi.api.meta import JsonObject
from libdnsapi.api.names import ZONE_FINALIZER
from libdnsapi.api.status.followers import ORIGINAL_ANNOTATION, copy_name
from tests.webhook.lookup.clusters import LEADER, STANDBY, answer, published
from tests.webhook.objects import (
    changed,
    creation,
    deletion,
    record_set,
    status_update,
    update,
    zone,
    zone_unit,
)
from webhook.answer import ALLOWED
from webhook.review import Review

NAME, SERVE, SIGNING = "spec.follows.name", "spec.follows.serve", "spec.dnssec.state"
SIGNED: JsonObject = {"state": "Signed"}
LEAVING: JsonObject = {"state": "Leaving", "since": "2026-01-01T00:00:00Z"}
PRIVATE = changed(LEADER, status__visibility="Private")
TOGETHER = changed(STANDBY, spec__follows__serve="Together")
COPY = published(
    record_set(
        metadata__name=copy_name("second", "www", "A"),
        metadata__annotations={ORIGINAL_ANNOTATION: "team-a/www"},
        spec__zoneRef={"name": "second"},
    )
)


def in_class(one: JsonObject, name: str) -> JsonObject:
    """Return a Zone that its provider has not reported yet. Only the class azure says that it is private."""
    return changed(changed(one, status={}), spec__zoneClassRef={"name": name})


@pytest.mark.parametrize(
    ("new", "other", "paths"),
    [
        (STANDBY, LEADER, []),
        (TOGETHER, LEADER, []),
        (changed(STANDBY, spec__follows__name="second"), LEADER, [NAME]),
        (STANDBY, zone(spec__follows={"name": "second"}), [NAME]),
        (STANDBY, zone(spec__follows={"name": "third"}), [NAME]),
        (STANDBY, zone(metadata__name="third", spec__follows={"name": "second"}), [NAME]),
        (changed(STANDBY, spec__follows__namespace="other"), LEADER, ["spec.follows.namespace"]),
        (changed(STANDBY, spec__protection=None), LEADER, ["spec.protection"]),
        (in_class(STANDBY, "route53"), PRIVATE, [NAME]),
        (in_class(STANDBY, "route53"), in_class(LEADER, "azure"), [NAME]),
        (in_class(STANDBY, "azure"), PRIVATE, []),
        (in_class(STANDBY, "google"), PRIVATE, []),
        (in_class(TOGETHER, "azure"), LEADER, [SERVE]),
        (TOGETHER, PRIVATE, [SERVE]),
        (TOGETHER, zone(spec__domainName="example.org"), [SERVE]),
        (TOGETHER, zone(spec__provider__name="bridge.dns.appthrust.io"), [SERVE]),
        (TOGETHER, zone(spec__dnssec=SIGNED), [SERVE]),
        (TOGETHER, zone(status={"dnssec": {"state": "Leaving"}}), [SERVE]),
        (TOGETHER, zone(spec__dnssec={}, status={"dnssec": {"state": "Unsigned"}}), []),
        (changed(TOGETHER, spec__dnssec=SIGNED), LEADER, [SERVE, SIGNING]),
        (zone(spec__dnssec=SIGNED), TOGETHER, [SIGNING]),
        (zone(spec__dnssec=SIGNED), changed(STANDBY, status={"following": LEAVING}), [SIGNING]),
        (zone(spec__dnssec=SIGNED), STANDBY, []),
    ],
)
@pytest.mark.spec("CORE-FO-001")
async def test_a_wrong_pair_is_refused_with_the_fields_path(
    new: JsonObject, other: JsonObject, paths: list[str]
) -> None:
    assert [one.path for one in (await answer(creation(new), other)).problems] == paths


async def test_a_missing_leader_is_a_warning() -> None:
    found = await answer(creation(TOGETHER))
    assert found.allowed
    assert "Zone app/example-com does not exist" in found.warnings[-1]


async def test_a_stored_problem_does_not_block_the_repair_of_another() -> None:
    found = await answer(update(TOGETHER, STANDBY), zone(spec__follows={"name": "third"}, spec__dnssec=SIGNED))
    assert found.allowed
    assert found.warnings[-1].startswith(NAME)


@pytest.mark.parametrize(("namespace", "conflicts"), [("team-a", False), ("app", False), ("team-b", True)])
async def test_only_a_strangers_override_is_warned_of_a_conflict(namespace: str, conflicts: bool) -> None:
    override = record_set(metadata__namespace=namespace, spec__zoneRef={"namespace": "app", "name": "second"})
    found = await answer(creation(override), LEADER, STANDBY, COPY, verb="warn")
    assert ["That is a copy" in one for one in found.warnings] == [True] * conflicts


@pytest.mark.parametrize("review", [update(COPY, changed(COPY, spec__ttl=61)), deletion(COPY)])
async def test_who_changes_a_copy_is_sent_to_its_original(review: Review) -> None:
    [warning] = (await answer(review, STANDBY, COPY, verb="warn")).warnings
    assert "copy of RecordSet team-a/www" in warning


async def test_the_refusal_to_delete_a_follower_names_the_steps() -> None:
    review = deletion(changed(TOGETHER, metadata__finalizers=[ZONE_FINALIZER]))
    [problem] = (await answer(review, TOGETHER, COPY, verb="warn")).problems
    assert "Standby, wait until Leaving is over, remove spec.follows" in problem.message
    assert "-n app -l dns.appthrust.io/copy-in=second`" in problem.message


@pytest.mark.parametrize(
    ("server", "warns"), [("a.example.net", False), ("b.example.net", False), ("c.example.net", True)]
)
async def test_a_delegation_may_name_either_zone_of_a_domain(server: str, warns: bool) -> None:
    children = (
        changed(
            LEADER, metadata__name=name, spec__domainName="www.example.com", status__nameServers=[f"{name}.example.net"]
        )
        for name in "ab"
    )
    delegation = record_set(spec__type="NS", spec__a=None, spec__ns={"nameServers": [server]})
    found = await answer(creation(delegation), LEADER, *children, verb="warn")
    assert bool(found.warnings) is warns


@pytest.mark.parametrize(
    "review",
    [
        creation(COPY),
        status_update(STANDBY, {"following": LEAVING | {"nameServers": ["a.example.net"]}}),
        creation(zone_unit(spec__zone__followed=True, spec__zone__additionalNameServers=["a.example.net"])),
        status_update(zone_unit(), {"zone": {"unmanaged": {"count": 0}, "apexServers": {"added": ["a.example.net"]}}}),
    ],
)
async def test_what_the_controllers_write_is_admitted(review: Review) -> None:
    assert await answer(review, LEADER, STANDBY) == ALLOWED


@pytest.mark.parametrize(
    ("old", "follows", "warns"),
    [
        (TOGETHER, None, True),
        (changed(STANDBY, status={"following": LEAVING}), None, True),
        (changed(STANDBY, status={"following": LEAVING}, spec__follows=None), None, False),
        (STANDBY, None, False),
        (TOGETHER, {"name": "example-com"}, False),
    ],
)
async def test_who_stops_the_copying_to_a_zone_in_use_is_warned(
    old: JsonObject, follows: JsonObject | None, warns: bool
) -> None:
    found = await answer(update(old, changed(old, spec__follows=follows)), LEADER)
    assert (found.allowed, any("no longer copied" in one for one in found.warnings)) == (True, warns)
