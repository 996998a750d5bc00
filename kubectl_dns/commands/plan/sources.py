"""Plans source objects. The RecordSets that the sources would write are judged with the plan's other changes."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cache

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.commands.plan.answers import FutureAnswers
from kubectl_dns.commands.plan.old_answers import keep_old_answers
from kubectl_dns.commands.plan.source_changes import NO_ZONE, Comparison, Draft
from kubectl_dns.commands.plan.source_edits import check_endpoint, make_edits
from kubectl_dns.objects import availability, claims
from kubectl_dns.objects.availability import Place
from kubectl_dns.objects.claims import Document
from kubectl_dns.shared.diagnosis.lookup import Origin
from kubectl_dns.shared.plans import forms, manifests
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange, PlanVerdict
from kubectl_dns.shared.plans.evaluation import Planned
from kubectl_dns.shared.plans.manifests import Key, Manifests
from kubectl_dns.shared.sources import stored
from kubectl_dns.shared.sources.forecasts import Forecaster
from kubectl_dns.shared.sources.reading import SourceReader
from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, RequestError
from libdnsapi._sources.objects.endpoints import SourceKey
from libdnsapi.api._providers import BUILT_IN
from libdnsapi.api.externaldns.dnsprovider import DEFAULT_TTL
from libdnsapi.api.names import VERSION

NO_PIPELINES = (
    "Source objects: this plan cannot see the pipelines. It assumes that one publishes these names and types, with a "
    f"default TTL of {DEFAULT_TTL}."
)


class _NoCluster:
    """Has no objects, and does not know the pipelines."""

    def listed(self, group: str, resource: str, namespace: str) -> list[Document] | None:
        del group, namespace
        return None if resource.endswith("dnsproviders") else []

    def named_object(self, group: str, resource: str, key: tuple[str, str]) -> None:
        """Return None: any object may exist."""


class SourcePlan:
    """The changes of all source objects in a plan."""

    def __init__(self, cluster: Cluster | None, new: Manifests, old: Manifests, prune: str = "") -> None:
        """Compare the source objects with the cluster or, without one, with the old manifests."""
        self._cluster, self._new, self._old = cluster, new, old
        self._drafts: list[Draft] = []
        self._domains: dict[claims.ZoneKey, str] = {}
        self._is_assumed = False
        given = list(dict.fromkeys([*new.endpoints, *manifests.source_keys(new)]))
        earlier = [*manifests.source_keys(old), *(_labelled(cluster, prune) if cluster and prune else ())]
        gone = sorted(set(earlier).difference(given))
        left_out = self._check_endpoints([key for key in (*given, *gone) if key[0] == stored.KIND])
        if keys := [key for key in (*given, *gone) if key not in left_out]:
            self._compare(keys, gone, left_out)
        self._given = given

    @property
    def previewed(self) -> int:
        """How many objects of other projects have a line."""
        shown = {draft.change.key for draft in self._drafts}
        return len(shown.intersection(self._given).difference(self._new.endpoints))

    def judge_overlooked(self, answers: FutureAnswers) -> None:
        """Leave out the names that no pipeline takes, if a wildcard or another record answers for them."""
        judged = (_judge_overlooked(draft, answers) if draft.is_overlooked else draft for draft in self._drafts)
        self._drafts = [draft for draft in judged if draft is not None]

    def with_record_sets(self, new: Manifests) -> Manifests:
        """Return the manifests with the RecordSets that the sources would write."""
        written = {one.record_set: one.manifest for one in self._drafts if one.record_set and one.manifest}
        return replace(new, objects={**new.objects, **written})

    @property
    def gone(self) -> list[Key]:
        """The RecordSets that the sources would delete."""
        return [one.record_set for one in self._drafts if one.record_set and not one.manifest]

    def mark_record_sets(self, planned: Planned) -> Planned:
        """Mark the changes of the sources' RecordSets. Their authors need other advice, and may lack an address."""
        changes, notes, domains = planned
        drafts = {draft.record_set: draft.change for draft in self._drafts}
        marked = []
        for change in changes:
            draft = drafts.get(change.key)
            marked.append(replace(change, of_source=True, lacks_address=draft.lacks_address) if draft else change)
        return marked, notes, domains

    def merged(
        self, found: Sequence[PlannedChange], notes: Sequence[str], domains: Mapping[claims.ZoneKey, str]
    ) -> tuple[list[PlannedChange], list[str], Mapping[claims.ZoneKey, str]]:
        """Return a judged plan in which the source objects replace their RecordSets."""
        found = [replace(one, notes=tuple(map(self._with_sources, one.notes))) for one in found]
        judged, ours = {one.key: one for one in found}, {one.record_set for one in self._drafts}
        lines = [one.judged(judged.get(one.record_set) if one.record_set else None) for one in self._drafts]
        lines = keep_old_answers(self._drafts, lines)
        lines = [replace(one, of_source=True, is_assumed=self._is_assumed) for one in lines]
        is_told = self._is_assumed and any(one.action is not PlannedAction.NONE for one in lines)
        others = [one for one in found if one.key not in ours]
        return [*others, *lines], [*notes, *[NO_PIPELINES] * is_told], {**self._domains, **domains}

    def _with_sources(self, note: str) -> str:
        """Name the source object in place of a RecordSet that only this plan has."""
        for one in self._drafts if "RecordSet " in note else ():
            if one.record_set and one.change.before is None and one.record_set[2] in note:
                source = f"{one.change.key[0]} {'/'.join(one.change.key[1:])}"
                entry = f"{one.change.entry} of {source}" if one.change.entry else source
                note = note.replace(f"RecordSet {'/'.join(one.record_set[1:])}", entry)
        return note

    def _check_endpoints(self, keys: Sequence[Key]) -> set[Key]:
        """Add a line for each DNSEndpoint that cannot be read or stored, and return these."""
        left_out: set[Key] = set()
        for namespace in dict.fromkeys(key[1] for key in keys):
            own = [key for key in keys if key[1] == namespace]
            try:
                listed = stored.listed(self._cluster, namespace) if self._cluster else []
            except RequestError as error:
                if error.status not in {FORBIDDEN, NOT_FOUND}:
                    raise
                shown = (
                    self._new.endpoints if error.status == NOT_FOUND else {**self._old.endpoints, **self._new.endpoints}
                )
                self._drafts += [Draft(_unread(key, error)) for key in own if key in shown]
                left_out.update(own)
                continue
            live = {(stored.KIND, *claims.key_of(one)): one for one in listed}
            for key in (key for key in own if key in self._new.endpoints):
                if problems := check_endpoint(self._cluster, key, self._new.endpoints[key], live.get(key)):
                    self._drafts.append(Draft(PlannedChange(PlannedAction.CREATE, key).refused(*problems)))
                    left_out.add(key)
        return left_out

    def _compare(self, keys: Sequence[Key], gone: Sequence[Key], left_out: set[Key]) -> None:
        cluster, new = self._cluster, self._new
        has_pipelines = any(key[0].endswith("DNSProvider") for key in new.unplanned)
        if cluster is None and not has_pipelines:  # nothing says that other kinds are meant for dnsapi
            keys = [key for key in keys if key[0] == stored.KIND]
        reader = _NoCluster() if cluster is None else SourceReader(cluster)
        record_sets = claims.readable(cluster, "recordsets", sorted({key[1] for key in keys})) if cluster else []
        zones = [one for key, one in new.objects.items() if key[0] == "Zone" and not forms.problems("Zone", one)]
        sources = [SourceKey(*key) for key in keys]
        names: set[str] = set()

        def find_places(namespace: str) -> list[Place]:
            known = availability.read_places(cluster, record_sets, namespace) if cluster else [*_stand_ins(names)]
            given = availability.places(zones, ())
            return [*given, *(place for place in known if place.zone not in {one.zone for one in given})]

        before, after = (
            Forecaster(reader, record_sets, find_places, edits, allows_routing=cluster is None)
            for edits in (None if cluster else make_edits(reader, self._old), make_edits(reader, new, gone, left_out))
        )
        for forecaster in (before, after) if cluster is None else ():
            forecaster.objects.evaluate("")
            names.update(*(evaluation.names for evaluation in forecaster.objects.evaluations))
        comparison = Comparison(before, after, sources, new, record_sets if cluster else None, cache(find_places))
        self._drafts += comparison.drafts()
        self._domains = comparison.domains
        self._is_assumed = bool(self._drafts) and after.is_assumed


