"""Signs the DNS answers of all emulators, at the time of the query.

A wildcard is signed under the name that was asked for, and denials are compact (RFC 9824), so no chain of NSEC records
is needed. Route 53 and Cloudflare work like this. Google has a chain, which validates the same.
"""

import time
from base64 import b64encode
from collections.abc import Iterable
from dataclasses import dataclass
from functools import cached_property
from hashlib import sha224
from typing import Final

import dns.dnssec
import dns.name
import dns.rdatatype
import dns.rrset
from cryptography.hazmat.primitives.asymmetric import ec
from dns.rdtypes.ANY.DNSKEY import DNSKEY

ALGORITHM: Final = 13
KEY_SIGNING, ZONE_SIGNING = 257, 256


@dataclass(frozen=True)
class Key:
    """An ECDSA P-256 key. The same seed gives the same key."""

    seed: str
    flags: int = KEY_SIGNING

    @cached_property
    def private(self) -> ec.EllipticCurvePrivateKey:
        """The private half."""
        return ec.derive_private_key(
            int.from_bytes(sha224(f"{self.seed} {self.flags}".encode()).digest()), ec.SECP256R1()
        )

    @cached_property
    def dnskey(self) -> DNSKEY:
        """The public half as a record."""
        return dns.dnssec.make_dnskey(self.private.public_key(), ALGORITHM, self.flags)

    @property
    def public(self) -> str:
        """The public half in Base64."""
        return b64encode(self.dnskey.key).decode()

    @property
    def tag(self) -> int:
        """The key tag."""
        return dns.dnssec.key_id(self.dnskey)

    def digest(self, domain: str) -> str:
        """Return the SHA-256 digest for a DS, in capitals."""
        return str(dns.dnssec.make_ds(dns.name.from_text(domain), self.dnskey, "SHA256").digest.hex().upper())

    def ds(self, domain: str) -> str:
        """Return the value of the DS."""
        return f"{self.tag} {ALGORITHM} 2 {self.digest(domain)}"


@dataclass(frozen=True, slots=True)
class Signer:
    """The keys of one signed zone, and the TTL of their records."""

    keys: tuple[Key, ...]
    ttl: int

    def dnskeys(self, apex: dns.name.Name) -> dns.rrset.RRset:
        """Return the DNSKEY record set."""
        return dns.rrset.from_rdata_list(apex, self.ttl, [key.dnskey for key in self.keys])

    def signed(self, apex: dns.name.Name, section: Iterable[dns.rrset.RRset]) -> list[dns.rrset.RRset]:
        """Return record sets with their signatures. The NS of a delegation has none (RFC 4035, section 2.2)."""
        found, now = [], int(time.time())
        for rrset in section:
            found.append(rrset)
            if rrset.rdtype != dns.rdatatype.NS or rrset.name == apex:
                flags = KEY_SIGNING if rrset.rdtype == dns.rdatatype.DNSKEY else ZONE_SIGNING
                signatures = [
                    dns.dnssec.sign(rrset, key.private, apex, key.dnskey, now - 3600, now + 3600 + rrset.ttl)
                    for key in self.keys
                    if key.flags == flags
                ]
                found.append(dns.rrset.from_rdata_list(rrset.name, rrset.ttl, signatures))
        return found


def denial(name: dns.name.Name, types: set[str], soa: dns.rrset.RRset) -> dns.rrset.RRset:
    """Return the NSEC record that says that a name has only these types (RFC 9824, section 3)."""
    following = (b"\0", *name.labels)
    if name == soa.name:
        types = types | {"DNSKEY"}
    elif "NS" in types:  # the names below a delegation are in another zone
        types, following = types & {"NS", "DS"}, (name.labels[0] + b"\0", *name.labels[1:])
    value = f"{dns.name.Name(following)} {' '.join(types)} RRSIG NSEC"
    return dns.rrset.from_text(name, min(soa.ttl, soa[0].minimum), "IN", "NSEC", value)
