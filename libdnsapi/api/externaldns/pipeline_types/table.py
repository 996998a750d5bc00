"""The types of pipelines that their providers describe. The rules of the others are in the code that applies them."""

from libdnsapi.api.externaldns.pipeline_types.settings import PipelineType
from libdnsapi.api.provider_table import DESCRIBING_PROVIDERS, import_modules


def _collect_types() -> dict[str, PipelineType]:
    types = {}
    for module in import_modules(f"{__package__}.{{}}", DESCRIBING_PROVIDERS).values():
        types.update(module.TYPES)
    return types


DESCRIBED = _collect_types()
SETTINGS = {key: setting for type_ in DESCRIBED.values() for key, setting in type_.settings.items()}
SECRETLESS_TYPES = tuple(name for name, type_ in DESCRIBED.items() if not type_.secret_key)
"""The types whose identity has no credentials. Their controller decides which namespaces it serves."""
RUNTIME_TYPES = ("aws", *(name for name, type_ in DESCRIBED.items() if type_.has_runtime))
"""The types with which a ClusterDNSProvider needs no Secret."""
ONLY_RUNTIME_TYPES = f"only {', '.join(RUNTIME_TYPES)} can use the controller's own credentials"
