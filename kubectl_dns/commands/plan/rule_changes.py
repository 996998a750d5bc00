"""Finds the rules and namespace labels that a plan changes, and the stored RecordSets that they allow or forbid."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.commands.plan.pipelines import PipelineChange
from kubectl_dns.objects import reading
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.shared.plans import evaluation, rules
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange
from kubectl_dns.shared.plans.context import Absent, NamespaceLabels, PlanContext
from kubectl_dns.shared.plans.manifests import ManifestKey, Manifests, spec_of
from libdnsapi.api.dns.zone import AllowedRecordSetsRule
from libdnsapi.api.externaldns.dnsprovider import ClusterDNSProvider
from libdnsapi.api.meta import ObjectKey
from libdnsapi.rules.access.policy import select_rules
from libdnsapi.sources.pipelines.chosen_zones import chooses_zone
from libdnsapi.sources.pipelines.managed import spell_team_rules

_RULES = "allowedRecordSets"
Rules = Sequence[AllowedRecordSetsRule]


@dataclass(frozen=True, slots=True)
class Permission:
    """Whether a Zone allows a RecordSet today and after the plan. None if that depends on a label that is unknown."""

    today: bool | None
    after: bool | None


@dataclass(frozen=True)
class ZoneRules:
    """The rules of one Zone, today and after the plan."""

    today: Rules
    after: Rules

    @cached_property
    def differing(self) -> Rules:
        """The rules that only one of the two lists has. Their order means nothing."""
        today = {rule.model_dump_json(): rule for rule in self.today}
        after = {rule.model_dump_json(): rule for rule in self.after}
        return [rule for text, rule in (today | after).items() if (text in today) != (text in after)]

    def select(self, labels: NamespaceLabels) -> TeamRules | None:
        """Return the rules for one namespace, or None if it has the same ones as today."""
        # Rules add up. So the unchanged ones matter only to a namespace that a changed rule or label concerns.
        if not labels.changed and not _select_possible(self.differing, labels):
            return None
        labels_today = replace(labels, known=labels.today) if labels.changed else labels
        today = _select_possible(self.today, labels_today)
        return TeamRules(today, labels_today, _select_possible(self.after, labels), labels)


@dataclass(frozen=True, slots=True)
class TeamRules:
    """The rules that may apply to one namespace, and its labels."""

    today: Rules
    labels_today: NamespaceLabels
    after: Rules
    labels_after: NamespaceLabels

    def judge(self, claim: RecordSet) -> Permission:
        """Return the permission for one of its RecordSets."""
        today = rules.is_allowed(self.today, self.labels_today, claim)
        return Permission(today, rules.is_allowed(self.after, self.labels_after, claim))


def _select_possible(all_rules: Rules, labels: NamespaceLabels) -> Rules:
    if labels.complete:
        return select_rules(all_rules, labels.known)
    undecided = [rule for rule in all_rules if not rules.is_decided(rule, labels)]
    return [*select_rules(all_rules, labels.known), *undecided]


def find_edited_rules(cluster: Cluster, new: Manifests, context: PlanContext) -> dict[ObjectKey, ZoneRules]:
    """Return the rules of the stored Zones that get other ones from the files, unless that edit is refused."""
    edited = []
    for key, manifest in new.objects.items():
        stored = context.stored_zone(key.object_key) if key.kind == "Zone" and all(key) else Absent.UNKNOWN
        if not isinstance(stored, Absent) and spec_of(stored.document).get(_RULES) != spec_of(manifest).get(_RULES):
            edited.append(key)
    if not edited:
        return {}

    # The Zones are judged first and alone, because their verdicts decide which RecordSets the plan must judge.
    objects = {key: manifest for key, manifest in new.objects.items() if key in edited or key.kind == "ZoneClass"}
    planned = evaluation.online(cluster, replace(new, objects=objects), Manifests(), ())
    return index_rules([change for change in planned.changes if change.key in edited and not change.is_refused])


def index_rules(zone_edits: Sequence[PlannedChange]) -> dict[ObjectKey, ZoneRules]:
    """Return the rules of the Zones whose edit changes them."""
    found = {}
    for change in zone_edits:
        if change.old_zone and change.new_zone:
            zone_rules = ZoneRules(list_rules(change.old_zone), list_rules(change.new_zone))
            if zone_rules.differing:
                found[change.key.object_key] = zone_rules
    return found


def list_rules(zone: Zone) -> Rules:
    """Return a Zone's rules."""
    return zone.spec.allowed_record_sets or ()


def list_managed_edits(cluster: Cluster, new: Manifests, pipelines: Sequence[PipelineChange]) -> list[PlannedChange]:
    """Return the edits by which managed pipelines hand their changed rules and quotas to their Zones."""
    edits: list[PlannedChange] = []
    for pipeline in pipelines:
        is_cluster_wide = not pipeline.key.namespace
        if is_cluster_wide and not pipeline.problems and pipeline.discovers_zones and pipeline.after:
            document = {"metadata": {"name": pipeline.key.name}, "spec": spec_of(pipeline.after)}
            edits += _edit_managed_zones(cluster, ClusterDNSProvider.model_validate(document))
    return [edit for edit in edits if edit.key not in new.objects]


def _edit_managed_zones(cluster: Cluster, pipeline: ClusterDNSProvider) -> Iterator[PlannedChange]:
    for zone in reading.list_readable(cluster, Zone, [""]):
        # The namespace of managed Zones is a flag of the sources, so the pipeline's label must do.
        if not chooses_zone(pipeline, zone, home=zone.key.namespace):
            continue
        before = spec_of(zone.document)
        fields = spell_team_rules(pipeline, zone.spec.domain_name)
        after = {name: value for name, value in (before | fields).items() if value is not None}
        if after != before:
            key = ManifestKey("Zone", *zone.key)
            yield PlannedChange(PlannedAction.CHANGE, key, before, after, stored=zone, is_indirect=True)


def list_offline_edits(new: Manifests, old: Manifests) -> Iterator[str]:
    """Yield a sentence for each Zone and Namespace whose rules or labels differ from its old manifest."""
    for key, manifest in new.objects.items():
        earlier = old.objects.get(key)
        if key.kind == "Zone" and earlier and spec_of(earlier).get(_RULES) != spec_of(manifest).get(_RULES):
            yield describe_zone_edit(key.object_key)
    for namespace, labels in new.labels.items():
        if old.labels.get(namespace, labels) != labels:
            yield describe_label_edit(namespace)


def describe_zone_edit(key: ObjectKey) -> str:
    """Say that a Zone gets other rules."""
    return f"Zone {key} changes its rules."


def describe_label_edit(namespace: str) -> str:
    """Say that a namespace gets other labels."""
    return f"Namespace {namespace} changes its labels."
