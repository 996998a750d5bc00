"""Finds the names that would still lead to the old cluster after a switch."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from kubectl_dns.objects import claims
from kubectl_dns.objects.availability import places_of
from kubectl_dns.objects.source_kinds import CERTIFICATE, KINDS
from kubectl_dns.shared.diagnosis.view import View
from kubectl_dns.shared.takeovers.folding import Note
from kubectl_dns.shared.takeovers.takeovers import Takeover
from kubectl_dns.shared.takeovers.unowned import is_own_name, name_unlisted
from libdnsapi.api.meta import ObjectKey
from libdnsapi.sources.forecast.outcomes import RequestOutcome


class OpenRequest(NamedTuple):
    """A name that a source object or a RecordSet asks for, and that has no item in the ledger."""

    zone: ObjectKey
    name: str
    type: str
    """Empty if an address decides it."""
    asker: str
    waits: bool
    """True if it only lacks its address or its RecordSet. Otherwise it is refused, perhaps in both clusters."""
    note: Note


def list_refused(view: View, zone: ObjectKey, offers: Sequence[Takeover]) -> Iterator[OpenRequest]:
    """Yield the RecordSets that are not accepted, unless a takeover lets them in."""
    entering = {offer.owner for offer in offers if offer.is_over_quota}
    for claim, record in view.pairs:
        if record.zone != zone or record.unclaimed or claims.is_accepted(claim) or record.owner in entering:
            continue
        text = f"  warning: RecordSet {record.owner} is not accepted here. {record.summary.message}"
        note = Note(f"warning: refused {record.summary.reason}", str(record.owner), text)
        yield OpenRequest(zone, record.name, record.type, str(record.owner), waits=False, note=note)


def list_open_requests(view: View) -> Iterator[OpenRequest]:
    """Yield the requests of source objects that have no record. The list of problems omits names with any answer."""
    for request in view.context.requests(view.context.sources(view.namespace, everywhere=True)):
        outcome = request.outcome
        if outcome is None or outcome.fate is RequestOutcome.NOT_OURS:
            continue
        if outcome.fate is RequestOutcome.WRITTEN and not outcome.stored:
            reason, cause = "NoRecordSet", "it has no RecordSet yet."
        elif outcome.fate is not RequestOutcome.WRITTEN and outcome.cause:
            reason, cause = outcome.cause.reason, outcome.cause.note
        else:
            continue

        asker = str(request.source.key)
        text = f"  warning: {request.name} may keep its old answer. {asker}: {cause}"
        note = Note(f"warning: source {reason}", request.name, text)
        for place in places_of(request.name, view.known):
            takes_part = not is_own_name(view, place.zone, request.name)
            waits = takes_part and outcome.fate in {RequestOutcome.WRITTEN, RequestOutcome.NO_ADDRESS}
            yield OpenRequest(place.zone, request.name, outcome.type, asker, waits, note)


def name_unchecked(view: View, zones: Sequence[ObjectKey]) -> Iterator[Note]:
    """Say which warnings may be missing."""
    reader = view.context.reader
    kinds = [kind for kind in KINDS if kind is not CERTIFICATE]
    unread = [kind.name for kind in kinds if reader.is_forbidden(kind, "")]
    for sentence in reader.describe_failures():
        yield Note("unanswered", "", sentence)
    if names := ", ".join(unread if view.whole else ["RecordSet", *unread]):
        text = f"Not checked: missing addresses and refusals of objects that you may not list everywhere: {names}."
        yield Note("rights", "", text)
    for zone in zones:
        yield from name_unlisted(view, zone)
