"""How much the objects of one namespace may ask for together, and what remains of an object past that. Pure.

The sources keep each endpoint in memory. Without these limits, a few large objects would end them for all teams.
"""

from collections import Counter
from collections.abc import Container, Iterable, Sequence
from dataclasses import replace

from libdnsapi.api.advice.sources import MORE_HOSTS
from libdnsapi.sources.objects.annotations import SourceFinding, Subject
from libdnsapi.sources.objects.endpoints import SourceEndpoint, SourceEvaluation

TOO_MANY_NAMES = "TooManyNames"
MOST_UNPUBLISHED_NAMES = 50_000
MOST_REQUESTS = 200_000
"""Beyond one for each RecordSet of the namespace. Many objects can repeat the same few names."""
LONG_LIST = 4_000
"""Past this length, each value of a list counts as a request. No cluster has that many addresses for one name."""
MOST_UNSERVED_NAMES = 100
"""Of one object's names that no pipeline serves, only these are planned, for their Events."""
MOST_OF_ONE_REASON = 200
"""Of one object's findings. Each is judged again whenever a pipeline changes, and only the first get an Event."""
MOST_OMITTED = 1_000
"""Of one object's names that only ExternalDNS publishes. A pipeline's status lists fewer."""
UNSERVED_COUNT = "Such names count too"
_NO_ENTRY = Subject()


def count_requests(evaluation: SourceEvaluation) -> Counter[str]:
    """Return how many requests an object has for each of its names, in the order of the names."""
    requests: Counter[str] = Counter()
    for version in evaluation.versions:
        for endpoint in (*version.endpoints, *version.withheld):
            values = len(endpoint.values)
            requests[endpoint.name] += values if values > LONG_LIST else 1
    return requests


def has_too_many_names(unpublished_names: int) -> bool:
    """Return True if a namespace with this many names without a RecordSet is past its limit."""
    return unpublished_names > MOST_UNPUBLISHED_NAMES


def count_first_names(record_sets: int) -> int:
    """Return how many names without a RecordSet are planned in a namespace that is past its limit.

    Each RecordSet takes the place of one. Otherwise a flood would be published in portions until no memory is left.
    """
    return MOST_UNPUBLISHED_NAMES - record_sets


def count_allowed_requests(record_sets: int) -> int:
    """Return how many requests a namespace with this many RecordSets may have."""
    return MOST_REQUESTS + record_sets


def describe_excess(*, of_names: bool) -> str:
    """Say which limit a namespace is past."""
    if of_names:
        return f"the objects of this namespace ask for more than {MOST_UNPUBLISHED_NAMES:,} names without a RecordSet"
    return f"the objects of this namespace repeat names or list values more than {MOST_REQUESTS:,} times"


def report_left_out(served: Sequence[str], unserved: Sequence[str] = (), *, of_names: bool) -> SourceFinding:
    """Return the finding for an object whose names are left out. Its note begins with the first of them."""
    excess = describe_excess(of_names=of_names)
    sentences = []
    if served:
        sentences.append(f"{_name_first(served)}: not published for this object, because {excess}")
    if unserved:
        sentences.append(f"{_name_first(unserved)}: served by no pipeline")
        sentences.append(UNSERVED_COUNT if served else f"{UNSERVED_COUNT}, and {excess}")
    # The Event waits, because a namespace that replaces its objects is past the limit only for a moment.
    return SourceFinding(TOO_MANY_NAMES, ". ".join(sentences), report_after_delay=True)


def _name_first(names: Sequence[str]) -> str:
    return names[0] + (MORE_HOSTS if len(names) > 1 else "")


def keep_only(evaluation: SourceEvaluation, names: Container[str]) -> SourceEvaluation:
    """Return an evaluation without the endpoints of other names, and with only its first findings."""
    endpoints = _select_endpoints(evaluation.endpoints, names)
    withheld = _select_endpoints(evaluation.withheld, names)
    findings = _select_findings(evaluation.findings)
    omitted = evaluation.omitted[:MOST_OMITTED]

    # Findings and endpoints refer to entries by their index, so an entry that is not needed leaves a gap.
    reported = {finding.entry for finding in findings}
    entries = []
    for index, entry in enumerate(evaluation.entries):
        entries.append(entry if entry.name in names or index in reported else _NO_ENTRY)

    return replace(
        evaluation,
        endpoints=endpoints,
        withheld=withheld,
        findings=findings,
        omitted=omitted,
        entries=tuple(entries),
        variants=tuple((reading, keep_only(variant, names)) for reading, variant in evaluation.variants),
    )


def _select_endpoints(endpoints: Iterable[SourceEndpoint], names: Container[str]) -> tuple[SourceEndpoint, ...]:
    return tuple(endpoint for endpoint in endpoints if endpoint.name in names)


def _select_findings(findings: Iterable[SourceFinding]) -> tuple[SourceFinding, ...]:
    """Return the first findings of each reason."""
    counts: Counter[str] = Counter()
    first = []
    for finding in findings:
        counts[finding.reason] += 1
        if counts[finding.reason] <= MOST_OF_ONE_REASON:
            first.append(finding)
    return tuple(first)
