"""Makes the whole plan for manifests, with a cluster or without one."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.commands.plan import new_targets, pipelines, shared_hosts, unmanaged, wildcards
from kubectl_dns.commands.plan.answers import FutureAnswers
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
    """True if records may change in ways that `changes` does not show."""


def online(cluster: Cluster, new: Manifests, old: Manifests, prune: str = "", *, ask: bool = False) -> Plan:
    """Plan with dry runs. Objects in `old` or with the labels of `prune` are deleted if `new` lacks them."""
    gone: list[ManifestKey] = [key for key in old.objects if key not in new.objects]
    if prune:
        gone += [key for key in dry_run.labelled(cluster, prune) if key not in new.objects and key not in gone]
    entries = SourcePlan(cluster, new, old, prune)
    gone += [key for key in entries.gone if key not in gone]
    planned = evaluation.online(cluster, entries.with_record_sets(new), old, gone, ask=ask)

    context = PlanContext(new, old, cluster)
    provider_records = unmanaged.ProviderRecords(cluster, context)
    planned = unmanaged.judge_changes(entries.mark_record_sets(planned), provider_records)
    planned = shared_hosts.judge_shared_hosts(planned, context)

    # The verdicts are final now, so it is known what the Zones will answer.
    answers = FutureAnswers(planned, provider_records)
    planned = new_targets.warn_of_missing_targets(wildcards.warn_of_lost_hosts(planned), answers)
    planned = wildcards.tell_of_taken_hosts(planned, answers)
    entries.judge_overlooked(answers)
    unpredicted = pipelines.find_changes(cluster, new, old, prune)
    return _complete_plan(entries.merge_lines(planned), new, entries.previewed, unpredicted, is_online=True)


def offline(new: Manifests, old: Manifests) -> Plan:
    """Check manifests, and compare them with the old ones."""
    entries = SourcePlan(None, new, old)
    planned = unmanaged.mark_offline_adoptions(evaluation.offline(entries.with_record_sets(new), old))
    planned = wildcards.warn_of_lost_hosts(planned)
    unpredicted = pipelines.find_changes(None, new, old)
    return _complete_plan(entries.merge_lines(planned), new, entries.previewed, unpredicted, is_online=False)


def _complete_plan(
    planned: Planned, new: Manifests, previewed: int, unpredicted: Mapping[ManifestKey, str], *, is_online: bool
) -> Plan:
    """Add the last notes and the summary. `unpredicted` has a note for each pipeline that differs."""
    found = [change.in_file(new.files.get(change.key, "")) for change in planned.changes]
    for manifest in new.unnamed:
        after = None if manifest.key.kind == "DNSEndpoint" else manifest.spec
        change = PlannedChange(PlannedAction.CREATE, manifest.key, after=after, file=manifest.file)
        found.append(change.refused(manifest.problem))
    notes = [*planned.notes, *changes.warn_of_mass_deletions(found)]
    if is_online:
        notes += targets.dangling(found)

    summary = texts.summary(found)
    skipped = new.others - previewed
    if is_online:
        skipped -= len(unpredicted.keys() & new.unplanned.keys())
    elif new.unplanned:
        skipped -= len(new.unplanned)
        summary += f" {len(new.unplanned)} of other kinds only checked."
    if skipped:
        summary += f" {skipped} of other kinds skipped."
    if any(change.may_lack_pipeline for change in found):
        summary += " Cannot tell whether a pipeline selects every object."
    if unpredicted:
        notes += unpredicted.values()
        summary += f" The effect of {count(len(unpredicted), 'pipeline')} on records is not predicted."
    return Plan(found, notes, texts.marked(planned.domains), summary, changes_pipeline=bool(unpredicted))
