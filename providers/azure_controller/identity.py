"""Azure's identities: who may use which credentials, their test, and the services that act with them."""

from collections import defaultdict

from azure_controller.api import ApiPage, AzureApi
from azure_controller.budgets import Budgets, Operation
from azure_controller.credentials import Login
from azure_controller.reading import KnownZone
from azure_controller.refusals import OF_ONE_SCOPE
from azure_controller.service import AzureService
from azure_controller.settings import AzureSettings
from azure_controller.zones import ApiZone, provider_zone
from libdnsapi.api.providers.azure.identity import AzureIdentity, AzureIdentityStatus, DiscoveredAzureZone
from libdnsapi.provider import (
    MAX_DISCOVERED,
    AdapterContext,
    ApiRequest,
    CheckedCredentials,
    Failure,
    ObjectKey,
    Priority,
    Reason,
    RestIdentities,
    ServiceError,
    Verdict,
    ZoneDiscovery,
    ready,
    refused,
    unready,
)

_LIST_ZONES = ApiRequest("ListZones", "GET", "", priority=Priority.VERIFY)


class AzureIdentities(RestIdentities[AzureIdentity]):
    """The engine's `IdentityAdapter`."""

    metrics_prefix = "azure"

    def __init__(self, settings: AzureSettings, context: AdapterContext) -> None:
        """Store the settings, without calling Azure."""
        super().__init__(settings, context)
        self._azure = settings
        self._zones: defaultdict[str, KnownZone] = defaultdict(KnownZone)
        self._subscriptions: dict[str, Budgets] = {}

    def refusal(self, identity: AzureIdentity) -> Verdict | None:
        """Return why this spec can never work, or None."""
        spec, runtime = identity.spec, identity.spec.credentials.runtime
        if (runtime is None) == (spec.credentials.secret_ref is None):
            message = "spec.credentials: exactly one of runtime and secretRef must be set"
            return refused(Reason.INVALID_CREDENTIAL_SOURCE, message)
        if not (spec.tenant_id and spec.client_id) and (runtime is None or runtime.type != "ManagedIdentity"):
            return refused(Reason.INVALID_CREDENTIAL_SOURCE, "These credentials need spec.tenantID and spec.clientID")
        return None if runtime is None else self._azure.runtime_refusal(identity.metadata.namespace, spec.client_id)

    def service(self, identity: AzureIdentity, *, cleanup: bool = False) -> AzureService:
        """Return the Azure DNS service with this identity's credentials. Raises CREDENTIALS_UNAVAILABLE."""
        spec, login = identity.spec, self._login(identity, cleanup=cleanup)
        key = f"{spec.subscription_id} {login.client}".lower()
        client = self.expiring_client(identity, login.fetch, credentials=login, budget_key=key, url=login.cloud.api)
        if key not in self._subscriptions:
            gauges = self._metrics.budgets.of(str(identity.key))
            self._subscriptions[key] = Budgets(client.budget, self._azure.rates, self._context.clock, gauges)
        self._subscriptions[key].series.add_identity(str(identity.key))
        return AzureService(client, identity.account, spec.scope, self._subscriptions[key], self._zones)

    def release(self, identity: ObjectKey) -> None:
        """Forget a deleted identity."""
        super().release(identity)
        for budgets in self._subscriptions.values():
            budgets.series.remove_identity(str(identity))

    def _login(self, identity: AzureIdentity, *, cleanup: bool) -> Login:
        if self.refusal(identity) is not None:
            raise ServiceError(Failure.CREDENTIALS_UNAVAILABLE, "the AzureIdentity is not accepted")
        spec, secret = identity.spec, ""
        if (reference := spec.credentials.secret_ref) is not None:
            secret = self._context.secrets.read(identity, (reference.key,), cleanup=cleanup)[reference.key]
        runtime = "" if spec.credentials.runtime is None else spec.credentials.runtime.type
        return Login(self._azure.cloud(spec.cloud), runtime, spec.tenant_id or "", spec.client_id or "", secret)

    async def check(self, identity: AzureIdentity) -> CheckedCredentials:
        """Get a token and list the zones of the resource group."""
        api, discovery = self.service(identity).azure, identity.spec.zone_discovery
        discovers = discovery is not None and discovery.enabled
        try:
            if discovery is not None and discovers:
                status = await _discover(api, discovery)
            else:
                await api.get(_LIST_ZONES, ApiPage[ApiZone], Operation.LIST)
                status = AzureIdentityStatus()
        except ServiceError as error:
            if error.failure is Failure.NO_SUCH_ZONE:
                message = "The resource group does not exist; check spec.resourceGroup"
                return CheckedCredentials(unready(Reason.PROVIDER_ACCESS_DENIED, message), identity.status)
            if error.code not in OF_ONE_SCOPE:
                raise
            message = "The credentials work but may not list zones. They need a role on each zone that they manage"
            if not discovers:
                return CheckedCredentials(ready(f"{message}. {error.message}"), AzureIdentityStatus())
            return CheckedCredentials(ready(message), identity.status, listing_error=error)
        return CheckedCredentials(ready("The credentials work"), status)


async def _discover(api: AzureApi, wanted: ZoneDiscovery) -> AzureIdentityStatus:
    found: dict[str, DiscoveredAzureZone] = {}
    async for page in api.pages(_LIST_ZONES, ApiZone):
        for zone in (provider_zone(listed, api.scope) for listed in page.value):
            if not zone.unfit and wanted.includes(zone.domain):
                found[zone.domain] = DiscoveredAzureZone(id=zone.id, name=zone.domain)
    zones = tuple(found[domain] for domain in sorted(found))
    return AzureIdentityStatus(zones=zones[:MAX_DISCOVERED], zones_truncated=len(zones) > MAX_DISCOVERED or None)
