"""Says what changed rules do to the stored RecordSets: which get a record, which freeze, and which follow edits again.

A RecordSet that a Zone begins to allow joins the plan as a change, so that all its checks judge it. One that a Zone
stops allowing keeps its record, and needs no check.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cache

from kubectl_dns.client.cluster import Cluster, Document
from kubectl_dns.commands.plan import rule_changes
from kubectl_dns.commands.plan.pipelines import PipelineChange
from kubectl_dns.commands.plan.rule_changes import Permission, TeamRules, ZoneRules
from kubectl_dns.commands.plan.unawaited_records import list_unawaited
from kubectl_dns.objects import claims, origins, problems, reading
from kubectl_dns.objects.contents import content_of, replace_content
from kubectl_dns.objects.ledgers import Row
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.shared.plans import differences
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange, RuleEffect, place_of
from kubectl_dns.shared.plans.context import Absent, PlanContext
from kubectl_dns.shared.plans.evaluation import Planned
from kubectl_dns.shared.plans.manifests import ManifestKey, Manifests, spec_of
from kubectl_dns.terminal.output import join_first
from libdnsapi.api.dns.zoneunit import has_mark
from libdnsapi.api.meta import ObjectKey
from libdnsapi.sources.objects.endpoints import SourceKey
from libdnsapi.sources.records.published import contributors_of

FREEZES = "The Zone no longer allows it. The record stays published, but follows no edit."
RESUMES = "The Zone allows it again, so the record follows edits again."
MAY_CHANGE = "An edit that was refused meanwhile is published now. You may not read the ledger, which would show it."
NEEDS_RECORD_SETS = (
    "Its effect on records outside these files is not predicted, because you may not list all RecordSets. "
    "A cluster administrator can run this plan."
)


class RuleEffects:
    """The stored RecordSets that a plan's changed rules, labels and imports concern. Without those, it reads none."""

    def __init__(self, cluster: Cluster, new: Manifests, old: Manifests, pipelines: Sequence[PipelineChange]) -> None:
        """Compare the rules and labels, and sort the RecordSets."""
        self.zone_edits = rule_changes.list_managed_edits(cluster, new, pipelines)
        """The edits that managed pipelines make at their Zones."""
        self.context = PlanContext(new, old, cluster, self.zone_edits)
        self.relabelled = [namespace for namespace in new.labels if self.context.labels(namespace).changed]
        """The Namespaces in the files that get other labels."""
        self.admitted: dict[ObjectKey, RecordSet] = {}
        """The RecordSets that only the new rules allow."""
        self.notes: list[str] = []
        """What is not predicted."""
        self._forbidden: dict[ObjectKey, RecordSet] = {}
        self._waiting: dict[ObjectKey, RecordSet] = {}
        """The allowed ones whose wait may end. For example, a new rule may spell out a name that others depend on."""
        self._unknown_namespaces: set[str] = set()
        self._unread_zones: set[ObjectKey] = set()
        self._edited = rule_changes.find_edited_rules(cluster, new, self.context)
        self._edited |= rule_changes.index_rules(self.zone_edits)
        self._find_team_rules = cache(self._select_team_rules)
        self._find_rows = cache(self._index_rows)
        if self._edited or self.relabelled:
            self._sort_record_sets()
        self._add_waiting_for_adoptions(new)

    def _add_waiting_for_adoptions(self, new: Manifests) -> None:
        """Add the records that may wait only because a record which the files adopt is unmanaged."""
        zones = set()
        for key, manifest in new.objects.items():
            spec = spec_of(manifest)
            if key.kind != "RecordSet" or not spec.get("adoption"):
                continue
            place = place_of(key, spec)
            # The owner's other imports stay protected.
            if place.name.startswith("*") or key.namespace != place.zone.namespace:
                zones.add(place.zone)
        for claim in self.context.all_record_sets({zone.namespace for zone in zones}):
            if claim.zone_key in zones and problems.read_wait_for_other_names(claim):
                self._waiting[claim.key] = claim

    def _sort_record_sets(self) -> None:
        stored = list(self.context.all_record_sets({key.namespace for key in self._edited} | {*self.relabelled}))
        if not self.context.sees_all:
            edits = [*map(rule_changes.describe_zone_edit, self._edited)]
            edits += map(rule_changes.describe_label_edit, self.relabelled)
            self.notes += [f"{edit} {NEEDS_RECORD_SETS}" for edit in edits]
            return

        relabelled = set(self.relabelled)
        for claim in stored:
            is_concerned = claim.zone_key in self._edited or claim.key.namespace in relabelled
            is_of_team = claim.key.namespace != claim.zone_key.namespace
            if is_concerned and is_of_team and not (claim.metadata.deleting or claims.is_preview(claim)):
                self._sort_record_set(claim)
        if self._unknown_namespaces:
            self.notes.append(_describe_gap("the labels of these namespaces", self._unknown_namespaces))
        if self._unread_zones:
            self.notes.append(_describe_gap("these Zones", {str(key) for key in self._unread_zones}))

    def _sort_record_set(self, claim: RecordSet) -> None:
        team_rules = self._find_team_rules(claim.zone_key, claim.key.namespace)
        permission = team_rules.judge(claim) if team_rules else None
        if permission is None or permission == Permission(today=True, after=True):
            if _waits(claim):
                self._waiting[claim.key] = claim
        elif permission == Permission(today=False, after=True):
            self.admitted[claim.key] = claim
        elif permission == Permission(today=True, after=False):
            self._forbidden[claim.key] = claim
            self._waiting |= reading.index_by_key(self._list_overruling(claim))
        elif None in (permission.today, permission.after):
            self._unknown_namespaces.add(claim.key.namespace)

    def _list_overruling(self, forbidden: RecordSet) -> Iterator[RecordSet]:
        """Yield the RecordSets of the Zone's namespace that may get a name from a team that has no record there."""
        zone = forbidden.zone_key
        for other in self.context.record_sets(zone, forbidden.spec.name, zone.namespace):
            asks = not (claims.has_name(other) or claims.is_preview(other) or other.metadata.deleting)
            if asks and other.key.namespace == zone.namespace and not self._is_published(forbidden):
                yield other

    def _select_team_rules(self, key: ObjectKey, namespace: str) -> TeamRules | None:
        labels = self.context.labels(namespace)
        if key in self._edited:
            return self._edited[key].select(labels)
        zone = self.context.stored_zone(key)
        if zone is Absent.UNKNOWN:
            self._unread_zones.add(key)
        if isinstance(zone, Absent):
            return None
        unchanged = rule_changes.list_rules(zone)
        return ZoneRules(unchanged, unchanged).select(labels)

    def list_asking(self, planned: Collection[ManifestKey]) -> list[PlannedChange]:
        """Return the RecordSets that may get a record or an edit now, except for those that the plan has already."""
        unchanged = map(_make_unchanged, (self.admitted | self._waiting).values())
        return [change for change in unchanged if change.key not in planned]

    def restate(self, change: PlannedChange) -> PlannedChange:
        """Return a RecordSet's change as it reaches DNS. Its record may be missing, or older than its stored spec."""
        key = change.key.object_key
        claim = self.admitted.get(key) or self._waiting.get(key)
        if claim is None or change.key.kind != "RecordSet" or change.after is None or change.is_refused:
            return change
        if not claims.has_name(claim):
            return replace(change, action=PlannedAction.CREATE, before=None)
        if key in self._waiting or not self._is_published(claim):
            return replace(change, action=PlannedAction.CREATE)

        resumed = replace(change, rule_effect=RuleEffect.RESUMES).warned(RESUMES)
        published = self._read_published_spec(claim)
        if published is None:
            return resumed.with_notes(MAY_CHANGE)
        return replace(resumed, action=differences.action(published, change.after), before=published)

    def add_lines(self, planned: Planned, asking: Collection[PlannedChange]) -> Planned:
        """Return a judged plan with the lines for the RecordSets outside the files. `asking` are those that it has."""
        outside = {change.key for change in asking}
        changes = [change for change in planned.changes if change.key not in outside]
        lines = []
        for change in planned.changes:
            still_waits = change.is_refused and change.key.object_key in self._waiting
            if change.key in outside and not still_waits:
                lines.append(replace(change, before=None) if change.action is PlannedAction.CREATE else change)

        in_plan = {change.stored.key for change in planned.changes if change.is_record_set and change.stored}
        forbidden = [claim for claim in self._forbidden.values() if claim.key not in in_plan]
        for claim in filter(self._is_published, forbidden):
            lines.append(replace(self._describe_record(claim), rule_effect=RuleEffect.FREEZES).warned(FREEZES))
        lines += list_unawaited(self._forbidden, planned.changes, self.context)

        domains = claims.index_domains((), self._forbidden.values()) | dict(planned.domains)
        return Planned([*changes, *map(_show_outside, lines)], planned.notes, domains)

    def _describe_record(self, claim: RecordSet) -> PlannedChange:
        published = self._read_published_spec(claim) or claims.spec_document(claim)
        return replace(_make_unchanged(claim), before=published, after=published)

    def _is_published(self, claim: RecordSet) -> bool:
        rows = self._find_rows(claim.zone_key)
        if rows is None:
            return claims.describe_record(claim, {}).is_published
        return claim.key in rows and has_mark(rows[claim.key].entry)

    def _read_published_spec(self, claim: RecordSet) -> Document | None:
        """Return a published RecordSet's spec without the edits that core has refused, or None if that is unknown."""
        rows = self._find_rows(claim.zone_key)
        if rows is None:
            return claims.spec_document(claim) if claim.metadata.generation <= 1 else None
        row = rows[claim.key]
        if row.item.observed_generation == claim.metadata.generation:
            return claims.spec_document(claim)
        return replace_content(claim, content_of(RecordSet.read({"metadata": {}, "spec": row.item_document})))

    def _index_rows(self, zone: ObjectKey) -> Mapping[ObjectKey, Row] | None:
        ledger = self.context.any_ledger(zone)
        if ledger is None:
            return None
        return {row.item.key: row for row in ledger.rows()}


