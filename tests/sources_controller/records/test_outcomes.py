"""What became of a RecordSet, told on the objects that it comes from."""

from typing import Any

import pytest

from libdnsapi.api.dns.recordset import RecordSet
from sources_controller.records.outcomes import outcome_findings, still_stands

OUTCOMES = [
    # condition, its status and reason, told as reason, a warning
    ("Programmed", "True", "Programmed", "RecordSetProgrammed", False),
    ("Programmed", "False", "ProviderInvalidRequest", "ProviderInvalidRequest", True),
    ("Programmed", "False", "ProviderConflict", "ProviderConflict", True),
    ("Programmed", "False", "ProviderChangePending", "ProviderChangePending", False),
    ("Programmed", "False", "ProviderChangeDeferred", "ProviderChangeDeferred", False),
    ("Programmed", "False", "Passive", "Passive", False),
    ("Accepted", "False", "NotAllowedByZone", "NotAllowedByZone", True),
    ("Accepted", "True", "Accepted", None, False),
    ("Accepted", "Unknown", "ZoneNotResolved", None, False),
]


def record_set(*conditions: dict[str, Any], warning: str = "") -> RecordSet:
    warnings = [{"reason": warning, "message": "so"}] if warning else None
    return RecordSet.model_validate(
        {
            "metadata": {"name": "web", "namespace": "apps", "generation": 1},
            "spec": {
                "zoneRef": {"namespace": "dns", "name": "example-com"},
                "provider": {"name": "route53.dns.appthrust.io", "version": "v1alpha1"},
                "type": "A",
                "name": "www",
                "a": {"addresses": ["192.0.2.1"]},
            },
            "status": {"conditions": list(conditions), "warnings": warnings},
        }
    )


@pytest.mark.parametrize(("type_", "status", "reason", "told", "warning"), OUTCOMES)
@pytest.mark.spec("ROUTE-ST-014")
def test_an_outcome_is_told_once_and_as_what_it_is(
    type_: str, status: str, reason: str, told: str | None, warning: bool
) -> None:
    condition = {
        "type": type_,
        "status": status,
        "reason": reason,
        "message": "so",
        "observedGeneration": 1,
        "lastTransitionTime": "2026-01-01T00:00:00Z",
    }
    after = record_set(condition)

    found = outcome_findings(record_set(), after)

    assert [(one.reason, one.warning) for one in found] == ([(told, warning)] if told is not None else [])
    assert outcome_findings(after, after) == []


@pytest.mark.parametrize(
    ("status", "reason", "told"),
    [
        ("True", "Programmed", ["RecordSetProgrammed"]),
        ("False", "ProviderConflict", ["ProviderConflict"]),
        ("False", "ProviderChangePending", []),
    ],
)
def test_what_came_of_an_edit_is_told_though_nothing_was_said_in_between(
    status: str, reason: str, told: list[str]
) -> None:
    """The status that says no more than that the provider is at work is most often never written."""
    first = {
        "type": "Programmed",
        "status": status,
        "reason": reason,
        "message": "so",
        "observedGeneration": 1,
        "lastTransitionTime": "2026-01-01T00:00:00Z",
    }
    found = outcome_findings(record_set(first), record_set({**first, "observedGeneration": 2}))
    assert [one.reason for one in found] == told


STAMP = {"message": "so", "observedGeneration": 1, "lastTransitionTime": "2026-01-01T00:00:00Z"}
LOST = {"type": "Accepted", "status": "False", "reason": "RecordSetConflict", **STAMP}
LIVE = {"type": "Programmed", "status": "True", "reason": "Programmed", **STAMP}


@pytest.mark.parametrize(
    ("condition", "before", "after", "told"),
    [
        (LOST, "", "SameValuesPending", []),
        (LOST, "SameValuesPending", "SameValues", [("SameValues", False)]),
        (LOST, "SameValues", "SameValues", []),
        (LOST, "SameValues", "", [("RecordSetConflict", True)]),
        (LOST, "SameValuesPending", "", [("RecordSetConflict", True)]),
        (LIVE, "", "DanglingTarget", [("DanglingTarget", True)]),
        (LIVE, "DanglingTarget", "", [("RecordSetProgrammed", False)]),
    ],
)
def test_a_warning_that_changes_what_clients_get_is_told(
    condition: dict[str, Any], before: str, after: str, told: list[tuple[str, bool]]
) -> None:
    found = outcome_findings(record_set(condition, warning=before), record_set(condition, warning=after))
    assert [(finding.reason, finding.warning) for finding in found] == told


def test_a_conflict_is_not_told_once_the_values_turn_out_to_be_the_same() -> None:
    (conflict,) = outcome_findings(record_set(), record_set(LOST))
    assert still_stands(conflict, record_set(LOST))
    assert not still_stands(conflict, record_set(LOST, warning="SameValues"))
