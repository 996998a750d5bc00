"""Keeps the records that dnspython refuses, so that one of them does not spoil a whole message. Pure.

Servers serve values that the RFCs forbid, such as an HTTPS in alias mode with parameters, or a DS with a short digest.
"""

from collections.abc import Callable

import dns.exception
import dns.message
import dns.rdata
import dns.wire
from dns.rdataclass import RdataClass
from dns.rdatatype import RdataType

_LARGEST_TTL = 0x7FFFFFFF
"""A larger one counts as 0 (RFC 2181, section 8)."""


class OpaqueRdata(dns.rdata.GenericRdata):
    """The octets of a value that does not have the form of its type."""

    __slots__ = ()


def read_message(wire: bytes, parse: Callable[..., dns.message.Message]) -> dns.message.Message:
    """Parse a message with `parse`, which is dnspython's `from_wire` with a key. Raises what that raises."""
    try:
        return parse(wire)
    except dns.exception.FormError:
        message = parse(wire, continue_on_error=True)
        # That also hides a wrong signature. But dnspython stores a signature only after it has verified it.
        if not message.had_tsig:
            raise
    _read_answer_again(message, wire)
    return message


def _read_answer_again(message: dns.message.Message, wire: bytes) -> None:
    """Replace the answer section, which lacks the refused records. In a transfer, their order matters."""
    parser = dns.wire.Parser(wire)
    _, _, questions, answers, _, _ = parser.get_struct("!6H")
    for _ in range(questions):
        parser.get_name(decompress=True)
        parser.get_struct("!HH")

    message.answer, message.index = [], {}
    for _ in range(answers):
        name = parser.get_name(decompress=True)
        type_, class_, ttl, length = parser.get_struct("!HHIH")
        rdata = _read_rdata(parser, RdataClass.make(class_), RdataType.make(type_), length)
        rrset = message.find_rrset(
            message.answer, name, rdata.rdclass, rdata.rdtype, rdata.covers(), create=True, force_unique=message.xfr
        )
        rrset.add(rdata, ttl if ttl <= _LARGEST_TTL else 0)


def _read_rdata(parser: dns.wire.Parser, class_: RdataClass, type_: RdataType, length: int) -> dns.rdata.Rdata:
    start = parser.current
    octets = parser.get_bytes(length)
    try:
        return dns.rdata.from_wire(class_, type_, parser.wire, start, length)
    except dns.exception.FormError:
        if type_ == RdataType.SOA:  # without its serial, nothing tells whether a transfer is complete
            raise
        return OpaqueRdata(class_, type_, octets)
