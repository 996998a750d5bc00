"""Reads a zone's DNSSEC signing from the answers for its apex. Pure."""

from dataclasses import dataclass

import dns.rdataset
from dns.rdtypes.ANY.RRSIG import RRSIG
from dns.rdtypes.dnskeybase import Flag
from dns.serial import Serial

from libdnsapi.engine.signing import Signing, Switch

_EXPIRED = "The signatures of the DNS server have expired. Ask its administrator to sign the zone again."


@dataclass(frozen=True, slots=True)
class Answer:
    """One record set of the apex, which may be empty."""

    records: dns.rdataset.Rdataset
    signatures: tuple[RRSIG, ...]


def signing_of(cds: Answer, dnskey: Answer, soa: Answer, now: int) -> Signing:
    """Return the signing that these answers show at a Unix time.

    A DS can refer only to a key that signs the DNSKEY set (RFC 4035, section 5.2), with or without the SEP flag.
    """
    signers = {(one.algorithm, one.key_tag) for one in dnskey.signatures}
    usable = (key for key in dnskey.records if key.flags & (Flag.ZONE | Flag.REVOKE) == Flag.ZONE)
    keys = tuple(sorted(key.to_text() for key in usable if (key.algorithm, key.key_id()) in signers))
    if not keys or not soa.signatures:
        return Signing(Switch.MANUAL)
    deletes = any(one.algorithm == 0 for one in cds.records)
    has_expired = any(all(Serial(one.expiration) < now for one in each.signatures) for each in (dnskey, soa))
    return Signing(
        Switch.MANUAL,
        keys,
        ds=() if deletes else tuple(sorted(one.to_text() for one in cds.records)),
        deletes_ds=deletes and len(cds.records) == 1,  # beside other values it is a mistake (RFC 8078, section 4)
        failure=_EXPIRED if has_expired else "",
        unlisted_ttl=dnskey.records.ttl,
        key_ttl=dnskey.records.ttl,
    )
