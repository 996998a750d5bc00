"""`explain` and `records --problems` follow the cause of a wait."""

import json

import pytest

from kubectl_dns.shared.diagnosis.waits import WAIT_ADVICE
from libdnsapi.api.status.waits import WAITS, WaitCause
from tests.apiserver.manifests import changed
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.explain.records import waiting
from tests.kubectl_dns.memory_cluster import PUBLIC, MemoryCluster, claim
from tests.kubectl_dns.objects.claims import DELETED, HOLDING, JUST_AFTER, PAUSED, failing

GOING = changed(DELETED, metadata__generation=1)
OWNER, RESUME = "owner of the Zone", "kubectl dns resume dns/public"


@pytest.mark.parametrize(
    ("objects", "who", "advice"),
    [
        ([PAUSED, waiting(claim("www"), "Resume")], OWNER, RESUME),
        ([waiting(GOING, "Resume")], OWNER, RESUME),
        ([waiting(claim("www"), "Room")], OWNER, "quota raised"),
        ([PAUSED, DELETED], OWNER, RESUME),
        ([HOLDING, DELETED], OWNER, "kubectl dns keep dns/public"),
        ([HOLDING, waiting(GOING, "Successor")], "author", "all its successors"),
        ([PAUSED, waiting(GOING, "DeletionPolicy", "NotAllowedByZone")], "author", "allow-retain"),
        ([PUBLIC, waiting(claim("www"), "Queue")], "nobody", "Wait"),
        ([PUBLIC, changed(GOING, status=failing("ProviderIdentityNotReady")["status"])], "owner of the class", "Ready"),
    ],
)
def test_the_advice_follows_the_cause(objects: list, who: str, advice: str, monkeypatch: pytest.MonkeyPatch) -> None:
    MemoryCluster(monkeypatch, *objects)
    ended = called("explain", "www.example.com", "-n=a", "--no-dns", "-o=json")
    (action,) = json.loads(ended.out)["actions"]

    assert (ended.status, action["who"]) == (1, who)
    assert advice in action["text"]


@pytest.mark.parametrize("cause", ["Controller", "Deletion", "Queue"])
def test_a_deletion_in_progress_needs_no_advice(cause: str, monkeypatch: pytest.MonkeyPatch) -> None:
    MemoryCluster(monkeypatch, PUBLIC, waiting(GOING, cause), now=lambda: JUST_AFTER)

    assert json.loads(called("explain", "www.example.com", "-n=a", "--no-dns", "-o=json").out)["actions"] == []


def test_each_wait_for_a_person_has_advice_unless_it_is_a_conflict() -> None:
    assert {cause for cause, text in WAITS.items() if text.needs_person} == {*WAIT_ADVICE, WaitCause.SHARED_ZONE}


@pytest.mark.parametrize(
    ("cause", "refusal", "row"),
    [
        ("Resume", "", ["Held", "ProviderChangeDeferred"]),
        ("DeletionPolicy", "DeniedByPolicy", ["Leaving", "DeniedByPolicy"]),
        ("DeletionPolicy", "NotAllowedByZone", ["Leaving", "NotAllowedByZone"]),
    ],
)
def test_the_causes_of_problems_are_counted_outside_the_table(
    cause: str, refusal: str, row: list[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    MemoryCluster(monkeypatch, PAUSED, waiting(GOING, cause, refusal))
    ended = called("records", "-A", "--problems")

    assert ended.out.split()[-2:] == row
    assert f"Waiting for: {cause} (1)." in ended.err
