"""Asks an emulator's DNS port, and validates the answer from a DS."""

import dns.asyncquery
import dns.dnssec
import dns.message
import dns.name
import dns.rdatatype

from libdnsapi.dns.dnssec import fits


async def ask(port: int, name: str, type_: str) -> dns.message.Message:
    """Ask as a validating resolver does."""
    query = dns.message.make_query(name, type_, want_dnssec=True)
    return await dns.asyncquery.tcp(query, "127.0.0.1", timeout=60, port=port)


async def validated(port: int, domain: str, ds: tuple[str, ...], name: str, type_: str) -> dict[str, str]:
    """Return the first value of each signed record set in the answer, by type. A wrong signature fails the test."""
    apex = dns.name.from_text(domain)
    keys, signatures = (await ask(port, domain, "DNSKEY")).answer
    trusted = keys.copy()
    for key in keys:
        if not fits(domain, ds, [key.to_text()]):
            trusted.remove(key)
    dns.dnssec.validate(keys, signatures, {apex: trusted})
    answer, found = await ask(port, name, type_), {}
    rrsets = {(one.name, one.rdtype, one.covers): one for one in (*answer.answer, *answer.authority)}
    for (owner, _, covers), signatures in rrsets.items():
        if covers:
            signed = rrsets[owner, covers, dns.rdatatype.NONE]
            dns.dnssec.validate(signed, signatures, {apex: keys})
            found[covers.name] = signed[0].to_text()
    return found
