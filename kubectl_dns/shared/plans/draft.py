"""A plan while its checks run. `evaluation.STEPS` lists them."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field

from kubectl_dns.objects.models import Zone
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange
from kubectl_dns.shared.plans.context import PlanContext
from kubectl_dns.shared.plans.manifests import ManifestKey
from kubectl_dns.shared.plans.pairs import PairRules
from kubectl_dns.shared.plans.providers import ProviderContracts
from libdnsapi.api.meta import ObjectKey


@dataclass(slots=True)
class PlanDraft:
    """The changes with the verdicts and notes that they have so far, and what the checks need to know."""

    by_key: dict[ManifestKey, PlannedChange]
    context: PlanContext
    providers: ProviderContracts = field(default_factory=ProviderContracts)
    pairs: PairRules = field(default_factory=lambda: PairRules(ProviderContracts()))
    domains: Mapping[ObjectKey, str] = field(default_factory=dict)
    stored_zones: Mapping[ObjectKey, Zone] = field(default_factory=dict)
    """The Zones that the user may list, or else what ZoneGrants tell of them."""
    zone_notes: list[str] = field(default_factory=list)
    """The notes about whole Zones."""

    def list_changes(self) -> list[PlannedChange]:
        """Return the changes as they are now, in the plan's order. A later `put` does not alter that list."""
        return list(self.by_key.values())

    def put(self, change: PlannedChange) -> None:
        """Replace the change of an object."""
        self.by_key[change.key] = change

    def warn(self, key: ManifestKey, note: str) -> None:
        """Add a warning to the change of an object."""
        self.put(self.by_key[key].warned(note))


def index_changes(changes: Iterable[PlannedChange]) -> dict[ManifestKey, PlannedChange]:
    """Return changes by the keys of their objects."""
    return {change.key: change for change in changes}


def is_made(change: PlannedChange) -> bool:
    """Return True if a change alters its object, and is not refused."""
    return change.action is not PlannedAction.NONE and not change.is_refused


def is_field_edited(change: PlannedChange, name: str) -> bool:
    """Return True if a field of the spec differs. This compares JSON, so that what a model would drop counts too."""
    return (change.before or {}).get(name) != (change.after or {}).get(name)
