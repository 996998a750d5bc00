"""Warns of a team's published address beside an unmanaged one of another type. Core cannot see that one. Pure."""

from collections.abc import Iterable, Mapping

from libdnsapi.api.dns.fields.notices import StatusWarning
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason, WarningReason
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.outcomes import RecordOutcome
from libdnsapi.engine.zone.plan.evidence.context import ZoneContext
from libdnsapi.engine.zone.plan.evidence.record import RecordState
from libdnsapi.engine.zone.plan.names.confirmations import spell_takeover
from libdnsapi.engine.zone.plan.names.other_types import find_other_types
from libdnsapi.engine.zone.plan.names.unmanaged_names import list_rival_addresses
from libdnsapi.engine.zone.plan.names.unmanaged_waits import advise_takeover

Results = Mapping[ObjectKey, RecordOutcome]
_UNDER_WAY = frozenset({Reason.PROGRAMMED, Reason.PROVIDER_CHANGE_PENDING, Reason.PROVIDER_CHANGE_DEFERRED})


def find_shared_names(items: Iterable[Item], results: Results, context: ZoneContext) -> dict[ObjectKey, StatusWarning]:
    """Return the warning `SharedName` of each item that gets it."""
    warnings = {}
    for item in items:
        if len(context.records.get(item.name, ())) <= 1 or item.waiting:
            continue
        state = context.state_of(item)
        rivals = [rival for rival in list_rival_addresses(state, context) if not _is_changing(rival, results, context)]
        if rivals:
            message = (
                f"{item.name} also has an unmanaged {rivals[0].key.type} record, so its clients can reach either. "
                f"{_advise(state, rivals[0], context)}"
            )
            warnings[item.key] = StatusWarning(reason=WarningReason.SHARED_NAME, message=message)
    return warnings


def _is_changing(rival: RecordSet, results: Results, context: ZoneContext) -> bool:
    """Return True if an item is about to get or delete a record set. A migration reaches A and AAAA one by one."""
    for item in context.items.get(rival.key.name, ()):
        if item.set_key != rival.key.set_key:
            continue
        programmed = results.get(item.key, item.facts).programmed
        if item.preview or item.leaving or programmed is None or programmed.reason in _UNDER_WAY:
            return True
    return False


def _advise(state: RecordState, rival: RecordSet, context: ZoneContext) -> str:
    if rival not in find_other_types(state, context):
        return advise_takeover(state, rival, context)
    command = f"{spell_takeover(state.item.name, context)} --replace-other-types"
    return f"If nobody needs that record, the Zone's owner can delete it with `{command}`."
