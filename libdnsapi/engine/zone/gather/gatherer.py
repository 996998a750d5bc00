"""Builds the snapshot of one unit from caches and indexes only.

Each version of a ledger object is parsed once. After a change of one slice, only its changed items are parsed again.
"""

from dataclasses import replace
from datetime import UTC, datetime

from libdnsapi.api.conditions import ConditionStatus, ConditionType, Verdict
from libdnsapi.api.dns.identity import Identity
from libdnsapi.api.dns.zoneclass import ZoneClass
from libdnsapi.api.dns.zoneunit import ZoneUnit
from libdnsapi.api.dns.zoneunitslice import ZoneUnitSlice
from libdnsapi.api.meta import KubernetesObject, ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.engine.adapter import ZonePolicy
from libdnsapi.engine.cluster.parameters import Parameters, ParametersProblem, ParametersSource
from libdnsapi.engine.cluster.scope import Unserved
from libdnsapi.engine.zone.gather.active_passive import find_cluster_role, find_group_zones, is_cluster_replaced
from libdnsapi.engine.zone.gather.relatives import Relatives
from libdnsapi.engine.zone.gather.stores import BY_DOMAIN, BY_PROVIDER_ZONE, BY_UNIT, Stores
from libdnsapi.engine.zone.memory.zone import ZoneMemory
from libdnsapi.engine.zone.model.active_passive_items import apply_role
from libdnsapi.engine.zone.model.item_versions import item_versions, unchanged_items
from libdnsapi.engine.zone.model.items import Item, LedgerObject, Mark
from libdnsapi.engine.zone.model.ledger import NOTHING_SEEN, LedgerReader, item_facts, merge, read_object, unit_state
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.state import UnitState
from libdnsapi.engine.zone.model.unsettled import is_leaving, matching
from libdnsapi.engine.zone.plan.zone.acceptance import account_digest, adopted_zone_id
from libdnsapi.engine.zone.settings import ZoneUnitSettings
from libdnsapi.ledger.ledgers import require_whole_ledger
from libdnsapi.runtime.store import Store
from libdnsapi.runtime.turns import interrupt_computation

EPOCH = datetime.fromtimestamp(0, UTC)