def _judge_overlooked(draft: Draft, answers: FutureAnswers) -> Draft | None:
    change = draft.change
    name = (change.after or {})["name"]
    places = answers.find_places(name, change.key[1])
    if any(answers.predict(place, change.key[1], name).origin is not Origin.NONE for place in places):
        return None
    if change.is_refused and all(map(answers.knows_all_of, places)):
        return draft
    doubtful = replace(change, action=PlannedAction.NONE, verdict=PlanVerdict.ACCEPTED, may_be_refused=True)
    return replace(draft, change=replace(doubtful, needs_care=True))


def _stand_ins(names: set[str]) -> Iterator[Place]:
    """Yield a Zone of the default provider for each top-level domain. Without a cluster, any name may have a Zone."""
    for domain in sorted({name.rpartition(".")[2] for name in names}):
        yield Place(domain, (NO_ZONE, domain), {"name": BUILT_IN[0].group, "version": VERSION})


def _labelled(cluster: Cluster, selector: str) -> list[Key]:
    try:
        found = stored.listed(cluster, "", selector)
    except RequestError as error:
        if error.status not in {FORBIDDEN, NOT_FOUND}:  # roles have no rights on them while they are off
            raise
        return []
    return [(stored.KIND, *claims.key_of(one)) for one in found]


def _unread(key: Key, error: RequestError) -> PlannedChange:
    change = PlannedChange(PlannedAction.CREATE, key)
    if error.status == NOT_FOUND:
        return change.refused(error.message)
    return replace(change, verdict=PlanVerdict.UNKNOWN).noted(error.message, stored.TURN_ON)
