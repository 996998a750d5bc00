"""Translates the domain filter. Pure."""

import re
from contextlib import suppress

from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.notes import SettingOutcome
from libdnsapi.dns.names import domain_name_problem

_LISTS = ("domain-filter", "exclude-domains")


def translate(draft: Draft, *, may_have_parent: bool) -> None:
    """Set `spec.domainFilter`. `may_have_parent`: ExternalDNS also used zones above its domains."""
    draft.may_have_parent = may_have_parent
    patterns = draft.get_value("regex-domain-filter"), draft.get_value("regex-domain-exclusion")
    include, exclude = (listed(draft, flag) for flag in _LISTS)
    # A list has no form for "only below", finds no zone above its domains, and cannot stand beside an expression.
    is_deep = may_have_parent and any(domain.count(".") > 1 for domain in include)
    if is_deep or any(patterns) or any(domain.startswith(".") for domain in (*include, *exclude)):
        draft.put("spec.domainFilter.regexInclude", patterns[0] or _pattern(include))
        draft.put("spec.domainFilter.regexExclude", "|".join(filter(None, (_pattern(exclude), patterns[1]))))
    else:
        draft.put("spec.domainFilter.include", include)
        draft.put("spec.domainFilter.exclude", exclude)


def listed(draft: Draft, flag: str) -> list[str]:
    """Return the domains of a flag in lower-case ASCII. A dot at the start stays."""
    found = list(dict.fromkeys(filter(None, map(_plain, draft.get_values(flag)))))
    for domain in found:
        if problem := domain_name_problem(domain.removeprefix(".")):
            words = "ExternalDNS does not split at commas: repeat the flag" if "," in domain else problem
            draft.revise(flag, SettingOutcome.REFUSED, f'"{domain[:253]}": {words}')
    return found


def _plain(text: str) -> str:
    domain = text.strip().lower().removesuffix(".")
    with suppress(UnicodeError):
        return ".".join(
            label if label.isascii() else f"xn--{label.encode('punycode').decode()}" for label in domain.split(".")
        )
    return domain


def _pattern(domains: list[str]) -> str:
    """Convert a domain filter to a regular expression. The controller matches it against names in Unicode."""
    starts = ("" if domain.startswith(".") else r"(^|\.)" for domain in domains)
    return "|".join(f"{start}{_escaped(domain)}$" for start, domain in zip(starts, domains, strict=True))


def _escaped(domain: str) -> str:
    with suppress(UnicodeError):
        domain = re.sub(r"xn--([^.]+)", lambda label: label[1].encode().decode("punycode"), domain)
    return domain.replace(".", r"\.")
