"""Lists why a preview or a takeover leaves out names or values, for its status. Pure."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from libdnsapi.api.advice.differences import Difference
from libdnsapi.api.dns.bodies import DOMAIN_NAME_MAX_LENGTH
from libdnsapi.api.externaldns.compatibility import MAX_OMITTED, OmittedName
from libdnsapi.sources.objects.annotations import SourceFinding
from libdnsapi.sources.objects.endpoints import ALREADY_REPORTED, SourceEvaluation
from libdnsapi.sources.pipelines.model import Pipeline

Reported = tuple[SourceEvaluation, Sequence[tuple[str, SourceFinding]]]
"""An object, and the current findings for its host names."""
_BY_REASON = {
    "InvalidOption": Difference.INVALID_VALUES,
    "InvalidTarget": Difference.INVALID_VALUES,
    "NodesWithoutAddress": Difference.UNREADY_NODES,
    "RouteStatusOutdated": Difference.OUTDATED_ROUTES,
    "RoutingPolicyNotSupported": Difference.SET_IDENTIFIER,
    "TargetIsItself": Difference.UNUSABLE_TARGETS,
}


def omitted_names(pipeline: Pipeline, objects: Iterable[Reported]) -> tuple[OmittedName, ...]:
    """Return the host names for which a pipeline omits records or values, each with its source object and cause.

    Differences from ExternalDNS come first, because the list is limited.
    """
    found = {
        (not isinstance(cause, Difference), name, str(evaluation.source), str(cause))
        for evaluation, findings in objects
        if pipeline.reads(evaluation.source, evaluation.metadata)
        for name, cause in _causes(_with_defaults(evaluation.under(pipeline.reading), pipeline), findings)
        if len(name) <= DOMAIN_NAME_MAX_LENGTH and pipeline.covers(name)
    }
    first = sorted(found)[:MAX_OMITTED]
    return tuple(OmittedName(name=name, source=source, cause=cause) for _, name, source, cause in first)


def _with_defaults(evaluation: SourceEvaluation, pipeline: Pipeline) -> SourceEvaluation:
    """Return an evaluation without the endpoints that get the pipeline's default targets."""
    if not pipeline.default_targets:
        return evaluation
    endpoints, withheld = (
        tuple(endpoint for endpoint in requests if endpoint.values or not pipeline.replaces_targets(endpoint))
        for requests in (evaluation.endpoints, evaluation.withheld)
    )
    return replace(evaluation, endpoints=endpoints, withheld=withheld)


def _causes(evaluation: SourceEvaluation, findings: Sequence[tuple[str, SourceFinding]]) -> Iterator[tuple[str, str]]:
    yield from evaluation.omitted
    for name, finding in findings:
        if finding.difference:
            yield name, finding.difference
    for difference in {finding.difference for finding in evaluation.findings if finding.difference}:
        for name in evaluation.names:
            yield name, difference
    for endpoint in evaluation.withheld:
        for difference in endpoint.options.differences:
            yield endpoint.name, difference

    explained = {name for name, _ in evaluation.omitted}
    warnings = [(name, finding.reason) for name, finding in findings if finding.warning]
    for name, reason in (*_unpublished(evaluation), *warnings):
        if name not in explained:
            yield name, reason
            yield name, _BY_REASON.get(reason, reason)


def _unpublished(evaluation: SourceEvaluation) -> Iterator[tuple[str, str]]:
    """Yield the names for which an object has no values, each with the reason of its Event."""
    first = evaluation.hold or next(iter(evaluation.findings), ALREADY_REPORTED)
    without_values = [endpoint for endpoint in evaluation.endpoints if not endpoint.values]
    for endpoint in (*evaluation.withheld, *without_values):
        if endpoint.withheld is None or endpoint.withheld == ALREADY_REPORTED:
            yield endpoint.name, first.reason
        else:
            yield endpoint.name, endpoint.withheld.reason
