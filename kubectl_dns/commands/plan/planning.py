"""Makes the whole plan for manifests, with a cluster or without one."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.commands.plan import (
    dependent_names,
    new_targets,
    pipeline_effects,
    pipelines,
    rule_changes,
    shared_hosts,
    unmanaged,
    wildcards,
)
from kubectl_dns.commands.plan.answers import FutureAnswers
from kubectl_dns.commands.plan.pipelines import PipelineChange
from kubectl_dns.commands.plan.rule_effects import RuleEffects
from kubectl_dns.commands.plan.sources import SourcePlan
from kubectl_dns.objects.fitting import UNKNOWN_TIME
from kubectl_dns.shared.plans import changes, dry_run, evaluation, targets, texts
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange
from kubectl_dns.shared.plans.context import PlanContext
from kubectl_dns.shared.plans.evaluation import Planned
from kubectl_dns.shared.plans.manifests import ManifestKey, Manifests
from kubectl_dns.terminal.output import count

_UNCHECKED = (
    "The API server checks a source object only if its namespace and its kind exist, and if you may create and patch "
    "it. So `kubectl apply` may still reject a mistyped one."
)


@dataclass(frozen=True, slots=True)
class Plan:
    """What manifests would do. `notes` are about whole Zones."""

    changes: Sequence[PlannedChange]
    notes: Sequence[str]
    domains: texts.Domains
    summary: str
    notes_matter: bool = False
    """True if a pipeline differs, or the effect of a rule is not predicted. The notes then matter without `changes`."""


def online(cluster: Cluster, new: Manifests, old: Manifests, prune: str = "", *, ask: bool = False) -> Plan:
    """Plan with dry runs. Objects in `old` or with the labels of `prune` are deleted if `new` lacks them."""
    gone: list[ManifestKey] = [key for key in old.objects if key not in new.objects]
    if prune:
        gone += [key for key in dry_run.labelled(cluster, prune) if key not in new.objects and key not in gone]
    changed_pipelines = pipelines.find_changes(cluster, new, old, prune)
    effects = RuleEffects(cluster, new, old, changed_pipelines)
    entries = SourcePlan(cluster, new, old, prune, changed_pipelines, effects.admitted.values())
    gone += [key for key in entries.gone if key not in gone]
    written = entries.with_record_sets(new)
    asking = effects.list_asking({*written.objects, *gone, *(change.key for change in entries.indirect)})
    # Core gives names and room in the quotas to the oldest RecordSets.
    indirect = sorted([*effects.zone_edits, *entries.indirect, *asking], key=_rank_by_age)
    context = effects.context
    planned = evaluation.online(
        cluster, written, old, gone, ask=ask, indirect=indirect, restate=effects.restate, context=context
    )

    provider_records = unmanaged.ProviderRecords(cluster, context)
    planned = unmanaged.judge_changes(entries.mark_record_sets(planned), provider_records)
    planned = dependent_names.judge_new_records(planned, context, provider_records)
    planned = shared_hosts.judge_shared_hosts(planned, provider_records)

    # The verdicts are final now, so it is known what the Zones will answer.
    answers = FutureAnswers(planned, provider_records)
    planned = new_targets.warn_of_missing_targets(wildcards.warn_of_lost_hosts(planned), answers)
    planned = wildcards.tell_of_taken_hosts(planned, answers)
    planned = wildcards.tell_of_dependent_hosts(planned, answers, context)
    entries.judge_overlooked(answers)
    planned = effects.add_lines(entries.merge_lines(planned), asking)
    refused_pipelines = [pipeline.refuse() for pipeline in changed_pipelines if pipeline.problems]
    planned = planned._replace(changes=[*refused_pipelines, *pipeline_effects.mark_races(planned.changes)])
    counted = replace(new, others=new.others - len(effects.relabelled))  # these are not skipped
    return _complete_plan(planned, counted, entries, changed_pipelines, effects.notes, is_online=True)


def _rank_by_age(change: PlannedChange) -> tuple[bool, datetime, ManifestKey]:
    """Put stored objects first, the oldest first."""
    created = change.stored.metadata.creation_timestamp if change.stored else None
    return change.stored is None, created or UNKNOWN_TIME, change.key


def offline(new: Manifests, old: Manifests) -> Plan:
    """Check manifests, and compare them with the old ones."""
    entries = SourcePlan(None, new, old)
    planned = unmanaged.mark_offline_adoptions(evaluation.offline(entries.with_record_sets(new), old))
    planned = dependent_names.judge_new_records(planned, PlanContext(new, old))
    planned = wildcards.warn_of_lost_hosts(planned)
    changed_pipelines = pipelines.find_changes(None, new, old)
    about_rules = [f"{edit} {pipeline_effects.NEEDS_CLUSTER}" for edit in rule_changes.list_offline_edits(new, old)]
    return _complete_plan(entries.merge_lines(planned), new, entries, changed_pipelines, about_rules, is_online=False)


def _complete_plan(
    planned: Planned,
    new: Manifests,
    entries: SourcePlan,
    changed_pipelines: Sequence[PipelineChange],
    about_rules: Sequence[str],
    *,
    is_online: bool,
) -> Plan:
    """Add the last notes and the summary. `about_rules` say which effects of changed rules are not predicted."""
    found = [change.in_file(new.files.get(change.key, "")) for change in planned.changes]
    for manifest in new.unnamed:
        after = None if manifest.key.kind == "DNSEndpoint" else manifest.spec
        change = PlannedChange(PlannedAction.CREATE, manifest.key, after=after, file=manifest.file)
        found.append(change.refused(manifest.problem))
    notes = [*planned.notes, *changes.warn_of_mass_deletions(found)]
    if is_online:
        notes += targets.dangling([change for change in found if not (change.of_source or change.is_indirect)])
    notes += about_rules

    summary = texts.summary(found)
    skipped = new.others - entries.previewed
    if is_online:
        skipped -= sum(pipeline.after is not None for pipeline in changed_pipelines)
    elif new.unplanned:
        skipped -= len(new.unplanned)
        summary += f" {len(new.unplanned)} of other kinds only checked."
    if skipped:
        summary += f" {skipped} of other kinds skipped."
    if entries.unchecked:
        summary += f" {count(len(entries.unchecked), 'source object')} not checked by the API server."
        notes.append(_UNCHECKED)
    if any(change.may_lack_pipeline for change in found):
        summary += " Cannot tell whether a pipeline selects every object."

    accepted = [pipeline for pipeline in changed_pipelines if not pipeline.problems]
    notes += [_describe_pipeline(pipeline, entries, is_online=is_online) for pipeline in accepted]
    if accepted and not entries.predicts_pipelines:
        summary += f" The effect of {count(len(accepted), 'pipeline')} on records is not predicted."
    elif accepted and not about_rules and not any(change.is_indirect for change in found):
        summary += " No effect on objects outside these files was found."
    return Plan(found, notes, texts.marked(planned.domains), summary, notes_matter=bool(accepted or about_rules))


def _describe_pipeline(pipeline: PipelineChange, entries: SourcePlan, *, is_online: bool) -> str:
    """Say what happens to a pipeline, and what the plan cannot know about it."""
    if not is_online:
        return f"{pipeline.describe()} {pipeline_effects.NEEDS_CLUSTER}"
    if not entries.predicts_pipelines:
        return f"{pipeline.describe()} {pipeline_effects.NEEDS_RIGHTS}"
    if pipeline.discovers_zones:
        return f"{pipeline.describe()} {pipeline_effects.DISCOVERS}"
    return pipeline.describe()
