"""Builds a BridgeIdentity from the settings that managed pipelines and `kubectl dns init` share."""

from libdnsapi.api.externaldns.dnsprovider import PipelineSpec
from libdnsapi.api.externaldns.pipeline_types.bridge import INSTANCE, RECORD_TYPES, TXT, entries, zones_of
from libdnsapi.api.meta import JsonObject


def identity_spec(spec: PipelineSpec) -> JsonObject:
    """Return the identity's spec. The caller leaves out the fields that are None."""
    config = spec.config or {}
    return {
        "instance": config[INSTANCE],
        "zones": [zone.to_json() for zone in zones_of(config)],
        "types": [*dict.fromkeys(entries(config.get(RECORD_TYPES, "")))] or None,
        "txt": config.get(TXT),
    }
