"""Builds an Rfc2136Identity from the settings that managed pipelines and `kubectl dns init` share."""

from libdnsapi.api.externaldns.dnsprovider import PipelineSpec, secret_ref
from libdnsapi.api.externaldns.pipeline_types.rfc2136 import server_of
from libdnsapi.api.meta import JsonObject

SECRET_KEY = "secret"  # noqa: S105 — the name of a key


def identity_spec(spec: PipelineSpec) -> JsonObject:
    """Return the identity's spec. The caller leaves out the fields that are None."""
    config = spec.config or {}
    tsig: JsonObject = {
        "keyName": config["rfc2136-tsig-keyname"].removesuffix("."),
        "algorithm": config.get("rfc2136-tsig-secret-alg", "hmac-sha256"),
        "secretRef": secret_ref(spec, SECRET_KEY),
    }
    return {"server": server_of(config), "tsig": tsig}
