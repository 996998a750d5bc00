"""Signing at Route 53, through the SDK and against the emulator."""

import pytest

from e2e.emulators.route53.faults import Fault
from e2e.emulators.route53.remote import Remote
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import SHARED_TAG
from libdnsapi.engine.adapter import InvalidPayloadError, RecordKey, RecordSet
from libdnsapi.engine.dnssec import Signing, Switch
from libdnsapi.engine.errors import ServiceError
from libdnsapi.engine.failures import Recovery, consequence_of, failure_message
from libdnsapi.engine.zone.apply.dnssec import SigningCalls
from libdnsapi.engine.zone.model.dnssec import SigningCall
from libdnsapi.engine.zone.settings import ZoneUnitSettings
from libdnsapi.runtime.clock import SystemClock
from route53_controller.aws.api import Dnssec, DnssecAction, SigningKey
from route53_controller.dialect import ROUTE53
from route53_controller.dnssec import signing_of, step_off, step_on
from route53_controller.service import Route53Service
from tests.harness.dnssec_answers import ask, validated
from tests.route53_controller.aws.adapter import ACCOUNT, Adapter, create, failure
from tests.route53_controller.aws.zones import KMS, STEPS, SigningZone

DOMAIN = "a.example.com"
DS = f"1 13 2 {'ab' * 32}"


@pytest.fixture
async def zone(adapter: Adapter) -> SigningZone:
    adapter.remote.settings(apexTtl=2)
    service = Route53Service(adapter.client())
    return SigningZone(service, (await service.create_zone(DOMAIN, "token")).zone.id)


async def test_every_kind_of_answer_validates_with_the_reported_ds(zone: SigningZone, remote: Remote) -> None:
    records = [
        ("*.w", "A", "192.0.2.1"),
        ("in", "CNAME", f"none.{DOMAIN}."),
        ("out", "CNAME", "example.net."),
        ("plain", "NS", "ns.example.net."),
        ("safe", "NS", "ns.example.net."),
        ("safe", "DS", DS),
    ]
    batch = create(*(RecordSet(RecordKey(f"{name}.{DOMAIN}", type_), 5, (value,)) for name, type_, value in records))
    await zone.service.aws.change_record_sets(zone.id, batch)
    ds = (await zone.switch(signed=True)).ds
    expected = {
        ("x.w", "A"): {"A": "192.0.2.1"},
        ("x.w", "TXT"): {"NSEC": rf"\000.x.w.{DOMAIN}. A RRSIG NSEC"},
        ("none", "A"): {"NSEC": rf"\000.none.{DOMAIN}. RRSIG NSEC"},
        ("in", "A"): {"CNAME": f"none.{DOMAIN}.", "NSEC": rf"\000.none.{DOMAIN}. RRSIG NSEC"},
        ("out", "A"): {"CNAME": "example.net."},
        ("x.plain", "A"): {"NSEC": rf"plain\000.{DOMAIN}. NS RRSIG NSEC"},
        ("plain", "DS"): {"NSEC": rf"plain\000.{DOMAIN}. NS RRSIG NSEC"},
        ("x.safe", "A"): {"DS": DS},
    }
    for (name, type_), values in expected.items():
        found = await validated(remote.dns_port, DOMAIN, ds, f"{name}.{DOMAIN}", type_)
        found.pop("SOA", None)
        assert found == values
    assert {(await ask(remote.dns_port, DOMAIN, type_)).answer[0].ttl for type_ in ("NS", "SOA", "DNSKEY")} == {2}
    await zone.switch(signed=False)
    assert not (await ask(remote.dns_port, DOMAIN, "DNSKEY")).answer


@pytest.mark.slow
@pytest.mark.parametrize("lost", STEPS)
async def test_no_step_is_made_twice_after_a_lost_answer(zone: SigningZone, remote: Remote, lost: str) -> None:
    remote.arm(Fault(action=lost, kind="truncated-body"))
    await zone.on_and_off()
    assert [call.action for call in remote.journal() if call.action in STEPS] == STEPS
    assert await zone.keys() == {}


async def test_the_key_of_another_tool_is_used_and_kept(zone: SigningZone) -> None:
    await zone.by_hand(DnssecAction.CREATE, "terraform", f"{KMS}-other")
    assert len((await zone.switch(signed=True, key="")).ds) == 1
    assert await zone.switch(signed=False) == Signing(Switch.OFF)
    assert await zone.keys() == {"terraform": "ACTIVE"}
    assert "key signing keys" in (await failure(zone.service.delete_zone(zone.id))).message


async def test_of_two_inactive_keys_that_of_the_class_is_activated(zone: SigningZone) -> None:
    for name, kms in (("old", f"{KMS}-old"), ("new", KMS)):
        await zone.by_hand(DnssecAction.CREATE, name, kms)
        await zone.by_hand(DnssecAction.DEACTIVATE, name)
    assert len((await zone.switch(signed=True)).ds) == 1
    assert await zone.keys() == {"old": "INACTIVE", "new": "ACTIVE"}