class Gatherer:
    """Builds the snapshot of a ZoneUnit from the caches."""

    def __init__(
        self,
        stores: Stores,
        parameters: ParametersSource,
        reader: LedgerReader,
        identity_kind: str,
        settings: ZoneUnitSettings,
        *,
        unserved: Unserved,
    ) -> None:
        """Create a gatherer that reads ZoneUnits, and the objects that they refer to, from `stores`."""
        self._unserved = unserved
        self._reader = reader
        self._identity_kind = identity_kind
        self._stores = stores
        self.relatives = Relatives(stores.units)
        self._parameters = parameters
        self._settings = settings

    async def gather(self, unit: ZoneUnit, memory: ZoneMemory, now: datetime) -> ZoneSnapshot:
        """Return the unit as the caches show it. Raises UndecodableError if a ledger object does not fit its model."""
        require_whole_ledger(self._stores.slices, unit.key)
        state = memory.ledger_cache.state_of(unit.metadata.resource_version, lambda: unit_state(unit))
        memory.note_role(state.find_role(unit.metadata.uid))
        memory.note_other_active(has_other_active=state.other_active is not None)
        objects = await self._objects(unit, memory, now)
        items, unsettled_items = merge(objects.values())
        zone_class = self._stores.classes.get(unit.spec.zone.zone_class_ref.key)
        parameters = await self._read_parameters(zone_class)
        zone = self._stores.zones.digest(unit.spec.zone.ref.key)
        holder = self._holder(unit, state)
        identity: Identity | None = None if zone_class is None else self._stores.identities.get(zone_class.identity_key)
        terminating = self._terminating(unsettled_items)
        children = self.relatives.below(unit.spec.zone.domain_name)
        return ZoneSnapshot(
            now=now,
            settings=self._settings,
            dialect=self._reader.dialect,
            unit=unit,
            state=state,
            objects=objects,
            items=items,
            unsettled_items=unsettled_items,
            zone_class=zone_class,
            parameters=_verdict(parameters) if isinstance(parameters, ParametersProblem) else parameters,
            parameters_retry=isinstance(parameters, ParametersProblem) and parameters.retry,
            namespace_labels=self._stores.namespace_labels(unit.metadata.namespace),
            identity=identity,
            identity_kind=self._identity_kind,
            unserved=self._unserved(identity),
            child_domains=tuple(sorted(children)),
            children=children,
            passive_parents=self.relatives.find_passive_parents(unit.spec.zone.domain_name)
            if unit.metadata.deleting
            else {},
            parents=self.relatives.reports_on(unit.spec.zone.domain_name),
            cluster_role=find_cluster_role(self._stores.units, unit, state),
            group_zones=find_group_zones(self._stores.units, unit, state, now),
            is_cluster_replaced=is_cluster_replaced(self._stores, unit),
            holder=holder,
            rival=self._rival(unit, state, identity, private=isinstance(parameters, ZonePolicy) and parameters.private),
            namesakes=self._namesakes(unit, state),
            namesake_zones=self._namesake_zones(unit, state),
            holder_marks=self._marks(holder) if holder else frozenset(),
            zone_deleting=zone is not None and zone.leaving,
            namespace_deleting=self._is_terminating(unit.metadata.namespace),
            live_claims=self._live_claims(items) if unit.metadata.deleting else frozenset(),
            arrived_at=memory.ledger_cache.arrived_at,
            open_names=memory.content.attention.open_names(objects),
            terminating=terminating,
            doomed=self._doomed(items, terminating) if terminating else frozenset(),
        )

    def is_outdated(self, snapshot: ZoneSnapshot, memory: ZoneMemory) -> bool:
        """Return True if the ledger has changed since this snapshot."""
        unit, slices = snapshot.unit.key, self._stores.slices
        present = self._stores.slices.by_index(BY_UNIT, str(unit))
        versions = {unit: self._stores.units.version(unit), **{key: slices.version(key) for key in present}}
        return versions != {key: version for key, (version, _) in memory.ledger_cache.objects.items()}

    async def _objects(self, unit: ZoneUnit, memory: ZoneMemory, now: datetime) -> dict[ObjectKey, LedgerObject]:
        domain = unit.spec.zone.domain_name
        memory.ledger_cache.reading_began()
        found: dict[ObjectKey, LedgerObject] = {}
        unit_facts = _facts(self._stores.units, unit.key, domain, self._reader, memory, now)
        if unit_facts is not None:
            found[unit.key] = unit_facts
        for key in self._stores.slices.by_index(BY_UNIT, str(unit.key)):
            known = key in memory.ledger_cache.objects
            facts = _facts(self._stores.slices, key, domain, self._reader, memory, now)
            if facts is not None:
                found[key] = facts
            if not known:
                await interrupt_computation()
        memory.ledger_cache.keep_only(found)
        return found

    async def _read_parameters(self, zone_class: ZoneClass | None) -> Parameters:
        if zone_class is None:
            message = "the ZoneClass does not exist"
            return ParametersProblem(ConditionStatus.UNKNOWN, Reason.ZONE_CLASS_NOT_RESOLVED, message)
        provider = self._stores.providers.get(ObjectKey("", zone_class.spec.provider.name))
        return await self._parameters.read(zone_class, provider)

    def _holder(self, unit: ZoneUnit, state: UnitState) -> ObjectKey | None:
        """Return another unit that already manages the provider's zone that this unit uses or wants to adopt.

        If this unit has the zone too, only an older unit counts.
        """
        wanted = state.zone_id or adopted_zone_id(unit.spec.zone.adoption, self._reader.dialect)
        if not wanted:
            return None
        others = [key for key in self._stores.units.by_index(BY_PROVIDER_ZONE, wanted) if key != unit.key]
        holders = [other for other in map(self._stores.units.get, others) if other is not None]
        if state.zone_id:
            holders = [other for other in holders if _age(other) < _age(unit)]
        return min(holders, key=_age).key if holders else None

    def _namesakes(self, unit: ZoneUnit, state: UnitState) -> frozenset[ObjectKey]:
        if state.zone_id:
            return frozenset()
        return frozenset(self._stores.units.by_index(BY_DOMAIN, unit.spec.zone.domain_name)) - {unit.key}

    def _namesake_zones(self, unit: ZoneUnit, state: UnitState) -> dict[str, ObjectKey]:
        others = filter(None, map(self._stores.units.get, sorted(self._namesakes(unit, state))))
        has_names = self._reader.dialect.traits.names_zones
        return {unit_state(other).zone_id: other.key for other in others if has_names or other.spec.zone.followed}

    def _rival(self, unit: ZoneUnit, state: UnitState, identity: Identity | None, *, private: bool) -> ObjectKey | None:
        """Return another ZoneUnit with priority to create a zone of this name and type: further along, or older.

        Each unit stores a token before it creates a zone. If two units start at the same time, neither sees the other's
        zone in a list, but both see the tokens and agree on the older unit.
        """
        if state.zone_id or identity is None:
            return None
        others = filter(None, map(self._stores.units.get, sorted(self._namesakes(unit, state))))
        rivals = [other for other in others if _has_zone_in(other, identity.account, private=private)]
        if state.zone_token:
            rivals = [other for other in rivals if _age(other) < _age(unit)]
        return min(rivals, key=_age).key if rivals else None

    def _marks(self, unit: ObjectKey) -> frozenset[Mark]:
        """Return the ownership marks of another unit. They are needed rarely, so they are not cached."""
        slices = map(self._stores.slices.get, self._stores.slices.by_index(BY_UNIT, str(unit)))
        ledger_objects = (found for found in (self._stores.units.get(unit), *slices) if found is not None)
        marks = (item_facts(status).mark for found in ledger_objects for status in found.status.record_sets)
        return frozenset(mark for mark in marks if mark is not None)

    def _terminating(self, items: dict[ObjectKey, Item]) -> frozenset[str]:
        names = {item.key.namespace for item in matching(items, is_leaving)}
        return frozenset(filter(self._is_terminating, names))

    def _is_terminating(self, name: str) -> bool:
        namespace = self._stores.namespaces.get(ObjectKey("", name))
        return namespace is not None and namespace.metadata.deleting

    def _doomed(self, items: dict[ObjectKey, Item], terminating: frozenset[str]) -> frozenset[ObjectKey]:
        claims = ((key, self._stores.record_sets.digest(key)) for key in items if key.namespace in terminating)
        return frozenset(key for key, claim in claims if (items[key].allowed if claim is None else not claim.retains))

    def _live_claims(self, items: dict[ObjectKey, Item]) -> frozenset[ObjectKey]:
        return frozenset(key for key in items if self._stores.record_sets.digest(key) is not None)


