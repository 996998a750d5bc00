"""Lets a takeover keep the existing TTL, to avoid a write that would only set the pipeline's default. Pure."""

from collections.abc import Iterable

from libdnsapi.api.meta import JsonObject
from libdnsapi.api.provider_table import BUILT_IN
from libdnsapi.sources.objects.endpoints import SourceEndpoint
from libdnsapi.sources.pipelines.model import TargetZone
from libdnsapi.sources.records.merged import Content

_PROVIDERS = frozenset(row.group for row in BUILT_IN if row.keeps_ttls)


def with_kept_ttl(
    adoption: JsonObject, zone: TargetZone, content: Content, asked: Iterable[SourceEndpoint]
) -> JsonObject:
    """Add `keepTTL` to an adoption that overwrites, if the provider has that field and no object names a TTL."""
    if zone.provider.name not in _PROVIDERS or adoption.get("whenDifferent") != "Overwrite":
        return adoption
    contributors = set(content.contributors)
    own = (endpoint for endpoint in asked if endpoint.source in contributors and endpoint.type is content.type)
    return adoption if any(endpoint.options.ttl is not None for endpoint in own) else {**adoption, "keepTTL": True}
