"""The identities of Google Cloud DNS: their policy, the test of their credentials, and their services."""

from functools import partial
from http import HTTPStatus

from google_controller.api import Listed, call, pages
from google_controller.problems import problems_of
from google_controller.refusals import is_throttled
from google_controller.service import GoogleService
from google_controller.settings import GoogleSettings
from google_controller.tokens import Login, read_key
from libdnsapi.api.providers.google.identity import DiscoveredManagedZone, GoogleIdentity, GoogleIdentityStatus
from libdnsapi.provider import (
    MAX_DISCOVERED,
    AdapterContext,
    ApiRequest,
    CheckedCredentials,
    Failure,
    Priority,
    Reason,
    RestIdentities,
    ServiceError,
    Verdict,
    ZoneDiscovery,
    ready,
    refused,
)


class GoogleIdentities(RestIdentities[GoogleIdentity]):
    """The engine's `IdentityAdapter`."""

    metrics_prefix = "google"
    rest_seconds = 10.0

    def __init__(self, settings: GoogleSettings, context: AdapterContext) -> None:
        """Store the settings, without calling Google."""
        super().__init__(settings, context)
        self._google = settings

    def is_throttled(self, status: int, body: bytes) -> bool:
        """Return True for a rate limit with status 403."""
        return status == HTTPStatus.FORBIDDEN and is_throttled(status, problems_of(body, with_details=True))

    def refusal(self, identity: GoogleIdentity) -> Verdict | None:
        """Refuse the controller's own credentials unless the platform allows them."""
        credentials = identity.spec.credentials
        if (credentials.runtime is None) == (credentials.secret_ref is None):
            message = "spec.credentials: exactly one of runtime and secretRef must be set"
            return refused(Reason.INVALID_CREDENTIAL_SOURCE, message)
        if credentials.runtime is None:
            return None
        return self._google.runtime_refusal(identity.metadata.namespace, _impersonated(identity))

    def service(self, identity: GoogleIdentity, *, cleanup: bool = False) -> GoogleService:
        """Return the Cloud DNS service with this identity's credentials. Raises CREDENTIALS_UNAVAILABLE."""
        if refusal := self.refusal(identity):
            raise ServiceError(Failure.CREDENTIALS_UNAVAILABLE, refusal.message)
        spec, key = identity.spec, None
        if secret := spec.credentials.secret_ref:
            key = read_key(self._context.secrets.read_file(identity, secret.key, cleanup=cleanup), secret.name)
        login = Login(key, _impersonated(identity))
        fetch = partial(login.fetch, self._google)
        # Keys have a budget for each namespace: any tenant can name a project, and would use up its owner's budget.
        budget_key = f"{spec.project_id} {identity.metadata.namespace if key else ''}"
        api = self.expiring_client(identity, fetch, credentials=login, budget_key=budget_key)
        return GoogleService(api, identity.account, spec.project_id, spec.visibility == "Private")

    async def check(self, identity: GoogleIdentity) -> CheckedCredentials:
        """List zones. Credentials that may not do so can still have rights on single zones."""
        service, discovery = self.service(identity), identity.spec.zone_discovery
        discovers, status = discovery is not None and discovery.enabled, GoogleIdentityStatus()
        try:
            if discovery is not None and discovers:
                status = await _discover(service, discovery)
            else:
                await call(service.api, _listing(service, 1), Listed)
        except ServiceError as error:
            if not error.forbidden:
                raise
            note = "Google accepts the credentials, but they may not list zones in spec.projectID"
            kept = identity.status if discovers else status  # a missing right does not mean that the zones are gone
            verdict = ready(f"{note}. Only zones that grant them access can be adopted. {error.message}")
            return CheckedCredentials(verdict, kept, listing_error=error if discovers else None)
        return CheckedCredentials(ready("The credentials work"), status)


def _impersonated(identity: GoogleIdentity) -> str | None:
    return identity.spec.impersonate.service_account if identity.spec.impersonate else None


def _listing(service: GoogleService, size: int) -> ApiRequest:
    return ApiRequest("ListZones", "GET", service.zones_path, {"maxResults": str(size)}, priority=Priority.VERIFY)


async def _discover(service: GoogleService, wanted: ZoneDiscovery) -> GoogleIdentityStatus:
    """Return the status with the zones that a Zone can adopt."""
    found: dict[str, DiscoveredManagedZone] = {}
    async for page in pages(service.api, _listing(service, MAX_DISCOVERED)):
        for zone in (listed.read(private=service.private) for listed in page.managed_zones):
            if not zone.unfit and wanted.includes(zone.domain):
                found[zone.id] = DiscoveredManagedZone(id=zone.id, name=zone.domain, managed_zone=zone.name)
        if len(found) > MAX_DISCOVERED:
            break
    zones = sorted(found.values(), key=lambda zone: (zone.name, zone.id))
    return GoogleIdentityStatus(
        zones=tuple(zones[:MAX_DISCOVERED]), zones_truncated=len(zones) > MAX_DISCOVERED or None
    )
