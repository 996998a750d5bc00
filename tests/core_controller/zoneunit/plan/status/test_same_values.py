"""What a RecordSet that has lost its name learns about the owner's record."""

from dataclasses import replace

import pytest

from core_controller.zoneunit.facts.placed_items import PlacedItem
from core_controller.zoneunit.plan.ownership.decisions import ClaimDecision
from core_controller.zoneunit.plan.ownership.items import desired_item
from core_controller.zoneunit.plan.status.same_values import find_shared_record, shared_record_advice
from core_controller.zoneunit.snapshot import ClaimFacts, NameGroup, UnitSnapshot
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zoneunit import RecordSetItemStatus
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.api.source_metadata.names import HOSTNAME_ANNOTATION
from libdnsapi.api.verdicts import refused
from libdnsapi.contract.conversion import Converted
from libdnsapi.ledger.edits import LedgerRef
from tests.core_controller.zoneunit.objects import ZONE, condition, record_set, renamed
from tests.core_controller.zoneunit.reading import message
from tests.core_controller.zoneunit.world import World

LIVE = {"observedGeneration": 1, "conditions": [condition("Programmed", "True", "Programmed")]}
PENDING = LIVE | {"conditions": [condition("Programmed", "False", "ProviderChangePending")]}
REFUSED = LIVE | {"conditions": [condition("Programmed", "False", "ProviderConflict")]}
BEFORE_AN_EDIT = {"observedGeneration": 0, "conditions": [condition("Programmed", "True", "Programmed", 0)]}
DANGLING = LIVE | {"warnings": [{"reason": reason, "message": "so"} for reason in ("DanglingTarget", "TTLAdjusted")]}


def list_warnings(
    snapshot: UnitSnapshot, entry: JsonObject, namespace: str = "blog", options: JsonObject | None = None
) -> list[str]:
    """The namespace `shop` owns the name, and `entry` is the provider's result."""
    payload = Converted({"options": options} if options else {})
    owner = ClaimFacts(RecordSet.model_validate(record_set("www", "shop")[1]), {}, payload)
    second = ClaimFacts(RecordSet.model_validate(record_set("www", namespace)[1]), {}, payload)
    status = RecordSetItemStatus.model_validate({"recordSetNamespace": "shop", "recordSetName": "www"} | entry)
    group = NameGroup("www", (owner, second), (PlacedItem(LedgerRef(ZONE), desired_item(owner), status),), {})
    shared = find_shared_record(snapshot, group, ClaimDecision(second, None, owner=owner.claim.key))
    return [advice.reason for advice in shared_record_advice(group, shared)] if shared else []


@pytest.mark.parametrize(
    ("entry", "warnings"),
    [
        (LIVE, ["SameValues"]),
        (PENDING, ["SameValuesPending"]),
        (BEFORE_AN_EDIT, ["SameValuesPending"]),
        (REFUSED, []),
        (DANGLING, ["SameValues", "DanglingTarget"]),
    ],
)
def test_the_same_values_count_only_as_far_as_the_owners_record_answers(
    base: UnitSnapshot, entry: JsonObject, warnings: list[str]
) -> None:
    assert list_warnings(base, entry) == warnings


@pytest.mark.parametrize(("namespace", "warnings"), [("blog", []), (ZONE.namespace, ["SameValues"])])
def test_a_team_cannot_test_guesses_about_values_that_dns_hides(
    base: UnitSnapshot, namespace: str, warnings: list[str]
) -> None:
    assert base.zone is not None
    status = base.zone.status.model_copy(update={"visibility": "Private"})
    private = replace(base, zone=base.zone.model_copy(update={"status": status}))
    assert list_warnings(private, LIVE, namespace) == warnings
    assert list_warnings(base, LIVE, namespace, {"proxied": True}) == warnings


@pytest.mark.parametrize(("text", "asks"), [("token", False), ("another", True)])
async def test_a_team_is_sent_to_the_owner_only_for_values_that_are_missing(
    served: World, text: str, *, asks: bool
) -> None:
    served.put(record_set("www", type="TXT", a=None, txt={"values": ["token"]}))
    await served.settle()
    served.put(renamed(record_set("www", type="TXT", a=None, txt={"values": [text]}), "second"))
    await served.settle()
    assert ("ask the owner" in message(served, ObjectKey("platform", "second"))) is asks


@pytest.mark.parametrize(("domain", "is_told"), [(None, True), ("guessed.example", False)])
def test_a_refused_record_set_is_told_only_if_it_knows_the_domain(
    base: UnitSnapshot, domain: str | None, *, is_told: bool
) -> None:
    assert base.zone is not None
    stored = record_set("www", "blog")[1]
    stored["metadata"]["annotations"] = {HOSTNAME_ANNOTATION: f"www.{domain or base.zone.spec.domain_name}"}
    owner = ClaimFacts(RecordSet.model_validate(record_set("www", "shop")[1]), {}, Converted({}))
    second = ClaimFacts(RecordSet.model_validate(stored), {}, Converted({}))
    status = RecordSetItemStatus.model_validate({"recordSetNamespace": "shop", "recordSetName": "www"} | LIVE)
    group = NameGroup("www", (owner, second), (PlacedItem(LedgerRef(ZONE), desired_item(owner), status),), {})

    shared = find_shared_record(base, group, ClaimDecision(second, refused(Reason.NOT_ALLOWED_BY_ZONE, "No rule.")))

    assert (shared is not None) is is_told
