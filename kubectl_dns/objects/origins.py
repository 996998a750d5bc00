"""Tells whether the sources made a RecordSet."""

from kubectl_dns.objects.models import RecordSet
from libdnsapi.api.source_metadata.generated import has_generated_name, has_mark_of_sources, is_from_elsewhere
from libdnsapi.api.source_metadata.names import ORPHANED_LABEL, PIPELINE_ANNOTATION, POLICY_ANNOTATION
from libdnsapi.api.status import verdicts
from libdnsapi.api.status.previews import asks_for_marker


def is_of_source(claim: RecordSet) -> bool:
    """Return True if a pipeline maintains a RecordSet, or seems to have made one that is gone."""
    return is_named_by_a_source(claim) if claim.unclaimed else bool(pipeline(claim))


def is_named_by_a_source(claim: RecordSet) -> bool:
    """Return True for an object name that ends as the sources' do."""
    return has_generated_name(claim.metadata.name, claim.spec.type)


def pipeline(claim: RecordSet) -> str:
    """Return the pipeline that maintains a RecordSet, or ""."""
    if ORPHANED_LABEL in claim.metadata.labels or is_stray_copy(claim):
        return ""
    return claim.metadata.annotations.get(PIPELINE_ANNOTATION, "")


def is_generated(claim: RecordSet) -> bool:
    """Return True if the sources made a RecordSet, even if its pipeline is gone."""
    metadata = claim.metadata
    return has_mark_of_sources(metadata.name, metadata.labels, metadata.annotations)


def is_stray_copy(claim: RecordSet) -> bool:
    """Return True if a RecordSet was made for objects of another namespace. The sources never delete such a copy."""
    metadata = claim.metadata
    return is_generated(claim) and is_from_elsewhere(metadata.namespace, metadata.annotations)


def is_marker_query(claim: RecordSet) -> bool:
    """Return True if a RecordSet only asks whether ExternalDNS has marked a wildcard. No object waits for it."""
    return asks_for_marker(claim.metadata.annotations, claim.spec.adoption)


def only_looks(claim: RecordSet) -> bool:
    """Return True if the sources wrote a RecordSet to look at the provider."""
    return verdicts.only_looks(claim.document)


def is_made_by_source(claim: RecordSet) -> bool:
    """Return True if a pipeline manages a RecordSet."""
    return is_generated(claim) and ORPHANED_LABEL not in claim.metadata.labels and not is_stray_copy(claim)


def is_kept(claim: RecordSet) -> bool:
    """Return True if no pipeline will delete a RecordSet when its objects are gone."""
    has_policy = POLICY_ANNOTATION in claim.metadata.annotations
    return not claim.metadata.deleting and (has_policy or not is_made_by_source(claim))
