"""The check that `make live` adds with a KMS key, against the emulator."""

import pytest

from e2e.emulators.route53.faults import Fault
from e2e.live.checks import Outcome, result_of
from e2e.live.dnssec import signing_check
from e2e.live.fence import Fence, new_label
from libdnsapi.engine.dnssec import Switch
from route53_controller.service import Route53Service
from tests.route53_controller.aws.adapter import Adapter
from tests.route53_controller.aws.zones import KMS, SigningZone


@pytest.mark.slow
@pytest.mark.parametrize("denied", ["", "CreateHostedZone", "GetDNSSEC", "EnableHostedZoneDNSSEC"])
async def test_the_named_zone_stays_signed_and_the_new_one_goes(adapter: Adapter, denied: str) -> None:
    remote, service = adapter.remote, Route53Service(adapter.client())
    remote.settings(insyncDelaySeconds=0)
    named = (await service.create_zone("example.com", "token")).zone
    await SigningZone(service, named.id).switch(signed=True)
    remote.arm(Fault(action=denied, kind="deny", count=99))
    start = remote.journal()[-1].sequence

    result = await result_of(signing_check(KMS), Fence(service, named, new_label(), "n1"))

    assert (result.outcome, denied in result.detail) == (Outcome.FAILED if denied else Outcome.PASSED, True)
    assert {one.action for one in remote.journal(start) if one.hosted_zone_id == named.id} <= {
        "GetDNSSEC",
        "ChangeResourceRecordSets",
    }
    assert [zone["id"] for zone in remote.zones()] == [named.id]
    remote.disarm()
    assert (await service.signing(named.id)).switch is Switch.ON
