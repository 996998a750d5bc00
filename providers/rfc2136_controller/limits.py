"""Valid values that are not sent, because a server mishandles them. Pure.

The controller cannot tell which kind of server it talks to. Source: tests with PowerDNS 4.7.
"""

from collections.abc import Iterator
from io import BytesIO

from dns.rdtypes.ANY.CERT import CERT
from dns.rdtypes.ANY.LOC import LOC
from dns.rdtypes.svcbbase import ALPNParam, ParamKey, SVCBBase

from libdnsapi.dns.presentation import parse_rdata
from libdnsapi.provider import RecordSet

_LIMITED_TYPES = frozenset({"CERT", "HTTPS", "LOC", "SVCB"})
_UNREADABLE = frozenset(b'";()')
"""Characters that PowerDNS stores in a parameter without escapes, after which it cannot read the record."""
_MOST_CENTIMETRES = 4e9
"""The largest size or precision of a LOC record that is sent, because PowerDNS stores them in 32 bits."""


def value_problem(record_set: RecordSet) -> str | None:
    """Return why a record set with valid values is not sent, or None."""
    type_ = record_set.key.type
    for value in record_set.values if type_ in _LIMITED_TYPES else ():
        match parse_rdata(type_, value):
            case SVCBBase() as binding if any(not _UNREADABLE.isdisjoint(data) for data in _free_data(binding)):
                return (
                    "a parameter has a quote, semicolon or parenthesis in its data, "
                    "and PowerDNS cannot transfer a zone with such a record"
                )
            case LOC() as at if max(at.size, at.horizontal_precision, at.vertical_precision) > _MOST_CENTIMETRES:
                return "size and precision can be at most 40000000m, because PowerDNS changes larger ones"
            case CERT(certificate_type=0):
                return "the certificate type 0 is reserved (RFC 4398)"
            case _:
                pass
    return None


def _free_data(binding: SVCBBase) -> Iterator[bytes]:
    """Yield the ALPN ids of an SVCB or HTTPS record, and the data of its parameters that came after RFC 9460."""
    for key, parameter in binding.params.items():
        if isinstance(parameter, ALPNParam):
            yield from parameter.ids
        elif key > ParamKey.IPV6HINT and parameter is not None:
            parameter.to_wire(data := BytesIO())
            yield data.getvalue()
