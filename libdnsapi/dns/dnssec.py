"""Compares DS records with the keys of a zone (RFC 4034, section 5). All values are zone-file text."""

import warnings
from collections.abc import Iterable
from functools import lru_cache

import dns.exception
from dns.dnssectypes import DSDigest

from libdnsapi.dns import generic

SHA256 = 2


def canonical(values: Iterable[str]) -> tuple[str, ...]:
    """Return DS values in one spelling, sorted."""
    return tuple(sorted(set(map(_canonical, values))))


@lru_cache(maxsize=4096)
def ds_of(domain: str, key: str, digest_type: int = SHA256) -> str:
    """Return the DS of a DNSKEY, or "" if the key cannot be read or the digest type is unknown."""
    with warnings.catch_warnings(action="ignore"):  # dnspython loads the deprecated DSA, which users cannot change
        from dns import dnssec, rdata  # noqa: PLC0415 — it loads a cryptographic library, which only signed zones need

    try:
        parsed, digest = rdata.from_text("IN", "DNSKEY", key), DSDigest(digest_type)
        return _canonical(dnssec.make_ds(f"{domain}.", parsed, digest, policy=dnssec.allow_all_policy).to_text())
    except dns.exception.DNSException, ValueError:
        return ""


def fits(domain: str, ds: Iterable[str] | None, keys: Iterable[str] | None) -> bool:
    """Return True if a DS record set refers to one of these keys. Its other values may be for future keys."""
    values = set(canonical(ds or ())) - {""}
    types = {int(word) for value in values for word in value.split()[2:3] if word.isdecimal()}
    types = types - {1} or types  # beside a better digest, resolvers ignore SHA-1 (RFC 4509, section 3)
    return any(ds_of(domain, key, digest_type) in values for key in keys or () for digest_type in types)


@lru_cache(maxsize=4096)
def _canonical(value: str) -> str:
    try:
        return generic.parse("DS", value).to_text().lower()
    except ValueError:
        return value
