"""Computes the ZoneGrant that a Zone gives a namespace. Pure."""

import hashlib
from dataclasses import dataclass, replace
from datetime import datetime
from functools import cached_property
from typing import Literal

from core_controller.grants.rule_index import RuleIndex
from libdnsapi.api.conditions import ConditionType, find_condition
from libdnsapi.api.deletions.chosen import read_choices
from libdnsapi.api.dns.fields.active_passive import ActivePassive, Displacement
from libdnsapi.api.dns.references import FullRef, ProviderRef
from libdnsapi.api.dns.zone import AllowedRecords, AllowedRecordSetsRule, Quota, Zone, ZoneStatus
from libdnsapi.api.dns.zonegrant import GrantDeletions, GrantFollows, ZoneGrantSpec
from libdnsapi.api.dns.zoneunit import ZoneTargetStatus, ZoneUnit
from libdnsapi.api.meta import OBJECT_NAME_MAX_LENGTH, ObjectKey, ObjectMeta
from libdnsapi.api.status.active_passive import Role
from libdnsapi.rules.access.policy import allowed_records
from libdnsapi.rules.access.quotas import Limit, find_namespace_limit, select_quotas


@dataclass(frozen=True, slots=True)
class ZoneFacts:
    """What a grant of a Zone says about it."""

    key: ObjectKey
    domain: str
    provider: ProviderRef
    visibility: Literal["Public", "Private"] | None
    follows: GrantFollows | None = None
    name_servers: tuple[str, ...] | None = None
    record_set_limit: Limit | None = None
    passive: ActivePassive | None = None
    displaced: Displacement | None = None
    is_marked_public: bool = False


@dataclass(frozen=True)
class Offer:
    """The part of a Zone that its grants depend on."""

    zone: ZoneFacts
    rules: tuple[AllowedRecordSetsRule, ...]
    quotas: tuple[Quota, ...] | None = None

    def describe_zone(self, namespace: ObjectMeta) -> ZoneFacts:
        """Return the Zone's facts with a namespace's own limit. It learns nothing about totals."""
        selected = select_quotas(self.quotas, self.zone.key.namespace, namespace.name, namespace.labels)
        limit = find_namespace_limit(selected, namespace.name)
        return self.zone if limit is None else replace(self.zone, record_set_limit=limit)

    def to(self, namespace: ObjectMeta) -> list[AllowedRecords]:
        """Return the entries that apply to a namespace. The Zone's own namespace reads the Zone itself."""
        if namespace.name == self.zone.key.namespace:
            return []
        return allowed_records(self._index.find_candidates(namespace.labels), namespace.labels, namespace.name)

    @cached_property
    def _index(self) -> RuleIndex:
        return RuleIndex(self.rules)


@dataclass(frozen=True, slots=True)
class LedgerFacts:
    """The part of a ZoneUnit that grants depend on. Records keep waiting while their Zone is missing."""

    zone: ZoneFacts
    holds_deletions: bool
    chosen_at: frozenset[datetime] = frozenset()
    """The deletions that wait since one of these times have left the hold."""


def offer_of(zone: Zone | None) -> Offer | None:
    """Return a Zone's rules for other namespaces, or None if it accepts no new RecordSets from them."""
    if zone is None or zone.metadata.deleting or not zone.spec.allowed_record_sets:
        return None
    accepted = find_condition(zone.status.conditions, ConditionType.ACCEPTED)
    if accepted is None or not accepted.is_true:
        return None
    asked = zone.spec.follows
    follows = GrantFollows(name=asked.name, aliases=asked.aliases) if asked else None
    servers = None if zone.status.visibility else zone.status.name_servers
    facts = ZoneFacts(zone.key, zone.spec.domain_name, zone.spec.provider, _visibility(zone.status), follows, servers)
    facts = replace(facts, is_marked_public=zone.status.is_marked_public)
    if (status := zone.status.active_passive) and status.role == Role.PASSIVE:
        facts = replace(facts, passive=zone.spec.active_passive, displaced=status.displaced)
    return Offer(facts, zone.spec.allowed_record_sets, zone.spec.quotas)


def facts_of(unit: ZoneUnit) -> LedgerFacts:
    """Return what grants need of a ZoneUnit."""
    status = unit.status.zone or ZoneTargetStatus()
    zone = ZoneFacts(unit.key, unit.spec.zone.domain_name, unit.spec.provider, _visibility(status))
    chosen_at = frozenset(read_choices(unit.metadata.annotations))
    return LedgerFacts(zone, holds_deletions=status.held_deletions is not None, chosen_at=chosen_at)


def grant_of(
    zone: ZoneFacts,
    records: list[AllowedRecords],
    deletions: GrantDeletions | None,
    left_over: int = 0,
    kept_count: int = 0,
) -> ZoneGrantSpec:
    """Return the spec of a grant. A namespace learns of `left_over` records only if they take its room."""
    limit = zone.record_set_limit
    return ZoneGrantSpec(
        zone_ref=FullRef(namespace=zone.key.namespace, name=zone.key.name),
        domain_name=zone.domain,
        provider=zone.provider,
        visibility=zone.visibility,
        marked_public=zone.is_marked_public or None,
        name_servers=zone.name_servers,
        follows=zone.follows,
        records=tuple(records),
        record_set_limit=limit.most if limit else None,
        record_set_limit_entry=limit.entry if limit else None,
        left_over_record_sets=left_over if limit and left_over else None,
        kept_record_sets=kept_count or None,
        deletions=deletions,
        passive=zone.passive,
        displaced=zone.displaced,
    )


def grant_name(zone: ObjectKey) -> str:
    """Return the name of a Zone's grants. A namespace has no dot in its name, so no two Zones share one."""
    name = f"{zone.namespace}.{zone.name}"
    if len(name) < OBJECT_NAME_MAX_LENGTH:
        return name
    digest = hashlib.sha256(name.encode()).hexdigest()
    return name[: OBJECT_NAME_MAX_LENGTH - len(digest)] + digest


def _visibility(status: ZoneStatus | ZoneTargetStatus) -> Literal["Public", "Private"] | None:
    return status.visibility or ("Public" if status.name_servers else None)
