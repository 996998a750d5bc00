"""Queries a local name server."""

import dns.message
import dns.name
import dns.query
import dns.rdatatype

from e2e.nameservers.server import HOST, NameServer


def ask(server: NameServer, name: str, type_: str) -> tuple[str, ...]:
    """Return the values of a record set. For a delegation, they come from the authority section."""
    wanted, rdtype = dns.name.from_text(name), dns.rdatatype.from_text(type_)
    answer = dns.query.tcp(dns.message.make_query(wanted, rdtype), HOST, port=server.port, timeout=30)
    found = [one for one in (*answer.answer, *answer.authority) if (one.name, one.rdtype) == (wanted, rdtype)]
    return tuple(sorted(rdata.to_text() for rrset in found for rdata in rrset))
