"""How much one source object may ask for. Past a limit it gets an Event, and its published records stay. Pure."""

from collections.abc import Collection
from dataclasses import replace

from libdnsapi.api.dns.bodies import MAX_VALUES, RecordType
from libdnsapi.sources.objects.annotations import SourceFinding
from libdnsapi.sources.objects.endpoints import (
    ALIAS_TYPES,
    ALREADY_REPORTED,
    RequestedPipelines,
    SourceEndpoint,
    SourceEvaluation,
    SourceHold,
)

TOO_LARGE = "ObjectTooLarge"
MOST_NAMES = 50_000
MOST_ADDRESSES = 5_000_000
"""In all record sets of an object, which is its names times its addresses."""
MOST_OVERFULL_ADDRESSES = 2_000_000
"""The same for record sets with too many addresses. A pipeline's network filter can still make a few of them fit."""
MOST_PIPELINE_CHOICES = 200_000
"""An object's names times the pipelines that its annotations name."""


class TooLargeError(Exception):
    """Ends the evaluation of an object that is past a limit."""

    def __init__(self, problem: str, findings: tuple[SourceFinding, ...] = ()) -> None:
        """Take what the object has too much of, and the findings that help to correct it."""
        super().__init__(problem)
        self.hold = _hold(problem)
        self.findings = findings


def check_names(count: int) -> None:
    """Raise TooLargeError if an object asks for too many names. Call it before their endpoints are built."""
    if count > MOST_NAMES:
        raise TooLargeError(f"the object asks for more than {MOST_NAMES:,} names")


def limit_size(evaluation: SourceEvaluation) -> SourceEvaluation:
    """Return an evaluation, or a hold if planning all its names would cost too much. Raises TooLargeError."""
    endpoints = (*evaluation.endpoints, *evaluation.withheld)
    by_name = {endpoint.name: endpoint for endpoint in endpoints}
    check_names(len(by_name))
    of_pipelines = _find_excess_of_pipelines(by_name.values())
    problem = of_pipelines or _find_excess_of_addresses(evaluation.endpoints)
    if problem is None:
        return evaluation
    # The names stay known, so that `kubectl dns` finds the object by each of them.
    withheld = []
    for endpoint in by_name.values():
        kept = replace(endpoint, type=RecordType.CNAME, values=(), withheld=ALREADY_REPORTED, lack=None)
        if of_pipelines is not None:
            kept = replace(kept, options=replace(kept.options, pipelines=RequestedPipelines()))
        withheld.append(kept)
    return SourceEvaluation(evaluation.source, hold=_hold(problem), withheld=tuple(withheld))


def _find_excess_of_pipelines(one_for_each_name: Collection[SourceEndpoint]) -> str | None:
    choices = 0
    for endpoint in one_for_each_name:
        requested = endpoint.options.pipelines
        choices += len(requested.providers) + len(requested.cluster_providers)
    if choices > MOST_PIPELINE_CHOICES:
        return f"the object's names times its pipelines are {choices:,}, and the limit is {MOST_PIPELINE_CHOICES:,}"
    return None


def _find_excess_of_addresses(endpoints: tuple[SourceEndpoint, ...]) -> str | None:
    """Say why record sets have too many addresses. Host names do not count, because a name gets only one of them."""
    sizes = [len(endpoint.values) for endpoint in endpoints if endpoint.type in ALIAS_TYPES]
    overfull = [size for size in sizes if size > MAX_VALUES]
    if sum(overfull) > MOST_OVERFULL_ADDRESSES:
        return (
            f"a record set has at most {MAX_VALUES} values, but the object asks for {len(overfull):,} record sets with"
            f" up to {max(overfull):,} addresses"
        )
    if sum(sizes) > MOST_ADDRESSES:
        return f"the object's names times its addresses are {sum(sizes):,}, and the limit is {MOST_ADDRESSES:,}"
    return None


def _hold(problem: str) -> SourceHold:
    return SourceHold(TOO_LARGE, f"{problem}; published records are kept, and no edit is published")
