"""Random values of the types with an `rdata` body, in the spellings that people use.

Most are valid. Tests ask admission about each one, so the strategies may also draw some that it refuses.
"""

from base64 import b64encode

import dns.name
import dns.rdata
from hypothesis import strategies as st

from tests.dialects.contents import PRINTABLE

Texts = st.SearchStrategy[str]
_AWKWARD = ('"', "\\", "\\1", "\\065", " ", ";", "(", ")", "@", "$", ",", "=", "/", "<&>", "\\#")
_DIGEST_OCTETS = {1: 20, 2: 32, 4: 48}


def _fields(*fields: st.SearchStrategy[object]) -> Texts:
    def joined(space: str, found: tuple[object, ...]) -> str:
        return space.join(text for text in map(str, found) if text)

    return st.builds(joined, st.sampled_from([" ", " ", "  "]), st.tuples(*fields))


def _quoted(text: str) -> str:
    return '"{}"'.format(text.replace("\\", "\\\\").replace('"', '\\"'))


def _in_words(text: str, size: int) -> str:
    return " ".join(text[start : start + size] for start in range(0, len(text), size))


def _hex(octets: st.SearchStrategy[bytes]) -> Texts:
    texts = st.builds(lambda data, case: case(data.hex()), octets, st.sampled_from([str.lower, str.upper]))
    return st.builds(_in_words, texts, st.sampled_from([4000, 4000, 56]))


def _base64(octets: st.SearchStrategy[bytes]) -> Texts:
    return st.builds(_in_words, octets.map(lambda data: b64encode(data).decode()), st.sampled_from([4000, 4000, 56]))


def _exactly(size: int) -> st.SearchStrategy[bytes]:
    return st.binary(min_size=size, max_size=size)


def _list(values: Texts) -> Texts:
    return st.lists(values, min_size=1, max_size=3, unique=True).map(",".join)


_uint8, _uint16 = st.integers(0, 255), st.integers(0, 65535)
_blob = st.binary(min_size=1, max_size=40) | _exactly(300)
_labels = st.sampled_from(["sip", "Mail", "EXAMPLE", "net", "_tcp", "a_b", "xn--bcher-kva", "0-63", "1", "x" * 63])
_hosts = st.builds("{}{}".format, st.lists(_labels, min_size=1, max_size=3).map(".".join), st.sampled_from([".", ""]))
_targets = _hosts | st.just(".")
_texts = st.lists(st.text(PRINTABLE, min_size=1, max_size=10) | st.sampled_from(_AWKWARD), min_size=1, max_size=3).map(
    "".join
)

_PARAMETERS = {
    "alpn": _list(st.sampled_from(["h2", "h3", "http/1.1", "dot", "a\\,b", "a b"])),
    "port": _uint16.map(str),
    "ipv4hint": _list(st.ip_addresses(v=4).map(str)),
    "ipv6hint": _list(st.ip_addresses(v=6).flatmap(lambda each: st.sampled_from([each.compressed, each.exploded]))),
    "ech": st.binary(min_size=4, max_size=70).map(lambda data: b64encode(len(data).to_bytes(2) + data).decode()),
}
_RARE_PARAMETERS = {"dohpath": st.just("/dns-query{?dns}"), "ohttp": st.just(""), "key65280": _texts | st.just("")}


@st.composite
def _parameters(draw: st.DrawFn) -> str:
    known = draw(st.sampled_from([_PARAMETERS, _PARAMETERS, _PARAMETERS | _RARE_PARAMETERS]))
    chosen = draw(st.fixed_dictionaries({}, optional=known))
    if chosen and draw(st.booleans()):
        chosen["mandatory"] = draw(_list(st.sampled_from(sorted(chosen))))
    if "alpn" in chosen and draw(st.booleans()):
        chosen["no-default-alpn"] = ""

    def written(key: str, value: str) -> str:
        needs_quotes = not set(value).isdisjoint(' "\\;()@')
        return f"{key}={_quoted(value) if needs_quotes or draw(st.booleans()) else value}" if value else key

    return " ".join(written(key, chosen[key]) for key in draw(st.permutations(sorted(chosen))))


