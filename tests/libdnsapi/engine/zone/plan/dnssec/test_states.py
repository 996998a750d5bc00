"""The next state of a zone's signing, for one read."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from google_controller.dialect import GoogleDialect
from libdnsapi.api.dns.fields.child_report import ChildReport
from libdnsapi.api.dns.fields.dnssec import DSReport, FormerDS, SigningReport
from libdnsapi.api.dns.zoneunit import ZoneUnit
from libdnsapi.api.names import SHARED_TAG
from libdnsapi.engine.adapter import RecordKey, RecordSet
from libdnsapi.engine.dnssec import Signing, Switch
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.zone.model.actions import ZoneOutcome
from libdnsapi.engine.zone.model.dnssec import ObservedSigning, SigningCall
from libdnsapi.engine.zone.model.items import ConditionValue
from libdnsapi.engine.zone.model.observation import ApexRead, ObservedZone
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.state import UnitState
from libdnsapi.engine.zone.plan.dnssec.calls import must_unsign, with_signing
from libdnsapi.engine.zone.plan.dnssec.facts import Facts, Step
from libdnsapi.engine.zone.plan.dnssec.states import decide_next_step
from tests.apiserver.manifests import changed
from tests.libdnsapi.dns.keys import DS, KEY, OTHER
from tests.libdnsapi.engine.zone.plan.blanks import blank_observation, blank_plan
from tests.libdnsapi.engine.zone.plan.rush import snapshot_of

NOW, HOUR = datetime(2026, 3, 1, tzinfo=UTC), timedelta(hours=1)
OFF, ON, SERVER = Signing(Switch.OFF), Signing(Switch.ON, (KEY,), (DS,)), Signing(Switch.MANUAL, (KEY,))
NEW = SigningReport(state="Unsigned", largestTTL=1000)
READY = SigningReport(state="Ready", ds=(DS,), largestTTL=1000)
DUE = SigningReport(state="Leaving", dsTTL=60, leaving_since=NOW - HOUR, until=NOW, asked_at=NOW, stopping=True)
ACCEPTED = ZoneOutcome(ConditionValue("True", "Accepted", "", 1))
WITH_DS, CLEARED = DSReport(ds=(DS,), ttl=60), DSReport(answers=(NOW,))
CACHED = DSReport(answers=(NOW,), former=(FormerDS(ds=(DS,), until=NOW + HOUR),))


def to_be_signed(*, private: bool = False) -> ZoneSnapshot:
    snapshot = snapshot_of({}, NOW, None)
    unit = ZoneUnit.model_validate(changed(snapshot.unit.to_json(), spec__zone__dnssec={"state": "Signed"}))
    return replace(snapshot, unit=unit, state=UnitState(zone_id="id", private=private))


def step(stored: SigningReport, wanted: bool | None, seen: Signing, parent: DSReport | None, token: str = "") -> Step:
    report = ChildReport(domain_name="example.net", delegated_at="example.net", name_servers=("ns",), dnssec=parent)
    sight = ObservedSigning(SigningCall("id", wanted, (), ()), seen)
    return decide_next_step(
        Facts(NOW, "example.net", ("ns",), wanted, seen, sight, [report], token, paused=False), stored
    )


@pytest.mark.parametrize(
    ("stored", "wanted", "seen", "parent", "expected"),
    [
        (NEW, None, OFF, None, "Unsigned"),
        (NEW, True, OFF, None, "Unsigned Provider switches"),
        (NEW, True, ON, None, "Settling CachedAnswers"),
        (NEW, None, SERVER, WITH_DS, "Ready ds"),
        (READY, None, SERVER, None, "Ready ds"),
        (READY, None, Signing(Switch.MANUAL, (KEY,), (OTHER,)), WITH_DS, "Ready ds"),
        (READY, None, Signing(Switch.MANUAL, (KEY,), deletes_ds=True), WITH_DS, "Leaving ParentDS"),
        (READY, True, Signing(Switch.ON, (KEY,), failure="No key."), WITH_DS, "Failing Repair ds"),
        (READY, None, OFF, WITH_DS, "Failing Repair ds"),
        (READY, True, OFF, WITH_DS, "Failing Provider ds switches"),
        (READY, False, ON, WITH_DS, "Leaving ParentDS"),
        (READY, False, ON, None, "Leaving Registrar"),
        (READY, False, ON, CLEARED, "Leaving Registrar"),
        (DUE, False, ON, DSReport(), "Leaving Parent"),
        (DUE, False, ON, CACHED, "Leaving CachedDS"),
        (DUE, False, ON, WITH_DS, "Leaving RemainingDS"),
        (DUE, False, ON, CLEARED, "Leaving Provider switches"),
        (DUE, False, OFF, CLEARED, "Unsigned"),
    ],
)
def test_each_read_leads_to_one_state(
    stored: SigningReport, wanted: bool | None, seen: Signing, parent: DSReport | None, expected: str
) -> None:
    report, switches, _ = step(stored, wanted, seen, parent)

    words = (report.state, report.waits_for and report.waits_for.cause, report.ds and "ds", switches and "switches")
    assert " ".join(filter(None, words)) == expected
    assert report.ds in (None, (DS,))


def test_only_the_token_of_the_status_starts_the_wait_for_a_registry() -> None:
    leaving = step(READY, False, ON, None, "true").report
    token = leaving.message.partition("ds-removed=")[2].partition(".")[0]

    assert (leaving.until, step(leaving, False, ON, None, token).report.until) == (None, NOW + 49 * HOUR)


@pytest.mark.parametrize(
    ("private", "tags", "seen", "obstacle"),
    [
        (False, {}, OFF, ""),
        (True, {}, OFF, "private"),
        (False, {SHARED_TAG: "true"}, OFF, "share"),
        (False, {}, Signing(Switch.MANUAL), "administrator"),
    ],
)
@pytest.mark.spec("CORE-DS-011")
def test_only_a_public_zone_of_one_cluster_at_a_cloud_is_switched(
    private: bool, tags: dict, seen: Signing, obstacle: str
) -> None:
    snapshot, observed = to_be_signed(private=private), blank_observation(zone=ObservedZone(tags=tags), records={})
    plan = blank_plan(snapshot.state, ACCEPTED)

    read = with_signing(snapshot, observed, plan, is_served=True, ends=False).signing
    observed = replace(observed, signing=read and ObservedSigning(read, seen))
    plan = with_signing(snapshot, observed, plan, is_served=True, ends=False)

    assert (read is None, plan.signing is None) == (private, bool(obstacle))
    assert plan.status.zone.signing.waits_for.cause == ("Unsupported" if obstacle else "Provider")
    assert obstacle in plan.status.zone.signing.message


@pytest.mark.parametrize(
    ("accepted", "ends", "wanted"), [("True", False, True), ("False", False, None), ("False", True, False)]
)
def test_a_refused_zone_is_only_watched_until_it_is_deleted(accepted: str, ends: bool, wanted: bool | None) -> None:
    snapshot, observed = to_be_signed(), blank_observation(zone=ObservedZone(tags={}), records={})
    plan = blank_plan(snapshot.state, ZoneOutcome(ConditionValue(accepted, "", "", 1)))

    assert with_signing(snapshot, observed, plan, is_served=True, ends=ends).signing.wanted is wanted


@pytest.mark.parametrize(
    ("seen", "failure", "waits"),
    [
        (ON, None, True),
        (OFF, None, False),
        (None, None, False),
        (None, Failure.THROTTLED, True),
        (None, Failure.UNAVAILABLE, True),
        (None, Failure.UNKNOWN_OUTCOME, True),
        (None, Failure.ACCESS_DENIED, False),
    ],
)
def test_a_zone_without_stored_keys_is_not_deleted_after_a_failed_read(
    seen: Signing | None, failure: Failure | None, waits: bool
) -> None:
    snapshot, observed = to_be_signed(), blank_observation(zone=ObservedZone(tags={}), records={})
    plan = blank_plan(snapshot.state, ACCEPTED)
    read = with_signing(snapshot, observed, plan, is_served=True, ends=True).signing
    sight = ObservedSigning(read, seen, failure and ServiceError(failure, "Failed."))

    assert must_unsign(snapshot, replace(observed, signing=sight)) is waits
    # Only Route 53 itself refuses to delete a signed zone.
    assert must_unsign(replace(snapshot, dialect=GoogleDialect()), replace(observed, signing=sight)) is (
        waits or bool(failure)
    )


@pytest.mark.parametrize(
    ("follower", "cause"),
    [(WITH_DS, "RemainingDS"), (CACHED, "CachedDS"), (DSReport(), "Parent"), (CLEARED, "Provider")],
)
def test_signing_stops_only_when_the_follower_of_the_parent_is_clear_too(follower: DSReport, cause: str) -> None:
    parents = [ChildReport(domain_name="example.net", dnssec=one) for one in (CLEARED, follower)]
    sight = ObservedSigning(SigningCall("id", wanted=False, occasion=(), circumstances=()), ON)
    facts = Facts(NOW, "example.net", ("ns",), sight.call.wanted, ON, sight, parents, "", paused=False)

    report, switches, _ = decide_next_step(facts, DUE)

    assert (report.waits_for.cause, switches) == (cause, follower is CLEARED)


def test_signing_does_not_begin_while_the_apex_lists_another_provider() -> None:
    snapshot = replace(to_be_signed(), state=UnitState(zone_id="id", added_servers=("ns.example.org",)))
    observed, plan = (
        blank_observation(zone=ObservedZone(tags={}), records={}),
        blank_plan(snapshot.state, ACCEPTED),
    )

    sight = ObservedSigning(with_signing(snapshot, observed, plan, is_served=True, ends=False).signing, OFF)
    plan = with_signing(snapshot, replace(observed, signing=sight), plan, is_served=True, ends=False)

    assert (plan.signing, "another provider" in plan.status.zone.signing.message) == (None, True)


@pytest.mark.parametrize("spec", [{}, None])
@pytest.mark.parametrize(("seen", "state"), [(ON, "Settling"), (replace(ON, parent_has_ds=True), "Failing")])
def test_a_zone_that_signs_beside_another_provider_offers_no_ds(spec: dict | None, seen: Signing, state: str) -> None:
    snapshot = replace(to_be_signed(), state=UnitState(zone_id="id", added_servers=("ns.example.org",)))
    unit = changed(snapshot.unit.to_json(), spec__zone__dnssec=spec)
    snapshot = replace(snapshot, unit=ZoneUnit.model_validate(unit))
    observed, plan = (
        blank_observation(zone=ObservedZone(tags={}), records={}),
        blank_plan(snapshot.state, ACCEPTED),
    )
    read = ApexRead(RecordSet(RecordKey("example.net", "NS"), 60, ()), is_signed=True, wanted=frozenset(), at=NOW)
    observed = replace(observed, apex=replace(observed.apex, read=read))

    sight = ObservedSigning(with_signing(snapshot, observed, plan, is_served=True, ends=False).signing, seen)
    plan = with_signing(snapshot, replace(observed, signing=sight), plan, is_served=True, ends=False)

    report = plan.status.zone.signing
    assert (report.state, report.waits_for.cause, report.ds, plan.signing) == (state, "Together", None, None)


@pytest.mark.parametrize(("parent", "state", "ds"), [(None, "Settling", None), (WITH_DS, "Failing", (DS,))])
def test_beside_another_provider_only_a_published_ds_stays(parent: DSReport | None, state: str, ds: object) -> None:
    parents = [ChildReport(domain_name="example.net", dnssec=parent)]
    sight = ObservedSigning(SigningCall("id", None, (), ()), ON)
    facts = Facts(NOW, "example.net", ("ns",), None, ON, sight, parents, "", paused=False, serves_together=True)

    report = decide_next_step(facts, READY).report

    assert (report.state, report.ds) == (state, ds)
