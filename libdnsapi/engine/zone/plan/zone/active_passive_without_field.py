"""Finds out whether another cluster is active in the zone of a Zone that lacks `spec.activePassive`. Pure.

Such a Zone may belong to a cluster that was dead when its successor got the field. It makes no call for this: the
record that names the active ledger comes with each comparison.
"""

from collections.abc import Mapping

from libdnsapi.api.dns.fields.active_passive import MAX_GROUP, OtherActive
from libdnsapi.api.status.active_passive import ACTIVE_RECORD_PREFIX, RECEIPT_PAGE_PREFIX, is_active_record
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.zone.model.active_passive_items import may_own
from libdnsapi.engine.zone.model.active_passive_roles import ActiveLedger, hash_ledger
from libdnsapi.engine.zone.model.ledger import at_names
from libdnsapi.engine.zone.model.observation import Observation
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.state import UnitState
from libdnsapi.engine.zone.model.work import has_shared_tag

MOST_OWN_VALUES = 50
"""If teams write more such records than this, none of the zone's counts. The ZoneUnit has a limited size."""


def follow_active_records(snapshot: ZoneSnapshot, observation: Observation, state: UnitState) -> UnitState:
    """Return the state with the cluster that the zone's records name as active, unless that is this one."""
    if observation.records is None or snapshot.foreign:
        return state  # a RecordSet that is not visible now may have written the record

    own_values = []
    named_by_group: dict[str, ActiveLedger] = {}
    for group, name in list_active_records(snapshot, observation).items():
        found = [record_set for record_set in observation.records.get(name, ()) if record_set.key.type == "TXT"]
        named = ActiveLedger.parse(found)
        if named is None:
            continue
        if _is_from_record_set(found[0], snapshot):
            own_values.append(snapshot.dialect.digest(found[0]))
        else:
            named_by_group[group] = named

    other = _find_other_cluster(named_by_group, hash_ledger(snapshot.unit.metadata.uid))
    # In a shared zone, each cluster changes only the content that it wrote anyway.
    if has_shared_tag(snapshot, observation.zone) or len(own_values) >= MOST_OWN_VALUES:
        other = None
    return state.model_copy(update={"other_active": other, "own_active_values": tuple(own_values[:MOST_OWN_VALUES])})


def _find_other_cluster(named_by_group: Mapping[str, ActiveLedger], own_ledger: str) -> OtherActive | None:
    # An old group's record stays behind, and the new one goes on with its turns. So the latest turn counts.
    latest_turn = max((named.turn for named in named_by_group.values()), default=0)
    for group, named in named_by_group.items():
        if named.turn == latest_turn and named.ledger != own_ledger:
            return OtherActive(group=group, cluster=named.title)
    return None


def list_active_records(snapshot: ZoneSnapshot, observation: Observation) -> dict[str, str]:
    """Return the names of the records that may name an active ledger, by group, as of the last comparison."""
    domain = snapshot.unit.spec.zone.domain_name
    names = {}
    for name in sorted(observation.hosts.active_passive_names):
        if name.startswith(RECEIPT_PAGE_PREFIX) or not is_active_record(name, "TXT", domain):
            continue
        group = name.partition(".")[0].removeprefix(ACTIVE_RECORD_PREFIX)
        names[group[:MAX_GROUP]] = name
    return names


def _is_from_record_set(found: RecordSet, snapshot: ZoneSnapshot) -> bool:
    """Return True if a RecordSet of this Zone may have written this value. A team must not hold the others' changes."""
    name = found.key.name
    digest = snapshot.dialect.digest(found)
    if digest in snapshot.state.own_active_values:
        return True  # the RecordSet may be gone, and its record retained
    changing = snapshot.state.changing
    for item in at_names([name], snapshot.objects, snapshot.items).get(name, ()):
        if item.type != "TXT" or not may_own(item, changing):
            continue
        mark = item.facts.mark
        if item.hash in changing or digest == item.digest or (mark is not None and digest == mark.digest):
            return True
    return False
