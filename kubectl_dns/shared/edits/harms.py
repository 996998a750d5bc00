"""Finds what a write would break, without a request to the cluster. Pure."""

from collections import defaultdict
from collections.abc import Iterator, Sequence

from kubectl_dns.objects import claims
from kubectl_dns.objects.claims import Document
from kubectl_dns.shared.edits import spf, values
from libdnsapi.api._domains import APEX, is_subdomain
from libdnsapi.api._providers import wildcards_cover_empty_names
from libdnsapi.api.dns.recordset import RecordSetSpec
from libdnsapi.dns import _spf
from libdnsapi.dns._mail_texts import DMARC, read_kind
from libdnsapi.dns._wildcards import find_ended_wildcard, host_of
from libdnsapi.dns.advice import content_advice
from libdnsapi.dns.policy_texts import SINGLE


def list_mistakes(spec: Document) -> list[str]:
    """Return admission's warnings about the content of a spec. An invalid one has none."""
    try:
        return list(content_advice(RecordSetSpec.model_validate(spec)))
    except ValueError:
        return []


def find_lost_texts(before: Document, after: Document, *, are_named: bool) -> Iterator[str]:
    """Yield the policies, senders and texts that an edit drops. If the user has named them, only whole policies."""
    if before["type"] != "TXT":
        return
    old, new = values.list_stored(before), values.list_stored(after)
    successors = {read_kind(after["name"], text): text for text in new}
    labels = {text.partition("=")[0] if "=" in text.rstrip("=") else "" for text in (*old, *new)}
    renews_code = len(old) == len(labels) == 1
    advice = "" if are_named else " To keep that, use set --add."
    for text in (text for text in old if text not in new):
        kind = read_kind(before["name"], text)
        if kind in SINGLE and kind not in successors:
            yield f'this removes the {SINGLE[kind][0]} "{text}".{advice}'
        elif are_named:
            continue
        elif kind == _spf.VERSION and (senders := spf.list_missing(successors[kind], text)):
            yield f"the new SPF policy lacks {' '.join(senders)}.{advice}"
        elif kind == DMARC and "rua=" in text and "rua=" not in successors[kind]:
            yield "the new DMARC policy lacks rua=, so its reports end."
        elif kind not in SINGLE and not renews_code:
            yield f'this removes the text "{text}".{advice}'


def find_lost_host(claim: Document, own: Sequence[Document], domain: str) -> Iterator[str]:
    """Yield a warning if a new RecordSet takes a host away from a wildcard of its own namespace."""
    spec, types = claim["spec"], defaultdict[str, set[str]](set)
    for other in own:
        if claims.zone_of(other) == claims.zone_of(claim) and claims.has_name(other):
            types[other["spec"]["name"]].add(other["spec"]["type"])
    host, covers = host_of(spec["name"]), wildcards_cover_empty_names(spec["provider"]["name"])
    if host == APEX or any(name == host if covers else is_subdomain(name, host) for name in types):
        return
    types[spec["name"]].add(spec["type"])
    if wildcard := find_ended_wildcard(host, types.__getitem__, covers_empty_names=covers):
        yield f"the wildcard {wildcard}.{domain} will not answer for {host}.{domain}, so that needs its own address."
