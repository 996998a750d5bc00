"""The deletion of a protected Zone, of its ledger and of its RecordSets, judged from the webhook's own caches."""

from dataclasses import replace
from datetime import timedelta

import orjson
import pytest

from libdnsapi.api.meta import NAMESPACES, JsonObject
from libdnsapi.api.names import (
    CONFIRM_DELETIONS_ANNOTATION,
    DELETION_POLICY_ANNOTATION,
    RECORDSET_FINALIZER,
    ZONE_FINALIZER,
)
from libdnsapi.runtime.metrics import Metrics
from libdnsapi.testing.clock import FakeClock
from libdnsapi.testing.kubernetes import FakeKubernetes
from tests.webhook.lookup.clusters import cluster, lookup, warnings
from tests.webhook.objects import NOW, changed, condition, creation, deletion, envelope, record_set, zone, zone_unit
from webhook.dispatch import Dispatcher
from webhook.documents import text_at
from webhook.metrics import Measures
from webhook.routes import BY_PATH
from webhook.validators.deletions import check_zone_delete
from webhook.validators.snapshot import Snapshot
from webhook.validators.zone import validate_spec

PROTECTED = zone(spec__protection={}, metadata__finalizers=[ZONE_FINALIZER])
WAITING = changed(PROTECTED, status={"waitingDeletions": {"count": 1, "nextDueAt": NOW, "newestSince": NOW}})
HOLDING = changed(WAITING, status__heldDeletions={"count": 1, "token": "held", "since": NOW})
KEEPING = changed(PROTECTED, status={"warnings": [{"reason": "RecordsKept", "message": "Kept."}]})
ENDING = changed(WAITING, metadata__deletionTimestamp=NOW)
WITHOUT_ACCOUNT = changed(
    PROTECTED, status={"conditions": [condition("Programmed", "False", "ProviderIdentityNotReady")]}
)
USER = record_set(metadata__finalizers=[RECORDSET_FINALIZER])
LABELLED = changed(USER, spec__type="TXT", metadata__labels={"acme.dns.appthrust.io/challenge": "true"})
PREVIEW = changed(USER, spec__adoption={"preview": True})
REFUSED = record_set(status={"conditions": [condition("Accepted", "False", "RecordSetConflict")]})
STRANGER = record_set(
    metadata__namespace="stranger",
    spec__zoneRef__namespace="app",
    status={"conditions": [condition("Accepted", "False", "NotAllowedByZone")]},
)


async def refusal(server: FakeKubernetes, document: JsonObject, verb: str = "warn") -> str:
    path = f"/{verb}-dns-appthrust-io-v1alpha1-{str(document['kind']).lower()}"
    async with lookup(server) as asked:
        dispatcher = Dispatcher(asked, Measures(Metrics().registry))
        reply = await dispatcher.reply(path, orjson.dumps(envelope(deletion(document))))
    return text_at(orjson.loads(reply.body), "response", "status", "message")


@pytest.mark.parametrize(
    ("deleted", "claim", "told"),
    [
        pytest.param(PROTECTED, USER, "in use by 1 RecordSet: app/www", id="in use"),
        pytest.param(WAITING, USER, "the RecordSets, then run `kubectl dns confirm", id="in use, and records wait"),
        pytest.param(WAITING, STRANGER, "kubectl dns confirm app/example-com", id="records wait"),
        pytest.param(PROTECTED, changed(USER, metadata__deletionTimestamp=NOW), "still wait", id="about to wait"),
        pytest.param(PROTECTED, STRANGER, "", id="a stranger's refused RecordSet"),
        pytest.param(HOLDING, STRANGER, "are held. To delete the records, run", id="held"),
        pytest.param(KEEPING, STRANGER, "has kept", id="kept"),
        pytest.param(changed(KEEPING, spec__protection=None), STRANGER, "", id="kept, and not protected"),
        pytest.param(PROTECTED, PREVIEW, "", id="a preview"),
        pytest.param(ENDING, USER, "", id="deleted already"),
        pytest.param(changed(WAITING, spec__protection=None), USER, "", id="not protected"),
        pytest.param(changed(WAITING, metadata__finalizers=None), USER, "", id="released"),
    ],
)
async def test_a_protected_zone_stays_while_it_has_records(deleted: JsonObject, claim: JsonObject, told: str) -> None:
    found = await refusal(cluster(claim, zones=(deleted,)), deleted)
    assert told in found
    assert bool(found) is bool(told)
    assert ("remove spec.protection" in found) is ("in use" in told or "kept" in told), "that ends no wait"


