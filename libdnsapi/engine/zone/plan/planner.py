"""Makes a plan from a snapshot and an observation.

The order is acceptance, then the zone, then its content. If a step cannot continue, the zone and all its record sets
say why.
"""

from collections.abc import Iterable

from libdnsapi.api.conditions import ConditionStatus, ConditionType
from libdnsapi.api.dns.fields.child_report import ChildReport
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.reasons import Reason
from libdnsapi.engine.adapter import NetworkAction, ProviderZone, ZonePolicy
from libdnsapi.engine.failures import consequence_of, failure_message
from libdnsapi.engine.zone.model.actions import ChangeTags, CreateProviderZone, Notice, Plan, ZoneOutcome
from libdnsapi.engine.zone.model.dnssec import Chain
from libdnsapi.engine.zone.model.items import ConditionValue
from libdnsapi.engine.zone.model.observation import Observation
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot, earliest
from libdnsapi.engine.zone.model.state import ZONE_CHANGE, PendingZoneChange, named
from libdnsapi.engine.zone.model.work import (
    ZoneWork,
    is_paused_by_owner,
    is_protected,
    override_live,
    pause_message,
    zone_condition,
    zone_notice,
)
from libdnsapi.engine.zone.plan.active_passive.problems import report_role_problem
from libdnsapi.engine.zone.plan.active_passive.receipts import work_on_receipts
from libdnsapi.engine.zone.plan.active_passive.roles import plan_role
from libdnsapi.engine.zone.plan.active_passive.succession import note_new_ledger
from libdnsapi.engine.zone.plan.cleanup import clean_up, deletes_now, deletes_zones, waits_for_claims
from libdnsapi.engine.zone.plan.dnssec.calls import with_signing
from libdnsapi.engine.zone.plan.sending.full_zone import report_full_zone
from libdnsapi.engine.zone.plan.sending.holds import hold_without_provider
from libdnsapi.engine.zone.plan.zone import unmanaged
from libdnsapi.engine.zone.plan.zone.acceptance import Acceptance, Extent, accept, own_account
from libdnsapi.engine.zone.plan.zone.assembly import (
    assemble,
    is_unread_news,
    with_held,
    zone_fact,
    zone_failed,
    zone_programmed,
    zone_unprogrammed,
)
from libdnsapi.engine.zone.plan.zone.child_reports import child_reports, deadlines
from libdnsapi.engine.zone.plan.zone.follower_answers import report_answers
from libdnsapi.engine.zone.plan.zone.follower_apex import own_servers, work_on_apex
from libdnsapi.engine.zone.plan.zone.networks import with_intent, work_on_networks
from libdnsapi.engine.zone.plan.zone.provider_zone import (
    CreateZone,
    ForgetZone,
    GetZone,
    ListZones,
    Managed,
    Refused,
    StoreReference,
    TakeZone,
    Write,
    zone_step,
)
from libdnsapi.engine.zone.plan.zone.tags import work_on_tags
from libdnsapi.engine.zone.plan.zone_records import work_on_records

_NOTHING_ADDED = {"networks": (), "authorizations": (), "added_servers": ()}


def make_plan(snapshot: ZoneSnapshot, observation: Observation) -> Plan:
    """Return the plan for this round."""
    acceptance = accept(snapshot)
    plan, is_served = _plan(snapshot, observation, acceptance), acceptance.service is not Extent.NOTHING
    if plan.open_names is None:  # there was no decision about records, so the guard has not been asked
        plan = hold_without_provider(snapshot, plan)
    return with_signing(snapshot, observation, plan, is_served=is_served, ends=deletes_now(snapshot, observation))


def _plan(snapshot: ZoneSnapshot, observation: Observation, acceptance: Acceptance) -> Plan:
    work = ZoneWork(note_new_ledger(snapshot), {}, [], [])
    if snapshot.unit.metadata.deleting and not waits_for_claims(snapshot):
        return clean_up(snapshot, observation, acceptance, work)
    accepted = zone_fact(snapshot, acceptance.accepted)
    if acceptance.service is Extent.NOTHING:
        work.items.update(unmanaged.without_service(snapshot, acceptance))
        programmed = zone_fact(snapshot, acceptance.programmed) if acceptance.programmed else _uncompared(snapshot)
        return assemble(snapshot, observation, ZoneOutcome(accepted, programmed), work)
    if acceptance.service is Extent.CLEANUP and not snapshot.state.zone_id:
        work.items.update(unmanaged.without_zone(snapshot, acceptance.accepted, nothing_there=True))
        return assemble(snapshot, observation, ZoneOutcome(accepted), work)
    return _with_zone(snapshot, observation, acceptance, work)


