"""Cloudflare's attributes of records: the proxy, the automatic TTL, comments and tags.

Source of the form in zone files: Cloudflare's "Import and export records".
"""

import json
import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace

from kubectl_dns.readers.found import ALIAS, ImportedRecordSet

AUTO = 1
"""The TTL that stands for "automatic" in Cloudflare's API and export."""
AUTO_SECONDS = 300
PROXIABLE = frozenset({"A", "AAAA", "CNAME", ALIAS})
OPTIONS = frozenset({"ttl", "proxied", "comment", "tags"})
FLATTENED = "Cloudflare's flattening of this CNAME is dropped; resolvers will see its target"
_TAGS = "cf_tags="
_TAG = re.compile(r'([^:,]+)(?::("[^"\\]*(?:\\.[^"\\]*)*"|[^,]*))?')
_EXPORT = re.compile(
    r"cf_tags=|CF_(?:PROXY_ON|CNAME_FLATTEN_ON|COMMENT=|TAGS=)|^;; Domain: |\sSOA\s+\S+\.ns\.cloudflare\.com",
    re.MULTILINE,
)
_COMMENT_WORD = re.compile(r'CF_COMMENT=("[^"\\]*(?:\\.[^"\\]*)*")')
_WORD = re.compile(r"(?<![A-Z_])CF_([A-Z_]+)(?:=(.*?)(?=\sCF_[A-Z]|$))?")
_KNOWN_WORDS = frozenset({"PROXY_ON", "PROXY_OFF", "CNAME_FLATTEN_ON", "CNAME_FLATTEN_OFF", "COMMENT", "TAGS"})
"""The names of Cloudflare's attributes as DNSControl writes them, without the prefix `CF_`."""


def is_export(text: str) -> bool:
    """Return True if a zone file comes from Cloudflare."""
    return _EXPORT.search(text) is not None


def with_attributes(
    imported: ImportedRecordSet,
    *,
    proxied: bool = False,
    auto: bool = False,
    comment: str = "",
    tags: Iterable[str] = (),
) -> ImportedRecordSet:
    """Return a record set with Cloudflare's options. It keeps a TTL other than 1, which other providers need."""
    automatic = auto or proxied or imported.ttl == AUTO
    given = {"ttl": "Auto" if automatic else "", "proxied": proxied, "comment": comment, "tags": list(tags)}
    options = {name: value for name, value in given.items() if value}
    return replace(imported, ttl=None if imported.ttl == AUTO else imported.ttl, options=options or None)


def with_remark(imported: ImportedRecordSet, remark: str) -> ImportedRecordSet:
    """Return a record with the attributes in its zone file comment: `text cf_tags=a,b:"c,d"`."""
    rest = _COMMENT_WORD.sub("CF_COMMENT", remark)
    words = dict(_WORD.findall(rest))
    if words.keys() & _KNOWN_WORDS and not has_tags(rest):
        quoted = _COMMENT_WORD.search(remark)
        return _with_words(imported, words | ({"COMMENT": _unquoted(quoted[1])} if quoted else {}))
    comment, listed = _parts(remark)
    tags = [_tag(found[1].strip(), found[2]) for found in _TAG.finditer(listed)]
    reserved = {tag.lower().replace(" ", "") for tag in tags if tag.lower().startswith("cf-")}
    own = (tag for tag in tags if tag and not tag.lower().startswith("cf-"))
    made = with_attributes(imported, proxied="cf-proxied:true" in reserved, comment=comment.strip(), tags=own)
    for tag in sorted(reserved - {"cf-proxied:true", "cf-proxied:false"}):
        if tag.startswith("cf-proxied"):
            return replace(made, left=f"its tag {tag} must be cf-proxied:true or cf-proxied:false")
        made = made.reduced(FLATTENED if tag == "cf-flatten-cname" else f"its tag {tag} is dropped")
    return made


def has_tags(remark: str) -> bool:
    """Return True if the comment after a record is in the form of Cloudflare's own export."""
    return _TAGS in remark


def _with_words(imported: ImportedRecordSet, words: Mapping[str, str]) -> ImportedRecordSet:
    tags = filter(None, map(str.strip, words.get("TAGS", "").split(",")))
    made = with_attributes(imported, proxied="PROXY_ON" in words, comment=words.get("COMMENT", ""), tags=tags)
    for word in sorted(words.keys() - _KNOWN_WORDS):
        made = made.reduced(f"its attribute CF_{word} is dropped")
    return made.reduced(FLATTENED) if "CNAME_FLATTEN_ON" in words else made


def with_shared_options(merged: ImportedRecordSet, records: Sequence[ImportedRecordSet]) -> ImportedRecordSet:
    """Return a record set with one set of options for all of its records. If one is proxied, all are."""
    if all(record.options == merged.options for record in records):
        return merged
    given = [record.options or {} for record in records]
    options: dict[str, object] = {}
    for own in reversed(given):
        options |= own

    differing = []
    for name in sorted(options):
        if any(own.get(name) != options[name] for own in given):
            differing.append(name)
    names = ", ".join(differing)
    if not names:
        return merged
    return merged.changed(
        f"its records differ in {names}; the first value that is set is used for all", options=options
    )


def _parts(remark: str) -> tuple[str, str]:
    """Split a Cloudflare record comment into text and tags, at the last `cf_tags=` outside of quoted tag values."""
    start = len(remark)
    while (start := remark.rfind(_TAGS, 0, start)) >= 0:
        listed = remark[start + len(_TAGS) :]
        if re.sub(r"\\.", "", listed).count('"') % 2 == 0:
            return remark[:start], listed.strip()
    return remark, ""


def _tag(name: str, value: str | None) -> str:
    return name if value is None else f"{name}:{_unquoted(value)}"


def _unquoted(text: str) -> str:
    try:
        return str(json.loads(text)) if text.startswith('"') else text
    except ValueError:
        return text
