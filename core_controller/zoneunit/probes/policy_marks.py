"""Checks the annotation by which a RecordSet says that its pipeline never deletes.

A team can write that annotation too, and after a restore a true one looks like a forged one. So only the pipelines
themselves are evidence. They are listed when such a RecordSet ends with its namespace: that is rare, and no cache can
be stale then.
"""

from collections.abc import Sequence
from dataclasses import replace

import structlog
from pydantic import ValidationError

from core_controller.zoneunit.plan.acceptance.deletion_policy import asks_to_be_kept
from core_controller.zoneunit.snapshot import PolicyMark, UnitSnapshot
from libdnsapi.api.dns.annotations import is_true
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zone import ZONES, Zone
from libdnsapi.api.externaldns.dnsprovider import (
    CLUSTER_DNS_PROVIDERS,
    DNS_PROVIDERS,
    ClusterDNSProvider,
    DNSProvider,
    pipeline_name,
)
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import ALLOW_RETAIN_ANNOTATION
from libdnsapi.api.source_metadata.names import PIPELINE_ANNOTATION
from libdnsapi.runtime.errors import KubernetesError, describe
from libdnsapi.runtime.kubernetes import Kubernetes
from libdnsapi.sources.pipelines.chosen_zones import PipelineObject, never_deletes_in, reads_namespace

log = structlog.get_logger(__name__)


async def with_policy_marks(client: Kubernetes, snapshot: UnitSnapshot) -> UnitSnapshot:
    """Add to a snapshot what the pipelines say about its marked RecordSets. Most passes have none, and ask nothing."""
    claims = []
    for group in snapshot.groups:
        claims += [facts.claim for facts in group.claims if asks_to_be_kept(facts)]
    if not claims:
        return snapshot

    pipelines = await _list_pipelines(client)
    marks = {claim.key: judge_policy_mark(claim, snapshot.zone, pipelines) for claim in claims}

    # A refuted mark lets the record be deleted. That must not rest on the labels and annotations of a cached Zone.
    refuted = [claim for claim in claims if marks[claim.key] is PolicyMark.REFUTED]
    if refuted:
        zone = await _read_zone(client, snapshot.key)
        for claim in refuted:
            marks[claim.key] = judge_policy_mark(claim, zone, pipelines)
    return replace(snapshot, policy_marks=marks)


def judge_policy_mark(claim: RecordSet, zone: Zone | None, pipelines: Sequence[PipelineObject] | None) -> PolicyMark:
    """Return whether a RecordSet's annotation `policy` counts. `pipelines` is None if they cannot be read."""
    if zone is None:
        return PolicyMark.UNKNOWN

    # Whoever may retain records gains nothing by the annotation.
    namespace = claim.key.namespace
    if namespace == zone.key.namespace or is_true(zone.metadata.annotations.get(ALLOW_RETAIN_ANNOTATION)):
        return PolicyMark.CONFIRMED
    if pipelines is None:
        return PolicyMark.UNKNOWN
    if any(reads_namespace(pipeline, namespace) and never_deletes_in(pipeline, zone) for pipeline in pipelines):
        return PolicyMark.CONFIRMED

    # A pipeline can go before the RecordSets that it made, as a DNSProvider does with its namespace.
    maker = claim.metadata.annotations.get(PIPELINE_ANNOTATION)
    is_maker_missing = bool(maker) and all(pipeline_name(pipeline.key) != maker for pipeline in pipelines)
    return PolicyMark.UNKNOWN if is_maker_missing else PolicyMark.REFUTED


async def _read_zone(client: Kubernetes, key: ObjectKey) -> Zone | None:
    """Return the Zone as it is stored now, or None. Like that of the pipelines, an error must not fail the pass."""
    try:
        return Zone.model_validate_json(await client.get(ZONES, key))
    except (KubernetesError, ValidationError) as error:
        log.warning("the Zone cannot be read, so the records of deleted namespaces stay", error=describe(error))
        return None


async def _list_pipelines(client: Kubernetes) -> list[PipelineObject] | None:
    """Return all pipelines, or None. An error must not fail the pass, because other teams' names are in it."""
    pipelines: list[PipelineObject] = []
    try:
        cluster_wide = await client.list_page(CLUSTER_DNS_PROVIDERS, limit=0)
        pipelines += [ClusterDNSProvider.model_validate_json(found.raw) for found in cluster_wide.items]
        namespaced = await client.list_page(DNS_PROVIDERS, limit=0)
        pipelines += [DNSProvider.model_validate_json(found.raw) for found in namespaced.items]
    except (KubernetesError, ValidationError) as error:
        log.warning("pipelines cannot be read, so the records of deleted namespaces stay", error=describe(error))
        return None
    return pipelines
