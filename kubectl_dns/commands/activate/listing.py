"""Builds the list that a person confirms."""

from dataclasses import dataclass

from kubectl_dns.commands.activate import warnings
from kubectl_dns.commands.activate.warnings import OpenRequest
from kubectl_dns.objects import active_passive, claims, ledgers
from kubectl_dns.objects.active_passive import name_active_cluster
from kubectl_dns.objects.ledgers import Ledger, Row
from kubectl_dns.shared.diagnosis.view import View
from kubectl_dns.shared.takeovers import folding, lines, other_types, takeovers
from kubectl_dns.shared.takeovers.folding import Note
from kubectl_dns.shared.takeovers.survey import has_own_name
from kubectl_dns.shared.takeovers.unowned import Unowned, find_replaced_values, find_unowned
from kubectl_dns.terminal import output
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.status.states import State
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.ledger.lifecycle import ItemState, state_of


@dataclass(slots=True)
class Switch:
    """The activation of one Zone. It has no `token` if this cluster is active. `awaited` must be live in the end."""

    key: ObjectKey
    token: str
    awaited: set[ObjectKey]
    offers: list[takeovers.Takeover]
    head: Note
    notes: list[Note]
    is_partial: bool
    requests: list[OpenRequest]
    unowned: Unowned
    unowned_count: int
    """How many records nobody will own. If the Zone does not list them, it is from the controller's count."""
    group_warning: str
    is_activating_itself: bool


def plan_switch(whole: Ledger, view: View, of_sources: list[OpenRequest], *, replaces: bool) -> Switch:
    """Return what an activation would do."""
    key = whole.key
    ledger = _select_switched(whole, view)
    replacing, staying = other_types.sort_other_types(view.cluster, view.zones, [ledger], replaces=replaces)
    offers = takeovers.list_takeovers([ledger], view.context.listed, replacing)

    notes = [Note(f"stays {note.kind}", note.name, f"  stays  {note.text}") for note in staying.get(key, ())]
    offered = set[ObjectKey | None]().union(*(offer.owners for offer in offers))
    for row in ledger.rows():
        if row.item.key not in offered and (change := _describe_change(ledger, row)):
            notes.append(change)

    requests = [*warnings.list_refused(view, key, offers), *of_sources]
    unowned = find_unowned(view, key, offers, find_replaced_values(view, key, offers))
    notes += [request.note for request in requests]
    notes += unowned.at_old_values
    if unowned.names:
        records = output.count(len(unowned.names), "record")
        text = f"  unowned  {records} without a RecordSet here: {folding.name_some(unowned.names)}"
        notes.append(Note("unowned", str(key), text))

    role = takeovers.zone_status(whole).active_passive
    token = ""
    active = "this one"
    if role is not None and role.token is not None:
        token = role.token
        active = name_active_cluster(role)
    head = Note(active, str(key), f"Zone {key}: the active cluster is {active}. {lines.count_rows(offers)}")
    awaited = {item.key for item in ledger.items() if state_of(item) is ItemState.ACTIVE}
    count = len(unowned.names)
    if view.inventory(key, even_if_passive=True).doubt:
        all_unowned = takeovers.zone_status(whole).unmanaged_record_sets or 0
        count = max(all_unowned - sum(bool(offer.found) for offer in offers), 0)
    return Switch(
        key=key,
        token=token,
        awaited=awaited,
        offers=offers,
        head=head,
        notes=notes,
        is_partial=bool(staying),
        requests=requests,
        unowned=unowned,
        unowned_count=count,
        group_warning=active_passive.warn_of_other_group(role),
        is_activating_itself=active_passive.is_activating_itself(view.zones[key]),
    )


def _select_switched(ledger: Ledger, view: View) -> Ledger:
    """Return a ledger without previews, ACME tokens and `ownNames`, which have no part in an activation."""
    zone = view.zones[ledger.key]
    apart = {record.owner for claim, record in view.pairs if claims.has_tokens(claim) or claims.is_preview(claim)}

    def takes_part(row: Row) -> bool:
        if row.item.key in apart or has_own_name(zone, row.item.name):
            return False
        if not takeovers.is_over_quota(row.item):
            return True
        # A RecordSet that a quota refuses takes part only if a record is in its way.
        return row.entry.adoptable is not None or takeovers.summarise_row(row).state is State.CONFLICT

    return ledger.select(takes_part)


def _describe_change(ledger: Ledger, row: Row) -> Note | None:
    """Return the line of an item that takes nothing over, or None if it needs none."""
    summary = takeovers.summarise_row(row)
    cause = ""
    if summary.waits_for == WaitCause.ROLE:
        action = "delete" if ledgers.is_deleted(row.item) else "write"
    elif not takeovers.is_wanted(row.item) or summary.state is State.LIVE:
        return None
    elif summary.waits_for == WaitCause.PASSIVE_MISSING:
        action = "create"
    else:
        action = "pending" if summary.state.passes else "obstacle"
        cause = summary.message
    record = claims.describe_record(ledger.as_claim(row), ledger.domains)
    text = f"  {action}  {record.name}  {record.title}  {record.shown}  {record.owner}  {cause}"
    return Note(f"{action} {summary.reason}", record.name, text.rstrip())
