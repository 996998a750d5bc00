"""Warnings about record sets that resolvers do not see. They name an owner only to readers who may know it."""

from collections.abc import Iterator
from typing import Protocol

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.reasons import WarningReason
from libdnsapi.dns.names import fqdn
from libdnsapi.dns.visibility import LISTED, EndedWildcard, OtherZone, Published, Visibility
from libdnsapi.rules.warnings.advice import Advice


class Reader(Protocol):
    """The reader of a warning. Anyone who could publish a name in this Zone may know its owner."""

    def may_know(self, record: Published) -> bool:
        """Return True if the reader may know who owns a record set."""
        ...

    def may_know_zone(self, zone: OtherZone, record: Published) -> bool:
        """Return True if the reader may know the name of a Zone.

        That is so if the Zone would accept this record set.
        """
        ...


def lasting_advice(mine: Published, seen: Visibility, domain: str, reader: Reader) -> Iterator[Advice]:
    """Yield warnings that stay until somebody acts: a hidden name, another Zone's name, an old delegation."""
    full = fqdn(mine.name, domain)
    if seen.hidden_by is not None:
        yield Advice(WarningReason.HIDDEN_BY_DELEGATION, _hidden(mine, seen, seen.hidden_by, domain, reader))
    elif seen.belongs_to is not None:
        other = seen.belongs_to
        there = f" {other.key}" if reader.may_know_zone(other, mine) else ""
        message = (
            f"{full} belongs to the Zone{there} of {other.domain} once resolvers reach that Zone. Keep this record "
            "until then. They reach a public Zone only after it is delegated, so the name must be live there first."
        )
        yield Advice(WarningReason.BELONGS_TO_OTHER_ZONE, message)
    if seen.delegates_past is not None:
        other = seen.delegates_past
        there = f"Zone {other.key}" if reader.may_know_zone(other, mine) else "its Zone"
        message = (
            f"{full} is delegated to servers that do not have {there}. Its name servers are: "
            f"{', '.join(other.name_servers)}."
        )
        yield Advice(WarningReason.DELEGATION_OUTDATED, message)


def abandoned_advice(mine: Published, domain: str) -> Advice:
    """Return the warning about a delegation whose Zone no longer exists."""
    message = (
        f"{fqdn(mine.name, domain)} is still delegated to the name servers of a deleted Zone. Anyone who gets a zone "
        "on these servers can take over the name. If a zone for this name is still in use, enter its name servers. "
        "Otherwise delete this RecordSet."
    )
    return Advice(WarningReason.DELEGATION_OUTDATED, message)


def passing_advice(
    mine: Published, seen: Visibility, domain: str, reader: Reader, *, is_team: bool = False
) -> Iterator[Advice]:
    """Yield warnings if a record set hides others by a delegation, or stops a wildcard from answering.

    They are shown once, to the person who applies the record set. `is_team`: it is outside the Zone's namespace.
    """
    if seen.hidden:
        names = ", ".join(_named(record_set, domain, reader) for record_set in seen.hides)
        more = f" and {seen.hidden - LISTED} more" if seen.hidden > LISTED else ""
        sets = "1 record set" if seen.hidden == 1 else f"{seen.hidden} record sets"
        message = (
            f"This delegation hides {sets} from resolvers: {names}{more}. Create them at the new name servers first."
        )
        if is_team and any(hidden.key.namespace != mine.key.namespace for hidden in seen.hides):
            message += " Other namespaces own some of them, so this NS waits until the Zone's owner allows it."
        yield Advice(WarningReason.HIDES_RECORD_SETS, message)
    if seen.ends is not None:
        yield Advice(WarningReason.ENDS_WILDCARD, _ended(mine, seen.ends, domain, reader))


def wildcard_advice(mine: Published, ends: EndedWildcard, domain: str, *, known: bool) -> Advice:
    """Return the warning for the owner of the wildcard. With `known`, it names the owner of the new record set."""
    whose = f" (RecordSet {mine.key})" if known else ""
    lost = f"{_source(ends, domain)} no longer answers {_loss(ends, domain)}"
    return Advice(WarningReason.ENDS_WILDCARD, f"{lost}, since {fqdn(mine.name, domain)} exists{whose}.")


def _hidden(mine: Published, seen: Visibility, above: Published, domain: str, reader: Reader) -> str:
    cut = fqdn(above.name, domain)
    whose = f" by RecordSet {above.key}" if reader.may_know(above) else ""
    other = seen.belongs_to
    there = f"Zone {other.key}" if other is not None and reader.may_know_zone(other, mine) else "the zone there"
    return (
        f"Resolvers do not see {fqdn(mine.name, domain)} here: {cut} is delegated to other name servers{whose}. "
        f"Create it in {there}, or ask for the removal of the delegation."
    )


def _named(record: Published, domain: str, reader: Reader) -> str:
    whose = f" of RecordSet {record.key}" if reader.may_know(record) else ""
    return f"{record.type} {fqdn(record.name, domain)}{whose}"


def _ended(mine: Published, ends: EndedWildcard, domain: str, reader: Reader) -> str:
    owner = next((record_set for record_set in ends.records if reader.may_know(record_set)), None)
    whose = f" (RecordSet {owner.key})" if owner is not None else ""
    return describe_lost_wildcard(mine, ends, domain, whose=whose)


def describe_lost_wildcard(mine: Published, ends: EndedWildcard, domain: str, *, whose: str) -> str:
    """Return the warning for a new record set that ends a wildcard's answer. `whose` follows the wildcard's name."""
    name = fqdn(ends.name, domain)
    types = ends.types or tuple(sorted({record_set.type for record_set in ends.records}))
    return (
        f"With {fqdn(mine.name, domain)} the wildcard {_source(ends, domain)}{whose} no longer answers "
        f"{_loss(ends, domain)}. To keep that answer, create a RecordSet of type {_either(types)} for {name}."
    )


def describe_lost_parent(name: str, parent: str) -> str:
    """Return the warning for a record that takes a name above it from an unmanaged wildcard. Both names are full."""
    return (
        f"Because of {name}, an unmanaged wildcard no longer answers for {parent} and the names below it. "
        f"If clients use {parent}, give it an A, AAAA or CNAME record, or ask the Zone's owner to."
    )


def _source(ends: EndedWildcard, domain: str) -> str:
    return fqdn(ends.records[0].name, domain)


def _loss(ends: EndedWildcard, domain: str) -> str:
    name = fqdn(ends.name, domain)
    return f"{_either(ends.types)} for {name}" if ends.types else f"for {name} and the names below it"


def _either(types: tuple[RecordType, ...]) -> str:
    return " or ".join(types)
