"""Who may call the solver: only the API server, which has checked the user's rights before it forwards a request."""

from pydantic import Field, Json, ValidationError

from libdnsapi.api.meta import ObjectKey, ResourceType, WireModel
from libdnsapi.runtime.kubernetes import Kubernetes
from webhook.tls.pair import CertificateError

CONFIG_MAPS = ResourceType("", "v1", "ConfigMap", "configmaps")
AUTHENTICATION = ObjectKey("kube-system", "extension-apiserver-authentication")


class Callers(WireModel):
    """The authorities that sign the API server's client certificate, in PEM, and its common names. No names: any."""

    authorities: str = Field("", alias="requestheader-client-ca-file")
    names: Json[tuple[str, ...] | None] = Field(None, alias="requestheader-allowed-names")

    def allows(self, common_name: str) -> bool:
        """Return True if a verified certificate with this name belongs to the API server."""
        return not self.names or common_name in self.names


class _ConfigMap(WireModel):
    data: Callers = Field(default_factory=Callers)


async def read_callers(client: Kubernetes) -> Callers:
    """Read what the API server publishes about its client certificate. Raises DnsapiError."""
    try:
        return _ConfigMap.model_validate_json(await client.get(CONFIG_MAPS, AUTHENTICATION)).data
    except ValidationError:
        raise CertificateError(f"ConfigMap {AUTHENTICATION} has no valid list of names") from None
