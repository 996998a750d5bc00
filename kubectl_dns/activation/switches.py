"""What the activation of a Zone would do, and the list that shows it."""

from collections.abc import Iterator
from dataclasses import dataclass, field

from kubectl_dns.activation import warnings
from kubectl_dns.explain.view import View
from kubectl_dns.objects import claims, ledgers
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.objects.ledgers import Ledger
from kubectl_dns.restores import questions, takeovers
from kubectl_dns.restores.survey import summary_of
from kubectl_dns.restores.takeovers import Takeover
from libdnsapi.api._roles import Role
from libdnsapi.api._waits import WaitCause
from libdnsapi.api.states import State
from libdnsapi.dns.patterns import matches_fully

MOST_IN_FULL = 20
"""With more takeovers than this, an equal record gets one line."""


@dataclass(slots=True)
class Switch:
    """The activation of one Zone."""

    key: ZoneKey
    role: Document
    """`status.activePassive`. It has no token if this cluster is active."""
    awaited: set[ZoneKey] = field(default_factory=set)
    """The RecordSets that must be live in the end."""
    offers: list[Takeover] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    """The other lines of the list."""


def plan_switch(ledger: Ledger, view: View) -> Switch:
    """Return what an activation would do. Previews, ACME tokens and `ownNames` have no part in it."""
    switch = Switch(ledger.key, takeovers.zone_status(ledger)["activePassive"])
    own_names = view.zones[ledger.key]["spec"]["activePassive"].get("ownNames", "")
    offers = {offer.owner: offer for offer in takeovers.in_ledgers([ledger], view.around.listed)}
    tokens = {claims.key_of(claim) for claim in view.around.listed if claims.has_tokens(claim)}
    for item, entry in ledger.pairs():
        owner = ledgers.owner(item)
        if owner in tokens or claims.is_preview({"spec": item}) or matches_fully(own_names, item["name"]):
            continue
        if takeovers.is_wanted(item):
            switch.awaited.add(owner)
        if owner not in offers:
            switch.notes += _describe_change(ledger, item, entry)
    switch.offers = [offer for owner, offer in offers.items() if owner in switch.awaited]
    switch.notes = sorted([*switch.notes, *warnings.warn_of_records(view, ledger.key, switch.offers)])
    return switch


def _describe_change(ledger: Ledger, item: Document, entry: Document) -> Iterator[str]:
    said, record = summary_of(item, entry), claims.record(ledger.as_claim(item), ledger.domains)
    row = f"{record.name}  {record.title}  {record.shown}  {'/'.join(record.owner)}"
    if said.waits_for == WaitCause.ROLE:
        yield f"{'delete' if ledgers.is_deleted(item) else 'write'}  {row}"
    elif takeovers.is_wanted(item) and said.state not in {State.LIVE, State.PENDING}:
        yield f"create  {row}" if said.waits_for == WaitCause.PASSIVE_MISSING else f"obstacle  {row}: {said.message}"


def describe_switch(switch: Switch) -> Iterator[str]:
    """Yield the list. Equal records come first, so that what needs attention stays on the screen."""
    active = "this one" if switch.role["role"] == Role.ACTIVE else switch.role.get("active", "not known")
    counts = (
        f"{len(switch.offers)} to take over, {sum(bool(offer.wanted) for offer in switch.offers)} of them differing"
    )
    yield f"Zone {'/'.join(switch.key)}: the active cluster is {active}. {counts}"
    for offer in sorted(switch.offers, key=lambda offer: not _is_harmless(offer)):
        lines = list(questions.described(offer))
        yield from (
            [f"{lines[0]}  {offer.found}"] if _is_harmless(offer) and len(switch.offers) > MOST_IN_FULL else lines
        )
    yield from (f"  {note}" for note in switch.notes)


def _is_harmless(offer: Takeover) -> bool:
    return not (offer.wanted or offer.is_doubtful)
