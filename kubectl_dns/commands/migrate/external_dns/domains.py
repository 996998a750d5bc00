"""Translates the domain filter. Pure."""

import re
from contextlib import suppress

from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.notes import Fate
from libdnsapi.dns.names import domain_name_problem

_LISTS = ("domain-filter", "exclude-domains")


def translate(draft: Draft, *, may_have_parent: bool) -> None:
    """Set `spec.domainFilter`. `may_have_parent`: ExternalDNS also used zones above its domains."""
    patterns = draft.one("regex-domain-filter"), draft.one("regex-domain-exclusion")
    include, exclude = (listed(draft, flag) for flag in _LISTS)
    # A list has no form for "only below", finds no zone above its domains, and cannot stand beside an expression.
    is_deep = may_have_parent and any(one.count(".") > 1 for one in include)
    if is_deep or any(patterns) or any(one.startswith(".") for one in (*include, *exclude)):
        draft.put("spec.domainFilter.regexInclude", patterns[0] or _pattern(include))
        draft.put("spec.domainFilter.regexExclude", "|".join(filter(None, (_pattern(exclude), patterns[1]))))
    else:
        draft.put("spec.domainFilter.include", include)
        draft.put("spec.domainFilter.exclude", exclude)


def listed(draft: Draft, flag: str) -> list[str]:
    """Return the domains of a flag in lower-case ASCII. A dot at the start stays."""
    found = list(dict.fromkeys(filter(None, map(_plain, draft.many(flag)))))
    for domain in found:
        if problem := domain_name_problem(domain.removeprefix(".")):
            words = "ExternalDNS does not split at commas: repeat the flag" if "," in domain else problem
            draft.revise(flag, Fate.REFUSED, f'"{domain[:253]}": {words}')
    return found


def _plain(text: str) -> str:
    domain = text.strip().lower().removesuffix(".")
    with suppress(UnicodeError):
        return ".".join(one if one.isascii() else f"xn--{one.encode('punycode').decode()}" for one in domain.split("."))
    return domain


def _pattern(domains: list[str]) -> str:
    """Convert a domain filter to a regular expression. The controller matches it against names in Unicode."""
    starts = ("" if one.startswith(".") else r"(^|\.)" for one in domains)
    return "|".join(f"{start}{_escaped(one)}$" for start, one in zip(starts, domains, strict=True))


def _escaped(domain: str) -> str:
    with suppress(UnicodeError):
        domain = re.sub(r"xn--([^.]+)", lambda label: label[1].encode().decode("punycode"), domain)
    return domain.replace(".", r"\.")
