"""Finds the names that would still lead to the old cluster after a switch."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from kubectl_dns.objects import claims
from kubectl_dns.objects.availability import places_of
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.source_kinds import CERTIFICATE, KINDS
from kubectl_dns.shared.diagnosis.view import View
from kubectl_dns.shared.takeovers.folding import ADDRESS_TYPES, Note
from kubectl_dns.shared.takeovers.survey import has_own_name
from kubectl_dns.shared.takeovers.takeovers import Takeover
from libdnsapi._sources.forecast.outcomes import RequestOutcome
from libdnsapi.api._domains import relative_name
from libdnsapi.api.meta import ObjectKey
from libdnsapi.contract._content import read_shown_content

_Values = dict[tuple[str, str], set[str]]
"""The meanings of the values of records, by their full name and title."""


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


class Unowned(NamedTuple):
    """The records that no RecordSet of this cluster would own after the switch, as far as the Zone lists them."""

    names: list[str]
    """Each with its type, such as "www.example.com A"."""
    at_old_values: list[Note]
    """The warnings of those that keep a value which is replaced at other names."""
    families: set[tuple[str, str]]

    def answers(self, request: OpenRequest) -> bool:
        """Return True if one of these records answers in place of a request."""
        return (request.name, _name_family(request.type)) in self.families


def find_unowned(view: View, zone: ObjectKey, offers: Sequence[Takeover]) -> Unowned:
    """Return the records that stay without an owner, even if all offers are confirmed."""
    wanted = _collect_wanted(view, zone, offers)
    taken = _collect_taken(offers)

    staying = []
    replaced: set[str] = set()
    for record in view.inventory(zone, even_if_passive=True).records:
        key = record.name, record.title
        if key in taken:
            replaced |= _index_values(record).keys() - wanted.get(key, set())
        elif key not in wanted and not _is_own_name(view, zone, record.name):
            staying.append(record)

    unowned = Unowned(names=[], at_old_values=[], families=set())
    for record in staying:
        name = f"{record.name} {record.title}"
        unowned.names.append(name)
        unowned.families.add((record.name, _name_family(record.type)))
        old_values = {text for target, text in _index_values(record).items() if target in replaced}
        if old_values:
            unowned.at_old_values.append(_warn_of_old_values(name, old_values))
    return unowned


def _collect_wanted(view: View, zone: ObjectKey, offers: Sequence[Takeover]) -> _Values:
    """Return what the RecordSets of this cluster will publish in a Zone."""
    entering = {offer.owner for offer in offers}
    wanted: _Values = {}
    for claim, record in view.pairs:
        if record.zone != zone:
            continue
        is_admitted = claims.is_accepted(claim) or record.owner in entering
        asks_to_publish = not record.unclaimed and not claims.is_preview(claim)
        if is_admitted and asks_to_publish:
            wanted[record.name, record.title] = set(_index_values(record))
    return wanted


def _collect_taken(offers: Sequence[Takeover]) -> set[tuple[str, str]]:
    """Return the name and title of each record that the offers take over or remove."""
    taken = set()
    for offer in offers:
        taken.add((offer.name, offer.title))
        if offer.removals:
            taken.update((offer.name, type_) for type_ in ADDRESS_TYPES)
    return taken


def _warn_of_old_values(name: str, values: set[str]) -> Note:
    old = ", ".join(sorted(values))
    text = f"  warning: {name} has no RecordSet here. It keeps {old}, which is replaced at other names."
    return Note(f"warning: keeps {old}", name, text)


def _name_family(type_: str) -> str:
    return "" if type_ in ADDRESS_TYPES else type_


def _index_values(record: ClaimedRecord) -> dict[str, str]:
    """Return a record's shown values by their meaning. An alias counts as its target, like a CNAME."""
    indexed = {}
    for text in record.values:
        content = read_shown_content(record.type, [text])
        (meaning,) = content.values
        indexed[content.host or meaning] = content.host or text
    return indexed


def _is_own_name(view: View, key: ObjectKey, name: str) -> bool:
    zone = view.zones.get(key)
    return zone is not None and has_own_name(zone, relative_name(name, zone.spec.domain_name))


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
            takes_part = not _is_own_name(view, place.zone, request.name)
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
        if doubt := view.inventory(zone, even_if_passive=True).doubt:
            yield Note("inventory", str(zone), f"Not checked: which records nobody will own. {doubt}")
