"""Marks the RecordSets that keep an address beyond the grace time, so that their status can warn of it. Pure."""

from libdnsapi._sources.records.object_names import is_as_made
from libdnsapi._sources.records.plan import Create, HostPlan, HostSnapshot, Mark
from libdnsapi.api.externaldns._kept_addresses import KEPT_WITHOUT_ADDRESS_ANNOTATION


def plan_address_marks(plan: HostPlan, snapshot: HostSnapshot) -> None:
    """Add the actions that set and remove the mark. A RecordSet that the plan already writes is left for the next plan.

    A restart begins the grace time again, so a mark stays during it, and until all sources are read.
    """
    written = {action.key for action in plan.actions if not isinstance(action, Create)}
    for old in snapshot.existing:
        meta, lacking = old.metadata, plan.kept_for.get(old.key, ())
        is_marked = KEPT_WITHOUT_ADDRESS_ANNOTATION in meta.annotations
        if is_marked:
            changes = snapshot.complete and not lacking
        else:
            changes = any(str(source) not in snapshot.unseen for source in lacking)
        if changes and not meta.deleting and old.key not in written and is_as_made(old):
            value = None if is_marked else "true"
            plan.actions.append(
                Mark(old.key, {"annotations": {KEPT_WITHOUT_ADDRESS_ANNOTATION: value}}, meta.resource_version)
            )
