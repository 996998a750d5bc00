"""Rules for the spec of a DNSProvider or ClusterDNSProvider."""

from collections.abc import Iterable, Iterator

from libdnsapi.api.dns.bodies import RDATA_TYPES, RecordType
from libdnsapi.api.dns.zone import NamePattern
from libdnsapi.api.externaldns.dnsprovider import (
    ClusterDNSProviderSpec,
    DNSProviderSpec,
    DomainFilter,
    PipelineSpec,
    PublishedRecords,
    Registry,
    ZoneSelection,
)
from libdnsapi.api.externaldns.pipeline_types.table import ONLY_RUNTIME_TYPES, RUNTIME_TYPES, SECRETLESS_TYPES
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.provider_table import PIPELINE_PROVIDERS
from libdnsapi.contract.pipeline_config import config_problems
from libdnsapi.contract.specs.pattern_budget import PatternBudget
from libdnsapi.contract.specs.references import reference_problems
from libdnsapi.contract.specs.selectors import selector_problems
from libdnsapi.contract.specs.zones import (
    check_exceptions,
    check_exceptions_size,
    check_name_pattern,
    check_quotas,
    list_patterns,
)
from libdnsapi.dns.names import domain_name_problem
from libdnsapi.dns.problems import Problem
from libdnsapi.rules.pipeline_filters import pipeline_filter_problems
from libdnsapi.rules.zones.active_passive import check_active_passive

_MOVING = "to take over records of another deployment run kubectl dns migrate external-dns"
OWNER = "spec.registry.txtOwnerId"


def pipeline_problems(
    spec: DNSProviderSpec | ClusterDNSProviderSpec, namespace: str, old: JsonObject | None = None
) -> Iterator[Problem]:
    """Yield the problems of a pipeline. A ClusterDNSProvider has no namespace. `old` is the stored object."""
    yield from _common_problems(spec, namespace)
    if isinstance(spec, ClusterDNSProviderSpec):
        yield from _cluster_problems(spec, list_patterns(old))
        if spec.quotas and not spec.is_managed:
            yield Problem("spec.quotas", "has no effect beside spec.zones: set spec.quotas in those Zones")
    else:
        yield from _namespaced_problems(spec)
        yield from _prefix_problems(namespace, spec.registry)


def _common_problems(spec: PipelineSpec, namespace: str) -> Iterator[Problem]:
    if spec.type == "dns-api" and spec.is_managed:
        yield Problem(
            "spec.zones", "is required when type is dns-api: name the Zones, or use the type of their provider"
        )
    yield from _selection_problems(spec.zones, cluster=not namespace)
    yield from _filter_problems(spec.domain_filter)
    yield from pipeline_filter_problems(spec, namespace)
    yield from _rdata_type_problems(spec)
    yield from config_problems(spec)
    if row := PIPELINE_PROVIDERS.get(spec.type):
        yield from check_active_passive(spec.active_passive, row.group)
    if spec.credentials_ref is not None:
        yield from reference_problems("spec.credentialsRef", spec.credentials_ref)
    yield from _registry_problems(spec.registry)


def _rdata_type_problems(spec: PipelineSpec) -> Iterator[Problem]:
    for position, name in enumerate(spec.rdata_types or ()):
        if name not in RDATA_TYPES:
            wrong = "is published without being listed" if name in list(RecordType) else "is not a record type"
            yield Problem(f"spec.rdataTypes[{position}]", f'"{name}" {wrong}; write one of {", ".join(RDATA_TYPES)}')


def _selection_problems(zones: ZoneSelection | None, *, cluster: bool) -> Iterator[Problem]:
    if zones is None:
        return
    if zones.selector is None and not zones.refs:
        yield Problem("spec.zones", "must name Zones by selector, by refs, or by both")
    if zones.selector is not None:
        yield from selector_problems("spec.zones.selector", zones.selector)
    for position, reference in enumerate(zones.refs or ()):
        path = f"spec.zones.refs[{position}]"
        yield from reference_problems(path, reference)
        if cluster and reference.namespace is None:
            yield Problem(f"{path}.namespace", "is required: a ClusterDNSProvider has no namespace of its own")


