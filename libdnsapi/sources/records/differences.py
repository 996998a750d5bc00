"""Finds the differences from ExternalDNS that apply to a RecordSet of a preview. Pure."""

from collections.abc import Iterator, Sequence
from functools import lru_cache

from libdnsapi.api.advice.differences import Difference
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.source_metadata.names import DIFFERENCES_ANNOTATION
from libdnsapi.rules.alias_zones import alias_zone
from libdnsapi.sources.objects.annotations import Annotations
from libdnsapi.sources.objects.claimant import PICKED
from libdnsapi.sources.objects.endpoints import ALIAS_TYPES, SourceEndpoint
from libdnsapi.sources.objects.metadata import SourceMetadata
from libdnsapi.sources.pipelines.routing import ZonePlacement
from libdnsapi.sources.records.merged import Content

_OURS = ("target-from", "alias-hosted-zone-id", "provider", "cluster-provider")
_CHOICES = ("access", "alias", "endpoints-type")
_EXACT = (None, "public", "private", "true", "false", "HostIP", "NodeExternalIP")


def differences_annotation(
    placement: ZonePlacement, content: Content, asked: Sequence[SourceEndpoint]
) -> dict[str, str]:
    """Return the annotation that `kubectl dns migrate status` reads. `asked` are all endpoints of the name."""
    if not placement.pipeline.preview:
        return {}
    same = [endpoint for endpoint in asked if endpoint.options.routing.identifier == content.identifier]
    found = set(_of_name(placement, same))
    for endpoint in same:
        found.update(endpoint.options.differences, _of_annotations(endpoint.options.metadata))
        found.update(_of_aliases(endpoint, content) if placement.zone.is_route53 else ())
    return {DIFFERENCES_ANNOTATION: ",".join(sorted(found))} if found else {}


def _of_name(placement: ZonePlacement, same: Sequence[SourceEndpoint]) -> Iterator[Difference]:
    if len({endpoint.source for endpoint in same}) > 1:
        yield Difference.SHARED_NAME
    if any(endpoint.name == placement.zone.domain for endpoint in same):
        yield Difference.APEX
    wishes = [endpoint.options.routing for endpoint in same]
    if placement.zone.is_route53 and any(wish.written and not wish.identifier for wish in wishes):
        yield Difference.POLICY_WITHOUT_IDENTIFIER

    values: set[str] = set()
    texts: list[str] = []
    for endpoint in same:
        values.update(endpoint.values)
        if endpoint.type is RecordType.TXT:
            texts += endpoint.values
    if len(values) > 1 and any(endpoint.type is RecordType.CNAME for endpoint in same):
        yield Difference.SEVERAL_TARGETS
    if any('"' in text.strip('"') for text in texts):
        yield Difference.TXT_STRINGS


@lru_cache(maxsize=4)  # the names of one object are planned in a row
def _of_annotations(metadata: SourceMetadata) -> tuple[Difference, ...]:
    annotations = Annotations(dict(metadata.annotations))
    found = list(annotations.prefix_differences)
    if annotations.written("ingress-hostname-source") not in (None, *PICKED):
        found.append(Difference.INVALID_VALUES)
    if any(map(annotations.get, _OURS)) or any(annotations.written(name) not in _EXACT for name in _CHOICES):
        found.append(Difference.OWN_ANNOTATIONS)
    return tuple(found)


def _of_aliases(endpoint: SourceEndpoint, content: Content) -> Iterator[Difference]:
    if endpoint.type is content.type and endpoint.options.alias:
        yield Difference.ALIAS_TO_ADDRESS
    if endpoint.type is not RecordType.CNAME:
        return
    if endpoint.options.alias is False:
        yield Difference.ALIAS_FALSE
    elif content.type in ALIAS_TYPES:
        yield Difference.ALIAS_IPV6
        if (zone := alias_zone(endpoint.values[0], None)) is not None and not zone.health_can_be_evaluated:
            yield Difference.CLOUDFRONT_HEALTH
    elif ".execute-api." in endpoint.values[0]:
        yield Difference.API_DEFAULT_NAMES
