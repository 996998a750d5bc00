"""Rewrites record sets for the provider that gets them. Each change is noted in the record set."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from kubectl_dns.commands.import_ import aliases
from kubectl_dns.commands.import_.recordsets import provider_of
from kubectl_dns.readers import cloudflare
from kubectl_dns.readers.found import Found
from kubectl_dns.readers.target import ImportTarget, short
from libdnsapi.api.names import CLOUDFLARE_PROVIDER

CLOUDFLARE_TTLS = (60, 86_400)
CLOUDFLARE_COMMENT = 100
"""The maximum length of a record's comment, as in Cloudflare's Provider object."""
_PROXIED = "Cloudflare proxies it, and this provider would publish its origin"
_NOT_HERE = "it is an alias or has other options that {} does not have; write a RecordSet with its values"
_NO_MEMBERS = "it has a set identifier, and {} has no routing policies; write one simple RecordSet for this name"


def fitted(found: Sequence[Found], target: ImportTarget) -> Iterator[Found]:
    """Yield the record sets in the form that the provider accepts. An unsupported one has the reason in `left`."""
    addresses = {(one.name, one.type) for one in found if one.type in aliases.ADDRESS_TYPES and not one.left}
    for one in found:
        if one.set_identifier and not one.left and not target.takes_members:
            yield replace(one, left=_NO_MEMBERS.format(short(target.provider)))
        elif (
            one.left or one.is_stored or (one.manifest and provider_of(one.manifest["spec"]) in (None, target.provider))
        ):
            yield one
        elif one.only_at or aliases.is_to_resource(one):
            yield (
                one
                if one.only_at == target.provider[0]
                else replace(one, left=_NOT_HERE.format(short(target.provider)))
            )
        elif target.provider[0] == CLOUDFLARE_PROVIDER:
            yield _at_cloudflare(aliases.as_cname(one))
        else:
            yield from map(_without_ttl_zero, aliases.without_cname(_without_cloudflare(one), target, addresses))


def _without_ttl_zero(one: Found) -> Found:
    return one.changed("its TTL 0 becomes 1, the lowest that a RecordSet can have", ttl=1) if one.ttl == 0 else one


def _at_cloudflare(one: Found) -> Found:
    options = dict(one.options or {})
    if len(str(options.get("comment", ""))) > CLOUDFLARE_COMMENT:
        del options["comment"]
        one = one.changed(f"its comment is dropped: it has more than {CLOUDFLARE_COMMENT} characters")
    if "ttl" in options or one.ttl == cloudflare.AUTO:
        one = one if "ttl" in options else one.changed("its TTL 1 means Auto at Cloudflare")
        return replace(one, ttl=None, options={"ttl": "Auto", **options})
    lowest, highest = CLOUDFLARE_TTLS
    if one.ttl is not None and not lowest <= one.ttl <= highest:
        ttl = max(lowest, min(one.ttl, highest))
        one = one.changed(f"its TTL {one.ttl} becomes {ttl}: Cloudflare takes {lowest} to {highest}", ttl=ttl)
    return replace(one, options=options or None)


def _without_cloudflare(one: Found) -> Found:
    options = one.options or {}
    if options.get("proxied"):
        return replace(one, left=_PROXIED)
    if "ttl" in options and one.ttl is None:
        one = one.changed(f"Cloudflare's automatic TTL becomes {cloudflare.AUTO_SECONDS}", ttl=cloudflare.AUTO_SECONDS)
    if dropped := [name for name in ("comment", "tags") if options.get(name)]:
        one = one.changed(f"Cloudflare's {' and '.join(dropped)} cannot be kept")
    return replace(
        one, options={name: value for name, value in options.items() if name not in cloudflare.OPTIONS} or None
    )
