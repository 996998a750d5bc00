"""Canonicalises, checks and intersects the host names of sources (Gateway API, hostname intersection). Pure.

Canonical is lower-case ASCII without a final dot; a wildcard is a whole first label.
"""

import ipaddress
import re
import unicodedata
from functools import lru_cache

import dns.exception
import dns.name

from libdnsapi.api.dns.bodies import DOMAIN_NAME_MAX_LENGTH, RecordType
from libdnsapi.dns.names import is_address, is_subdomain, record_name_problem, target_name_problem

WILDCARD = "*."
LABEL_MAX_LENGTH = 63
_LONGEST_SPELLING = 1024
"""Of a name beyond ASCII. It can be longer than the name in DNS, because several characters can make one letter."""
_DOTS = re.compile("[.\u3002]")


def canonical(text: str) -> str:
    """Return the name in lower-case ASCII without a final dot; a name that cannot be encoded is returned unchanged."""
    bare = text.strip().removesuffix(".")
    if bare.isascii():
        return bare.lower()
    return bare if len(bare) > _LONGEST_SPELLING else _encode_name(bare)


@lru_cache(maxsize=256)
def _encode_name(bare: str) -> str:
    # Punycode takes the square of a label's length, and only then would the label be found too long.
    for label in _DOTS.split(unicodedata.normalize("NFKC", bare)):
        if sum(map(str.isalnum, label)) > LABEL_MAX_LENGTH:
            return bare

    wildcard, rest = (WILDCARD, bare[2:]) if bare.startswith(WILDCARD) else ("", bare)
    try:
        encoded = dns.name.from_unicode(rest, None, dns.name.IDNA_2008_Practical).to_text()
    except dns.exception.DNSException, UnicodeError:
        return bare
    return wildcard + encoded.lower()


def hostname_problem(name: str) -> str | None:
    """Say what is wrong with a canonical host name for a record; underscores are legal in owner names."""
    if not name:
        return "is empty"
    if is_address(name):
        return "is an IP address, not a host name"
    if len(name) > DOMAIN_NAME_MAX_LENGTH:
        return f"is longer than {DOMAIN_NAME_MAX_LENGTH} characters"
    rest = name.removeprefix(WILDCARD)
    if "*" in rest:
        return "may have * only as its whole first label"
    return next((problem for label in rest.split(".") if (problem := _label_problem(label))), None)


def is_record_name(name: str) -> bool:
    """Whether a RecordSet of some type may have this full name. That allows more than `hostname_problem`."""
    is_full = "." in name and len(name) <= DOMAIN_NAME_MAX_LENGTH and not is_address(name.partition("/")[0])
    return is_full and record_name_problem(name, RecordType.CNAME) is None


def is_fully_qualified(name: str) -> bool:
    """Whether the name is a host name of at least two labels (apimachinery's IsFullyQualifiedDomainName)."""
    bare = name.removesuffix(".")
    labels = bare.split(".")
    return len(bare) <= DOMAIN_NAME_MAX_LENGTH and len(labels) > 1 and all(map(_is_rfc1123_label, labels))


def intersection(name: str, other: str) -> str | None:
    """Return the name, wildcard or not, that both cover, None without one.

    `*.example.com` covers all names below example.com, of any depth, and not example.com itself. Symmetric; the
    answer is never wider than either side.
    """
    if name == other:
        return name
    for narrow, wide in ((name, other), (other, name)):
        if wide.startswith(WILDCARD) and _covers_only_below(narrow, wide[len(WILDCARD) :]):
            return narrow
    return None


def _covers_only_below(name: str, suffix: str) -> bool:
    """Return True if everything that a name covers is below a suffix."""
    bare = name.removeprefix(WILDCARD)
    return is_subdomain(bare, suffix) and (bare != suffix or name.startswith(WILDCARD))


def _is_rfc1123_label(label: str) -> bool:
    return _label_problem(label) is None and "_" not in label


def _label_problem(label: str) -> str | None:
    if not label:
        return "has an empty label"
    if len(label) > LABEL_MAX_LENGTH:
        return f"has a label of more than {LABEL_MAX_LENGTH} characters"
    body = label.removeprefix("_")
    if not body or body.startswith("-") or body.endswith("-") or "_" in body:
        return f'has the illegal label "{label}"'
    if not (body.isascii() and body.replace("-", "").isalnum() and body == body.lower()):
        return f'has the illegal label "{label}"'
    return None


def domains_around(name: str) -> list[str]:
    """Return a name and all domains above it."""
    labels = name.split(".")
    return [".".join(labels[first:]) for first in range(len(labels))]


def target_address(text: str) -> ipaddress.IPv4Address | ipaddress.IPv6Address | None:
    """Return the address in a canonical target, or None if it is none."""
    try:
        address = ipaddress.ip_address(text)
    except ValueError:
        return None
    if not isinstance(address, ipaddress.IPv6Address):
        return address
    # An IPv4 address in IPv6 clothes, as some load balancers show beside the plain one, is that IPv4 address.
    return None if address.scope_id is not None else address.ipv4_mapped or address


def is_host_target(text: str) -> bool:
    """Whether a canonical target is a host name."""
    return target_name_problem(text, underscores=True) is None and not _is_mistyped_address(text)


def _is_mistyped_address(text: str) -> bool:
    """Whether a name is like 192.0.2.300 or 192.0.2.1o.

    No top-level domain is all digits (RFC 3696, section 2). Only a private one can begin with a digit, as in db.3rd.
    """
    labels = text.split(".")
    return labels[-1].isdigit() or (labels[0].isdigit() and labels[-1][:1].isdigit())