def _with_zone(snapshot: ZoneSnapshot, observation: Observation, acceptance: Acceptance, work: ZoneWork) -> Plan:
    accepted = zone_fact(snapshot, acceptance.accepted)
    match zone_step(snapshot, observation.zone):
        case Managed(zone=zone):
            first = plan_role(snapshot, observation, acceptance, work)
            return first or _plan_in_zone(snapshot, observation, acceptance, work, zone)
        case Refused() as refused:
            return _refused(snapshot, observation, accepted, work, refused)
        case GetZone() | ListZones():
            hold = observation.reading
            work.items.update(unmanaged.unread(snapshot, hold))
            programmed = zone_failed(snapshot, hold) if hold else _known_or_unknown(snapshot)
            return assemble(snapshot, observation, ZoneOutcome(accepted, programmed), work)
        case (TakeZone() | StoreReference() | CreateZone() | ForgetZone()) as write:
            return _towards_zone(snapshot, observation, accepted, work, write)


def _refused(
    snapshot: ZoneSnapshot, observation: Observation, accepted: ConditionValue, work: ZoneWork, refused: Refused
) -> Plan:
    work.items.update(unmanaged.without_zone(snapshot, refused.verdict, nothing_there=not snapshot.state.zone_id))
    if refused.verdict.type == ConditionType.ACCEPTED:
        outcome = ZoneOutcome(zone_fact(snapshot, refused.verdict), _uncompared(snapshot))
        return assemble(snapshot, observation, outcome, work)
    outcome = ZoneOutcome(accepted, zone_fact(snapshot, refused.verdict), adoptable=refused.adoptable)
    return assemble(snapshot, observation, outcome, work)


def _uncompared(snapshot: ZoneSnapshot) -> ConditionValue | None:
    return unmanaged.uncompared(zone_condition(snapshot, ConditionType.PROGRAMMED))


def _towards_zone(
    snapshot: ZoneSnapshot, observation: Observation, accepted: ConditionValue, work: ZoneWork, write: Write
) -> Plan:
    """Plan the next step to get a zone. Record sets wait until the zone exists."""
    creates = not isinstance(write, TakeZone) and bool(write.reference)
    if observation.writing is not None or (is_paused_by_owner(snapshot) and creates):
        return _held_up(snapshot, observation, accepted, work)
    work.items.update(unmanaged.unread(snapshot, None))
    match write:
        case StoreReference(reference=reference):
            stored = {"zone_token": reference, "account": own_account(snapshot), "private": snapshot.wants_private}
            work.state = work.state.model_copy(update=stored)
        case ForgetZone():
            _forget(snapshot, work, write)
        case TakeZone(zone=zone, adopted=True):
            work.state = work.state.model_copy(update={"zone_id": zone.id, "private": zone.private, **_NOTHING_ADDED})
            work.notices.append(_adopted(snapshot, zone))
        case TakeZone(zone=zone):
            creation = PendingZoneChange(operation="CREATE", submitted_at=snapshot.now)
            found = {"zone_id": zone.id, "private": zone.private, "pending_zone_change": creation}
            work.state = work.state.model_copy(update=found)
        case CreateZone(domain=domain, reference=reference, network=network):
            if network is not None:
                work.state = with_intent(work.state, NetworkAction.ASSOCIATE, network)
            work.actions.append(CreateProviderZone(domain, reference, network))
    outcome = ZoneOutcome(accepted, _known_or_unknown(snapshot))
    return assemble(snapshot, observation, outcome, work, again=not work.actions)


def _forget(snapshot: ZoneSnapshot, work: ZoneWork, write: ForgetZone) -> None:
    """Remove a missing zone from the ZoneUnit's state.

    A zone that we adopt next already has records, and no old ownership mark may cover them.
    """
    forgotten = {"zone_id": "", "zone_token": write.reference, "recreated_from": write.token, "tag_keys": ()}
    changes = {"pending_record_set_changes": (), "pending_zone_change": None, "replaced_records": ()}
    work.state = work.state.model_copy(update={**forgotten, **changes, **_NOTHING_ADDED})
    if not write.reference:
        work.items.update(unmanaged.disowned(snapshot))


