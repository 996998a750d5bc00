"""Writes the `caBundle` with which API servers verify our certificate: for admission, and for the solver."""

import base64

import orjson
import structlog

from libdnsapi.api.meta import JsonObject, ObjectKey, ResourceType
from libdnsapi.runtime.errors import KubernetesError, NotFoundError, describe
from libdnsapi.runtime.kubernetes import Kubernetes

CONFIGURATIONS = ResourceType(
    "admissionregistration.k8s.io",
    "v1",
    "ValidatingWebhookConfiguration",
    "validatingwebhookconfigurations",
    namespaced=False,
)
API_SERVICES = ResourceType("apiregistration.k8s.io", "v1", "APIService", "apiservices", namespaced=False)

log = structlog.get_logger(__name__)


class TrustPublisher:
    """Writes the bundle into all entries of one configuration, and into an APIService if one is named.

    Others may overwrite it, so it is checked again regularly.
    """

    def __init__(self, client: Kubernetes, configuration: str, api_service: str = "") -> None:
        """Store the names of the ValidatingWebhookConfiguration and the APIService that get the CA bundle."""
        self._client = client
        self._key = ObjectKey("", configuration)
        self._api_service = api_service

    async def publish(self, trusted: bytes) -> None:
        """Write `caBundle` into the webhook configuration. Raises ConflictError and other KubernetesErrors.

        A missing configuration is not an error, because the next check finds it later.
        """
        bundle = base64.b64encode(trusted).decode()
        await self._publish_for_admission(bundle)
        if self._api_service:
            await self._publish_for_solver(bundle)

    async def _publish_for_solver(self, bundle: str) -> None:
        """Write the CA bundle into the solver's APIService. A failure is only logged, so admission keeps working."""
        key = ObjectKey("", self._api_service)
        try:
            document = orjson.loads(await self._client.get(API_SERVICES, key))
            if document["spec"].get("caBundle") != bundle:
                document["spec"]["caBundle"] = bundle
                await self._client.replace(API_SERVICES, key, document)
        except KubernetesError as error:
            log.warning("authority not published for the solver", error=describe(error))

    async def _publish_for_admission(self, bundle: str) -> None:
        try:
            document: JsonObject = orjson.loads(await self._client.get(CONFIGURATIONS, self._key))
        except NotFoundError:
            log.warning("webhook configuration not found", name=self._key.name)
            return
        if with_bundle(document, bundle):
            await self._client.replace(CONFIGURATIONS, self._key, document)
            log.info("authority published", configuration=self._key.name)


def with_bundle(configuration: JsonObject, bundle: str) -> bool:
    """Write a base64 bundle into every entry of the document. Return True if that changed anything."""
    changed = False
    entries = configuration.get("webhooks")
    for entry in entries if isinstance(entries, list) else []:
        client = entry.get("clientConfig") if isinstance(entry, dict) else None
        if isinstance(client, dict) and client.get("caBundle") != bundle:
            client["caBundle"] = bundle
            changed = True
    return changed
