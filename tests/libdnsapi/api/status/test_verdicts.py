"""The verdicts on RecordSets and names, by value tables."""

import subprocess

import pytest

from libdnsapi.api.reasons import Reason, WarningReason
from libdnsapi.api.status.reason_table import REASONS, WARNINGS, Verdict
from libdnsapi.api.status.verdicts import NameFacts, OwnRecord, judge_name, judge_record_set
from tools.generated import ROOT

WORKS, NOT_NEEDED, ON_ITS_WAY, CANNOT_TELL, NEEDS_SOMEBODY = Verdict
PROBE = {"annotations": {"sources.dns.appthrust.io/private-name": "AdoptOnly"}}
EDITED = {"generation": 2}
DELETED = {"deletionTimestamp": "2026-01-01T00:00:00Z"}


def record_set(programmed: str, *warnings: str, metadata: dict | None = None, **status: object) -> dict:
    """`programmed` is the status and reason of that condition."""
    value, _, reason = programmed.partition("/")
    conditions = [
        {"type": "Accepted", "status": "True", "reason": "Accepted", "observedGeneration": 1},
        {"type": "Programmed", "status": value, "reason": reason, "observedGeneration": 1},
    ]
    listed = [{"reason": warning, "message": "Why."} for warning in warnings]
    status = {"conditions": conditions, "warnings": listed, **status}
    return {"metadata": {"generation": 1, **(metadata or {})}, "spec": {}, "status": status}


def waiting(cause: str, *, needs_person: bool) -> dict:
    return record_set("False/ProviderChangeDeferred", waitsFor={"cause": cause, "needsPerson": needs_person})


RECORD_SETS = {
    "live": (record_set("True/Programmed"), WORKS, False),
    "live with a remark": (record_set("True/Programmed", "TTLAdjusted"), WORKS, False),
    "live before an edit": (record_set("True/Programmed", metadata=EDITED), ON_ITS_WAY, True),
    "live and deleted": (record_set("True/Programmed", metadata=DELETED), ON_ITS_WAY, True),
    "without a status": ({"metadata": {"generation": 1}, "spec": {}}, ON_ITS_WAY, True),
    "a missing target": (record_set("True/Programmed", "DanglingTarget"), NEEDS_SOMEBODY, True),
    "outdated": (record_set("True/Programmed", "Outdated"), NEEDS_SOMEBODY, False),
    "an unknown warning": (record_set("True/Programmed", "OfALaterRelease"), CANNOT_TELL, False),
    "an unknown reason": (record_set("False/OfALaterRelease"), NEEDS_SOMEBODY, False),
    "an unknown reason, undecided": (record_set("Unknown/OfALaterRelease"), NEEDS_SOMEBODY, True),
    "an outage": (record_set("False/ProviderUnavailable"), NEEDS_SOMEBODY, True),
    "queued": (waiting("Queue", needs_person=False), ON_ITS_WAY, True),
    "paused": (waiting("Resume", needs_person=True), NEEDS_SOMEBODY, True),
    "a conflict": (record_set("False/ProviderConflict"), NEEDS_SOMEBODY, False),
    "the same values": (record_set("False/ProviderConflict", "SameValues"), WORKS, False),
    "the same values before an edit": (
        record_set("False/ProviderConflict", "SameValues", metadata=EDITED),
        ON_ITS_WAY,
        True,
    ),
    "the same values before an outage": (record_set("False/ProviderUnavailable", "SameValues"), NEEDS_SOMEBODY, True),
    "the same missing target": (
        record_set("False/ProviderConflict", "SameValues", "DanglingTarget"),
        NEEDS_SOMEBODY,
        True,
    ),
    "the same values soon": (record_set("False/ProviderConflict", "SameValuesPending"), ON_ITS_WAY, True),
    "a preview": (record_set("False/WouldCreate"), NOT_NEEDED, False),
    "an empty probe": (record_set("False/ExternalResourceNotMarked", metadata=PROBE), NOT_NEEDED, False),
    "a probe that has adopted": (record_set("True/Programmed", metadata=PROBE), WORKS, False),
}


@pytest.mark.parametrize(("document", "verdict", "may_pass"), RECORD_SETS.values(), ids=RECORD_SETS)
def test_the_verdict_on_a_record_set(document: dict, verdict: Verdict, may_pass: bool) -> None:
    judgement = judge_record_set(document)
    assert (judgement.verdict, judgement.may_pass) == (verdict, may_pass)


def own(targets: str, verdict: Verdict = WORKS) -> OwnRecord:
    return OwnRecord(frozenset(targets), verdict)


A, AB = frozenset("a"), frozenset("ab")
NAMES = {
    "all targets": (NameFacts(AB, [own("a"), own("b")], allowed=AB), WORKS),
    "some targets": (NameFacts(AB, [own("a")], allowed=AB), NEEDS_SOMEBODY),
    "another object's target too": (NameFacts(A, [own("ab")], allowed=AB), WORKS),
    "a target that nobody asks for": (NameFacts(A, [own("a"), own("b")], allowed=A), NEEDS_SOMEBODY),
    "an earlier TTL": (NameFacts(A, [own("a")], has_settings=False), NEEDS_SOMEBODY),
    "an unread Gateway": (NameFacts(None, [own("a")]), WORKS),
    "one RecordSet on its way": (NameFacts(AB, [own("a"), own("b", ON_ITS_WAY)]), ON_ITS_WAY),
    "a preview beside a record": (NameFacts(A, [own("a"), own("a", NOT_NEEDED)]), WORKS),
    "only a preview": (NameFacts(A, [own("a", NOT_NEEDED)]), NOT_NEEDED),
    "others do not excuse its own record": (NameFacts(A, [own("b")], others=A), NEEDS_SOMEBODY),
    "others give all targets": (NameFacts(A, others=AB), WORKS),
    "others give some": (NameFacts(AB, others=A), NEEDS_SOMEBODY),
    "others that cannot be seen": (NameFacts(A), CANNOT_TELL),
    "others, and an unread Gateway": (NameFacts(None, others=A), CANNOT_TELL),
    "any answer is asked for, and there is none": (NameFacts(frozenset(), others=frozenset()), NEEDS_SOMEBODY),
}


@pytest.mark.parametrize(("facts", "verdict"), NAMES.values(), ids=NAMES)
def test_the_verdict_on_a_name(facts: NameFacts, verdict: Verdict) -> None:
    assert judge_name(facts) is verdict


def test_each_reason_and_each_warning_has_a_row() -> None:
    assert set(Reason) - REASONS.keys() == {"Accepted", "Programmed", "Ready"}, "these are only ever True"
    assert set(WarningReason) == WARNINGS.keys()
    assert WORKS not in {row.verdict for row in REASONS.values()}


@pytest.mark.needs("git")
def test_no_other_module_makes_the_verdict_that_something_works() -> None:
    """Others may only compare a verdict with it, or name it in a set or a table of texts."""
    command = ["git", "grep", "-n", "Verdict.WORKS", "--", "*.py", ":!tests", ":!libdnsapi/api/status/verdicts.py"]
    lines = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=True).stdout.splitlines()  # noqa: S603
    comparisons = ("is Verdict.WORKS", "is not Verdict.WORKS", "{Verdict.WORKS", "Verdict.WORKS in", "Verdict.WORKS:")
    assert [line for line in lines if not any(text in line for text in comparisons)] == []
