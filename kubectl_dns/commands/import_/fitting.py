"""Rewrites record sets for the provider that gets them. Each change is noted in the record set."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from kubectl_dns.commands.import_ import aliases
from kubectl_dns.commands.import_.recordsets import provider_of
from kubectl_dns.readers import cloudflare
from kubectl_dns.readers.found import ImportedRecordSet, Provider
from kubectl_dns.readers.target import ImportTarget, short
from libdnsapi.api.names import CLOUDFLARE_PROVIDER
from libdnsapi.api.providers.azure.resources import AZURE_GROUP

CLOUDFLARE_TTLS = (60, 86_400)
CLOUDFLARE_COMMENT = 100
"""The maximum length of a record's comment, as in Cloudflare's Provider object."""
_PROXIED = "Cloudflare proxies it, and this provider would publish its origin"
_NOT_HERE = "it is an alias or has other options that {} does not have; write a RecordSet with its values"
_NO_MEMBERS = "it has a set identifier, and {} has no routing policies; write one simple RecordSet for this name"


def fit_to_provider(found: Sequence[ImportedRecordSet], target: ImportTarget) -> Iterator[ImportedRecordSet]:
    """Yield the record sets in the form that the provider accepts. An unsupported one has the reason in `left`."""
    addresses = {
        (imported.name, imported.type)
        for imported in found
        if imported.type in aliases.ADDRESS_TYPES and not imported.left
    }
    for imported in found:
        if imported.left:
            yield imported
        elif imported.set_identifier and not target.takes_members:
            yield replace(imported, left=_NO_MEMBERS.format(short(target.provider)))
        elif _is_written_for(imported, target.provider):
            yield _without_ttl_zero(imported, target)
        elif imported.only_at or aliases.is_to_resource(imported):
            yield replace(imported, left=_NOT_HERE.format(short(target.provider)))
        elif target.provider.name == CLOUDFLARE_PROVIDER:
            yield _at_cloudflare(aliases.as_cname(imported))
        else:
            for converted in aliases.without_cname(_without_cloudflare(imported), target, addresses):
                yield _without_ttl_zero(converted, target)


def _is_written_for(imported: ImportedRecordSet, provider: Provider) -> bool:
    """Return True if a record set is in this provider's form already, so that nothing of it is rewritten."""
    if imported.is_stored:
        return True
    if imported.manifest and provider_of(imported.manifest["spec"]) in (None, provider):
        return True
    if aliases.is_to_resource(imported):
        return provider.name == AZURE_GROUP
    return bool(imported.only_at) and imported.only_at == provider.name


def _without_ttl_zero(imported: ImportedRecordSet, target: ImportTarget) -> ImportedRecordSet:
    if imported.ttl != 0:
        return imported
    if target.provider.name == CLOUDFLARE_PROVIDER:
        return _at_cloudflare(imported)
    return imported.changed("its TTL 0 becomes 1, the lowest that a RecordSet can have", ttl=1)


def _at_cloudflare(imported: ImportedRecordSet) -> ImportedRecordSet:
    options = dict(imported.options or {})
    if len(str(options.get("comment", ""))) > CLOUDFLARE_COMMENT:
        del options["comment"]
        imported = imported.changed(f"its comment is dropped: it has more than {CLOUDFLARE_COMMENT} characters")
    if "ttl" in options or imported.ttl == cloudflare.AUTO:
        imported = imported if "ttl" in options else imported.changed("its TTL 1 means Auto at Cloudflare")
        return replace(imported, ttl=None, options={"ttl": "Auto", **options})
    lowest, highest = CLOUDFLARE_TTLS
    if imported.ttl is not None and not lowest <= imported.ttl <= highest:
        ttl = max(lowest, min(imported.ttl, highest))
        imported = imported.changed(
            f"its TTL {imported.ttl} becomes {ttl}: Cloudflare takes {lowest} to {highest}", ttl=ttl
        )
    return replace(imported, options=options or None)


def _without_cloudflare(imported: ImportedRecordSet) -> ImportedRecordSet:
    options = imported.options or {}
    if options.get("proxied"):
        return replace(imported, left=_PROXIED)
    if "ttl" in options and imported.ttl is None:
        imported = imported.changed(
            f"Cloudflare's automatic TTL becomes {cloudflare.AUTO_SECONDS}", ttl=cloudflare.AUTO_SECONDS
        )
    if dropped := [name for name in ("comment", "tags") if options.get(name)]:
        imported = imported.changed(f"Cloudflare's {' and '.join(dropped)} cannot be kept")
    return replace(
        imported, options={name: value for name, value in options.items() if name not in cloudflare.OPTIONS} or None
    )
