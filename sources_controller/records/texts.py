"""Record values as DNSEndpoints write them, turned into bodies. Pure."""

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.meta import JsonObject
from libdnsapi.dns import _quoting, _rdata
from sources_controller.objects.hostnames import canonical

_READER: _rdata.Converters = {
    **_rdata.reader(name=canonical, unquote=_quoting.from_endpoint, strict=True),
    _rdata.Field.NAME: str,  # an endpoint has made such a name canonical already
}
_ADDRESSES = (_rdata.Field.IPV4, _rdata.Field.IPV6)


def body_of(type_: RecordType, texts: tuple[str, ...]) -> JsonObject:
    """Return the body of a type, with each value once. If a text does not have the type's form, the body is invalid."""
    row = _rdata.TYPES[type_]
    try:
        values = [row.read(text, _READER) for text in (sorted(texts) if row.fields in _ADDRESSES else texts)]
        return row.body({repr(value): value for value in values}.values())
    except ValueError:
        return {}
