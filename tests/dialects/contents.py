"""Random record sets of all seven types, and the DNS data that their author means."""

import string
from ipaddress import IPv4Address, IPv6Address

import dns.name
from hypothesis import strategies as st

from libdnsapi.api.dns.bodies import RecordContent

PRINTABLE = "".join(map(chr, range(0x20, 0x7F)))
_AWKWARD = ('"', "\\", " ", ";", "\\065", '\\"', '" "', "(", "@", "$", "<&>", "x" * 253)

_labels = st.from_regex(r"[a-z]([a-z0-9-]{0,10}[a-z0-9])?", fullmatch=True) | st.sampled_from(
    ["xn--bcher-kva", "example", "com", "0a", "x" * 63]
)
_hosts = st.lists(_labels, min_size=1, max_size=3).map(".".join)
_texts = st.lists(st.text(PRINTABLE, min_size=1, max_size=20) | st.sampled_from(_AWKWARD), min_size=1, max_size=3).map(
    "".join
)
_any_texts = st.tuples(
    st.text(max_size=20), st.sampled_from(["ü", "Ã¼", "€", "😺", "\n", "\x7f", "\xa0"]), st.text(PRINTABLE, max_size=5)
).map("".join)
_ipv6 = st.ip_addresses(v=6).filter(lambda address: address.ipv4_mapped is None)


def _some(values: st.SearchStrategy[object]) -> st.SearchStrategy[list[object]]:
    return st.lists(values, min_size=1, max_size=4, unique_by=str)


def _body(field: str, values: st.SearchStrategy[object]) -> st.SearchStrategy[dict[str, object]]:
    return st.fixed_dictionaries({field: values})


def _caa(values: st.SearchStrategy[str]) -> st.SearchStrategy[dict[str, object]]:
    tags = st.sampled_from(["issue", "iodef"]) | st.text(
        string.ascii_lowercase + string.digits, min_size=1, max_size=15
    )
    return _body("records", _some(st.fixed_dictionaries({"flags": st.integers(0, 255), "tag": tags, "value": values})))


def _spellings(address: IPv6Address) -> st.SearchStrategy[str]:
    dotted = f"{address.exploded[:30]}{IPv4Address(address.packed[12:])}"
    return st.sampled_from([address.compressed, address.exploded, address.compressed.upper(), dotted])


_mx = st.fixed_dictionaries({"preference": st.integers(0, 65535), "exchange": _hosts})
_BODIES = {
    "A": _body("addresses", _some(st.ip_addresses(v=4).map(str))),
    "AAAA": _body("addresses", _some(_ipv6.flatmap(_spellings))),
    "TXT": _body("values", _some(_texts)),
    "CNAME": _body("target", _hosts | _hosts.map("_x.{}".format)),
    "MX": _body("records", _some(_mx) | st.just([{"preference": 0, "exchange": "."}])),
    "CAA": _caa(_texts),
    "NS": _body("nameServers", _some(_hosts)),
}


def _specs(type_: str, bodies: st.SearchStrategy[dict[str, object]]) -> st.SearchStrategy[dict[str, object]]:
    special = ["example.com", *(() if type_ == "NS" else ("@", "*", "*.dev"))]
    names = _hosts | st.sampled_from([*special, *(("_acme-challenge",) if type_ in {"TXT", "CNAME"} else ())])
    fields = {"type": st.just(type_), "name": names, "ttl": st.integers(60, 86400), type_.lower(): bodies}
    return st.fixed_dictionaries(fields)


SPECS = {type_: _specs(type_, bodies) for type_, bodies in _BODIES.items()}
STORED_CAA = _specs("CAA", _caa(_any_texts))
"""Values outside printable ASCII, which earlier releases admitted."""


def meant(content: RecordContent) -> set[bytes]:
    """Return the data of each record as DNS carries it (RFC 1035, 3596, 8659); the strings of a TXT are joined."""

    def name(text: str) -> bytes:
        return dns.name.from_text(text).to_wire()

    return {
        *(IPv4Address(each).packed for each in (content.a.addresses if content.a else ())),
        *(IPv6Address(each).packed for each in (content.aaaa.addresses if content.aaaa else ())),
        *(each.encode() for each in (content.txt.values if content.txt else ())),
        *((name(content.cname.target),) if content.cname else ()),
        *(each.preference.to_bytes(2) + name(each.exchange) for each in (content.mx.records if content.mx else ())),
        *(
            bytes([each.flags, len(each.tag)]) + each.tag.encode() + each.value.encode()
            for each in (content.caa.records if content.caa else ())
        ),
        *(name(each) for each in (content.ns.name_servers if content.ns else ())),
    }
