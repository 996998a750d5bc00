"""Finds what a write would break, without a request to the cluster. Pure."""

from collections import defaultdict
from collections.abc import Iterator, Sequence

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects import claims
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.shared.edits import spf, values
from libdnsapi.api.dns.recordset import RecordSetSpec
from libdnsapi.api.domains import APEX, is_subdomain
from libdnsapi.api.provider_table import wildcards_cover_empty_names
from libdnsapi.dns.mail.mail_texts import DMARC, read_kind
from libdnsapi.dns.mail.policy_texts import SINGLE
from libdnsapi.dns.mail.spf import VERSION as SPF_VERSION
from libdnsapi.dns.wildcards import find_ended_wildcard, host_of
from libdnsapi.rules.warnings.advice import content_advice
from libdnsapi.rules.warnings.cloudflare_proxy import proxy_advice


def list_mistakes(spec: Document) -> list[str]:
    """Return admission's warnings about the content of a spec. An invalid one has none."""
    try:
        content = RecordSetSpec.model_validate(spec)
        return [*content_advice(content), *proxy_advice(content)]
    except ValueError:
        return []


def find_lost_texts(before: Document, after: Document, *, are_named: bool) -> Iterator[str]:
    """Yield the policies, senders and texts that an edit drops. If the user has named them, only whole policies."""
    if before["type"] != "TXT":
        return
    old = values.list_stored(before)
    new = values.list_stored(after)
    successors = {read_kind(after["name"], text): text for text in new}
    advice = "" if are_named else " To keep that, use set --add."
    for text in old:
        if text in new:
            continue
        kind = read_kind(before["name"], text)
        if kind in SINGLE and kind not in successors:
            yield f'this removes the {SINGLE[kind][0]} "{text}".{advice}'
        elif are_named:
            continue
        elif kind == SPF_VERSION:
            if senders := spf.list_missing(successors[kind], text):
                yield f"the new SPF policy lacks {' '.join(senders)}.{advice}"
        elif kind == DMARC:
            if "rua=" in text and "rua=" not in successors[kind]:
                yield "the new DMARC policy lacks rua=, so its reports end."
        elif kind not in SINGLE and not _is_renewed_code(old, new):
            yield f'this removes the text "{text}".{advice}'


def _is_renewed_code(old: Sequence[str], new: Sequence[str]) -> bool:
    """Return True if the only text gives way to texts with the same label, as in `site-verification=CODE`."""
    return len(old) == 1 and all(_read_label(text) == _read_label(old[0]) for text in new)


def _read_label(text: str) -> str:
    """Return what precedes the first `=`, or "". Those at the end can be the padding of base64, and do not count."""
    return text.partition("=")[0] if "=" in text.rstrip("=") else ""


def find_lost_host(claim: RecordSet, own: Sequence[RecordSet], domain: str) -> Iterator[str]:
    """Yield a warning if a new RecordSet takes a host away from a wildcard of its own namespace."""
    types = defaultdict[str, set[str]](set)
    for other in own:
        if other.zone_key == claim.zone_key and claims.has_name(other):
            types[other.spec.name].add(other.spec.type)

    host = host_of(claim.spec.name)
    covers_empty_names = wildcards_cover_empty_names(claim.spec.provider.name)
    if covers_empty_names:
        host_exists = host in types
    else:
        host_exists = any(is_subdomain(name, host) for name in types)
    if host == APEX or host_exists:
        return

    types[claim.spec.name].add(claim.spec.type)
    if wildcard := find_ended_wildcard(host, types.__getitem__, covers_empty_names=covers_empty_names):
        yield f"the wildcard {wildcard}.{domain} will not answer for {host}.{domain}, so that needs its own address."
