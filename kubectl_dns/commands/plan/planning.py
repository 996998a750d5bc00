"""Makes the whole plan for manifests, with a cluster or without one."""

from collections.abc import Sequence
from dataclasses import dataclass

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.commands.plan import (
    dependent_names,
    new_targets,
    pipeline_effects,
    pipelines,
    shared_hosts,
    unmanaged,
    wildcards,
)
from kubectl_dns.commands.plan.answers import FutureAnswers
from kubectl_dns.commands.plan.pipelines import PipelineChange
from kubectl_dns.commands.plan.sources import SourcePlan
from kubectl_dns.shared.plans import changes, dry_run, evaluation, targets, texts
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange
from kubectl_dns.shared.plans.context import PlanContext
from kubectl_dns.shared.plans.evaluation import Planned
from kubectl_dns.shared.plans.manifests import ManifestKey, Manifests
from kubectl_dns.terminal.output import count


@dataclass(frozen=True, slots=True)
class Plan:
    """What manifests would do. `notes` are about whole Zones."""

    changes: Sequence[PlannedChange]
    notes: Sequence[str]
    domains: texts.Domains
    summary: str
    changes_pipeline: bool = False
    """True if a pipeline differs. The notes then matter, even without any `changes`."""


def online(cluster: Cluster, new: Manifests, old: Manifests, prune: str = "", *, ask: bool = False) -> Plan:
    """Plan with dry runs. Objects in `old` or with the labels of `prune` are deleted if `new` lacks them."""
    gone: list[ManifestKey] = [key for key in old.objects if key not in new.objects]
    if prune:
        gone += [key for key in dry_run.labelled(cluster, prune) if key not in new.objects and key not in gone]
    changed_pipelines = pipelines.find_changes(cluster, new, old, prune)
    entries = SourcePlan(cluster, new, old, prune, changed_pipelines)
    gone += [key for key in entries.gone if key not in gone]
    planned = evaluation.online(cluster, entries.with_record_sets(new), old, gone, ask=ask, indirect=entries.indirect)

    context = PlanContext(new, old, cluster)
    provider_records = unmanaged.ProviderRecords(cluster, context)
    planned = unmanaged.judge_changes(entries.mark_record_sets(planned), provider_records)
    planned = dependent_names.judge_new_records(planned, context, provider_records)
    planned = shared_hosts.judge_shared_hosts(planned, provider_records)

    # The verdicts are final now, so it is known what the Zones will answer.
    answers = FutureAnswers(planned, provider_records)
    planned = new_targets.warn_of_missing_targets(wildcards.warn_of_lost_hosts(planned), answers)
    planned = wildcards.tell_of_taken_hosts(planned, answers)
    entries.judge_overlooked(answers)
    planned = entries.merge_lines(planned)
    refused_pipelines = [pipeline.refuse() for pipeline in changed_pipelines if pipeline.problems]
    planned = planned._replace(changes=[*refused_pipelines, *pipeline_effects.mark_races(planned.changes)])
    return _complete_plan(planned, new, entries, changed_pipelines, is_online=True)


def offline(new: Manifests, old: Manifests) -> Plan:
    """Check manifests, and compare them with the old ones."""
    entries = SourcePlan(None, new, old)
    planned = unmanaged.mark_offline_adoptions(evaluation.offline(entries.with_record_sets(new), old))
    planned = dependent_names.judge_new_records(planned, PlanContext(new, old))
    planned = wildcards.warn_of_lost_hosts(planned)
    changed_pipelines = pipelines.find_changes(None, new, old)
    return _complete_plan(entries.merge_lines(planned), new, entries, changed_pipelines, is_online=False)


def _complete_plan(
    planned: Planned,
    new: Manifests,
    entries: SourcePlan,
    changed_pipelines: Sequence[PipelineChange],
    *,
    is_online: bool,
) -> Plan:
    """Add the last notes and the summary."""
    found = [change.in_file(new.files.get(change.key, "")) for change in planned.changes]
    for manifest in new.unnamed:
        after = None if manifest.key.kind == "DNSEndpoint" else manifest.spec
        change = PlannedChange(PlannedAction.CREATE, manifest.key, after=after, file=manifest.file)
        found.append(change.refused(manifest.problem))
    notes = [*planned.notes, *changes.warn_of_mass_deletions(found)]
    about_rules: list[str] = []
    if is_online:
        about_rules += pipeline_effects.describe_changed_rules(found)
        notes += [*targets.dangling(found), *about_rules]

    summary = texts.summary(found)
    skipped = new.others - entries.previewed
    if is_online:
        skipped -= sum(pipeline.after is not None for pipeline in changed_pipelines)
    elif new.unplanned:
        skipped -= len(new.unplanned)
        summary += f" {len(new.unplanned)} of other kinds only checked."
    if skipped:
        summary += f" {skipped} of other kinds skipped."
    if any(change.may_lack_pipeline for change in found):
        summary += " Cannot tell whether a pipeline selects every object."

    accepted = [pipeline for pipeline in changed_pipelines if not pipeline.problems]
    notes += [_describe_pipeline(pipeline, entries, is_online=is_online) for pipeline in accepted]
    if accepted and not entries.predicts_pipelines:
        summary += f" The effect of {count(len(accepted), 'pipeline')} on records is not predicted."
    elif accepted and not about_rules and not any(change.is_indirect for change in found):
        summary += " No effect on objects outside these files was found."
    return Plan(found, notes, texts.marked(planned.domains), summary, changes_pipeline=bool(accepted))


def _describe_pipeline(pipeline: PipelineChange, entries: SourcePlan, *, is_online: bool) -> str:
    """Say what happens to a pipeline, and what the plan cannot know about it."""
    if not is_online:
        return f"{pipeline.describe()} {pipeline_effects.NEEDS_CLUSTER}"
    if not entries.predicts_pipelines:
        return f"{pipeline.describe()} {pipeline_effects.NEEDS_RIGHTS}"
    if pipeline.discovers_zones:
        return f"{pipeline.describe()} {pipeline_effects.DISCOVERS}"
    return pipeline.describe()
