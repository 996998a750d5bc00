from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from libdnsapi.api.conditions import ConditionStatus
from libdnsapi.api.dns.zoneclass import ZoneClass
from libdnsapi.api.providers.route53.identity import Route53Identity
from libdnsapi.api.reasons import Reason
from libdnsapi.api.verdicts import refused
from libdnsapi.dns.problems import Problem
from libdnsapi.engine.adapter import ZonePolicy
from libdnsapi.engine.cluster.parameters import Parameters, ParametersProblem
from libdnsapi.engine.zoneclass.plan import ClassPlan, acceptance, plan
from libdnsapi.engine.zoneclass.snapshot import ClassSnapshot
from tests.libdnsapi.engine.zoneclass.builders import accepted_identity, zone_class
from tests.route53_controller.identity.builders import identity

NOW = datetime(2026, 1, 1, tzinfo=UTC)
GOOD = ZonePolicy()


def snapshot(
    found: ZoneClass | None = None, *, parameters: Parameters = GOOD, of_identity: Route53Identity | None = None
) -> ClassSnapshot:
    return ClassSnapshot(
        found or zone_class(),
        NOW,
        parameters,
        of_identity or accepted_identity(),
        "Route53Identity",
        rule_problems=(),
        refusal=None,
        unserved="",
    )


UNAVAILABLE = ParametersProblem(ConditionStatus.UNKNOWN, Reason.RECONCILE_ERROR, "no answer", retry=True)


@pytest.mark.spec("R53-ZC-005", "R53-ZC-007")
@pytest.mark.parametrize(
    ("given", "reason"),
    [
        (snapshot(), "Accepted"),
        (
            snapshot(parameters=ParametersProblem(ConditionStatus.FALSE, Reason.INVALID_PROVIDER, "other")),
            "InvalidProvider",
        ),
        (snapshot(parameters=UNAVAILABLE), "ReconcileError"),
        (replace(snapshot(), rule_problems=(Problem("spec", "no"),)), "InvalidParameters"),
        (replace(snapshot(), refusal=refused(Reason.DENIED_BY_POLICY, "no")), "DeniedByPolicy"),
        (replace(snapshot(), identity=None), "IdentityNotResolved"),
        (snapshot(of_identity=identity()), "IdentityNotResolved"),
        (snapshot(of_identity=accepted_identity(generation=0)), "IdentityNotResolved"),
        (snapshot(of_identity=accepted_identity("Unknown")), "IdentityNotResolved"),
        (snapshot(of_identity=accepted_identity("False")), "InvalidIdentityRef"),
    ],
)
def test_a_class_is_accepted_or_refused_with_the_first_reason(given: ClassSnapshot, reason: str) -> None:
    assert acceptance(given).reason == reason


def test_a_settled_class_is_not_written_again() -> None:
    first = plan(snapshot())
    assert first.status is not None
    assert [each.reason for each in first.told] == ["Accepted"]
    settled = zone_class(status=first.status.model_dump(mode="json", by_alias=True, exclude_none=True))
    assert plan(snapshot(settled)).status is None
    assert plan(snapshot(settled)).told == ()


def test_only_an_unavailable_conversion_needs_no_event_to_come_back() -> None:
    assert plan(snapshot(parameters=UNAVAILABLE)).requeue_after == timedelta(seconds=30)
    assert plan(snapshot()).requeue_after is None
    assert plan(replace(snapshot(), identity=None)).requeue_after is None


def test_an_accepted_class_stays_so_while_its_edited_identity_is_being_looked_at() -> None:
    """Else each edit of an identity would turn every Zone and RecordSet of the account to Unknown and back."""
    first = plan(snapshot()).status
    assert first is not None
    settled = zone_class(status=first.model_dump(mode="json", by_alias=True, exclude_none=True))
    edited = accepted_identity(generation=0)

    assert plan(snapshot(settled, of_identity=edited)) == ClassPlan(None)
    assert plan(snapshot(of_identity=edited)).told[0].reason == "IdentityNotResolved"
