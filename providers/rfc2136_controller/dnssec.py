"""Reads a zone's DNSSEC signing from the answers for its apex. Pure."""

from dataclasses import dataclass
from typing import Any

import dns.rdataset
from dns.rdtypes.ANY.RRSIG import RRSIG
from dns.rdtypes.dnskeybase import Flag
from dns.serial import Serial

from libdnsapi.provider import Signing, Switch
from rfc2136_controller.opaque import OpaqueRdata

_EXPIRED = "The signatures of the DNS server have expired. Ask its administrator to sign the zone again."
_EARLY = "The signatures of the DNS server are not valid yet. Ask its administrator to check its clock."
_UNPUBLISHED = "The DNS server signs with a key that it does not publish. Ask its administrator to sign the zone again."
_CLOCK_SKEW = 300


@dataclass(frozen=True, slots=True)
class Answer:
    """One record set of the apex, which may be empty."""

    records: dns.rdataset.Rdataset
    signatures: tuple[RRSIG, ...]

    @property
    def readable(self) -> list[Any]:
        """The records that have the fields of their type. Any other is of no use to a resolver or a parent zone."""
        return [record for record in self.records if not isinstance(record, OpaqueRdata)]


def signing_of(cds: Answer, dnskey: Answer, soa: Answer, now: int) -> Signing:
    """Return the signing that these answers show at a Unix time.

    A DS can refer only to a key that signs the DNSKEY set (RFC 4035, section 5.2), with or without the SEP flag.
    """
    signers = {(signature.algorithm, signature.key_tag) for signature in dnskey.signatures}
    usable = (key for key in dnskey.readable if key.flags & (Flag.ZONE | Flag.REVOKE) == Flag.ZONE)
    keys = tuple(sorted(key.to_text() for key in usable if (key.algorithm, key.key_id()) in signers))
    if not keys or not soa.signatures:
        return Signing(Switch.MANUAL)
    deletes = any(record.algorithm == 0 for record in cds.readable)
    return Signing(
        Switch.MANUAL,
        keys,
        ds=() if deletes else tuple(sorted(record.to_text() for record in cds.readable)),
        deletes_ds=deletes and len(cds.records) == 1,  # beside other values it is a mistake (RFC 8078, section 4)
        failure=_find_failure(dnskey, soa, now),
        unlisted_ttl=dnskey.records.ttl,
        key_ttl=dnskey.records.ttl,
    )


def _find_failure(dnskey: Answer, soa: Answer, now: int) -> str:
    """Return why a validator can use no signature of the keys, or none of the SOA (RFC 4035, section 5.3.1)."""
    published = {(key.algorithm, key.key_id()) for key in dnskey.readable}
    for answer in (dnskey, soa):
        known = [signature for signature in answer.signatures if (signature.algorithm, signature.key_tag) in published]
        if not known:
            return _UNPUBLISHED
        unexpired = [signature for signature in known if Serial(signature.expiration) >= now]
        if not unexpired:
            return _EXPIRED
        if all(Serial(signature.inception) > now + _CLOCK_SKEW for signature in unexpired):
            return _EARLY
    return ""
