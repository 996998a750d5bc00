"""Finds the cluster's objects that changed pipelines can concern, and says what a plan cannot know about them."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import replace

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.commands.plan.pipelines import PipelineChange
from kubectl_dns.objects import claims, reading
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.objects.rivals import RecordPlace
from kubectl_dns.objects.source_kinds import ADDRESS_TYPES, CHART_KINDS, DNS_ENDPOINT, KINDS
from kubectl_dns.shared.diagnosis.sources.setup import name_chart_values
from kubectl_dns.shared.plans.changes import Place, PlannedAction, PlannedChange, PlanVerdict
from kubectl_dns.shared.sources.forecasts import Forecaster
from kubectl_dns.terminal.errors import FORBIDDEN, RequestError
from libdnsapi.sources.objects.endpoints import SourceKey
from libdnsapi.sources.records.published import contributors_of

NEEDS_CLUSTER = "Its effect on objects outside these files is not predicted without a cluster."
NEEDS_RIGHTS = (
    "Its effect on records is not predicted, because you may not list all pipelines, Zones and RecordSets. "
    "A cluster administrator can run this plan."
)
DISCOVERS = (
    "It finds its zones at the DNS provider, so this plan knows only the Zones that exist today. "
    "A new pipeline with `preview: true` finds the others, and publishes nothing."
)


def list_namespaces(pipelines: Iterable[PipelineChange]) -> list[str]:
    """Return the namespaces whose objects may use these pipelines. "" stands for all."""
    namespaces = {pipeline.key.namespace for pipeline in pipelines}
    return [""] if "" in namespaces else sorted(namespaces)


def read_record_sets(cluster: Cluster) -> list[RecordSet] | None:
    """Return all RecordSets, or None if they may not be listed. Without them, each record would seem new."""
    try:
        return reading.list_objects(cluster, RecordSet)
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
        return None


def list_concerned(
    forecaster: Forecaster, namespaces: Collection[str], record_sets: Iterable[RecordSet]
) -> list[SourceKey]:
    """Return the source objects of these namespaces. A deleted one counts while a policy keeps its record."""
    for namespace in namespaces:
        forecaster.objects.evaluate(namespace)
    sources = {evaluation.source for evaluation in forecaster.objects.evaluations}
    for record_set in record_sets:
        sources.update(map(SourceKey.parse, contributors_of(record_set)))
    return sorted((source for source in sources if "" in namespaces or source.namespace in namespaces), key=str)


def describe_gaps(forecaster: Forecaster, namespaces: Collection[str], shown_kinds: Collection[str]) -> Iterator[str]:
    """Yield a note about the kinds that may not be listed, and one for each shown kind that the chart may leave out."""
    unlisted = set[str]().union(*map(forecaster.objects.find_unlisted_kinds, namespaces))
    if unlisted:
        yield (
            f"This plan leaves out the kinds that you may not list everywhere: {', '.join(sorted(unlisted))}. "
            "A cluster administrator can run it for all."
        )
    for kind in KINDS:
        # The lines of DNSEndpoints have this note already.
        is_optional = kind not in CHART_KINDS and kind is not DNS_ENDPOINT
        if is_optional and kind.name in shown_kinds and not forecaster.reads(kind.name):
            yield f"Cannot tell whether the sources read the kind {kind.name}. They need {name_chart_values(kind)}."


def mark_races(lines: Sequence[PlannedChange]) -> list[PlannedChange]:
    """Take back who wins a free name. The sources write the RecordSets of all namespaces at once, in no fixed order."""
    contenders = defaultdict[tuple[RecordPlace, str], list[int]](list)
    for position, line in enumerate(lines):
        if line.place and _wants_free_name(line):
            contenders[_identify_contest(line.place)].append(position)

    marked = list(lines)
    for positions in contenders.values():
        rivals = [lines[position] for position in positions]
        namespaces = sorted({line.key.namespace for line in rivals})
        has_winner = any(line.verdict is PlanVerdict.ACCEPTED and not line.is_answered for line in rivals)
        has_loser = any(line.is_refused for line in rivals)
        if len(namespaces) == 1 or not (has_winner and has_loser):
            continue
        note = (
            f"The namespaces {', '.join(namespaces)} want this name, and any one of them may get it. "
            "Remove it from the objects of all but one."
        )
        for position in positions:
            doubtful = replace(lines[position], action=PlannedAction.CREATE, verdict=PlanVerdict.UNKNOWN)
            marked[position] = replace(doubtful, notes=(note,), is_answered=False)
    return marked


def _wants_free_name(line: PlannedChange) -> bool:
    """Return True for a new record set that nothing but another RecordSet can keep from its name."""
    if not line.is_indirect or line.before is not None:
        return False
    stored = line.stored_record_set
    if stored is not None and not claims.is_preview(stored):  # Among stored RecordSets, the oldest wins.
        return False
    is_created = line.action is PlannedAction.CREATE and line.verdict is PlanVerdict.ACCEPTED
    return is_created or line.lacks_name or line.is_answered


def _identify_contest(place: Place) -> tuple[RecordPlace, str]:
    """Return what the record sets have in common that compete for a name."""
    return place.without_type, "address" if place.type in ADDRESS_TYPES else place.type
