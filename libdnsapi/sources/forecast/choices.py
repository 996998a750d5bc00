"""Tells an object that has opted out from one that the pipelines have overlooked. Both get no record. Pure."""

from collections.abc import Sequence
from dataclasses import replace

from libdnsapi.api.kubernetes.selectors import LabelSelector
from libdnsapi.dns.hostnames import WILDCARD
from libdnsapi.sources.forecast.outcomes import DELIBERATE, Outcome
from libdnsapi.sources.objects.endpoints import SourceEndpoint
from libdnsapi.sources.objects.metadata import SourceMetadata
from libdnsapi.sources.pipelines.model import Pipeline, PipelineTable
from libdnsapi.sources.pipelines.regex_filter import RegexFilter
from libdnsapi.sources.pipelines.routing import UNROUTED, route


def with_choices(
    outcome: Outcome, endpoints: Sequence[SourceEndpoint], metadata: SourceMetadata, table: PipelineTable
) -> Outcome:
    """Return an outcome that says whether somebody has chosen to leave its name out."""
    candidates = table.candidates(outcome.source.namespace)
    if not endpoints:  # its name is not valid, or it has no target
        covering = [pipeline for pipeline in candidates if pipeline.covers(outcome.name)]
        return replace(outcome, has_opted_out=any(_contradicts(metadata, pipeline) for pipeline in covering))

    outcome = replace(
        outcome,
        is_tls_wildcard=outcome.name.startswith(WILDCARD) and all(map(_is_tls_only, endpoints)),
        is_asked=bool(outcome.entries) or endpoints[0].options.asked,
    )
    if all(map(_is_withheld_on_purpose, endpoints)):
        return replace(outcome, has_opted_out=True)

    routings = [route(endpoint, table) for endpoint in endpoints]
    if any(routing.placements for routing in routings):
        return outcome
    passed_by = routings[0].unselected
    if passed_by:
        has_opted_out = any(_is_left_by_choice(endpoints[0], pipeline) for pipeline in passed_by)
    elif any(finding.reason == UNROUTED for finding in routings[0].findings):
        has_opted_out = any(_excludes_name(pipeline, outcome.name) for pipeline in candidates)
    else:  # a pipeline takes it, and refuses it
        return outcome
    return replace(outcome, has_opted_out=has_opted_out, lacks_pipeline=not has_opted_out, passed_by=passed_by)


def _is_tls_only(endpoint: SourceEndpoint) -> bool:
    return endpoint.through is not None and endpoint.through.tls_only


def _is_withheld_on_purpose(endpoint: SourceEndpoint) -> bool:
    return endpoint.withheld is not None and endpoint.withheld.reason in DELIBERATE


def _is_left_by_choice(endpoint: SourceEndpoint, pipeline: Pipeline) -> bool:
    """Return True if a pipeline leaves out a value that the object has: a label, a class, a Gateway, a type.

    An object cannot choose its kind or its namespace, and a label that it lacks may have been forgotten.
    """
    selection = pipeline.selection
    if selection.reads(endpoint) or _contradicts(endpoint.options.metadata, pipeline):
        return True
    return endpoint.through is not None and not selection.admits(endpoint.through)


def _contradicts(metadata: SourceMetadata, pipeline: Pipeline) -> bool:
    """Return True if an object has a label or annotation whose value a filter of the pipeline leaves out."""
    objects = pipeline.selection.objects
    has_other_label = _has_other_value(dict(metadata.labels), objects.labels)
    return has_other_label or _has_other_value(dict(metadata.annotations), objects.annotations)


def _has_other_value(values: dict[str, str], selector: LabelSelector | None) -> bool:
    if selector is None or selector.matches(values):
        return False
    keys = {*selector.match_labels, *(term.key for term in selector.match_expressions)}
    return not keys.isdisjoint(values)


def _excludes_name(pipeline: Pipeline, name: str) -> bool:
    """Return True if a pipeline would cover a name, but its domain filter names an exception."""
    return replace(pipeline, exclude=(), regex=RegexFilter()).covers(name)