def _held_up(snapshot: ZoneSnapshot, observation: Observation, accepted: ConditionValue, work: ZoneWork) -> Plan:
    hold = observation.writing
    if hold is not None:
        work.items.update(unmanaged.unread(snapshot, hold))
        programmed: ConditionValue | None = zone_failed(snapshot, hold)
    else:
        message = pause_message(snapshot, f"no {snapshot.dialect.words.zone} is created")
        work.items.update(unmanaged.deferred(snapshot, message))
        programmed = zone_unprogrammed(snapshot, Reason.PROVIDER_CHANGE_PENDING, message)
    return assemble(snapshot, observation, ZoneOutcome(accepted, programmed), work)


def _adopted(snapshot: ZoneSnapshot, zone: ProviderZone) -> Notice:
    note = f"{snapshot.dialect.words.zone.capitalize()} {zone.id} of {zone.domain} is managed from now on."
    return zone_notice(snapshot, "ExternalResourceAdopted", note, "Adopt")


def _known_or_unknown(snapshot: ZoneSnapshot) -> ConditionValue:
    message = f"The {snapshot.dialect.words.zone} is being looked up or created."
    return ConditionValue(ConditionStatus.UNKNOWN, Reason.RECONCILING, message, snapshot.zone_generation)


def _plan_in_zone(
    snapshot: ZoneSnapshot, observation: Observation, acceptance: Acceptance, work: ZoneWork, zone: ProviderZone
) -> Plan:
    """Plan the changes of tags, record sets and networks in the unit's own zone."""
    if not work.state.account:
        work.state = work.state.model_copy(update={"account": own_account(snapshot)})
    if work.state.private != zone.private:  # Older format: a rollback to 0.2.0 has dropped the field.
        work.state = work.state.model_copy(update={"private": zone.private})

    serving = acceptance.service is Extent.FULL
    tends_zone = serving and not snapshot.is_passive  # tags and networks belong to the active cluster
    untagged = work_on_tags(snapshot, observation, work) if tends_zone else None

    children = () if zone.private else child_reports(snapshot, observation)
    _plan_records(snapshot, observation, work, children or (), serving=serving)
    if not serving:
        override_live(snapshot, work, unmanaged.without_service(snapshot, acceptance))

    networks = work_on_networks(snapshot, observation, work, zone) if tends_zone else None
    work_on_apex(snapshot, observation, work, zone, serving=serving, ends=False)
    work_on_receipts(snapshot, observation, work, serving=serving)

    obstacle = report_role_problem(snapshot, observation) or untagged
    programmed = _decide_programmed(snapshot, observation, work, zone, obstacle, networks)
    shown = programmed
    if programmed is not None:
        shown = with_held(programmed, work.held, protected=is_protected(snapshot), other_active=work.state.other_active)
    has_new_token = snapshot.state.deletion_guard.token != work.state.deletion_guard.token
    outcome = ZoneOutcome(
        accepted=zone_fact(snapshot, acceptance.accepted),
        programmed=shown,
        name_servers=own_servers(snapshot, zone) or None,
        data=_describe_zone(snapshot, zone),
        expires=zone.expires,
        children=children,
        answers=report_answers(snapshot, observation, work, zone),
        unmanaged=work.unowned.report if work.unowned and not snapshot.foreign else None,
        has_news=has_new_token or is_unread_news(snapshot, programmed),
    )
    return assemble(snapshot, observation, outcome, work)


def _plan_records(
    snapshot: ZoneSnapshot, observation: Observation, work: ZoneWork, children: Iterable[ChildReport], *, serving: bool
) -> None:
    """Plan the record sets. The guard of DNSSEC needs the reports about the delegations to `children`."""
    reports = {child.domain_name: child.dnssec for child in children if child.dnssec is not None}
    work.chains = {domain: Chain(report, snapshot.children.get(domain, ())) for domain, report in reports.items()}
    # If the whole zone goes with its Zone, the loss of all records is no accident.
    exempt = snapshot.zone_deleting and deletes_zones(snapshot, observation.zone)
    work_on_records(snapshot, observation, work, serving=serving, exempt=exempt)
    for report in reports.values():  # only now, because planning the records replaces `wake_at`
        work.wake_at = earliest(work.wake_at, *deadlines(report))


