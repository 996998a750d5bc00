"""Runs the sources' own planner with what the user may read. Its imports are slow, so import it only when needed."""

from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from dataclasses import replace
from functools import cache, cached_property

from kubectl_dns.objects.availability import SHOWN, KnownPlaces, Place
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.objects.source_kinds import Request, Source, SourceName
from libdnsapi.api.dns import recordset
from libdnsapi.api.domains import is_subdomain
from libdnsapi.api.source_metadata.names import CONTRIBUTORS_ANNOTATION, HOSTNAME_ANNOTATION
from libdnsapi.sources.forecast.hosts import Forecast, forecast
from libdnsapi.sources.forecast.outcomes import Outcome, RequestOutcome
from libdnsapi.sources.forecast.pipelines import Pipelines
from libdnsapi.sources.forecast.reading import ClusterReader, Edits, SourceObjects
from libdnsapi.sources.objects.endpoints import SourceKey
from libdnsapi.sources.pipelines.chosen_zones import PipelineObject
from libdnsapi.sources.pipelines.model import TargetZone
from libdnsapi.sources.pipelines.routing import UNROUTED
from libdnsapi.sources.pipelines.spelling import DomainSpeller
from libdnsapi.sources.pipelines.visibility import Visibility

NO_ZONE = "you can see no Zone for this name. Ask the Zone's owner whether this namespace may use it"

Generated = Callable[[str], Sequence[RecordSet]]
"""Returns the readable RecordSets that the sources have made for host names in a namespace, or in all for ""."""


