"""Which Zones a managed pipeline inherits from a deleted one: those that it would have made itself. Pure.

Only one Zone can manage a zone at the provider, and its ledger knows which records are ours. So a renamed pipeline must
go on with the old Zone. The tenant stays the same: the cluster, or one namespace.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.meta import KubernetesObject, ObjectKey
from libdnsapi.api.names import PREVIEW_ANNOTATION
from libdnsapi.api.reasons import Reason
from libdnsapi.api.source_metadata.names import (
    FORMER_PIPELINES_ANNOTATION,
    MANAGED_BY,
    MANAGED_BY_LABEL,
    PIPELINE_LABEL,
)
from libdnsapi.rules.ownership.owners import seniority
from libdnsapi.sources.pipelines.accounts.account import FoundZone
from libdnsapi.sources.pipelines.chosen_zones import PROVIDERS, PipelineObject, former_pipelines
from libdnsapi.sources.pipelines.visibility import managed_visibility


def label_of(made: KubernetesObject) -> str:
    """Return the label of the pipeline that an object was made for, or "" if a person made it."""
    labels = made.metadata.labels
    return labels.get(PIPELINE_LABEL, "") if labels.get(MANAGED_BY_LABEL) == MANAGED_BY else ""


@dataclass(frozen=True, slots=True)
class WantedZones:
    """The zones that a managed pipeline has found. `home` is the namespace of the Zones of ClusterDNSProviders."""

    source: PipelineObject
    label: str
    home: str
    by_domain: Mapping[str, Sequence[FoundZone]]
    same_account: Mapping[str, bool]
    """For each pipeline's label: whether that pipeline's identity uses the same account as this pipeline's."""

    def served_by(self, zone: Zone) -> FoundZone | None:
        """Return the wanted zone for which a pipeline of the same tenant has made this Zone."""
        label = label_of(zone)
        if not label:  # a person made this Zone, so no pipeline may take it over
            return None
        # Without an id, only the identity tells two servers with the same domain apart.
        has_id = zone.spec.adoption is not None
        if not self.same_account.get(label, has_id):
            return None
        if not self._is_of_tenant(zone):  # a team's pipeline must not get the Zone of the cluster or of another team
            return None
        if zone.metadata.deleting or zone.spec.provider.name != PROVIDERS[self.source.spec.type]:
            return None

        for found in self.by_domain.get(zone.spec.domain_name, ()):
            if (found.adoption, found.visibility) == _identity(zone):
                return found
        return None

    def inherit(self, zone: Zone) -> Zone:
        """Return an orphaned Zone with this pipeline's label, or unchanged. A preview takes only a preview's Zone."""
        meta = zone.metadata
        if self.served_by(zone) is None or (self.source.spec.preview and PREVIEW_ANNOTATION not in meta.annotations):
            return zone
        former = ",".join(sorted({*former_pipelines(zone), label_of(zone)}))
        labels, annotations = {PIPELINE_LABEL: self.label}, {FORMER_PIPELINES_ANNOTATION: former}
        changed = {"labels": meta.labels | labels, "annotations": meta.annotations | annotations}
        return zone.model_copy(update={"metadata": meta.model_copy(update=changed)})

    def _is_of_tenant(self, zone: Zone) -> bool:
        """Return True if a Zone was made for a pipeline of this pipeline's namespace, or both are cluster-wide.

        In `home`, only the Zones of ClusterDNSProviders admit other namespaces.
        """
        is_clusters = zone.metadata.namespace == self.home and zone.spec.allowed_record_sets is not None
        return self.source.metadata.namespace == ("" if is_clusters else zone.metadata.namespace)


def duplicates(zones: Iterable[Zone]) -> frozenset[ObjectKey]:
    """Return a pipeline's Zones that are refused because another of its Zones manages the same provider zone."""
    ranked = sorted(zones, key=lambda zone: (has_conflict(zone), seniority(zone.metadata.creation_timestamp, zone.key)))
    managed: set[str] = set()
    refused = []
    for zone in ranked:
        provider_zone = repr((zone.spec.domain_name, _identity(zone)))  # an adoption is a dict, which has no hash
        if provider_zone in managed and has_conflict(zone):
            refused.append(zone.key)
        managed.add(provider_zone)
    return frozenset(refused)


def _identity(zone: Zone) -> tuple[object, ...]:
    return zone.spec.adoption, managed_visibility(zone)


def has_conflict(zone: Zone) -> bool:
    """Return True if a Zone has a conflict about its zone. A missing publisher has the same reason, but is none."""
    if zone.status.active_passive is not None and zone.status.active_passive.needs_activation:
        return False
    return any(condition.reason == Reason.PROVIDER_CONFLICT for condition in zone.status.conditions)