def _decide_programmed(
    snapshot: ZoneSnapshot,
    observation: Observation,
    work: ZoneWork,
    zone: ProviderZone,
    obstacle: ConditionValue | None,
    networks: ConditionValue | None,
) -> ConditionValue | None:
    """Return the zone's Programmed condition. The first problem in this list wins. None keeps the stored one."""
    if snapshot.unit.metadata.deleting:
        message = "Deletion waits until the RecordSets of this zone are deleted."
        return zone_unprogrammed(snapshot, Reason.PROVIDER_CHANGE_PENDING, message)
    if propagating := _follow_zone_change(snapshot, observation, work, zone):
        return propagating
    if obstacle is not None:
        return obstacle
    if failed_tags := _report_failed_tags(snapshot, observation, work, zone):
        return failed_tags

    if observation.reading is not None:
        failed_read = zone_failed(snapshot, observation.reading)
        if failed_read and failed_read.status != ConditionStatus.TRUE:
            return failed_read
        return networks or failed_read

    served = report_full_zone(zone_programmed(snapshot, zone), snapshot, work.items)
    return networks or _cannot_store(snapshot, observation) or served


def _follow_zone_change(
    snapshot: ZoneSnapshot, observation: Observation, work: ZoneWork, zone: ProviderZone
) -> ConditionValue | None:
    """Return Programmed=False while a change of the zone itself propagates. Once it is in sync, forget it."""
    change = work.state.pending_zone_change
    if change is None:
        return None
    words = snapshot.dialect.words
    is_in_sync = ZONE_CHANGE in observation.settled or _is_there(change, snapshot, observation, work)
    if not is_in_sync:
        message = f"{words.subject} is propagating {words.zone} {zone.id}."
        return zone_unprogrammed(snapshot, Reason.PROVIDER_CHANGE_PENDING, message)

    work.state = work.state.model_copy(update={"pending_zone_change": None})
    which = f"{named(change.id)} ({change.operation})" if change.id else "The creation"
    note = f"{which} of {words.zone} {zone.id} is in sync."
    work.notices.append(zone_notice(snapshot, words.zone_event("ChangeInSync"), note, "AwaitChange"))
    return None


def _report_failed_tags(
    snapshot: ZoneSnapshot, observation: Observation, work: ZoneWork, zone: ProviderZone
) -> ConditionValue | None:
    """Return Programmed=False if the tags could not be set. The condition stays during the next try."""
    tries_tags = any(isinstance(action, ChangeTags) for action in work.actions)
    failure = observation.last_tagging if tries_tags else observation.tagging
    if failure is None or observation.zone.is_shared:
        return None
    message = f"The tags of {snapshot.dialect.words.zone} {zone.id} could not be set: {failure_message(failure.error)}"
    return zone_unprogrammed(snapshot, consequence_of(failure.error).reason, message)


def _cannot_store(snapshot: ZoneSnapshot, observation: Observation) -> ConditionValue | None:
    """Return Programmed=False if the provider fails to store a record set. Its operator must act, not the author.

    After a failed call with `Traits.bulk`, that is not known: one author's wrong record set must not mark the zone.
    """
    for key, rejection in (observation.rejections or {}).items():
        item = None if rejection.batch_limit else snapshot.items.get(key)
        if item is not None and rejection.reason == Reason.PROVIDER_UNAVAILABLE and not item.is_settled:
            return zone_unprogrammed(snapshot, rejection.reason, rejection.message)
    return None


def _is_there(change: PendingZoneChange, snapshot: ZoneSnapshot, observation: Observation, work: ZoneWork) -> bool:
    """Return True if a zone whose creation got no answer must have reached all name servers by now.

    The id of its creation is lost, so the provider cannot be asked. A later change in the zone that is complete proves
    it. Otherwise the maximum propagation time must have passed.
    """
    if change.id:
        return False
    within = snapshot.state.pending_record_set_changes
    if any(inner.id and inner.ref in observation.settled for inner in within):
        return True
    over_at = change.submitted_at + snapshot.settings.propagation
    if snapshot.now < over_at:
        work.wake_at = earliest(over_at, work.wake_at)
    return snapshot.now >= over_at


def _describe_zone(snapshot: ZoneSnapshot, zone: ProviderZone) -> JsonObject | None:
    """Return the Zone's public data. None keeps the stored data."""
    data = snapshot.dialect.zone_data(zone)
    if not snapshot.dialect.traits.hides_visibility:
        return data
    if not isinstance(snapshot.parameters, ZonePolicy):
        return None
    return data | {"zoneType": "Public"} if snapshot.parameters.marked_public else data
