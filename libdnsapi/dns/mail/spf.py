"""Checks an SPF policy without DNS (RFC 7208, sections 4.6 and 12)."""

import ipaddress
import re
from collections.abc import Sequence

VERSION = "v=spf1"
MOST_LOOKUPS = 10
_LOOKUPS = frozenset({"include", "a", "mx", "ptr", "exists", "redirect"})
_MECHANISMS = frozenset({"include", "a", "mx", "ptr", "exists", "ip4", "ip6", "all"})
_WITH_MACROS = r"[^%]*(?:%(?:[%_-]|\{[slodiphv]\d*r?[-.+,/_=]*\})[^%]*)+"
_DOMAIN = rf"(?:(?:[\w-]+\.)+[a-z][a-z0-9-]*\.?|{_WITH_MACROS})"
_PREFIXES = r"(?:/(?:[12]?\d|3[0-2]))?(?://(?:[1-9]?\d|1[01]\d|12[0-8]))?"
_TERM = (
    rf"[-+~?]?(?:all|(?:include|exists):{_DOMAIN}|ptr(?::{_DOMAIN})?|(?:a|mx)(?::{_DOMAIN})?{_PREFIXES}"
    rf"|ip(?P<family>[46]):(?P<network>[\da-f:.]+(?:/\d+)?))|(?:redirect|exp)={_DOMAIN}"
)


def read_name(term: str) -> str:
    """Return the name of a mechanism or modifier, such as `include`."""
    return re.split(r"[:/=]", term.lstrip("+-~?"), maxsplit=1)[0].lower()


def list_senders(policy: str) -> list[str]:
    """Return the mechanisms before `all`. Receivers read no others."""
    senders = []
    for term in policy.split():
        if (name := read_name(term)) == "all":
            break
        if name in _MECHANISMS:
            senders.append(term)
    return senders


def find_syntax_error(policy: str) -> str:
    """Return what is wrong with the first invalid term, or ""."""
    version, *terms = policy.split()
    if version.lower() != VERSION:
        return f"an SPF policy must begin with {VERSION} and a space"
    for term in terms:
        if VERSION in term.lower():
            return f"this text has two SPF policies; write {VERSION} once, then all senders, then one all"
        if not _is_valid(term):
            return f"{term[:60]!a} is not a valid SPF term; write terms like include:example.net ip4:192.0.2.1 -all"
    return ""


def find_problem(policy: str) -> str:
    """Return the first reason why a policy does not work as written, or ""."""
    return find_syntax_error(policy) or _find_useless_terms([read_name(term) for term in policy.split()[1:]])


def _find_useless_terms(names: Sequence[str]) -> str:
    if names.count("redirect") > 1 or names.count("exp") > 1:
        return "an SPF policy may have only one redirect= and one exp="
    if "all" in names and not _MECHANISMS.isdisjoint(names[names.index("all") + 1 :]):
        return "receivers ignore the SPF terms after all; write all once, at the end"
    if "all" in names and "redirect" in names:
        return "receivers ignore redirect= in an SPF policy that has all; use include:, or remove all"
    if (count := sum(name in _LOOKUPS for name in names)) > MOST_LOOKUPS:
        return f"this SPF policy has {count} terms that need DNS lookups; checks fail after {MOST_LOOKUPS}"
    return ""


def _is_valid(term: str) -> bool:
    found = re.fullmatch(_TERM, term.lower(), re.ASCII)
    if found is None:  # unknown modifiers are allowed, but include=example.net is a mistake
        is_known = read_name(term) in {*_MECHANISMS, "redirect", "exp"}
        return not is_known and bool(re.match(r"[a-zA-Z][\w.-]*=", term))
    try:
        return not found["network"] or ipaddress.ip_interface(found["network"]).version == int(found["family"])
    except ValueError:
        return False
