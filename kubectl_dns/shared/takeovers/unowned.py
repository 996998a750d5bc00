"""Finds the records that no RecordSet owns after the takeovers, and that may still lead to the old cluster."""

from collections.abc import Container, Iterator, Sequence
from typing import NamedTuple

from kubectl_dns.objects import claims
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.shared.diagnosis.view import View
from kubectl_dns.shared.takeovers.folding import ADDRESS_TYPES, Note
from kubectl_dns.shared.takeovers.survey import has_own_name
from kubectl_dns.shared.takeovers.takeovers import Takeover
from libdnsapi.api.domains import relative_name
from libdnsapi.api.meta import ObjectKey
from libdnsapi.contract.content import read_shown_content

_Values = dict[tuple[str, str], set[str]]
"""The meanings of the values of records, by their full name and title."""


class Unowned(NamedTuple):
    """The records that no RecordSet of this cluster would own after the takeovers, as far as the Zone lists them."""

    names: list[str]
    """Each with its type, such as "www.example.com A"."""
    at_old_values: list[Note]
    """The warnings of those that keep a value which is replaced at other names."""
    families: set[tuple[str, str]]

    def answers(self, name: str, type_: str) -> bool:
        """Return True if one of these records answers in place of a record that is asked for."""
        return (name, _name_family(type_)) in self.families


def find_replaced_values(view: View, zone: ObjectKey, offers: Sequence[Takeover]) -> set[str]:
    """Return the meanings of the values that a Zone's offers overwrite or remove."""
    wanted = _collect_wanted(view, zone, offers)
    taken = _collect_taken(offers)

    replaced: set[str] = set()
    for record in view.inventory(zone, even_if_passive=True).records:
        key = record.name, record.title
        if key in taken:
            replaced |= _index_values(record).keys() - wanted.get(key, set())
    return replaced


def find_unowned(view: View, zone: ObjectKey, offers: Sequence[Takeover], replaced: Container[str]) -> Unowned:
    """Return the records that stay without an owner, even if all offers are confirmed."""
    asked_for = _collect_wanted(view, zone, offers).keys() | _collect_taken(offers)

    unowned = Unowned(names=[], at_old_values=[], families=set())
    for record in view.inventory(zone, even_if_passive=True).records:
        if (record.name, record.title) in asked_for or is_own_name(view, zone, record.name):
            continue
        name = f"{record.name} {record.title}"
        unowned.names.append(name)
        unowned.families.add((record.name, _name_family(record.type)))
        old_values = {text for target, text in _index_values(record).items() if target in replaced}
        if old_values:
            unowned.at_old_values.append(_warn_of_old_values(name, old_values))
    return unowned


def name_unlisted(view: View, zone: ObjectKey) -> Iterator[Note]:
    """Say why the warnings about a Zone's unowned records may be missing."""
    if doubt := view.inventory(zone, even_if_passive=True).doubt:
        yield Note("inventory", str(zone), f"Not checked: which records nobody will own. {doubt}")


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


def is_own_name(view: View, key: ObjectKey, name: str) -> bool:
    """Return True if a full name is among a Zone's `ownNames`."""
    zone = view.zones.get(key)
    return zone is not None and has_own_name(zone, relative_name(name, zone.spec.domain_name))
