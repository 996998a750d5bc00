"""The identities of one instance: who may use it, and whether the provider lists their zones."""

from contextlib import suppress
from functools import partial

from bridge_controller.entries import Entries
from bridge_controller.metrics import BridgeMetrics
from bridge_controller.service import BridgeService
from bridge_controller.settings import BridgeSettings
from bridge_controller.transport import HttpTransport, Transport
from bridge_controller.webhook import Webhook
from bridge_controller.zones import CHOOSE_TXT, ZoneView
from libdnsapi.api.providers.bridge.identity import BridgeIdentity
from libdnsapi.provider import (
    AdapterContext,
    CheckedCredentials,
    Failure,
    IdentityAdapter,
    IdentityStatus,
    ObjectKey,
    Reason,
    ServiceError,
    Verdict,
    ready,
    refused,
)


class BridgeIdentities(IdentityAdapter[BridgeIdentity]):
    """The engine's `IdentityAdapter`. All identities share the one provider in the pod."""

    def __init__(self, settings: BridgeSettings, context: AdapterContext, transport: Transport | None = None) -> None:
        """Store the settings, without calling the webhook provider."""
        self._settings, self._clock, self._doubt = settings, context.clock, context.doubt
        self._unlisted: dict[ObjectKey, set[str]] = {}
        """For each identity: the domains whose witnesses its last check did not find."""
        self._transport = transport or HttpTransport(
            settings.webhook_url, settings.api_timeout, settings.max_answer_bytes
        )
        self._metrics = BridgeMetrics(context.registry)
        self._webhook = Webhook(self._transport, context.clock, self._metrics, context.permit)

    def serves(self, identity: BridgeIdentity) -> bool:
        """Return True for the identities of this instance."""
        return identity.spec.instance == self._settings.instance

    def served(self, other: BridgeIdentity) -> str:
        """Describe the identities that this instance serves, and how `other` differs from them."""
        return f"those with spec.instance {self._settings.instance}, and this one has {other.spec.instance}"

    def refusal(self, identity: BridgeIdentity) -> Verdict | None:
        """Refuse namespaces that may not use the provider's credentials, and zones that can never work."""
        instance = identity.spec.instance
        if not self.serves(identity):
            message = f"The identity is for the instance {instance}, but the ZoneClass's controllerName names another"
        elif identity.metadata.namespace not in self._settings.identity_namespaces:
            message = (
                "Identities in this namespace may not use the instance. The operator must add the namespace to the "
                f"chart value bridge.instances.{instance}.identityNamespaces (--identity-namespaces)."
            )
        else:
            message = "; ".join(f"{path} {words}" for path, words in identity.spec.problems())
        return refused(Reason.DENIED_BY_POLICY, message) if message else None

    def service(self, identity: BridgeIdentity, *, cleanup: bool = False) -> BridgeService:
        """Return the service that calls the webhook provider for this identity. Raises CREDENTIALS_UNAVAILABLE."""
        del cleanup
        if refusal := self.refusal(identity):
            raise ServiceError(Failure.CREDENTIALS_UNAVAILABLE, refusal.message, advice="")
        return BridgeService(self._webhook, identity.spec, str(identity.key), partial(self._listed, identity.key))

    def _listed(self, identity: ObjectKey, domain: str, shows_zone: bool) -> None:
        """Request a new check of the identity if a list contradicts the last check, to keep Ready correct."""
        if identity in self._unlisted and shows_zone == (domain in self._unlisted[identity]):
            del self._unlisted[identity]
            self._doubt(identity)

    def release(self, identity: ObjectKey) -> None:
        """Forget a deleted identity."""
        self._unlisted.pop(identity, None)
        self._metrics.forget_identity(str(identity))
        with suppress(KeyError):
            self._metrics.unlisted_zones.remove(str(identity))

    async def check(self, identity: BridgeIdentity) -> CheckedCredentials:
        """Check that the provider lists each zone's known record (witness). One failing zone does not stop others."""
        caller, spec = str(identity.key), identity.spec
        accepted = await self._webhook.domain_filter(caller)
        entries = await self._entries(identity)
        views = [ZoneView(spec, zone, entries) for zone in spec.zones]
        unlisted = [view for view in views if not view.has_witness]
        self._unlisted[identity.key] = {view.zone.domain for view in unlisted}
        self._metrics.unlisted_zones.labels(caller).set(sum(view.is_empty for view in unlisted))
        message = "The webhook provider lists the witness of each zone"
        if unlisted:
            problem, advice = unlisted[0].why_unlisted(accepted)
            if len(unlisted) == len(views):
                raise ServiceError(Failure.UNAVAILABLE, problem, advice=advice)
            message = f"{len(unlisted)} of {len(views)} zones cannot be used: {problem}; {advice}"
        elif outside := [view.witness.name for view in views if not accepted.has(view.witness.name)]:
            message += f", but {outside[0]} is outside its domain filter; names outside it are not written"
        elif any(view.is_txt_unclear for view in views):
            message += f", but TXT values without quotes. To write TXT records, {CHOOSE_TXT}"
        return CheckedCredentials(ready(message), IdentityStatus())

    async def _entries(self, identity: BridgeIdentity) -> Entries:
        """List the provider's records, or reuse a recent list that shows all zones. A list can cost many requests."""
        latest, spec = self._webhook.latest, identity.spec
        is_recent = latest and self._clock.now() - latest.read_at < self._settings.credential_check_interval
        if latest and is_recent and all(ZoneView(spec, zone, latest.entries).has_witness for zone in spec.zones):
            return latest.entries
        return (await self._webhook.records(str(identity.key))).entries

    async def aclose(self) -> None:
        """Close the connections."""
        await self._transport.aclose()
