"""Policies in TXT records. A name may have only one of each kind, in a single value.

Otherwise receivers ignore them.
"""

import re
from collections.abc import Iterator, Sequence

from libdnsapi.dns.mail import mail_texts

SINGLE = {
    "v=spf1": ("SPF policy", "RFC 7208, 4.5"),
    "v=dmarc1": ("DMARC policy", "RFC 7489, 6.6.3"),
    "v=dkim1": ("DKIM key", "RFC 6376, 3.6.2.2"),
    "v=stsv1": ("MTA-STS record", "RFC 8461, 3.1"),
    "v=tlsrptv1": ("TLS reporting policy", "RFC 8460, 3"),
    "v=bimi1": ("BIMI record", "BIMI, 4.2"),
}
"""The version with which each kind of policy begins, in lower case.

The value has its name and the source of the rule.
"""
OWN_NAMES = {
    "_dmarc": "v=dmarc1",
    "_domainkey": "v=dkim1",
    "_mta-sts": "v=stsv1",
    "_tls": "v=tlsrptv1",
    "_bimi": "v=bimi1",
}
"""Labels below which a name can have only one such record."""
_SPF_TERM = re.compile(
    r"[-+~?]?(all|(include|ip4|ip6|exists|ptr):\S+|(a|mx)([:/]\S+)?)|(redirect|exp)=\S+", re.IGNORECASE
)


def policy_text_advice(name: str, values: Sequence[str]) -> Iterator[str]:
    """Yield warnings about several policies of a kind, one that is split into several values, and broken texts."""
    versions = [_version(value) for value in values]
    repeated = [version for version in SINGLE if versions.count(version) > 1]
    for version in repeated:
        what, source = SINGLE[version]
        count = versions.count(version)
        yield f"spec.txt.values: a name may have one {what}, this has {count}: receivers use none of them ({source})"
    own = next((OWN_NAMES[label] for label in name.split(".") if label in OWN_NAMES), "")
    cut = own if own and len(values) > 1 else _cut_spf(values, versions)
    if cut and not repeated:
        what, _ = SINGLE[cut]
        yield f"spec.txt.values: write the whole {what} as one value; receivers do not join several values to one text"
    if not (cut or repeated):  # so at most one policy of each kind is parsed, however many values there are
        yield from _value_advice(name, values)


def _value_advice(name: str, values: Sequence[str]) -> Iterator[str]:
    for position, value in enumerate(map(str.strip, values)):
        if value[:1] == value[-1:] == '"' or "\\;" in value or '\\"' in value:
            continue  # content_advice warns of these
        kind = mail_texts.read_kind(name, values[position])
        if mistake := mail_texts.find_pasting_mistake(value) or mail_texts.find_policy_mistake(name, kind, value):
            yield f"spec.txt.values[{position}]: {mistake}"


def has_repeated_policy(values: Sequence[str]) -> bool:
    """Return True if receivers ignore the policies of a name, because it has several of a kind."""
    versions = [_version(value) for value in values] if len(values) > 1 else []
    return any(versions.count(version) > 1 for version in SINGLE)


def _cut_spf(values: Sequence[str], versions: Sequence[str]) -> str:
    """Return the SPF version if another value seems to be the rest of the policy, otherwise ""."""
    if "v=spf1" not in versions:
        return ""
    others = [value.split() for value, version in zip(values, versions, strict=True) if not version]
    return "v=spf1" if any(terms and all(map(_SPF_TERM.fullmatch, terms)) for terms in others) else ""


def _version(value: str) -> str:
    """Return the version with which a value begins, as written in SINGLE, or ""."""
    version = mail_texts.read_version(value)
    return version if version in SINGLE else ""
