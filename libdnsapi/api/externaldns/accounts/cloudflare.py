"""Builds a CloudflareIdentity from the settings that managed pipelines and `kubectl dns init` share."""

from libdnsapi.api.externaldns.dnsprovider import PipelineSpec, secret_ref
from libdnsapi.api.meta import JsonObject

SECRET_KEY = "token"  # noqa: S105 — the name of a key


def identity_spec(spec: PipelineSpec) -> JsonObject:
    """Return the identity's spec. The caller leaves out the fields that are None."""
    return {
        "accessToken": {"secretRef": secret_ref(spec, SECRET_KEY)},
        "accountID": (spec.config or {}).get("cloudflare-account-id"),
    }