@pytest.mark.parametrize(
    ("deleted", "claim", "deletion_step"),
    [
        (PROTECTED, USER, "To delete it and all its records, remove spec.protection"),
        (WAITING, USER, "To delete it and all its records, delete the RecordSets"),
        (changed(PROTECTED, spec__follows={"name": "leader"}), USER, "To delete it and all its records, remove spec.f"),
        (WAITING, STRANGER, "to delete them now"),
        (HOLDING, STRANGER, "To delete the records"),
    ],
)
async def test_a_refusal_says_that_its_steps_delete_records_and_how_to_keep_them(
    deleted: JsonObject, claim: JsonObject, deletion_step: str
) -> None:
    found = await refusal(cluster(claim, zones=(deleted,)), deleted)
    assert deletion_step in found
    assert "follow docs/how-to/zones.md#delete-a-zone-and-keep-all-its-records." in found


async def test_who_deletes_a_zone_that_the_provider_has_lost_learns_the_way_back_first() -> None:
    lost = changed(PROTECTED, status={"conditions": [condition("Programmed", "False", "ExternalResourceNotFound")]})
    found = await refusal(cluster(USER, zones=(lost,)), lost)
    assert found.index("To get it back, delete nothing") < found.index("To delete it")


async def test_a_protected_zone_is_deleted_with_its_namespace_and_its_ledger_only_after_it() -> None:
    server, unit = cluster(USER, zones=(WAITING,)), zone_unit(spec__zone__protection={})
    server.seed(NAMESPACES, {"metadata": {"name": "app", "deletionTimestamp": NOW, "finalizers": ["a"]}})
    assert not await refusal(server, WAITING)
    assert "core deletes its ZoneUnit last" in await refusal(server, unit, "validate")
    assert not await refusal(cluster(), unit, "validate")


def after(minutes: int) -> str:
    return f"stays until {FakeClock().now() + timedelta(minutes=minutes):%Y-%m-%dT%H:%M:%SZ}, unless another one"


def failing(reason: str, generation: int = 1) -> JsonObject:
    said = [condition("Programmed", "False", reason)]
    return changed(USER, metadata__generation=generation, status={"conditions": said})


def with_policy(policy: str) -> JsonObject:
    return changed(USER, metadata__annotations={DELETION_POLICY_ANNOTATION: policy})


@pytest.mark.parametrize(
    ("its_zone", "claim", "told"),
    [
        (PROTECTED, USER, after(5)),
        (changed(PROTECTED, spec__protection={"deletionDelay": "1h30m"}), with_policy("Delete"), after(90)),
        (ENDING, USER, "until its owner runs `kubectl dns confirm app/example-com`"),
        (HOLDING, USER, "deletions are held. To undo"),
        (HOLDING, with_policy("Immediate"), "deletions are held. To undo"),
        (HOLDING, changed(with_policy("Immediate"), spec__setIdentifier="blue"), "can go sooner"),
        (HOLDING, with_policy("Retain"), ""),
        (changed(HOLDING, metadata__annotations={CONFIRM_DELETIONS_ANNOTATION: "held"}), USER, after(5)),
        (PROTECTED, with_policy("immediate"), f"metadata.annotations[{DELETION_POLICY_ANNOTATION}]"),
        (zone(), with_policy(""), "will wait until it is corrected"),
        (changed(PROTECTED, spec__protection={"deletionDelay": "0s"}), USER, ""),
        (zone(), USER, ""),
        (changed(WAITING, spec__protection=None), USER, ""),
        (changed(WAITING, spec__protection=None), failing("ProviderConflict"), "old record goes in 10 seconds"),
        (changed(WAITING, spec__protection=None), REFUSED, "old record goes in 10 seconds"),
        (zone(), REFUSED, ""),
        (changed(WAITING, spec__protection=None), failing("Passive"), ""),
        (PROTECTED, failing("Passive"), ""),
        (PROTECTED, with_policy("Immediate"), ""),
        (PROTECTED, with_policy("Retain"), ""),
        (PROTECTED, changed(USER, spec__type="TXT", spec__name="_acme-challenge.www"), ""),
        (PROTECTED, changed(LABELLED, spec__txt={"values": ["t" * 43]}), ""),
        (PROTECTED, changed(LABELLED, spec__txt={"values": ["v=spf1 -all"]}), after(5)),
        (PROTECTED, failing("ProviderConflict"), ""),
        (PROTECTED, failing("ExternalResourceMismatch"), ""),
        (PROTECTED, failing("ProviderInvalidRequest"), ""),
        (PROTECTED, failing("ProviderInvalidRequest", generation=2), after(5)),
        (PROTECTED, failing("ProviderUnavailable"), after(5)),
        (PROTECTED, PREVIEW, ""),
        (PROTECTED, STRANGER, ""),
    ],
)
async def test_who_deletes_a_record_set_learns_how_long_it_stays(
    its_zone: JsonObject, claim: JsonObject, told: str
) -> None:
    found = await warnings(cluster(zones=(its_zone,)), deletion(claim))
    assert len(found) == bool(told)
    assert told in "".join(found)


