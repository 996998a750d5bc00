"""The engine's large values with nothing in them, so that a test names only the fields that it is about."""

from dataclasses import replace
from datetime import datetime

from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.zone.model.actions import Plan, ReadAgain, StatusPlan, ZoneOutcome
from libdnsapi.engine.zone.model.hosts import HostIndex, Parents
from libdnsapi.engine.zone.model.items import Item, ItemFacts
from libdnsapi.engine.zone.model.marker_index import MarkerIndex
from libdnsapi.engine.zone.model.name_index import NameIndex
from libdnsapi.engine.zone.model.observation import (
    Observation,
    ObservedActiveRecord,
    ObservedApex,
    ObservedNetworks,
    ObservedReceipts,
    ObservedZone,
)
from libdnsapi.engine.zone.model.resting import RestingNames
from libdnsapi.engine.zone.model.state import UnitState
from libdnsapi.engine.zone.plan.sending.deletions import GuardCase


def blank_item(key: ObjectKey, name: str, type_: str = "A", **fields: object) -> Item:
    """Return an allowed item without content, in no ledger object."""
    blank = Item(
        key=key,
        generation=1,
        name=name,
        type=type_,
        desired=None,
        digest="",
        places=(),
        set_identifier="",
        targets=(),
        problem="",
        invalid_adoption="",
        adopts=False,
        creates_missing=False,
        adopted_handles=(),
        overwrites=False,
        keeps_ttl=False,
        marker=None,
        adoption_permitted=False,
        preview=False,
        over_quota=False,
        reserved=False,
        allowed=True,
        leaving=False,
        revoked=False,
        successor=None,
        yields_to="",
        restored=None,
        due_at=None,
        waiting_since=None,
        skips_delay="",
        moved_from=None,
        returned=False,
        acme_tokens=False,
        copies_wildcard=False,
        disposable=False,
        zones_own=False,
        facts=ItemFacts(),
    )
    return replace(blank, **fields)


def blank_observation(**fields: object) -> Observation:
    """Return what is known before the first read."""
    blank = Observation(
        zone=ObservedZone(),
        records=None,
        request=None,
        stale_names=frozenset(),
        fresh=None,
        settled=frozenset(),
        rejections=None,
        repeats=None,
        reading=None,
        writing=None,
        tagging=None,
        last_tagging=None,
        sent_at=None,
        next_read=None,
        read_again=frozenset(),
        edited_from={},
        markers=None,
        marker_index=MarkerIndex(),
        name_index=NameIndex(),
        resting=RestingNames(),
        suspects_first=False,
        copies_asked_at={},
        members_edited_at={},
        networks=ObservedNetworks(),
        compared_at=None,
        just_read=None,
        known_stale_names=frozenset(),
        questions=frozenset(),
        unowned=None,
        hosts=HostIndex(),
        parents=Parents(),
        neighbours=frozenset(),
        apex=ObservedApex(),
        repaired_twice={},
        room=None,
        active_record=ObservedActiveRecord(),
        receipts=ObservedReceipts(),
    )
    return replace(blank, **fields)


def blank_guard_case(now: datetime, managed: int) -> GuardCase:
    """Return the guard's input for an unprotected Zone in which nothing is leaving or confirmed."""
    return GuardCase(
        now=now,
        uid="uid",
        managed=managed,
        confirmation="",
        exempt=False,
        leaving=frozenset(),
        doomed=frozenset(),
        restored=frozenset(),
        has_other_active=False,
    )


def blank_plan(state: UnitState, zone: ZoneOutcome) -> Plan:
    """Return a plan that only stores this state, and this outcome for the zone."""
    status = StatusPlan(
        state=state,
        zone=zone,
        items={},
        aggregate=zone.accepted,
        held=None,
        request=None,
        in_bulk=frozenset(),
        markers=None,
        unowned=None,
    )
    return Plan(
        status=status,
        actions=(),
        notices=(),
        wake_at=None,
        again=False,
        waiting=None,
        open_names=None,
        read_again=ReadAgain(),
        receipts=None,
    )
