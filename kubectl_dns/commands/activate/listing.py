"""Builds the list that a person confirms."""

from collections.abc import Iterator
from dataclasses import dataclass

from kubectl_dns.commands.activate.warnings import warn_of_records
from kubectl_dns.objects import active_passive, claims, ledgers
from kubectl_dns.objects.ledgers import Ledger, Row
from kubectl_dns.shared.diagnosis.view import View
from kubectl_dns.shared.takeovers import other_types, questions, takeovers
from kubectl_dns.shared.takeovers.survey import has_own_name
from libdnsapi.api._lifecycle import ItemState, state_of
from libdnsapi.api._waits import WaitCause
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.states import State


@dataclass(slots=True)
class Switch:
    """The activation of one Zone. It has no `token` if this cluster is active. `awaited` must be live in the end."""

    key: ObjectKey
    token: str
    awaited: set[ObjectKey]
    offers: list[takeovers.Takeover]
    lines: list[str]
    is_partial: bool
    last_report: str = ""


def plan_switch(whole: Ledger, view: View, source_warnings: list[str], *, replaces: bool) -> Switch:
    """Return what an activation would do."""
    key = whole.key
    ledger = _select_switched(whole, view)
    replacing, staying = other_types.sort_other_types(view.cluster, view.zones, [ledger], replaces=replaces)
    offers = takeovers.list_takeovers([ledger], view.context.listed, replacing)

    notes = [f"stays  {line}" for line in staying.get(key, ())]
    offered = {offer.owner for offer in offers}
    for row in ledger.rows():
        if row.item.key not in offered and (change := _describe_change(ledger, row)):
            notes.append(change)
    notes += warn_of_records(view, key, offers)
    notes += source_warnings

    role = takeovers.zone_status(whole).active_passive
    token = ""
    active = "this one"
    if role is not None and role.token is not None:
        token = role.token
        active = role.active or "not known"
    head = f"Zone {key}: the active cluster is {active}. {len(offers)} to take over"
    lines = [head, *_describe_offers(offers), *(f"  {note}" for note in sorted(notes))]
    if warning := active_passive.warn_of_other_group(role):
        lines.append(f"  warning: {warning}")
    awaited = {item.key for item in ledger.items() if state_of(item) is ItemState.ACTIVE}
    return Switch(key, token, awaited, offers, lines, bool(staying))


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


def _describe_offers(offers: list[takeovers.Takeover]) -> Iterator[str]:
    """Equal records come first, in one line each, so that what needs attention stays on the screen."""
    notable = list[str]()
    for offer in offers:
        if offer.wanted or offer.removals or offer.is_doubtful or offer.is_over_quota:
            notable += questions.describe_takeover(offer)
        else:
            yield f"{next(questions.describe_takeover(offer))}  {offer.found}"
    yield from notable


def _describe_change(ledger: Ledger, row: Row) -> str:
    """Return the line of an item that takes nothing over, or "" if it needs none."""
    summary = takeovers.summarise_row(row)
    record = claims.describe_record(ledger.as_claim(row), ledger.domains)
    cells = f"{record.name}  {record.title}  {record.shown}  {record.owner}"
    if summary.waits_for == WaitCause.ROLE:
        return f"{'delete' if ledgers.is_deleted(row.item) else 'write'}  {cells}"
    if not takeovers.is_wanted(row.item) or summary.state is State.LIVE:
        return ""
    if summary.waits_for == WaitCause.PASSIVE_MISSING:
        return f"create  {cells}"
    return f"{'pending' if summary.state.passes else 'obstacle'}  {cells}  {summary.message}"
