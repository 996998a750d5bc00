"""Refers to the Secret that has a pipeline's credentials."""

from libdnsapi.api.externaldns.dnsprovider import PipelineSpec
from libdnsapi.api.meta import JsonObject


def secret_ref(spec: PipelineSpec, key: str) -> JsonObject:
    """Return a reference to one key of the pipeline's Secret."""
    return {"name": spec.credentials_ref.name if spec.credentials_ref is not None else "", "key": key}
