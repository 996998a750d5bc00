"""The provider's accounts: the one with the zone, and another one."""

from libdnsapi.api.dns.identity import Identity
from libdnsapi.engine.adapter import ProviderZone, Service
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.identity.adapter import IdentityAdapter
from libdnsapi.testing.interceptor import Interceptor

OTHER_ACCOUNT = "other"


class OtherAccount(Service):
    """It has no zones, and its credentials cannot get one."""

    async def account(self) -> str:
        return OTHER_ACCOUNT

    async def zone(self, _zone_id: str, **_: object) -> ProviderZone:
        raise ServiceError(Failure.NO_SUCH_ZONE, "no such zone")

    async def zones_of(self, _domain: str) -> tuple[ProviderZone, ...]:
        raise ServiceError(Failure.ACCESS_DENIED, "denied")

    async def _in_no_zone(self, zone_id: str, *_: object, **__: object) -> None:
        await self.zone(zone_id)

    page = look_up = submit = is_over = version = tags = change_tags = delete_zone = _in_no_zone


class Accounts(Interceptor, IdentityAdapter[Identity]):
    """Gives each identity the service of its account."""

    def service(self, identity: Identity, **_: object) -> Service:
        return OtherAccount() if identity.account == OTHER_ACCOUNT else self