def _verdict(problem: ParametersProblem) -> Verdict:
    """Return the Accepted condition for the zones of a class without usable parameters."""
    invalid = problem.reason is Reason.INVALID_PARAMETERS
    return Verdict(
        type=ConditionType.ACCEPTED,
        status=problem.status,
        reason=Reason.ZONE_CLASS_NOT_ACCEPTED if invalid else problem.reason,
        message=f"The ZoneClass cannot be used: {problem.message}.",
    )


def _has_zone_in(unit: ZoneUnit, account_id: str, *, private: bool) -> bool:
    state = unit_state(unit)
    return state.has_external and state.private == private and state.account == account_digest(unit.key, account_id)


def _age(unit: KubernetesObject) -> tuple[datetime, ObjectKey]:
    return unit.metadata.creation_timestamp or EPOCH, unit.key


def _facts[L: (ZoneUnit, ZoneUnitSlice)](
    store: Store[L], key: ObjectKey, domain: str, reader: LedgerReader, memory: ZoneMemory, now: datetime
) -> LedgerObject | None:
    version = store.version(key)
    known = memory.ledger_cache.objects.get(key)
    if known is not None and known[0] == version:
        return known[1]
    model, raw = store.get(key), store.raw(key)
    if model is None or raw is None:
        return None
    versions = item_versions(model, raw, domain)
    unchanged = unchanged_items(known[1], versions) if known is not None else {}
    facts = read_object(model, domain, reader, memory.content.records or NOTHING_SEEN, memory.uid, unchanged=unchanged)
    if (role := memory.ledger_cache.role) is not None:
        items = (item if item.key in unchanged else apply_role(item, role, domain) for item in facts.items)
        facts = replace(facts, items=tuple(items))
    facts = replace(facts, item_versions=versions)
    memory.note_edits(facts, reader.dialect)
    memory.ledger_cache.object_read(version, facts, now)
    return facts
