"""UPDATE messages: a batch of changes, with prerequisites that name exactly what was read. Pure.

If a prerequisite fails, nothing is changed (RFC 2136, 3.2). Prerequisites ignore TTLs.

Knot DNS ignores a new CNAME at a name that has any records, and answers NOERROR. In a signed zone, the signatures of
deleted records count until the message is finished. Only the deletion of the whole name removes them earlier.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass

import dns.name
import dns.rdata
import dns.tsig
import dns.update

from libdnsapi.dns.presentation import meaning, parse_rdata
from libdnsapi.provider import NameChange, RecordKey, RecordSet, RecordType
from rfc2136_controller.computed import ADDRESSES, GUARDED, stored_type
from rfc2136_controller.sizes import OTHER_TYPES

CNAME = "CNAME"
NEIGHBOURS = ("DNAME", *(type_.value for type_ in RecordType if type_ != CNAME))
"""The types that must be absent when a CNAME is added to a name that has other records."""
assert len(NEIGHBOURS) <= OTHER_TYPES  # noqa: S101 — sizes count on it


@dataclass(frozen=True, slots=True)
class Terms:
    """How the prerequisites of a DNS UPDATE are relaxed. By default they require exactly the records that were read."""

    loose: frozenset[RecordKey] = frozenset()
    """Record sets that only have to exist, whatever their values are."""
    soa: str = ""
    """The value that the zone's SOA must have. It protects `loose` record sets, and names that are deleted whole."""
    whole_names: bool = False
    """Whether a name is deleted whole before a CNAME takes the place of its records. Otherwise it must be unsigned."""
    private_types: bool = True
    """Whether prerequisites may name private types."""

    def needs_soa(self, change: NameChange) -> bool:
        """Return True if only the SOA shows that the change's name is as it was read."""
        return self.deletes_name(change) or any(record_set.key in self.loose for record_set in change.before)

    def deletes_name(self, change: NameChange) -> bool:
        """Return True if the change deletes its whole name."""
        return self.whole_names and becomes_cname(change)


EXACT = Terms()


def message(
    domain: str, batch: Sequence[NameChange], key: dns.tsig.Key, terms: Terms = EXACT
) -> dns.update.UpdateMessage:
    """Return the message that applies a batch of changes atomically."""
    update = probe(domain, batch, key, terms)
    for change in batch:
        name = dns.name.from_text(change.name)
        if change.name == domain and _types(change.before) == _types(change.after) == {"NS"}:
            _edit_apex(update, name, change.before[0], change.after[0])
            continue
        for type_ in ["ANY"] if terms.deletes_name(change) else _deleted_types(change):
            update.delete(name, type_)
        for new in change.after:
            update.add(name, new.ttl, *_content(new))
    return update


def _edit_apex(update: dns.update.UpdateMessage, name: dns.name.Name, old: RecordSet, new: RecordSet) -> None:
    """Add and delete single values. Servers ignore the deletion of the whole apex NS (RFC 2136, 3.4.2.3)."""
    for value in sorted({*new.values} - {*old.values}):
        update.add(name, new.ttl, "NS", value)
    for value in sorted({*old.values} - {*new.values}):
        update.delete(name, "NS", value)


def _deleted_types(change: NameChange) -> list[str]:
    """Return the types to delete. A new CNAME replaces the old one by itself (RFC 2136, 3.4.2.2)."""
    replaced = _types(change.after) & {CNAME}
    return [gone.key.type for gone in change.before if gone.key.type not in replaced]


def becomes_cname(change: NameChange) -> bool:
    """Return True if a CNAME takes the place of all records of a name, which have other types."""
    return bool(change.before) and not change.beside and CNAME in _types(change.after) - _types(change.before)


def _types(record_sets: Iterable[RecordSet]) -> set[str]:
    return {record_set.key.type for record_set in record_sets}