@pytest.mark.parametrize(("its_zone", "passes"), [(HOLDING, True), (ENDING, False), (PROTECTED, False)])
async def test_a_disposable_namespace_learns_that_a_hold_may_not_apply(its_zone: JsonObject, *, passes: bool) -> None:
    quota = {"name": "previews", "namespaces": {"selector": {"matchLabels": {"dns": "yes"}}}, "disposable": True}
    claim = changed(USER, metadata__namespace="team-a", spec__zoneRef__namespace="app")
    (found,) = await warnings(cluster(zones=(changed(its_zone, spec__quotas=[quota]),)), deletion(claim))
    assert ("disposable" in found) is passes


async def test_a_record_set_that_may_be_coming_back_is_not_told_that_it_is_refused() -> None:
    assert not await warnings(cluster(zones=(ENDING,)), creation(record_set()))
    holds_kept = changed(ENDING, status={"heldDeletions": HOLDING["status"]["heldDeletions"]})
    assert not await warnings(cluster(zones=(holds_kept,)), creation(record_set()))
    assert await warnings(cluster(zones=(changed(ENDING, status=None),)), creation(record_set()))


@pytest.mark.parametrize("old", [PROTECTED, zone()])
@pytest.mark.parametrize("new", [PROTECTED, zone()])
def test_who_removes_the_protection_is_warned(old: JsonObject, new: JsonObject) -> None:
    found = validate_spec(replace(creation(new), old=old), Snapshot()).warnings
    assert ("removes spec.protection" in "".join(found)) is (old is PROTECTED and new is not PROTECTED)


def test_who_deletes_an_unprotected_zone_hears_of_the_records_that_wait() -> None:
    deleted = changed(WAITING, spec__protection=None)
    assert "blocked replacement are deleted" in "".join(check_zone_delete(deletion(deleted), Snapshot()).warnings)


async def test_a_replacement_hears_of_another_teams_record_before_its_own() -> None:
    theirs = changed(USER, metadata__namespace="other", spec__zoneRef__namespace="app", spec__type="TXT")
    new = record_set(metadata__name="new", spec__type="CNAME", spec__a=None, spec__cname={"target": "lb.example.net"})
    assert "RecordSet other/www" in "".join(await warnings(cluster(USER, theirs, zones=(zone(),)), creation(new)))


@pytest.mark.parametrize(
    ("stored", "is_refused"),
    [
        pytest.param(PROTECTED, True, id="protected"),
        pytest.param(changed(PROTECTED, spec__protection=None), False, id="not protected"),
        pytest.param(changed(PROTECTED, metadata__finalizers=None), False, id="released"),
        pytest.param(ENDING, False, id="being deleted"),
        pytest.param(WITHOUT_ACCOUNT, False, id="its account never worked"),
        pytest.param(changed(WITHOUT_ACCOUNT, status__nameServers=["ns.example.net"]), True, id="it has worked"),
        pytest.param(
            changed(WITHOUT_ACCOUNT, status__provider={"data": {"id": "1"}}), True, id="it has worked, without servers"
        ),
        pytest.param(changed(PROTECTED, metadata__namespace="other"), False, id="in another namespace"),
    ],
)
async def test_a_namespace_stays_while_it_has_a_protected_zone(stored: JsonObject, is_refused: bool) -> None:
    namespace: JsonObject = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "app"}}
    entry = BY_PATH["/warn-core-v1-namespace"]
    review = deletion(namespace)
    async with lookup(cluster(zones=(stored,))) as asked:
        found = entry.delete(review, await asked.gather(entry, review))

    assert ("Namespace app stays, because it has the protected Zone example-com." in str(found)) is is_refused
