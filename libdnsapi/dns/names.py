"""Checks DNS names in the form that this API uses: lower-case ASCII without a final dot.

Each check returns None for a valid name, or a sentence that says what is wrong and how to write it.
"""

import ipaddress
import re

import dns.exception
import dns.name

from libdnsapi.api.dns.bodies import DOMAIN_NAME_MAX_LENGTH, RecordType
from libdnsapi.api.domains import APEX as APEX  # noqa: PLC0414 — its public name is here
from libdnsapi.api.domains import fqdn as fqdn  # noqa: PLC0414 — its public name is here
from libdnsapi.api.domains import is_subdomain as is_subdomain  # noqa: PLC0414 — its public name is here
from libdnsapi.api.domains import relative_name as relative_name  # noqa: PLC0414 — providers import no private module

WILDCARD = "*"
LABEL_MAX_LENGTH = 63
UNDERSCORE_TYPES = frozenset({RecordType.TXT, RecordType.CNAME})
"""Types with a body of their own for which tenants may use labels such as `_acme-challenge`."""
_CLASSLESS_TYPES = frozenset({RecordType.NS, RecordType.DS, RecordType.CNAME, RecordType.PTR})
_CLASSLESS_LABEL = re.compile(r"(?<![^.])[0-9]+/[0-9]+(?![^.])")
"""A label such as `0/26`, which names a part of a reverse zone (RFC 2317)."""
_EXPLICIT_NAME = {
    RecordType.NS: (
        "the provider manages the apex name servers, see Zone.status.nameServers",
        "a delegation is for one explicit name such as team-a",
    ),
    RecordType.DS: (
        "a zone's DS belongs in its parent zone, beside the NS record set that delegates it",
        "it belongs to the delegation of one explicit name such as team-a",
    ),
}
"""The types of a delegation, with the reasons why their name is neither the apex nor a wildcard."""

_MISPLACED = {
    "\\": "must not have a backslash: names are written without escapes, a wildcard as * or *.name",
    WILDCARD: 'may have "*" only as its whole first label: write * or *.name',
    APEX: '"@" must be the whole name; it means the zone apex',
}
"""Characters with a meaning, and the message if they appear inside a name."""
_FINAL_DOT = "must not end with a dot"
_LABEL = re.compile(r"[a-z0-9_](?:[a-z0-9_-]*[a-z0-9_])?")


def domain_name_problem(text: str) -> str | None:
    """Return the problem of `Zone.spec.domainName`: labels of letters, digits and hyphens; no underscore, no address.

    A top-level domain is never a number, so that addresses differ from names (RFC 1123, 2.1; RFC 3696, 2).
    """
    if is_address(text.removesuffix(".")):
        return "must be a DNS name, not an IP address; a reverse zone is named like 2.0.192.in-addr.arpa"
    return _dns_name_problem(text, underscores=False, classless=_is_reverse(text))


def target_name_problem(text: str, *, underscores: bool = False) -> str | None:
    """Return the problem of a name that a record refers to. It must be a domain name, not an address or URL.

    `underscores` allows them anywhere in a label.
    """
    if is_address(text.removesuffix(".")):
        return "must be a DNS name, not an IP address"
    return _dns_name_problem(text, underscores=underscores, classless=_is_reverse(text))


def record_name_problem(name: str, type_: RecordType) -> str | None:
    """Return the problem of a record name relative to its zone, as far as name and type decide.

    This covers the syntax, the position of a wildcard, and where NS and DS are allowed. A Provider can
    switch off the rule for a CNAME at the apex, so `content_problems` checks that.
    """
    at_apex, at_wildcard = _EXPLICIT_NAME.get(type_, ("", ""))
    if name == APEX:
        return f"must not be @ when type is {type_}: {at_apex}" if at_apex else None
    relative = name.removeprefix("*.") if name != WILDCARD else ""
    if relative != name and at_wildcard:
        return f"must not be a wildcard when type is {type_}: {at_wildcard}"
    if not relative and name == WILDCARD:
        return None
    for sign, problem in _MISPLACED.items():
        if sign in relative:
            return problem
    found = _dns_name_problem(relative, underscores=True, classless=type_ in _CLASSLESS_TYPES)
    if found and found.startswith(_FINAL_DOT) and "." in name.rstrip("."):  # probably a full name
        return (
            f"{_FINAL_DOT}, and is relative to the Zone: leave out the Zone's domain, or write @ for the domain itself"
        )
    return found


