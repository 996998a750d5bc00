"""What a live check comes to, when the next one is due, and what status and Events say."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from libdnsapi.api.reasons import Reason
from libdnsapi.api.verdicts import ready, unready
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.identity.plan import acceptance, check_is_due, failed, plan
from libdnsapi.engine.identity.snapshot import Basis, IdentitySnapshot, LiveCheck
from tests.libdnsapi.engine.example import ExampleAdapter, ExampleIdentity, ExampleStatus, example

NOW = datetime(2026, 1, 1, tzinfo=UTC)
BASIS = Basis("uid-1", 1, {"key": "old"})
GOOD = LiveCheck(BASIS, NOW, ready("They work"), ExampleStatus(quota=7), expires_at=None, listed=None)
RETRIED, RECHECKED = timedelta(minutes=1), timedelta(minutes=10)
SECRET = {"secret": "token"}


def snapshot(found: ExampleIdentity | None = None, last: LiveCheck | None = None) -> IdentitySnapshot:
    identity = found or example()
    return IdentitySnapshot(identity, NOW, BASIS, refusal=ExampleAdapter().refusal(identity), last=last)


def after(failure: Failure, step: int | None = None) -> LiveCheck:
    return replace(GOOD, ready=failed(ServiceError(failure, "said", step=step)), status=None)


@pytest.mark.parametrize(
    ("spec", "secrets_readable", "reason"),
    [
        ({}, False, "Accepted"),
        (SECRET, True, "Accepted"),
        (SECRET, False, "DeniedByPolicy"),
        ({"user": "nobody"}, True, "DeniedByPolicy"),
    ],
)
def test_a_spec_is_judged_by_its_provider_and_by_where_secrets_are_read(
    spec: dict[str, object], secrets_readable: bool, reason: str
) -> None:
    given = replace(snapshot(example(spec=spec)), secrets_readable=secrets_readable)
    assert acceptance(given).reason == reason
    assert check_is_due(given) is (reason == "Accepted")


@pytest.mark.spec("R53-IS-007", "R53-IS-008", "R53-IS-009", "R53-IS-010", "R53-IS-011", "R53-IS-015", "R53-IS-016")
@pytest.mark.parametrize(
    ("check", "reason", "again"),
    [
        (GOOD, "Ready", RECHECKED),
        (replace(GOOD, ready=unready(Reason.ACCOUNT_MISMATCH, "another")), "AccountMismatch", None),
        (replace(GOOD, ready=unready(Reason.RECONCILE_ERROR, "ours")), "ReconcileError", RETRIED),
        (after(Failure.CREDENTIALS_UNAVAILABLE), "CredentialUnavailable", RETRIED),
        (after(Failure.ACCESS_DENIED), "ProviderAccessDenied", RETRIED),
        (after(Failure.ACCESS_DENIED, step=0), "AssumeRoleFailed", RETRIED),
        (after(Failure.INVALID_REQUEST, step=1), "AssumeRoleFailed", RETRIED),
        (after(Failure.THROTTLED), "ProviderUnavailable", RETRIED),
        (after(Failure.UNAVAILABLE, step=0), "ProviderUnavailable", RETRIED),
        (after(Failure.UNKNOWN_OUTCOME), "ProviderUnavailable", RETRIED),
        (after(Failure.INVALID_REQUEST), "ReconcileError", RETRIED),
    ],
)
def test_a_live_check_ends_as_a_reason_and_a_time_for_the_next(
    check: LiveCheck, reason: str, again: timedelta | None
) -> None:
    decided = plan(snapshot(last=check))
    assert decided.status is not None
    assert (decided.status.conditions[1].reason, decided.requeue_after) == (reason, again)
    assert decided.status.last_credential_check_time == NOW
    assert decided.status.next_credential_check_time == (NOW + again if again else None)


@pytest.mark.spec("R53-IS-017")
@pytest.mark.parametrize(
    ("last", "due"),
    [
        (None, True),
        (GOOD, False),
        (replace(GOOD, finished_at=NOW - timedelta(minutes=9, seconds=59)), False),
        (replace(GOOD, finished_at=NOW - RECHECKED), True),
        (after(Failure.UNAVAILABLE), False),
        (replace(after(Failure.UNAVAILABLE), finished_at=NOW - RETRIED), True),
        (replace(GOOD, basis=replace(BASIS, generation=0)), True),
        (replace(GOOD, basis=replace(BASIS, uid="another")), True),
        (replace(GOOD, basis=replace(BASIS, secret={"key": "new"})), True),
        (replace(GOOD, basis=replace(BASIS, secret=None)), True),
    ],
)
def test_credentials_are_checked_on_time_and_when_something_changed(last: LiveCheck | None, due: bool) -> None:
    assert check_is_due(snapshot(last=last)) is due


def test_no_answer_changes_nothing_about_what_was_found_before() -> None:
    decided = plan(snapshot(example(status=ExampleStatus(quota=7)), after(Failure.UNAVAILABLE)))
    assert isinstance(decided.status, ExampleStatus)
    assert decided.status.quota == 7


@pytest.mark.spec("R53-IS-021")
def test_a_settled_identity_is_not_written_again_whatever_second_it_is() -> None:
    check = replace(GOOD, finished_at=NOW + timedelta(microseconds=999_999))
    first = plan(snapshot(last=check))
    assert [each.reason for each in first.told] == ["Accepted", "Ready"]
    again = replace(snapshot(example(status=first.status), check), now=NOW + timedelta(seconds=2))
    assert (plan(again).status, plan(again).told) == (None, ())


def test_people_are_warned_once_of_credentials_that_expire_within_two_weeks() -> None:
    check = replace(GOOD, expires_at=NOW + timedelta(days=15))
    early = plan(snapshot(last=check))
    assert early.warning == ""

    later = replace(check, finished_at=NOW + timedelta(days=2))
    told = plan(snapshot(example(status=early.status), later))
    assert told.status is not None
    assert "expire on 2026-01-16" in told.warning
    assert "expire on 2026-01-16" in told.status.conditions[1].message

    last = replace(check, finished_at=NOW + timedelta(days=3))
    assert plan(snapshot(example(status=told.status), last)).warning == ""


def test_the_secret_stands_in_no_repr() -> None:
    assert "old" not in repr(GOOD)
