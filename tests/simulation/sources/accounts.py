"""Each provider as a platform installs it: its real controller, and what the manifests say about its account."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property, partial
from typing import Any

from azure_controller.main import CONTROLLER as AZURE
from azure_controller.settings import AzureSettings
from bridge_controller.main import CONTROLLER as BRIDGE
from bridge_controller.settings import BridgeSettings
from cloudflare_controller.main import CONTROLLER as CLOUDFLARE
from cloudflare_controller.settings import CloudflareSettings
from google_controller.main import CONTROLLER as GOOGLE
from google_controller.settings import GoogleSettings
from libdnsapi.api.dns.identity import Identity
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.providers.route53.identity import Route53Identity
from libdnsapi.engine.adapter import ProviderZone, Service
from libdnsapi.engine.assembly import assemble
from libdnsapi.engine.controller import ProviderController
from libdnsapi.engine.identity.adapter import CheckedCredentials, IdentityAdapter
from libdnsapi.engine.settings import EngineSettings
from libdnsapi.provider import ready
from libdnsapi.runtime.manager import Manager
from rfc2136_controller.main import CONTROLLER as RFC2136
from rfc2136_controller.settings import Rfc2136Settings
from route53_controller.aws.api import HostedZone
from route53_controller.identity.check import checked
from route53_controller.main import CONTROLLER as ROUTE53
from route53_controller.settings import Route53Settings
from tests.azure_controller.builders import GROUP, SUBSCRIPTION
from tests.simulation.sources.manifests import ACCOUNT, HOME
from tests.simulation.world.azure import ZONE_ID
from tests.simulation.world.calls import Calls
from tests.simulation.world.providers import Connect, SimulatedProvider
from tests.simulation.world.records import DOMAIN
from tests.simulation.world.rfc2136 import SimulatedServer
from tests.simulation.world.route53 import SimulatedRoute53, WatchedService

CREDENTIALS = "credentials"
"""The name of the Secret. No simulated provider asks for its content."""
_CLOUDFLARE_ACCOUNT = "0123456789abcdef0123456789abcdef"
_PROJECT = "simulated"
_SERVER = "192.0.2.53"


class Route53Account(SimulatedRoute53, IdentityAdapter[Route53Identity]):
    """The account of all identities. Their real controller discovers its hosted zones."""

    async def caller_account(self) -> str:
        return ACCOUNT

    async def list_hosted_zones(self, *, matching: Callable[[HostedZone], bool], **_: object) -> tuple[HostedZone, ...]:
        found = [each for domain in self._zones for each in await self.list_hosted_zones_by_name(domain)]
        return tuple(filter(matching, found))

    async def check(self, identity: Route53Identity) -> CheckedCredentials:
        return await checked(identity, self)

    def service(self, _identity: Route53Identity, **_: object) -> WatchedService:
        return WatchedService(self)


class Account(IdentityAdapter[Identity]):
    """The account of all identities at another provider, for one process. Its credentials always work."""

    def __init__(self, calls: Calls, connect: Connect, discovered: JsonObject | None) -> None:
        self._calls = calls
        self._service = connect()
        self._discovered = discovered

    async def check(self, identity: Identity) -> CheckedCredentials:
        zone = self._calls.zone
        status = {}
        if self._discovered is not None and identity.spec.zone_discovery is not None:
            status["zones"] = await self._calls.ask(lambda: [{"id": zone.id, "name": zone.domain, **self._discovered}])
        return CheckedCredentials(ready("The credentials work"), type(identity.status).model_validate(status))

    def service(self, _identity: Identity, **_: object) -> Service:
        return self._service


class NamedServer(SimulatedServer):
    """The sources use a Zone on a DNS server only once it has name servers."""

    async def zone(self, zone_id: str, **_: object) -> ProviderZone:
        return replace(await super().zone(zone_id), name_servers=self._zone.name_servers)

    async def zones_of(self, domain: str) -> tuple[ProviderZone, ...]:
        return (await self.zone(domain),)


@dataclass(frozen=True)
class Installation:
    """What differs between two providers for the owner of a pipeline."""

    controller: ProviderController[Any, Any]
    new_settings: Callable[..., EngineSettings]
    pipeline_type: str
    identity: JsonObject
    """The spec of a hand-written identity."""
    managed: JsonObject
    """The fields with which a managed pipeline names the same account."""
    discovered: JsonObject | None = field(default_factory=dict)
    """What an identity lists of a zone beside its id and name. None if the provider cannot list zones."""
    zone_id: str = ""
    """The id of the zone, if its domain decides it."""

    @cached_property
    def settings(self) -> EngineSettings:
        return self.new_settings(_cli_parse_args=[], workers=2, cluster_name="lab")

    def prepare(self, provider: SimulatedProvider, zones: Sequence[Calls]) -> Callable[[Manager], None]:
        """Set the provider's side up. Return what each new process of its controller runs."""
        if self.controller is ROUTE53:
            account = Route53Account(*zones)
            return partial(self._assemble, lambda: account)
        if self.controller is RFC2136:
            connect = partial(NamedServer, zones[0], provider.dialect)
        else:
            connect = provider.serve(zones, provider.dialect)
        return partial(self._assemble, partial(Account, zones[0], connect, self.discovered))

    def _assemble(self, open_account: Callable[[], IdentityAdapter[Any]], manager: Manager) -> None:
        assemble(replace(self.controller, connect=lambda *_: open_account()), self.settings, manager)