def signature_probe(domain: str, changes: Iterable[NameChange], key: dns.tsig.Key) -> dns.update.UpdateMessage:
    """Return a message that fails if updates meet signatures at one of these names. It changes nothing.

    A transfer does not tell: it also shows the signatures of a server that signs a copy, or while it answers.
    """
    update = dns.update.UpdateMessage(domain, keyring=key)
    for change in changes:
        update.absent(dns.name.from_text(change.name), "RRSIG")
    return update


def probe(domain: str, batch: Iterable[NameChange], key: dns.tsig.Key, terms: Terms) -> dns.update.UpdateMessage:
    """Return a message with only the prerequisites of a batch. It changes nothing."""
    update = dns.update.UpdateMessage(domain, keyring=key)
    if terms.soa:
        update.present(dns.name.from_text(domain), "SOA", terms.soa)
    for change in batch:
        _require(update, change, terms)
    return update


def _require(update: dns.update.UpdateMessage, change: NameChange, terms: Terms) -> None:
    """Add the prerequisites: the records that were read are unchanged, and no new record conflicts."""
    name = dns.name.from_text(change.name)
    for standing in change.before:
        if standing.key in terms.loose:
            update.present(name, standing.key.type)
        else:  # so the update cannot delete a value that somebody has added since the read
            update.present(name, *_content(standing))
    if not change.before and not change.beside:
        update.absent(name)
        return
    if _needs_delegation(change):
        update.present(name, "NS")
    # In a signed zone, Knot DNS would delete the old records and ignore the CNAME, which leaves the name empty.
    if becomes_cname(change) and not terms.whole_names:
        update.absent(name, "RRSIG")
    for type_ in _absent_types(change):
        if terms.private_types or type_ not in GUARDED:
            update.absent(name, GUARDED.get(type_, type_))


def _content(record_set: RecordSet) -> Sequence[str | dns.rdata.Rdata]:
    """Return type and values as arguments for dnspython. Its own parser can lose a centimetre of a LOC's altitude."""
    type_, values = record_set.key.type, record_set.values
    return [parse_rdata(type_, value) for value in values] if type_ == RecordType.LOC else (type_, *values)


def _needs_delegation(change: NameChange) -> bool:
    """Return True if a DS relies on an NS that stays. If that is gone, BIND accepts the DS and removes it."""
    return "DS" in _types(change.after) and "NS" in _types(change.beside)


def _absent_types(change: NameChange) -> list[str]:
    """Return the types that must be absent at a name that has records."""
    known = {stored_type(record_set.key.type) for record_set in (*change.before, *change.beside)}
    new = _types(change.after)
    if not new:
        return []
    wanted = {*NEIGHBOURS, CNAME} if CNAME in new else {*new, CNAME}
    if CNAME in new or new & ADDRESSES:
        wanted.update(GUARDED)
    return sorted(wanted - known)


def stale(batch: Sequence[NameChange], standing: Mapping[str, Collection[RecordSet]]) -> list[NameChange]:
    """Return the changes whose prerequisites no longer hold. The server does not say which ones they are."""
    return [
        change
        for change in batch
        if not _holds(change, {record_set.key.type: record_set for record_set in standing.get(change.name, ())})
    ]


def _holds(change: NameChange, standing: Mapping[str, RecordSet]) -> bool:
    if not change.before and not change.beside:
        return not standing
    if _needs_delegation(change) and "NS" not in standing:
        return False
    if becomes_cname(change) and standing.keys() != _types(change.before):
        return False
    same = all(_same(before, standing.get(before.key.type)) for before in change.before)
    return same and set(map(stored_type, standing)).isdisjoint(_absent_types(change))


def _same(record_set: RecordSet, other: RecordSet | None) -> bool:
    if other is None:
        return False
    if record_set.values == other.values:
        return True
    means = meaning(record_set.key.type, record_set.values)
    return means is not None and means == meaning(other.key.type, other.values)
