"""Rules for DNSProvider and ClusterDNSProvider: the object itself, and that no other pipeline has its owner id.

The sources controller checks whether Zones, Secrets and identities exist.
"""

from collections.abc import Iterable, Iterator

from libdnsapi.api.conditions import ConditionStatus, ConditionType
from libdnsapi.api.externaldns.dnsprovider import (
    ClusterDNSProvider,
    ClusterDNSProviderSpec,
    DNSProvider,
    PipelineSpec,
)
from libdnsapi.api.reasons import ReasonTable
from libdnsapi.contract.pipeline_config import idle_settings
from libdnsapi.contract.specs.pipelines import OWNER, pipeline_problems
from libdnsapi.dns.problems import Problem
from libdnsapi.rules.access.open_rules import warn_of_open_pipeline
from libdnsapi.rules.warnings.pattern_advice import warn_of_names
from libdnsapi.rules.warnings.quota_advice import warn_of_idle_limits, warn_of_kept_records
from webhook.answer import AdmissionAnswer
from webhook.documents import text_at
from webhook.review import Operation, Review
from webhook.validators import shape, statuses
from webhook.validators.active_passive import warn_of_removal
from webhook.validators.items import enough
from webhook.validators.pipelines import PipelineObject
from webhook.validators.snapshot import KnownPipeline, Snapshot

REASONS: ReasonTable = {
    ConditionType.READY: {
        ConditionStatus.TRUE: frozenset({"ProviderInitialized"}),
        ConditionStatus.FALSE: frozenset({"ZoneNotFound", "AuthFailed", "InvalidSpec", "WebhookUnreachable"}),
        ConditionStatus.UNKNOWN: frozenset(),
    }
}


def validate_namespaced(review: Review, snapshot: Snapshot) -> AdmissionAnswer:
    """Check a new or edited DNSProvider."""
    source = shape.read(DNSProvider, review.object, bulky=review.bulky)
    if isinstance(source, tuple):
        return AdmissionAnswer(source)
    problems = enough(
        pipeline_problems(source.spec, review.namespace), _owner_problems(review, source.spec, snapshot.pipelines)
    )
    return AdmissionAnswer(problems, (*idle_settings(source.spec), *_idle_types(source.spec), *warn_of_removal(review)))


def validate_cluster(review: Review, snapshot: Snapshot) -> AdmissionAnswer:
    """Check a new or edited ClusterDNSProvider."""
    source = shape.read(ClusterDNSProvider, review.object, bulky=review.bulky)
    if isinstance(source, tuple):
        return AdmissionAnswer(source)
    problems = enough(
        pipeline_problems(source.spec, review.namespace, review.old),
        _owner_problems(review, source.spec, snapshot.pipelines),
    )
    advice = (*idle_settings(source.spec), *_idle_types(source.spec), *_list_grant_advice(source.spec))
    return AdmissionAnswer(problems, (*advice, *warn_of_removal(review)))


def validate_namespaced_status(review: Review, snapshot: Snapshot) -> AdmissionAnswer:
    """Check a DNSProvider's status."""
    del snapshot
    return _status_answer(shape.read(DNSProvider, review.object, bulky=review.bulky))


def validate_cluster_status(review: Review, snapshot: Snapshot) -> AdmissionAnswer:
    """Check a ClusterDNSProvider's status."""
    del snapshot
    return _status_answer(shape.read(ClusterDNSProvider, review.object, bulky=review.bulky))


def _status_answer(source: PipelineObject | tuple[Problem, ...]) -> AdmissionAnswer:
    if isinstance(source, tuple):
        return AdmissionAnswer(source)
    status, generation = source.status, source.metadata.generation
    return AdmissionAnswer(
        (
            *statuses.generation_problems("status", status.observed_generation, generation),
            *statuses.condition_problems("status", status.conditions, REASONS, generation),
        )
    )


def _idle_types(spec: PipelineSpec) -> Iterator[str]:
    managed = spec.managed_record_types
    if managed is not None and (unused := [name for name in spec.rdata_types or () if name not in managed]):
        yield f"spec.rdataTypes has no effect for {', '.join(unused)}: add it to spec.managedRecordTypes"


def _list_grant_advice(spec: ClusterDNSProviderSpec) -> Iterator[str]:
    if spec.is_managed:
        if spec.allowed_records is not None and (names := spec.allowed_records.name) is not None:
            included = spec.domain_filter.include if spec.domain_filter is not None else None
            domains = tuple(domain.strip(".") for domain in included or ())
            yield from warn_of_names("spec.allowedRecords.name", names, domains)
        yield from warn_of_open_pipeline(spec)
        yield from warn_of_idle_limits(spec.quotas, [spec.allowed_namespaces] if spec.allowed_namespaces else [])
        if spec.never_deletes:
            yield from (f"spec.policy: {text}" for text in warn_of_kept_records(spec.quotas))
        return
    for name, grant in {"allowedNamespaces": spec.allowed_namespaces, "allowedRecords": spec.allowed_records}.items():
        if grant is not None:
            yield f"spec.{name} has no effect beside spec.zones: those Zones have their own rules"


def _owner_problems(review: Review, spec: PipelineSpec, known: Iterable[KnownPipeline]) -> Iterator[Problem]:
    """Refuse a new owner id that another pipeline already has.

    The message names the other pipeline only if it is in the same namespace or both are cluster-scoped. Users must not
    learn the names of objects in other namespaces.
    """
    own = spec.owner_id(review.key)
    if review.operation is Operation.UPDATE and own == _stored_owner_id(review):
        return
    rival = next((other for other in known if other.owner_id == own and other.key != review.key), None)
    if rival is not None:
        may_be_named = review.namespace in {"", rival.key.namespace}
        whose = f"{rival.kind} {rival.key}" if may_be_named else "another pipeline"
        yield Problem(OWNER, f'"{own}" is already the owner id of {whose}; choose another one')


def _stored_owner_id(review: Review) -> str:
    return text_at(review.old, "spec", "registry", "txtOwnerId") or str(review.key)
