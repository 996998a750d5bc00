"""Builds a GoogleIdentity from the settings that managed pipelines and `kubectl dns init` share."""

from libdnsapi.api.externaldns.dnsprovider import PipelineSpec, secret_ref
from libdnsapi.api.externaldns.pipeline_types.google import IMPERSONATE, KEY_FILE, PROJECT
from libdnsapi.api.meta import JsonObject


def identity_spec(spec: PipelineSpec, *, is_private: bool = False) -> JsonObject:
    """Return the identity's spec. The caller leaves out the fields that are None."""
    config = spec.config or {}
    return {
        "projectID": config[PROJECT],
        "visibility": "Private" if is_private else "Public",
        "credentials": {"runtime": {}} if spec.credentials_ref is None else {"secretRef": secret_ref(spec, KEY_FILE)},
        "impersonate": {"serviceAccount": config[IMPERSONATE]} if IMPERSONATE in config else None,
    }
