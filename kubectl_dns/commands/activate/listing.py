"""Builds the list that a person confirms."""

from collections.abc import Iterator
from dataclasses import dataclass

from kubectl_dns.commands.activate.warnings import warn_of_records
from kubectl_dns.objects import active_passive, claims, ledgers
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.shared.diagnosis.view import View
from kubectl_dns.shared.takeovers import other_types, questions, takeovers
from libdnsapi.api._lifecycle import ItemState, state_of
from libdnsapi.api._waits import WaitCause
from libdnsapi.api.states import State
from libdnsapi.dns.patterns import matches_fully


@dataclass(slots=True)
class Switch:
    """The activation of one Zone. It has no `token` if this cluster is active. `awaited` must be live in the end."""

    key: ZoneKey
    token: str
    awaited: set[ZoneKey]
    offers: list[takeovers.Takeover]
    lines: list[str]
    is_partial: bool
    last_report: str = ""


def plan_switch(whole: ledgers.Ledger, view: View, source_warnings: list[str], *, replaces: bool) -> Switch:
    """Return what an activation would do. Previews, ACME tokens and `ownNames` have no part in it."""
    key, role = whole.key, takeovers.zone_status(whole)["activePassive"]
    own_names = view.zones[key]["spec"].get("activePassive", {}).get("ownNames", "")
    apart = {record.owner for claim, record in view.pairs if claims.has_tokens(claim) or claims.is_preview(claim)}
    ledger = whole.select(lambda item, _: not (ledgers.owner(item) in apart or matches_fully(own_names, item["name"])))
    ledger = ledger.select(_takes_part)
    replacing, staying = other_types.sort_other_types(view.cluster, view.zones, [ledger], replaces=replaces)
    offers = takeovers.in_ledgers([ledger], view.around.listed, replacing)
    notes, offered = [f"stays  {line}" for line in staying.get(key, ())], {offer.owner for offer in offers}
    for item, entry in ledger.pairs():
        notes += () if ledgers.owner(item) in offered else _describe_change(ledger, item, entry)
    notes += [*warn_of_records(view, key, offers), *source_warnings]
    active = role.get("active", "not known") if "token" in role else "this one"
    head = f"Zone {'/'.join(key)}: the active cluster is {active}. {len(offers)} to take over"
    lines = [head, *_describe_offers(offers), *(f"  {note}" for note in sorted(notes))]
    if warning := active_passive.warn_of_other_group(role):
        lines.append(f"  warning: {warning}")
    awaited = {ledgers.owner(item) for item, _ in ledger.pairs() if state_of(item) is ItemState.ACTIVE}
    return Switch(key, role.get("token", ""), awaited, offers, lines, bool(staying))


def _takes_part(item: Document, entry: Document) -> bool:
    """Return False for a RecordSet that a quota refuses, unless a record is in its way."""
    if not takeovers.is_over_quota(item):
        return True
    return "adoptable" in entry or takeovers.summary_of(item, entry).state is State.CONFLICT


def _describe_offers(offers: list[takeovers.Takeover]) -> Iterator[str]:
    """Equal records come first, in one line each, so that what needs attention stays on the screen."""
    notable = list[str]()
    for offer in offers:
        if offer.wanted or offer.removals or offer.is_doubtful or offer.is_over_quota:
            notable += questions.described(offer)
        else:
            yield f"{next(questions.described(offer))}  {offer.found}"
    yield from notable


def _describe_change(ledger: ledgers.Ledger, item: Document, entry: Document) -> Iterator[str]:
    said, record = takeovers.summary_of(item, entry), claims.record(ledger.as_claim(item), ledger.domains)
    row = f"{record.name}  {record.title}  {record.shown}  {'/'.join(record.owner)}"
    if said.waits_for == WaitCause.ROLE:
        yield f"{'delete' if ledgers.is_deleted(item) else 'write'}  {row}"
    elif takeovers.is_wanted(item) and said.state is not State.LIVE:
        is_new, word = said.waits_for == WaitCause.PASSIVE_MISSING, "pending" if said.state.passes else "obstacle"
        yield f"create  {row}" if is_new else f"{word}  {row}  {said.message}"