def _namespaced_problems(spec: DNSProviderSpec) -> Iterator[Problem]:
    if spec.type not in {"dns-api", *SECRETLESS_TYPES} and spec.is_managed and spec.credentials_ref is None:
        text = "is required without spec.zones: a DNSProvider may not use the controller's own role"
        yield Problem("spec.credentialsRef", text)


def _cluster_problems(spec: ClusterDNSProviderSpec, stored: set[str]) -> Iterator[Problem]:
    if spec.type != "dns-api" and spec.is_managed:
        if spec.type not in {*RUNTIME_TYPES, *SECRETLESS_TYPES} and spec.credentials_ref is None:
            text = f"is required without spec.zones: {ONLY_RUNTIME_TYPES}"
            yield Problem("spec.credentialsRef", text)
        grants = {"allowedNamespaces": spec.allowed_namespaces, "allowedRecords": spec.allowed_records}
        for name, grant in grants.items():
            if grant is None:
                yield Problem(f"spec.{name}", "is required without spec.zones: it sets what the managed Zones allow")
    if spec.allowed_namespaces is not None:
        path, selector = "spec.allowedNamespaces.selector", spec.allowed_namespaces.selector
        if selector.is_empty:
            yield Problem(path, "must not be empty: zones cannot be opened to all namespaces, select them by a label")
        yield from selector_problems(path, selector)
    if spec.allowed_records is not None:
        yield from _record_problems("spec.allowedRecords", spec.allowed_records, stored)
    yield from check_quotas(spec.quotas or ())


def _record_problems(path: str, records: PublishedRecords, stored: set[str]) -> Iterator[Problem]:
    if records.name is not None:
        yield from _name_problems(f"{path}.name", records.name, stored)
    for position, name in enumerate(records.types or ()):
        if name not in list(RecordType):
            text = f'"{name}" is not a record type; write one of {", ".join(RecordType)}'
            yield Problem(f"{path}.types[{position}]", text)


def _name_problems(path: str, names: NamePattern, stored: set[str]) -> Iterator[Problem]:
    if wrong := check_name_pattern(names.pattern, stored):
        yield Problem(f"{path}.pattern", wrong)
    if too_long := check_exceptions_size([names]):
        yield Problem(f"{path}.except", too_long)
    else:
        yield from check_exceptions(path, names, PatternBudget())


def _registry_problems(registry: Registry | None) -> Iterator[Problem]:
    if registry is None:
        return
    if registry.type not in {None, "ledger"}:
        text = f"must be ledger: ownership is kept in the Kubernetes API, not in TXT records; {_MOVING}"
        yield Problem("spec.registry.type", text)
    if registry.txt_prefix is not None:
        yield Problem("spec.registry.txtPrefix", f"has no meaning here: no TXT records are written; {_MOVING}")


def _prefix_problems(namespace: str, registry: Registry | None) -> Iterator[Problem]:
    named = None if registry is None else registry.txt_owner_id
    if named is not None and not named.startswith(f"{namespace}/"):
        yield Problem(OWNER, f"must start with {namespace}/ in a DNSProvider")


def _filter_problems(filters: DomainFilter | None) -> Iterator[Problem]:
    """Yield the problems of a domain filter.

    Each entry must be a domain name, with or without a leading dot, and unique.
    """
    if filters is not None:
        yield from _suffix_problems("spec.domainFilter.include", filters.include or ())
        yield from _suffix_problems("spec.domainFilter.exclude", filters.exclude or ())


def _suffix_problems(path: str, texts: Iterable[str]) -> Iterator[Problem]:
    seen: set[str] = set()
    for position, text in enumerate(texts):
        bare = text.removeprefix(".")
        wrong = _suffix_problem(bare) or ("is listed twice" if bare in seen else None)
        seen.add(bare)
        if wrong:
            yield Problem(f"{path}[{position}]", wrong)


def _suffix_problem(bare: str) -> str | None:
    if bare.startswith("*."):
        return f"must not have a wildcard: {bare[2:]} covers every name below it"
    return domain_name_problem(bare)
