"""Lists why names get no RecordSet in a preview, for its status. Pure."""

from collections.abc import Iterable, Iterator, Sequence

from libdnsapi.api.dns.bodies import DOMAIN_NAME_MAX_LENGTH
from libdnsapi.api.externaldns._compatibility import MAX_OMITTED, OmittedName
from libdnsapi.api.externaldns._differences import Difference
from sources_controller.objects.annotations import SourceFinding
from sources_controller.objects.endpoints import ALREADY_REPORTED, SourceEvaluation
from sources_controller.pipelines.model import Pipeline

Reported = tuple[SourceEvaluation, Sequence[tuple[str, SourceFinding]]]
"""An object, and the current findings for its host names."""


def omitted_names(pipeline: Pipeline, objects: Iterable[Reported]) -> tuple[OmittedName, ...]:
    """Return the causes for the objects that a preview reads. Differences come first, because the list is limited."""
    found = {
        (not isinstance(cause, Difference), name, str(evaluation.source), str(cause))
        for evaluation, findings in objects
        if pipeline.reads(evaluation.source, evaluation.metadata)
        for name, cause in _causes(evaluation.under(pipeline.reading), findings)
        if len(name) <= DOMAIN_NAME_MAX_LENGTH and pipeline.covers(name)
    }
    first = sorted(found)[:MAX_OMITTED]
    return tuple(OmittedName(name=name, source=source, cause=cause) for _, name, source, cause in first)


def _causes(evaluation: SourceEvaluation, findings: Sequence[tuple[str, SourceFinding]]) -> Iterator[tuple[str, str]]:
    yield from evaluation.omitted
    yield from ((name, one.difference or one.reason) for name, one in findings if one.difference or one.warning)
    explained = {name for name, _ in evaluation.omitted}
    first = evaluation.hold or next(iter(evaluation.findings), ALREADY_REPORTED)
    for one in (*evaluation.withheld, *(each for each in evaluation.endpoints if not each.values)):
        if one.name not in explained:
            yield one.name, one.withheld.reason if one.withheld and one.withheld != ALREADY_REPORTED else first.reason
