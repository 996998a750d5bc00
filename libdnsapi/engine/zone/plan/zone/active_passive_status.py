"""Builds `status.activePassive`. Pure."""

from collections import Counter
from collections.abc import Iterable, Mapping

from libdnsapi.api.dns.fields.active_passive import ActivePassiveStatus, Displacement
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.status.active_passive import Role
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.engine.zone.model.active_passive_receipts import ReceiptSurvey
from libdnsapi.engine.zone.model.active_passive_roles import StoredRole
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.observation import Observation
from libdnsapi.engine.zone.model.outcomes import RecordOutcome
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.unsettled import summaries
from libdnsapi.engine.zone.plan.zone.active_passive_rebuild_status import report_rebuild
from libdnsapi.engine.zone.plan.zone.active_passive_without_field import list_active_records


def report_role(
    snapshot: ZoneSnapshot,
    observation: Observation,
    news: Mapping[ObjectKey, RecordOutcome],
    receipts: ReceiptSurvey | None,
) -> ActivePassiveStatus | None:
    """Return the status for the stored role. So a new role shows together with its items' results."""
    if (role := snapshot.role) is None:
        return None
    token = None if role.effective is Role.ACTIVE else role.activation_token
    status = ActivePassiveStatus(role=role.effective.value, active=role.active or None, token=token)
    if snapshot.activates_itself:
        status = report_rebuild(status, snapshot, observation, receipts)
    if not snapshot.is_passive:
        return status
    causes = sum(summaries(snapshot.unsettled_items, _count_causes), Counter[WaitCause | None]())
    changed = {key: result.programmed for key, result in news.items() if result.programmed is not None}
    causes.subtract(_count_causes(snapshot.items[key] for key in changed))
    causes.update(condition.cause for condition in changed.values())
    counts = {
        "equal": causes[WaitCause.PASSIVE_EQUAL],
        "differing": causes[WaitCause.PASSIVE_DIFFERING],
        "missing": causes[WaitCause.PASSIVE_MISSING],
    }
    other_group = None if role.active else _find_group(snapshot, observation)
    displaced = _find_displacement(role, snapshot.settings.cluster_name)
    return status.model_copy(update={**counts, "other_group": other_group, "displaced": displaced})


def _find_displacement(role: StoredRole, own_name: str) -> Displacement | None:
    """Return who has taken this cluster's place under the same name."""
    if not role.is_displaced(own_name):
        return None
    return Displacement(ledger=role.ledger, by=role.predecessor, since=role.since.replace(microsecond=0))


def _find_group(snapshot: ZoneSnapshot, observation: Observation) -> str | None:
    others = (group for group in list_active_records(snapshot, observation) if group != snapshot.group)
    return next(others, None)


def _count_causes(items: Iterable[Item]) -> Counter[WaitCause | None]:
    return Counter(item.facts.programmed.cause for item in items if item.facts.programmed is not None)