class Forecaster:
    """Predicts what becomes of source objects, as they are stored or after some edits."""

    def __init__(
        self,
        reader: ClusterReader,
        generated: Generated,
        places: Callable[[str], KnownPlaces],
        edits: Edits | None = None,
        *,
        after_grace: bool = False,
        declared: Sequence[PipelineObject] = (),
    ) -> None:
        """Read nothing yet.

        `places` returns the Zones that a namespace knows, and for "" those that are known without any grant.
        `declared` are the pipelines of files, for a forecast without a cluster.
        """
        self.objects = SourceObjects(reader, edits, after_grace=after_grace)
        self.pipelines = Pipelines(self.objects, self._assume_zones, declared=declared)
        self._places = cache(places)
        self._spellers = cache(self._make_speller)
        self._generated = cache(generated)

    @property
    def is_assumed(self) -> bool:
        """True if the user may not read the pipelines."""
        return self.pipelines.real is None

    def serves(self, namespace: str) -> bool:
        """Return True if the sources are known to have published something for a namespace."""
        return bool(self._generated(namespace))

    def reads(self, kind: str) -> bool:
        """Return True if the sources are known to have published something for a kind of object."""
        return kind in self._published_kinds

    @cached_property
    def _published_kinds(self) -> set[str]:
        kinds: set[str] = set()
        for claim in self._generated(""):
            contributors = claim.metadata.annotations.get(CONTRIBUTORS_ANNOTATION, "")
            kinds.update(contributor.partition("/")[0] for contributor in contributors.split(","))
        return kinds

    def predict(
        self,
        sources: Collection[SourceKey],
        assumed: Iterable[recordset.RecordSet] = (),
        *,
        assume_addresses: bool = False,
        name: str = "",
    ) -> Forecast:
        """Return the forecast for these objects, as if `assumed` were stored too. A missing one counts as deleted."""
        record_sets: list[RecordSet] = []
        for namespace in dict.fromkeys(source.namespace for source in sources):
            self.objects.evaluate(namespace)
            record_sets += filter(_is_understood, self._generated(namespace))
        stored = [*record_sets, *assumed]
        found = forecast(self.objects, self.pipelines, stored, sources, assume_addresses=assume_addresses, name=name)
        found.outcomes = [self._with_zones(self._within_zones(outcome)) for outcome in found.outcomes]
        return found

    def requests(self, sources: Sequence[Source], name: str = "") -> Iterator[Request]:
        """Yield what these stored objects ask for. With `name`, no other name is planned."""
        by_key = {SourceKey(source.key.kind, source.key.namespace, source.key.name): source for source in sources}
        namespaces = {key.namespace for key in by_key}
        if len(namespaces) > 1:
            self.objects.evaluate("")
        for namespace in namespaces:
            self.objects.evaluate(namespace)
        names = {key: self._find_names(key) for key in by_key}
        predicted = self.predict([key for key in by_key if not name or name in names[key]], name=name)
        for outcome in predicted.outcomes:
            remarks = predicted.remarks.get(outcome.source, ())
            yield Request(by_key[outcome.source], outcome.name, outcome.type, outcome, names[outcome.source], remarks)

    def has_dropped(self, key: SourceName, name: str) -> bool:
        """Return True if an evaluated object does not have this name, and nothing keeps its records."""
        source = SourceKey(key.kind, key.namespace, key.name)
        evaluation = self.objects.evaluations.get(source)
        if evaluation is None:
            return False
        names, hold = self._find_names(source), evaluation.hold
        if source not in self.objects.unread_inputs:
            return hold is None and name not in names

        # An unread Gateway looks like a missing one. It can give names to a route without any, or narrow a wildcard.
        is_held = hold is not None and not hold.expires
        may_have_name = not names or any(is_subdomain(name, own.removeprefix("*.")) for own in names)
        return not (is_held or may_have_name)

    def _find_names(self, source: SourceKey) -> frozenset[str]:
        evaluation = self.objects.dismissed.get(source) or self.objects.evaluations.get(source)
        if evaluation is None:
            return frozenset()
        without_target = {finding.subject.name for finding in evaluation.findings if finding.reason == "NoTarget"}
        return frozenset(evaluation.names | without_target)

    def _assume_zones(self, namespace: str) -> list[TargetZone]:
        places = self._places(namespace)
        return [_as_target(place) for place in places if place.leader is None]

    def _choose_viewer(self, namespace: str) -> str:
        """Return whose Zones count for a namespace. Whoever reads the pipelines reads all Zones, and needs no grant."""
        return namespace if self.is_assumed else ""

    def _make_speller(self, viewer: str) -> DomainSpeller:
        return DomainSpeller(self._places(viewer).domains)

    def _within_zones(self, outcome: Outcome) -> Outcome:
        """Take back that a name lacks a pipeline, unless it is in one of our Zones and the pipelines are known."""
        if not outcome.lacks_pipeline:
            return outcome
        places = self._places(self._choose_viewer(outcome.source.namespace))
        is_in_zone = bool(places.find_closest(outcome.name))
        return replace(outcome, lacks_pipeline=is_in_zone and not self.is_assumed)

    def _with_zones(self, outcome: Outcome) -> Outcome:
        """Say more of a name that no pipeline covers. A team's grants tell whether any pipeline could."""
        if not self.is_assumed or outcome.cause is None or outcome.cause.reason != UNROUTED:
            return outcome
        namespace = outcome.source.namespace
        places = self._places(namespace)

        if places.has_grants:
            meant = self._spellers(namespace).find_meant_name(outcome.name)
            advice = f"Do you mean {meant}?" if meant else f"Write a full name in {', '.join(places.domains[:SHOWN])}."
            note = f"{outcome.name} is in no Zone that this namespace may use. {advice}"
            is_ours = bool(meant) or self._seems_meant_for_us(outcome)
            fate = RequestOutcome.REFUSED if is_ours else RequestOutcome.NOT_OURS
        else:
            note = NO_ZONE
            fate = RequestOutcome.UNKNOWN if outcome.entries else RequestOutcome.NOT_OURS
        return replace(outcome, fate=fate, cause=replace(outcome.cause, note=note))

    def _seems_meant_for_us(self, outcome: Outcome) -> bool:
        if outcome.entries:
            return True
        # Without a sign that the sources run here, the object may be for another DNS controller.
        return outcome.fate is not RequestOutcome.NOT_OURS and self.serves(outcome.source.namespace)


def index_generated(record_sets: Iterable[RecordSet]) -> Generated:
    """Return what a Forecaster needs of a complete list."""
    by_namespace: dict[str, list[RecordSet]] = {"": []}
    for claim in record_sets:
        if HOSTNAME_ANNOTATION in claim.metadata.annotations:
            by_namespace[""].append(claim)
            by_namespace.setdefault(claim.metadata.namespace, []).append(claim)
    return lambda namespace: by_namespace.get(namespace, ())


def _is_understood(claim: RecordSet) -> bool:
    """Return False if a later release has stored a spec that the planner cannot read. The status may be unfit."""
    return all(path.startswith("status") for path in claim.unfit)


def _as_target(place: Place) -> TargetZone:
    visibility = Visibility.PRIVATE if place.private else Visibility.PUBLIC
    # A team cannot see the hosted zone's id. An alias to a name of the Zone needs one in the right form.
    return TargetZone(
        place.zone, place.domain, place.provider, "ZUNKNOWN", visibility, is_marked_public=place.is_marked_public
    )
