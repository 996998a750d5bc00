"""Reads ExternalDNS's settings for Cloudflare, and applies them to record sets. Pure."""

import re
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from functools import lru_cache
from typing import Self

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.providers.cloudflare.payloads import MAX_COMMENT, MAX_TAGS, TAG_PATTERN
from libdnsapi.api.source_metadata.names import ANNOTATION_PREFIXES
from libdnsapi.sources.objects.annotations import spelled_out, yes_or_no

PROXIED, COMMENT, TAGS = "cloudflare-proxied", "cloudflare-record-comment", "cloudflare-tags"
"""The names of the annotations, and of the flags that exist for them."""
PROPERTY_NAMES = {"cloudflare/proxied": PROXIED, "cloudflare/record-comment": COMMENT, "cloudflare/tags": TAGS}
"""The same settings as properties of a DNSEndpoint. Before v0.23.0, ExternalDNS named these like the annotations."""
PROXIABLE = frozenset({RecordType.A, RecordType.AAAA, RecordType.CNAME})
AUTOMATIC_TTL = 1
"""Cloudflare's API, and therefore ExternalDNS, writes the TTL Auto as 1."""
_SHORTEST_TTL, _LONGEST_TTL = 60, 86400
_TAG_NAME = re.compile(r"[\w-]+")


@dataclass(frozen=True, slots=True)
class CloudflareOptions:
    """The Cloudflare settings of an object or a pipeline. None and empty mean "not set"."""

    proxied: bool | None = None
    comment: str = ""
    tags: tuple[str, ...] = ()
    is_mistyped: bool = False
    """True if `proxied` is written, but is neither true nor false."""

    @classmethod
    def read(cls, get: Callable[[str], str | None]) -> Self:
        """Read the Cloudflare settings: proxied, comment and tags. `get` looks up a setting by name."""
        tags = (tag.strip() for tag in (get(TAGS) or "").split(","))
        written = spelled_out(PROXIED, get(PROXIED) or "").strip()
        proxied = yes_or_no(written)
        return cls(
            proxied,
            (get(COMMENT) or "").strip(),
            tuple(dict.fromkeys(filter(None, tags))),
            is_mistyped=bool(written) and proxied is None,
        )

    def over(self, other: CloudflareOptions) -> CloudflareOptions:
        """Return these Cloudflare settings, with `other` as the default for unset fields."""
        proxied = other.proxied if self.proxied is None else self.proxied
        is_mistyped = self.is_mistyped or other.is_mistyped
        return CloudflareOptions(proxied, self.comment or other.comment, self.tags or other.tags, is_mistyped)


NOTHING = CloudflareOptions()


def find_setting(property_name: str) -> str | None:
    """Return the setting that an entry's property gives, or None. As in ExternalDNS, an older name has any prefix."""
    bare = property_name.rpartition("/")[2]
    return PROPERTY_NAMES.get(property_name) or (bare if bare in PROPERTY_NAMES.values() else None)


def read_properties[T](properties: Mapping[str, T]) -> dict[str, T]:
    """Return the Cloudflare settings among an entry's properties. Today's name wins, then the newer prefix."""
    ranked = sorted(properties, key=lambda name: (name in PROPERTY_NAMES, name.startswith(ANNOTATION_PREFIXES[0])))
    settings = {}
    for name in ranked:
        setting = find_setting(name)
        if setting is not None and str(properties[name]).strip():
            settings[setting] = properties[name]
    return settings


def with_options(
    fields: JsonObject, layers: Iterable[CloudflareOptions], *, is_proxied: bool
) -> tuple[JsonObject, list[str]]:
    """Return the fields of a record set with its options, and what had to be adjusted. Earlier settings have priority.

    Cloudflare itself sets the TTL of proxied records.
    """
    settings = NOTHING
    for layer in layers:
        settings = settings.over(layer)
    settings, changes = _fitted(settings)
    adjusted = list(changes)
    options: JsonObject = {}
    if is_proxied or fields.get("ttl") == AUTOMATIC_TTL:
        fields = {name: value for name, value in fields.items() if name != "ttl"}
        options["ttl"] = "Auto"
    elif isinstance(ttl := fields.get("ttl"), int) and not _SHORTEST_TTL <= ttl <= _LONGEST_TTL:
        fields = {**fields, "ttl": min(max(ttl, _SHORTEST_TTL), _LONGEST_TTL)}
        adjusted.append(f"the TTL is {fields['ttl']}, because Cloudflare needs {_SHORTEST_TTL} to {_LONGEST_TTL}")
    if is_proxied:
        options["proxied"] = True
    if settings.comment:
        options["comment"] = settings.comment
    if settings.tags:
        options["tags"] = list(settings.tags)
    return {**fields, "options": options} if options else fields, adjusted


@lru_cache(maxsize=8)  # all names of an object have the same settings, which can be long
def _fitted(settings: CloudflareOptions) -> tuple[CloudflareOptions, tuple[str, ...]]:
    """Return settings that a RecordSet may have, and what had to be adjusted."""
    comment = re.sub(r"[\r\n]+", " ", settings.comment)[:MAX_COMMENT].rstrip()
    valid = [
        tag for tag in settings.tags if re.fullmatch(TAG_PATTERN, tag) and _TAG_NAME.fullmatch(tag.partition(":")[0])
    ]
    tags = tuple(valid[:MAX_TAGS])
    adjusted = [f"{COMMENT} is cut to one line of {MAX_COMMENT} characters"] if comment != settings.comment else []
    if left := [tag for tag in settings.tags if tag not in tags]:
        adjusted.append(
            f"{len(left)} of {TAGS} are left out, such as {left[0][:40]!r}: write at most {MAX_TAGS} tags as"
            " name:value, with up to 32 letters, digits, - and _ in a name, and up to 100 characters in a value"
        )
    return CloudflareOptions(settings.proxied, comment, tags), tuple(adjusted)