def _waits(claim: RecordSet) -> bool:
    """Return True if a RecordSet waits for other names, or for room in a quota."""
    return bool(problems.read_wait_for_other_names(claim) or claims.read_quota_refusal(claim))


def _make_unchanged(claim: RecordSet) -> PlannedChange:
    spec = claims.spec_document(claim)
    key = ManifestKey("RecordSet", *claim.key)
    return PlannedChange(PlannedAction.NONE, key, spec, spec, stored=claim, of_source=origins.is_made_by_source(claim))


def _show_outside(change: PlannedChange) -> PlannedChange:
    """Mark a line as one outside the files. If the sources made its RecordSet, it names their object instead."""
    stored = change.stored_record_set
    contributors = contributors_of(stored) if stored and origins.is_made_by_source(stored) else ()
    if not contributors:
        return replace(change, is_indirect=True, of_source=False)
    source = SourceKey.parse(contributors[0])
    key = ManifestKey(source.kind, source.namespace, source.name)
    return replace(change, key=key, is_indirect=True, of_source=True)


def _describe_gap(what: str, names: Collection[str]) -> str:
    shown = join_first(sorted(names))
    return (
        f"You may not read {what}, so the effect on some of their records is not predicted: {shown}. "
        "A cluster administrator can run this plan."
    )
