"""Checks a pipeline's filters and defaults. The webhook and the sources use the same rules. Pure."""

from collections.abc import Iterator

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.externaldns.dnsprovider import REGEX_BESIDE_LISTS, DomainFilter, PipelineDefaults, PipelineSpec
from libdnsapi.api.kubernetes.selector_text import selector_problem
from libdnsapi.api.kubernetes.selectors import label_key_problem, label_value_problem
from libdnsapi.api.meta import is_namespace_name
from libdnsapi.api.source_metadata.names import MANAGED_BY_LABEL
from libdnsapi.dns.names import is_address, target_name_problem
from libdnsapi.dns.problems import Problem
from libdnsapi.rules.access.patterns import pattern_problem

SOURCE_NAMES = (
    *("crd", "gateway-grpcroute", "gateway-httproute", "gateway-tcproute", "gateway-tlsroute", "gateway-udproute"),
    *("ingress", "istio-gateway", "istio-virtualservice", "openshift-route", "service", "traefik-proxy"),
)
"""The names that `--source` and `spec.sources` accept."""


def pipeline_filter_problems(spec: PipelineSpec, home: str) -> Iterator[Problem]:
    """Yield the mistakes in a pipeline's filters. `home` is its namespace, "" for a ClusterDNSProvider."""
    for field, text in (("labelFilter", spec.label_filter), ("annotationFilter", spec.annotation_filter)):
        if wrong := selector_problem(text or ""):
            yield Problem(f"spec.{field}", wrong)
    yield from _regex_problems(spec.domain_filter or DomainFilter())
    for position, name in enumerate(spec.sources or ()):
        if name not in SOURCE_NAMES:
            yield Problem(
                f"spec.sources[{position}]", f'"{name}" is not a source; write one of {", ".join(SOURCE_NAMES)}'
            )
    yield from _namespace_problems(spec.namespaces or (), home)
    yield from _type_problems("spec.managedRecordTypes", spec.managed_record_types or ())
    yield from _type_problems("spec.excludeRecordTypes", spec.exclude_record_types or ())
    yield from _target_problems(spec.defaults or PipelineDefaults())
    yield from _label_problems(spec.defaults or PipelineDefaults())


def _label_problems(defaults: PipelineDefaults) -> Iterator[Problem]:
    copied = dict.fromkeys(defaults.copy_labels or (), "")
    for field, labels in (("labels", defaults.labels or {}), ("copyLabels", copied)):
        for key, value in labels.items():
            if key == MANAGED_BY_LABEL or ".dns.appthrust.io/" in f".{key}":
                yield Problem(f"spec.defaults.{field}", f'"{key}" is reserved for dnsapi')
            elif wrong := label_key_problem(key) or label_value_problem(value):
                yield Problem(f"spec.defaults.{field}", wrong)


def _target_problems(defaults: PipelineDefaults) -> Iterator[Problem]:
    targets = defaults.targets or ()
    if defaults.force_targets and not targets:
        yield Problem("spec.defaults.forceTargets", "needs spec.defaults.targets")
    for position, text in enumerate(targets):
        path, name = f"spec.defaults.targets[{position}]", text.lower().removesuffix(".")
        if is_address(name) and "%" not in name:
            continue
        # No top-level domain begins with a digit, so 192.0.2.300 is a mistyped address.
        if target_name_problem(name) or name.rpartition(".")[2][:1].isdigit():
            yield Problem(path, f'"{text}" is neither an IP address nor a host name; write one target in each entry')
        elif len(targets) > 1:
            yield Problem(path, "a host name must be the only target, because a CNAME excludes other records")


def _regex_problems(filters: DomainFilter) -> Iterator[Problem]:
    for field, pattern in (("regexInclude", filters.regex_include), ("regexExclude", filters.regex_exclude)):
        if pattern is not None and (wrong := pattern_problem(pattern)):
            yield Problem(f"spec.domainFilter.{field}", wrong)
    if (filters.regex_include or filters.regex_exclude) and (filters.include or filters.exclude):
        yield Problem("spec.domainFilter", REGEX_BESIDE_LISTS)


def _namespace_problems(names: tuple[str, ...], home: str) -> Iterator[Problem]:
    for position, name in enumerate(names):
        path = f"spec.namespaces[{position}]"
        if not is_namespace_name(name):
            yield Problem(path, f'"{name}" is not a namespace name; write one name in each entry')
        elif home and name != home:
            yield Problem(path, f"a DNSProvider serves only its own namespace; for {name} use a ClusterDNSProvider")


def _type_problems(path: str, names: tuple[str, ...]) -> Iterator[Problem]:
    for position, name in enumerate(names):
        if name not in list(RecordType):
            yield Problem(f"{path}[{position}]", f'"{name}" is not a record type; write one of {", ".join(RecordType)}')