def fqdn_problem(record_name: str, domain: str) -> str | None:
    """Return a problem if the full owner name is too long for DNS.

    The limit is 253 characters without the final dot (RFC 1035).
    """
    length = len(fqdn(record_name, domain))
    if length <= DOMAIN_NAME_MAX_LENGTH:
        return None
    return f"must be at most {DOMAIN_NAME_MAX_LENGTH} characters with the zone's name, this has {length}"


def is_address(text: str) -> bool:
    """Return True if the text is an IPv4 or IPv6 address, also in square brackets."""
    try:
        ipaddress.ip_address(text.removeprefix("[").removesuffix("]"))
    except ValueError:
        return False
    return True


def _is_reverse(name: str) -> bool:
    return name.lower().removesuffix(".").endswith(".in-addr.arpa")


def _dns_name_problem(text: str, *, underscores: bool, classless: bool) -> str | None:
    """Check a whole name. The most helpful message comes first."""
    problem = _kind_problem(text, classless=classless) or _spelling_problem(text, underscores=underscores)
    return problem or _length_problem(text) or _labels_problem(text, underscores=underscores)


def _kind_problem(text: str, *, classless: bool) -> str | None:
    """Return why the text is not a name at all."""
    if not text:
        return "must not be empty"
    if ":" in text or "/" in _CLASSLESS_LABEL.sub("", text):
        return "must be a DNS name, not a URL"
    if "/" in text and not classless:
        return "may have a label such as 0/26 only in a reverse zone, for NS, DS, CNAME and PTR"
    if any(c.isspace() for c in text):
        return "must not contain white space"
    return "must not be the root" if text == "." else None


def _spelling_problem(text: str, *, underscores: bool) -> str | None:
    """Return a problem that another spelling of the same name solves. The message suggests only a valid name."""
    if not text.isascii():
        wrong, otherwise = "must be ASCII", ": write it in Punycode (xn--...)"
    elif text.endswith("."):
        wrong, otherwise = _FINAL_DOT, ""
    elif text != text.lower():
        wrong, otherwise = "must be lower case", ""
    else:
        return None
    better = canonical_spelling(text)
    good = _length_problem(better) is None and _labels_problem(better, underscores=underscores) is None
    return wrong + (f": write {better}" if good else otherwise)


def _length_problem(text: str) -> str | None:
    if len(text) <= DOMAIN_NAME_MAX_LENGTH:
        return None
    return f"must be at most {DOMAIN_NAME_MAX_LENGTH} characters, this has {len(text)}"


def canonical_spelling(text: str) -> str:
    """Return the canonical spelling (lower case, Punycode, no final dot), or "" if there is none."""
    bare = text.removesuffix(".")
    if len(bare) > DOMAIN_NAME_MAX_LENGTH:
        return ""
    if bare.isascii():
        return bare.lower()
    try:
        return dns.name.from_unicode(bare, None, dns.name.IDNA_2008_Practical).to_text().lower()
    except dns.exception.DNSException, UnicodeError:
        return ""


def _labels_problem(text: str, *, underscores: bool) -> str | None:
    found = (_label_problem(label, underscores=underscores) for label in text.split("."))
    return next((problem for problem in found if problem is not None), None)


def _label_problem(label: str, *, underscores: bool) -> str | None:
    if not label:
        return "must not have an empty label: two dots in a row, or one at the start"
    if len(label) > LABEL_MAX_LENGTH:
        return f"must have labels of at most {LABEL_MAX_LENGTH} characters, one has {len(label)}"
    if "_" in label and not underscores:
        return f'label "{label}" must not have "_"'
    if _LABEL.fullmatch(label) or _CLASSLESS_LABEL.fullmatch(label):
        return None
    if label.startswith("-") or label.endswith("-"):
        return f'label "{label}" must start and end with a letter or a digit'
    return f'label "{label}" may have letters, digits{", underscores" if underscores else ""} and hyphens only'