def _angle(degrees: int, sides: str) -> Texts:
    seconds = st.integers(0, 59_999).map(lambda number: f"{number / 1000:.3f}")
    whole, side = st.integers(0, degrees - 1), st.sampled_from(sides)
    return _fields(whole, side) | _fields(whole, st.integers(0, 59), seconds, side)


def _digests(sizes: dict[int, int]) -> Texts:
    return st.one_of(_fields(st.just(kind), _hex(_exactly(size))) for kind, size in sizes.items())


_binding = _fields(st.just(0), _targets) | _fields(st.integers(1, 9) | st.integers(1, 65535), _targets, _parameters())
_association = _fields(
    st.integers(0, 3), st.integers(0, 1), _digests({1: 32, 2: 64}) | _fields(st.just(0), _hex(_blob))
)
_expressions = st.sampled_from([r"!^(.*)$!sip:\1@example.net!", r"!^\+49(.*)$!tel:\1;a=b!i", '/^"(a)"$/\\1/']) | _texts
_rewriting = _fields(_expressions.map(_quoted), st.just(".")) | _fields(st.just('""'), _hosts)
_metres = (st.just(114) | st.integers(-10_000_000, 4_000_000_000)).map(lambda number: f"{number / 100:.2f}m")
_precisions = st.lists(st.sampled_from(["0m", "0.07m", "0.29m", "1m", "10", "25m", "10000m"]), max_size=3).map(" ".join)

VALUES: dict[str, Texts] = {
    "SRV": _fields(_uint16, _uint16, _uint16, _targets),
    "PTR": _hosts,
    "DS": _fields(_uint16, st.sampled_from([8, 13, 15, 200, "RSASHA256", "ED25519"]), _digests(_DIGEST_OCTETS)),
    "HTTPS": _binding,
    "SVCB": _binding,
    "TLSA": _association,
    "SSHFP": _fields(st.integers(1, 6), _digests({1: 20, 2: 32})),
    "NAPTR": _fields(
        _uint16,
        _uint16,
        st.sampled_from(['"U"', '"s"', '""', "A"]),
        st.sampled_from(['"E2U+sip"', '""', "SIP+D2T"]) | _texts.map(_quoted),
        _rewriting,
    ),
    "CERT": _fields(
        st.sampled_from([1, 3, 200, "PKIX", "PGP"]), _uint16, _uint8 | st.just("RSASHA256"), _base64(_blob)
    ),
    "LOC": _fields(_angle(90, "NS"), _angle(180, "EW"), _metres, _precisions),
    "OPENPGPKEY": _base64(_blob),
    "SMIMEA": _association,
    "URI": _fields(_uint16, _uint16, (st.just("https://example.net/a?b=c") | _texts).map(_quoted)),
}
"""One value of each type."""


def meant(type_: str, value: str) -> bytes:
    """Return the data that the author of a value means, as DNS carries it."""
    rdata = dns.rdata.from_text("IN", type_, value, origin=dns.name.root, relativize=False)
    if type_ == "LOC":  # dnspython can lose a centimetre. RFC 1876 counts the altitude from 100,000 m below zero.
        return carried(rdata)[:-4] + (10_000_000 + round(rdata.altitude)).to_bytes(4)
    return carried(rdata)


def carried(rdata: dns.rdata.Rdata) -> bytes:
    """Return the wire form of a record with its names in lower case."""
    names = {field: getattr(rdata, field, None) for field in ("target", "replacement")}
    lower = {field: name.canonicalize() for field, name in names.items() if isinstance(name, dns.name.Name)}
    return (rdata.replace(**lower) if lower else rdata).to_wire()


def _specs(type_: str) -> st.SearchStrategy[dict[str, object]]:
    names = ["sub", "_sip._tcp", "a_b.dev", *(() if type_ == "DS" else ("@", "*"))]
    body = st.fixed_dictionaries({"values": st.lists(VALUES[type_], min_size=1, max_size=3, unique=True)})
    fields = {"type": st.just(type_), "name": st.sampled_from(names), "ttl": st.integers(60, 86400), "rdata": body}
    return st.fixed_dictionaries(fields)


RDATA_SPECS = {type_: _specs(type_) for type_ in VALUES}
"""The fields of a RecordSet's spec, without its Zone and provider."""
