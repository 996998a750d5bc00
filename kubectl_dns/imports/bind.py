"""Zone files as BIND reads them (RFC 1035, section 5), also from `dig AXFR`, PowerDNS, Cloudflare and DNSControl."""

import re
from collections.abc import Iterable
from typing import Any

import dns.exception
import dns.name
import dns.rdataclass
import dns.rdatatype
import dns.tokenizer
import dns.zonefile
from dns.rdata import Rdata
from dns.rdtypes.txtbase import TXTBase

from kubectl_dns.errors import CommandError
from kubectl_dns.imports import generated
from kubectl_dns.imports.found import Found, Read, record_set
from libdnsapi.dns._rdata import is_text

ORIGIN = re.compile(r"^[ \t]*\$ORIGIN\s+(\S+)", re.MULTILINE | re.IGNORECASE)
SOA = re.compile(r"^(\S++)\s++(?:\S++\s++){0,2}SOA\s", re.MULTILINE | re.IGNORECASE)
Key = tuple[dns.name.Name, dns.rdatatype.RdataType]


class _Records:
    """Takes the records that dnspython's reader finds, in place of a zone: a zone would drop what does not fit in."""

    def __init__(self, domain: dns.name.Name) -> None:
        self.manager = self
        self.domain = domain
        self.sets: dict[Key, dict[Rdata, None]] = {}
        self.ttls: dict[Key, int] = {}

    def origin_information(self) -> tuple[dns.name.Name, bool, dns.name.Name]:
        """Return the origin of relative names, and that names are to stay absolute."""
        return self.domain, False, self.domain

    def add(self, name: dns.name.Name, ttl: int, rdata: Rdata) -> None:
        """Take one record; a record set has the lowest TTL of its records."""
        key = (name, rdata.rdtype)
        self.ttls[key] = min(ttl, self.ttls.get(key, ttl))
        self.sets.setdefault(key, {}).setdefault(rdata)

    def check_put_rdataset(self, _: object) -> None:
        """Do without dnspython's check for each record, which looks at all that came before."""

    def add_unicode(self, _: str) -> None:
        """Do nothing: the reader tells of $UNICODE."""

    def _set_origin(self, _: dns.name.Name) -> None:
        """Do nothing: the reader tells of $ORIGIN."""


def read(text: str, domain: str) -> Read:
    """Read a zone file; names without a final dot are relative to $ORIGIN, or to the domain."""
    zone = domain or _own_domain(text)
    if not zone:
        raise CommandError("the zone file does not name its domain: give it with --domain")
    try:
        records = _Records(dns.name.from_text(zone))
    except (dns.exception.DNSException, ValueError) as error:
        raise CommandError(f"{zone} is not a domain name: give the zone's domain with --domain") from error
    taker: Any = records
    try:
        generated.check(text)
        reader = dns.zonefile.Reader(dns.tokenizer.Tokenizer(text, "line"), dns.rdataclass.IN, taker)
        reader.zone_origin = dns.name.root  # else names outside of the domain are passed over in silence
        reader.read()
    except (dns.exception.DNSException, ValueError) as error:
        raise CommandError(f"the zone file cannot be read, {str(error).replace('line:', 'line ', 1)}") from error
    return Read("BIND", [_found(key, rdatas, records.ttls[key]) for key, rdatas in records.sets.items()], zone)


def _own_domain(text: str) -> str:
    """Return the name that the file gives itself: its first $ORIGIN, or the full owner name of its SOA."""
    for pattern in (ORIGIN, SOA):
        found = pattern.search(text)
        if found is not None and found[1].endswith(".") and found[1] != ".":
            return found[1].rstrip(".").lower()
    return ""


def _found(key: Key, rdatas: Iterable[Rdata], ttl: int) -> Found:
    name, type_ = key[0].to_text(omit_final_dot=True), dns.rdatatype.to_text(key[1])
    if is_text(type_):
        values = [b"".join(one.strings).decode("latin-1") for one in rdatas if isinstance(one, TXTBase)]
        return record_set(name, type_, values, ttl=ttl, text=str)
    return record_set(name, type_, [one.to_text() for one in rdatas], ttl=ttl)