INSTALLATIONS = {
    "route53": Installation(
        ROUTE53,
        Route53Settings,
        "aws",
        identity={"accountID": ACCOUNT, "region": "us-east-1", "credentials": {"runtime": {}}},
        managed={"config": {"aws-account-id": ACCOUNT}},
    ),
    "cloudflare": Installation(
        CLOUDFLARE,
        partial(CloudflareSettings, secret_namespaces=(HOME,)),
        "cloudflare",
        identity={
            "accountID": _CLOUDFLARE_ACCOUNT,
            "accessToken": {"secretRef": {"name": CREDENTIALS, "key": "token"}},
        },
        managed={"config": {"cloudflare-account-id": _CLOUDFLARE_ACCOUNT}, "credentialsRef": {"name": CREDENTIALS}},
    ),
    "google": Installation(
        GOOGLE,
        GoogleSettings,
        "google",
        identity={"projectID": _PROJECT, "credentials": {"runtime": {}}},
        managed={"config": {"google-project": _PROJECT}},
        discovered={"managedZone": "simulated"},
    ),
    "azure": Installation(
        AZURE,
        AzureSettings,
        "azure",
        identity={
            "subscriptionID": SUBSCRIPTION,
            "resourceGroup": GROUP,
            "visibility": "Public",
            "credentials": {"runtime": {"type": "ManagedIdentity"}},
        },
        managed={
            "config": {
                "azure-subscription-id": SUBSCRIPTION,
                "azure-resource-group": GROUP,
                "azure-use-managed-identity": "true",
            }
        },
        zone_id=ZONE_ID,
    ),
    "rfc2136": Installation(
        RFC2136,
        partial(Rfc2136Settings, secret_namespaces=(HOME,), allowed_servers=(_SERVER,)),
        "rfc2136",
        identity={
            "server": _SERVER,
            "tsig": {"keyName": "simulation", "secretRef": {"name": CREDENTIALS, "key": "secret"}},
        },
        managed={
            "config": {"rfc2136-host": _SERVER, "rfc2136-tsig-keyname": "simulation", "rfc2136-zone": DOMAIN},
            "credentialsRef": {"name": CREDENTIALS},
        },
        discovered=None,
        zone_id=DOMAIN,
    ),
    "bridge": Installation(
        BRIDGE,
        partial(BridgeSettings, instance="home", identity_namespaces=(HOME,)),
        "webhook",
        identity={"instance": "home", "zones": [{"domain": DOMAIN, "witness": {"name": "watch", "type": "TXT"}}]},
        managed={"config": {"webhook-instance": "home", "webhook-zones": f"{DOMAIN}=watch/TXT"}},
        discovered=None,
        zone_id=DOMAIN,
    ),
}
