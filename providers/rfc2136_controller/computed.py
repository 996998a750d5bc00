"""Private types from which a server computes answers, such as the addresses of another name. Pure.

Zone transfers show them under their numbers. The numbers are those of PowerDNS (65401, 65402), Technitium (65280,
65282, 65357) and Hickory DNS (65305).
"""

import dns.exception
import dns.name
import dns.rdatatype

ALIAS, LUA, APP = "ALIAS", "LUA", "APP"
NAMES = {65280: "ANAME", 65282: APP, 65305: "ANAME", 65357: ALIAS, 65401: ALIAS, 65402: LUA}
GUARDED = {ALIAS: "TYPE65401", LUA: "TYPE65402"}
"""The types that an update requires to be absent. Each makes the message longer, so only tested ones are listed."""
ADDRESSES = frozenset({"A", "AAAA"})
_LIKE_ADDRESSES = frozenset({*NAMES.values(), f"{LUA} A", f"{LUA} AAAA"})


def describe(code: int, data: bytes) -> tuple[str, str]:
    """Return type and value of a record for people. A LUA record's type includes the type that it answers with.

    Scripts are not shown: queries do not reveal them, and they can contain passwords.
    """
    name = NAMES[code]
    if name == LUA:
        return f"{LUA} {dns.rdatatype.to_text(dns.rdatatype.RdataType.make(int.from_bytes(data[:2])))}", "a script"
    if name == APP:
        return name, "an app"
    try:
        return name, dns.name.from_wire(data, 0)[0].to_text()
    except dns.exception.DNSException:
        return name, "an unknown target"


def stored_type(type_: str) -> str:
    """Return the type under which the server stores a record set: LUA for `LUA A`."""
    return type_.partition(" ")[0]


def competes(computed: str, other: str) -> bool:
    """Return True if a record set of the first type computes answers that would mix with those of the other."""
    return computed in {f"{LUA} {other}", f"{LUA} CNAME"} or (computed in _LIKE_ADDRESSES and other in ADDRESSES)
