"""What readers find in a file, in the terms of this API."""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any, TypeVar

from libdnsapi.dns import _quoting, _rdata
from libdnsapi.dns._rdata import Body

T = TypeVar("T")
LONGEST_NAME = 1024
"""No spelling of a name is longer. Converting a longer text to Punycode would take very long."""


class FieldError(ValueError):
    """A record has a field of the wrong form. The text continues "record 1 has"."""


@dataclass(frozen=True, slots=True)
class Found:
    """One record set of a file; `left` says why this API cannot hold it, "" where it can."""

    name: str
    """The full name: lower case, no final dot, * for the wildcard label."""
    type: str
    ttl: int | None = None
    body: Body | None = None
    options: Body | None = None
    left: str = ""
    where: str = ""
    """Its place in the file for messages, such as a Terraform address."""
    metadata: Mapping[str, Any] | None = None
    """Those of the RecordSet that it comes from."""


@dataclass(frozen=True, slots=True)
class Read:
    """All that a file holds. `domain` is the zone's name, "" where the file does not say it."""

    format: str
    found: Sequence[Found]
    domain: str = ""


def each(entries: Iterable[T], make: Callable[[T], Found], within: str = "") -> Iterator[Found]:
    """Yield a record set for each entry of a file. Raises ValueError that names the first entry that is broken."""
    for number, entry in enumerate(entries, 1):
        try:
            yield make(entry)
        except KeyError as error:
            raise ValueError(f"{within}record {number} has no {error}") from error
        except FieldError as error:
            raise ValueError(f"{within}record {number} has {error}") from error
        except (AttributeError, TypeError, ValueError) as error:
            raise ValueError(f"{within}record {number} has an empty or wrong value") from error


def listed(values: object, field: str) -> list[str]:
    """Return the texts of a field, which may be absent. Raises FieldError if it holds anything else."""
    if values is None:
        return []
    if not isinstance(values, list) or not all(isinstance(value, str) for value in values):
        raise FieldError(f"`{field}` in the wrong form: write a list of texts, with numbers in quotes")
    return values


def seconds(ttl: object) -> int | None:
    """Return a TTL, which a file may have as 300, 300.0 or "300". Raises FieldError for anything else."""
    if ttl is None:
        return None
    if not re.fullmatch(r"\s*[-+]?[0-9]{1,20}(\.0*)?\s*", str(ttl)):
        raise FieldError("a TTL that is not a whole number of seconds")
    return int(str(ttl).partition(".")[0])


def canonical(name: str) -> str:
    """Return a name as this API writes it: lower case, ASCII, no final dot. Raises ValueError where it is no name."""
    bare = name.strip().rstrip(".").lower()
    if bare.isascii():
        return bare
    if len(bare) > LONGEST_NAME:
        raise ValueError(name)
    import dns.exception  # noqa: PLC0415 — a slow import, for names that are not ASCII only
    import dns.name  # noqa: PLC0415

    try:
        return dns.name.from_unicode(bare, None, dns.name.IDNA_2008_Practical).to_text(omit_final_dot=True).lower()
    except (dns.exception.DNSException, UnicodeError) as error:
        raise ValueError(name) from error


def body(type_: str, values: Iterable[str], text: Callable[[str], str]) -> Body | None:
    """Return the body of a record set from its values, written as in a zone file; `text` reads the strings in them.

    None for a type that this API does not have. Raises ValueError for a value that cannot be read.
    """
    row, reader = _rdata.TYPES.get(type_), _rdata.reader(name=canonical, unquote=text)
    return None if row is None else row.body(row.read(value, reader) for value in values)


def record_set(  # noqa: PLR0913 — one keyword a field
    name: str,
    type_: str,
    values: Iterable[str],
    *,
    ttl: object,
    text: Callable[[str], str] = _quoting.from_zone,
    left: str = "",
    where: str = "",
) -> Found:
    """Return a record set with the body that its values give, or why it is left."""
    type_ = type_.upper()
    made: Body | None = None
    full = name.strip().rstrip(".").lower()
    try:
        full = canonical(name)
    except ValueError:
        left = left or "its name cannot be read"
    given = list(values)
    if not left:
        try:
            made = body(type_, given, text)
            left = "" if made is not None else f"{type_} records are not supported" if type_ else "it has no type"
            left = left or ("" if given else "it has no value")
        except ValueError:
            left = "a value cannot be read"
    return Found(full, type_, seconds(ttl), made, None, left, where)


def aliased(name: str, type_: str, options: Callable[[], Body], where: str = "") -> Found:
    """Return a record set that is an alias, or why it is left."""
    empty = record_set(name, type_, (), ttl=None, left="its target cannot be read", where=where)
    try:
        return replace(empty, options=options(), left="")
    except ValueError:
        return empty
