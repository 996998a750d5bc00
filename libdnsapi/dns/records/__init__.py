"""The record types: checks of a record set's content, and its meaning for comparisons.

A new type needs no file here: it shares the body `rdata`.
"""

from collections.abc import Hashable, Iterator, Mapping

from libdnsapi.api.dns.bodies import RDATA_TYPES, TYPES_WITH_OWN_BODY, RecordContent, RecordType
from libdnsapi.dns.names import APEX
from libdnsapi.dns.problems import Problem
from libdnsapi.dns.records._generic import Generic
from libdnsapi.dns.records.a import A
from libdnsapi.dns.records.aaaa import AAAA
from libdnsapi.dns.records.caa import CAA
from libdnsapi.dns.records.cname import CNAME
from libdnsapi.dns.records.kind import RecordKind
from libdnsapi.dns.records.mx import MX
from libdnsapi.dns.records.ns import NS
from libdnsapi.dns.records.txt import TXT
from libdnsapi.dns.validations import RecordSetValidation, replaces_body

APEX_CNAME = (
    "a CNAME is not allowed at the zone apex. Use type A with addresses, or with the provider's alias where it has one "
    "(options.alias)"
)
_KINDS: tuple[RecordKind, ...] = (A(), AAAA(), TXT(), CNAME(), MX(), CAA(), NS(), *map(Generic, RDATA_TYPES))
_BODIES = (*(type_.body for type_ in TYPES_WITH_OWN_BODY), "rdata")
REGISTRY: Mapping[RecordType, RecordKind] = {kind.type: kind for kind in _KINDS}


def content_problems(
    name: str, type_: RecordType, content: RecordContent, disabled: frozenset[str] = frozenset()
) -> tuple[Problem, ...]:
    """Return the problems of a record set's content: TTL, bodies, values, and where a CNAME is allowed.

    `name` is relative to the zone and has passed `record_name_problem`. `disabled` contains the names of the
    validations that the Provider version switches off for this record set. Paths are relative to `spec`, such as
    `mx.records[1].exchange`.
    """
    return tuple(_findings(name, REGISTRY[type_], content, disabled))


def canonical_values(type_: RecordType, content: RecordContent) -> frozenset[Hashable]:
    """Return the values in a form in which equal meanings compare equal. Empty without a body of this type.

    Addresses are parsed. MX values are (preference, exchange), CAA values are (flags, tag, value), values of `rdata`
    are their wire form, and the others are texts.
    """
    return frozenset(REGISTRY[type_].values(content))


def _findings(name: str, kind: RecordKind, content: RecordContent, disabled: frozenset[str]) -> Iterator[Problem]:
    if kind.type is RecordType.CNAME and name == APEX and RecordSetValidation.FORBID_CNAME_APEX not in disabled:
        yield Problem("name", f"must not be @ when type is CNAME: {APEX_CNAME}")
    if content.ttl is None and RecordSetValidation.REQUIRE_TTL not in disabled:
        yield Problem("ttl", "is required: seconds that resolvers may keep the answer, such as 300")
    own = kind.type.body
    for body in _BODIES:
        if body != own and getattr(content, body) is not None:
            yield Problem(body, f"must be absent when type is {kind.type}")
    if getattr(content, own) is not None:
        yield from kind.problems(content, disabled)
    elif kind.required_by not in disabled and not replaces_body(kind.type, content, disabled):
        yield Problem(own, f"is required when type is {kind.type}")
