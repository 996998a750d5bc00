"""Reads ExternalDNS's settings for Cloudflare, and applies them to record sets. Pure."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import Self

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.meta import JsonObject
from sources_controller.objects.annotations import yes_or_no

PROXIED, COMMENT, TAGS = "cloudflare-proxied", "cloudflare-record-comment", "cloudflare-tags"
"""The names of the annotations, and of the flags that exist for them."""
PROXIABLE = frozenset({RecordType.A, RecordType.AAAA, RecordType.CNAME})
AUTOMATIC_TTL = 1
"""Cloudflare's API, and therefore ExternalDNS, writes the TTL Auto as 1."""


@dataclass(frozen=True, slots=True)
class CloudflareWish:
    """The Cloudflare settings of an object or a pipeline. None and empty mean "not set"."""

    proxied: bool | None = None
    comment: str = ""
    tags: tuple[str, ...] = ()

    @classmethod
    def read(cls, get: Callable[[str], str | None]) -> Self:
        """Read the Cloudflare settings: proxied, comment and tags. `get` looks up a setting by name."""
        tags = (tag.strip() for tag in (get(TAGS) or "").split(","))
        return cls(yes_or_no(get(PROXIED)), (get(COMMENT) or "").strip(), tuple(dict.fromkeys(filter(None, tags))))

    def over(self, other: "CloudflareWish") -> "CloudflareWish":
        """Return these Cloudflare settings, with `other` as the default for unset fields."""
        proxied = other.proxied if self.proxied is None else self.proxied
        return CloudflareWish(proxied, self.comment or other.comment, self.tags or other.tags)


NOTHING = CloudflareWish()


def with_options(type_: RecordType, fields: JsonObject, wishes: Iterable[CloudflareWish]) -> JsonObject:
    """Return the fields of a record set with its options; earlier settings have priority.

    Cloudflare itself sets the TTL of proxied records.
    """
    wish = NOTHING
    for one in wishes:
        wish = wish.over(one)
    options: JsonObject = {}
    is_proxied = wish.proxied and type_ in PROXIABLE
    if is_proxied or fields.get("ttl") == AUTOMATIC_TTL:
        fields = {name: value for name, value in fields.items() if name != "ttl"}
        options["ttl"] = "Auto"
    if is_proxied:
        options["proxied"] = True
    if wish.comment:
        options["comment"] = wish.comment
    if wish.tags:
        options["tags"] = list(wish.tags)
    return {**fields, "options": options} if options else fields
