"""Checks manifests when no server does: without a cluster, in a new namespace, or while there is no webhook."""

from collections.abc import Sequence
from dataclasses import replace

from kubectl_dns.shared.plans import checks, differences
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange, PlanVerdict
from kubectl_dns.shared.plans.context import PlanContext
from kubectl_dns.shared.plans.manifests import MODELS, ManifestKey, Manifests, spec_of
from kubectl_dns.shared.plans.providers import ProviderContracts


def compared(new: Manifests, old: Manifests, providers: ProviderContracts | None = None) -> list[PlannedChange]:
    """Return a change for each object, with the verdict of admission."""
    providers = providers or ProviderContracts()
    gone = [
        PlannedChange(PlannedAction.DELETE, key, spec_of(document), stored=MODELS[key.kind].read(document))
        for key, document in old.objects.items()
        if key not in new.objects
    ]
    return [*(_compare_manifest(key, new, old, providers) for key in new.objects), *gone]


def rechecked(
    tried: Sequence[PlannedChange], new: Manifests, providers: ProviderContracts, context: PlanContext, *, webhook: bool
) -> list[PlannedChange]:
    """Check the manifests that the webhook has not seen."""
    checked = []
    for change in tried:
        is_edit = change.action in {PlannedAction.CREATE, PlannedAction.CHANGE} and not change.is_refused
        is_seen_by_webhook = webhook and change.verdict is PlanVerdict.ACCEPTED and not change.is_forbidden
        checked.append(_recheck(change, new, providers, context) if is_edit and not is_seen_by_webhook else change)
    return checked


def _recheck(
    change: PlannedChange, new: Manifests, providers: ProviderContracts, context: PlanContext
) -> PlannedChange:
    key = change.key
    is_unanswered = change.verdict is PlanVerdict.UNKNOWN and change.preview is None
    if is_unanswered and context.has_manifest(key.namespace):
        # The dry run has only missed the namespace, which comes with these manifests.
        change = change.untried()
    problems = checks.problems(key.kind, new.objects[key], change.before, providers)
    return change.refused(*problems) if problems else change


def _compare_manifest(key: ManifestKey, new: Manifests, old: Manifests, providers: ProviderContracts) -> PlannedChange:
    manifest = new.objects[key]
    after = spec_of(manifest)
    old_manifest = old.objects.get(key)
    if old_manifest is None:
        change = PlannedChange(PlannedAction.CREATE, key, None, after)
        problems = checks.problems(key.kind, manifest, None, providers)
        return change.refused(*problems) if problems else change

    before = spec_of(old_manifest)
    change = PlannedChange(PlannedAction.NONE if before == after else PlannedAction.CHANGE, key, before, after)
    # An old manifest that is invalid was never stored, so its fields may still be corrected.
    was_stored = before == after or not checks.problems(key.kind, old_manifest, before, providers)
    if was_stored:
        change = replace(change, stored=MODELS[key.kind].read(old_manifest))
    if problems := checks.problems(key.kind, manifest, before if was_stored else None, providers):
        return change.refused(*problems)
    return replace(change, action=differences.action(before, after)) if was_stored else change
