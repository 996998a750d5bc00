"""Builds an AzureIdentity from the settings that managed pipelines and `kubectl dns init` share."""

from libdnsapi.api.externaldns.dnsprovider import PipelineSpec, secret_ref
from libdnsapi.api.externaldns.pipeline_types import azure as keys
from libdnsapi.api.meta import JsonObject


def identity_spec(spec: PipelineSpec, *, is_private: bool = False) -> JsonObject:
    """Return the identity's spec. The caller leaves out the fields that are None."""
    config = spec.config or {}
    runtime = "ManagedIdentity" if config.get(keys.MANAGED_IDENTITY) == "true" else "WorkloadIdentity"
    credentials: JsonObject = {"runtime": {"type": runtime}}
    if spec.credentials_ref is not None:
        credentials = {"secretRef": secret_ref(spec, keys.SECRET_KEY)}
    return {
        "cloud": config.get(keys.CLOUD, "Public"),
        "tenantID": config.get(keys.TENANT),
        "subscriptionID": config[keys.SUBSCRIPTION],
        "resourceGroup": config[keys.GROUP],
        "visibility": "Private" if is_private else "Public",
        "clientID": config.get(keys.CLIENT),
        "credentials": credentials,
    }
