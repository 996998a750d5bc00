"""Checks manifests when no server does: without a cluster, in a new namespace, or while there is no webhook."""

from collections.abc import Sequence
from dataclasses import replace

from kubectl_dns.shared.plans import checks, differences
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange, PlanVerdict
from kubectl_dns.shared.plans.manifests import Key, Manifests, spec_of
from kubectl_dns.shared.plans.providers import ProviderContracts
from kubectl_dns.shared.plans.surroundings import Surroundings


def compared(new: Manifests, old: Manifests, providers: ProviderContracts | None = None) -> list[PlannedChange]:
    """Return a change for each object, with the verdict of admission."""
    providers = providers or ProviderContracts()
    gone = [
        PlannedChange(PlannedAction.DELETE, key, spec_of(document), stored=document)
        for key, document in old.objects.items()
        if key not in new.objects
    ]
    return [*(_change(key, new, old, providers) for key in new.objects), *gone]


def rechecked(
    tried: Sequence[PlannedChange], new: Manifests, providers: ProviderContracts, around: Surroundings, *, webhook: bool
) -> list[PlannedChange]:
    """Check the manifests that the webhook has not seen."""
    result = list(tried)
    for number, one in enumerate(tried):
        is_edit = one.action in {PlannedAction.CREATE, PlannedAction.CHANGE} and not one.is_refused
        if not is_edit or (webhook and one.verdict is PlanVerdict.ACCEPTED and not one.is_forbidden):
            continue
        if one.verdict is PlanVerdict.UNKNOWN and around.has_manifest(one.key[1]):
            result[number] = one.untried()
        if problems := checks.problems(one.key[0], new.objects[one.key], one.before, providers):
            result[number] = result[number].refused(*problems)
    return result


def _change(key: Key, new: Manifests, old: Manifests, providers: ProviderContracts) -> PlannedChange:
    document, stored = new.objects[key], old.objects.get(key)
    before, after = stored and spec_of(stored), spec_of(document)
    action = PlannedAction.CREATE if stored is None else PlannedAction.NONE if before == after else PlannedAction.CHANGE
    change = PlannedChange(action, key, before, after, stored=stored)
    # An old manifest that is invalid was never stored, so its fields may still be corrected.
    was_stored = action is not PlannedAction.CHANGE or not checks.problems(key[0], stored or {}, before, providers)
    if not was_stored:
        change = replace(change, stored=None)
    if problems := checks.problems(key[0], document, before if was_stored else None, providers):
        return change.refused(*problems)
    return replace(change, action=differences.action(before, after)) if was_stored else change
