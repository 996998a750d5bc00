"""Hosted zones as the engine calls them: one for DNSSEC, and one for groups."""

from dataclasses import dataclass

import pytest

from libdnsapi.engine.adapter import NameChange, Priority, RecordSet
from libdnsapi.engine.dnssec import Signing, Switch
from libdnsapi.engine.errors import Failure, ServiceError
from route53_controller.aws.api import DnssecAction, DnssecChange, Route53
from route53_controller.service import Route53Service
from tests.route53_controller.aws.adapter import ACCOUNT

KMS = f"arn:aws:kms:us-east-1:{ACCOUNT}:key/one"
STEPS = [action.value for action in DnssecAction if action is not DnssecAction.ACTIVATE]
WWW = "www.example.com"


@dataclass
class SigningZone:
    service: Route53Service
    id: str

    async def switch(self, *, signed: bool, key: str = KMS) -> Signing:
        """Call as the engine does, also after a lost answer."""
        for _ in STEPS:
            if (seen := await self.service.signing(self.id)).switch is (Switch.ON if signed else Switch.OFF):
                return seen
            try:
                await self.service.is_over(self.id, await self.service.set_signing(self.id, key, signed=signed))
            except ServiceError as error:
                if error.failure is not Failure.UNKNOWN_OUTCOME:
                    raise
        pytest.fail("the switch does not end")

    async def on_and_off(self) -> None:
        await self.switch(signed=True)
        await self.switch(signed=False)

    async def by_hand(self, action: DnssecAction, name: str, kms: str = "") -> None:
        await self.service.aws.change_dnssec(self.id, DnssecChange(action, name, kms))

    async def keys(self) -> dict[str, str]:
        return {key.name: key.status for key in (await self.service.aws.get_dnssec(self.id)).keys}


class GroupZone:
    """A new hosted zone, as the engine calls it."""

    def __init__(self, route53: Route53, zone_id: str) -> None:
        self.service, self.id = Route53Service(route53), zone_id  # type: ignore[arg-type]

    async def send(self, *after: RecordSet, before: tuple[RecordSet, ...] = ()) -> None:
        await self.service.submit(self.id, [NameChange((*after, *before)[0].key.name, before, after)])

    async def read(self) -> tuple[RecordSet, ...]:
        return (await self.service.look_up(self.id, [WWW], 1000, lambda: True, Priority.USER))[WWW]
