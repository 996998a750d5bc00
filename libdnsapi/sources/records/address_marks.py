"""Marks the RecordSets that keep an address beyond the grace time, so that their status can warn of it. Pure."""

from libdnsapi.api.source_metadata.names import KEPT_WITHOUT_ADDRESS_ANNOTATION
from libdnsapi.sources.records.object_names import is_as_made
from libdnsapi.sources.records.plan import Create, HostPlan, HostSnapshot, Mark


def plan_address_marks(plan: HostPlan, snapshot: HostSnapshot) -> None:
    """Add the actions that set and remove the mark. A RecordSet that the plan already writes is left for the next plan.

    A restart begins the grace time again, so a mark stays during it, and until all sources are read.
    """
    written = {action.key for action in plan.actions if not isinstance(action, Create)}
    for old in snapshot.existing:
        lacking = plan.kept_for.get(old.key, ())
        if KEPT_WITHOUT_ADDRESS_ANNOTATION in old.metadata.annotations:
            mark = None
            is_due = snapshot.complete and not lacking
        else:
            mark = "true"
            is_due = any(str(source) not in snapshot.unseen for source in lacking)
        if not is_due or old.metadata.deleting or old.key in written:
            continue
        if is_as_made(old):
            version = old.metadata.resource_version
            plan.actions.append(Mark(old.key, {"annotations": {KEPT_WITHOUT_ADDRESS_ANNOTATION: mark}}, version))