@pytest.mark.parametrize(("key", "advice"), [("", "dnssec.kmsKeyARN"), (KMS.replace("east", "west"), "in us-east-1")])
async def test_a_missing_or_wrong_kms_key_gets_advice_without_its_arn(zone: SigningZone, key: str, advice: str) -> None:
    message = failure_message(await failure(zone.switch(signed=True, key=key)))
    assert advice in message
    assert ACCOUNT not in message


async def test_a_disabled_kms_key_is_a_failure_that_keeps_the_ds_and_allows_leaving(
    zone: SigningZone, remote: Remote
) -> None:
    before = await zone.switch(signed=True)
    remote.settings(disabledKmsKeys=[KMS])
    seen = await zone.service.signing(zone.id)
    assert (seen.keys, seen.ds) == (before.keys, before.ds)
    assert "ACTION_NEEDED" in seen.failure
    assert ACCOUNT not in repr(seen)
    assert await zone.switch(signed=False) == Signing(Switch.OFF)


async def test_a_ds_that_route_53_still_sees_is_waited_for(zone: SigningZone, remote: Remote) -> None:
    ds, parent = (await zone.switch(signed=True)).ds, (await zone.service.create_zone("example.com", "parent")).zone
    delegation = RecordSet(RecordKey(DOMAIN, "NS"), 5, ("ns.example.net.",)), RecordSet(RecordKey(DOMAIN, "DS"), 5, ds)
    await zone.service.aws.change_record_sets(parent.id, create(*delegation))
    assert (await ask(remote.dns_port, DOMAIN, "DS")).answer
    error = await failure(zone.switch(signed=False))
    assert (consequence_of(error).mends, error.parent_has_ds) == (Recovery.SOON, True)
    assert remote.calls()["DisableHostedZoneDNSSEC"] == 1


@pytest.mark.slow
@pytest.mark.parametrize("denied", ["GetDNSSEC", *STEPS])
async def test_a_denied_call_names_the_right_and_disturbs_nothing(
    zone: SigningZone, adapter: Adapter, denied: str
) -> None:
    adapter.remote.arm(Fault(action=denied, kind="deny"))
    assert "GetCallerIdentity" in adapter.remote.reset_counters()
    assert zone.service.reserve(zone.id, 1)
    assert f"route53:{denied}; grant it" in failure_message(await failure(zone.on_and_off()))
    await zone.service.page(zone.id)
    assert "GetCallerIdentity" not in adapter.remote.calls()
    samples = [one for family in adapter.metrics.calls.total.collect() for one in family.samples]
    assert "AccessDenied" not in {one.labels["outcome"] for one in samples}
    assert adapter.budgets.redeem(zone.id, 1)


@pytest.mark.parametrize(("status", "key"), [("DELETING", "ACTIVE"), ("NOT_SIGNING", "DELETING")])
def test_no_step_is_made_while_route_53_deletes(status: str, key: str) -> None:
    found = Dnssec(status, (SigningKey("dnsapi", key, "key", DS, KMS),))
    assert (signing_of(found), step_on(found, KMS), step_off(found)) == (Signing(Switch.HALFWAY), None, None)


def test_an_unclear_status_never_counts_as_unsigned() -> None:
    assert "INTERNAL_FAILURE" in signing_of(Dnssec("INTERNAL_FAILURE")).failure
    for status in ("SIGNING", "NEW"):
        with pytest.raises(ServiceError, match="does not know"):
            signing_of(Dnssec(status))


def test_the_class_names_the_key_and_a_wrong_one_is_not_repeated() -> None:
    assert ROUTE53.policy({"dnssec": {"kmsKeyARN": KMS}}).signing_key == KMS
    with pytest.raises(InvalidPayloadError, match="kmsKeyARN") as caught:
        ROUTE53.policy({"dnssec": {"kmsKeyARN": f"{KMS} "}})
    assert ACCOUNT not in str(caught.value)


async def test_a_zone_that_has_become_shared_since_the_plan_stays_signed(zone: SigningZone) -> None:
    before, key = await zone.switch(signed=True), ObjectKey("dns", "zone")
    calls = SigningCalls(lambda _: None, lambda _: None, SystemClock(), ZoneUnitSettings("controller", "provider"))
    stop = SigningCall(zone.id, wanted=False, occasion=(), circumstances=(), switches=True, has_tags=True)
    calls.request(key, stop, zone.service, None)

    await zone.service.change_tags(zone.id, {SHARED_TAG: "true"}, ())
    await calls.reconcile(key)

    assert calls.sights[key].signing == before
    assert "share" in calls.sights[key].switch_error.message
