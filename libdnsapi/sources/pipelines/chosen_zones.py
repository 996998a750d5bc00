"""Which Zones a pipeline's spec chooses. Core asks this too, before it keeps a record for a pipeline. Pure."""

from collections.abc import Iterable

from libdnsapi.api.dns.fields.adoption import MarkerSettings
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.externaldns.dnsprovider import ClusterDNSProvider, DNSProvider, pipeline_name, short_hash
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.provider_table import PIPELINE_PROVIDERS
from libdnsapi.api.source_metadata.names import FORMER_PIPELINES_ANNOTATION, PIPELINE_LABEL

PipelineObject = DNSProvider | ClusterDNSProvider
PROVIDERS = {type_: row.group for type_, row in PIPELINE_PROVIDERS.items()}
"""The provider whose Zones each type of pipeline uses. Other types use any Zone."""


def chooses_zone(source: PipelineObject, zone: Zone, home: str) -> bool:
    """Return True if a pipeline has made, names or selects a Zone. `home` has the Zones of ClusterDNSProviders."""
    if not fits_type(source, zone):
        return False
    labels = zone.metadata.labels
    if source.spec.zones is None:
        has_its_label = labels.get(PIPELINE_LABEL) == short_hash(pipeline_name(source.key))
        return has_its_label and zone.metadata.namespace == (source.metadata.namespace or home)
    if zone.key in find_named_zones(source):
        return True
    selector = source.spec.zones.selector
    earlier_labels = [labels | {PIPELINE_LABEL: label} for label in former_pipelines(zone)]
    return selector is not None and any(map(selector.matches, (labels, *earlier_labels)))


def never_deletes_in(source: PipelineObject, zone: Zone) -> bool:
    """Return True if a pipeline publishes in a Zone with the policy upsert-only or create-only."""
    if not source.spec.never_deletes or source.spec.preview:
        return False
    # Only the sources know the namespace of managed Zones. Elsewhere, the label is the choice of the Zone's owner.
    return chooses_zone(source, zone, home=zone.metadata.namespace)


def list_trusted_take_overs(users: Iterable[PipelineObject], zone: ObjectKey) -> list[MarkerSettings]:
    """Return the `takeOver` of those users of a Zone that its owner or the cluster's administrator wrote.

    A team must gain nothing by the settings that it writes into a DNSProvider of its own.
    """
    trusted = [user for user in users if user.metadata.namespace in ("", zone.namespace)]
    return [user.spec.take_over for user in trusted if user.spec.take_over is not None]


def reads_namespace(source: PipelineObject, namespace: str) -> bool:
    """Return True if the objects of a namespace may use a pipeline."""
    is_near = source.metadata.namespace in ("", namespace)
    return is_near and (source.spec.namespaces is None or namespace in source.spec.namespaces)


def fits_type(source: PipelineObject, zone: Zone) -> bool:
    """Return True if a pipeline's type allows a Zone's provider."""
    return zone.spec.provider.name == PROVIDERS.get(source.spec.type, zone.spec.provider.name)


def find_named_zones(source: PipelineObject) -> set[ObjectKey]:
    """Return the Zones in `spec.zones.refs`."""
    refs = source.spec.zones.refs if source.spec.zones is not None else None
    return {ref.key(source.metadata.namespace) for ref in refs or ()}


def former_pipelines(zone: Zone) -> list[str]:
    """Return the labels of the pipelines that had a Zone before. Other pipelines may still select it by them."""
    return [label for label in zone.metadata.annotations.get(FORMER_PIPELINES_ANNOTATION, "").split(",") if label]
