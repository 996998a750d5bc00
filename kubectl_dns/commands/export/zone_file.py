"""Zone files that BIND loads with its default settings. Cloudflare's options are written as in its own export."""

import json
import re
from collections.abc import Iterator, Sequence

from kubectl_dns.commands.export import bind_rules, values
from kubectl_dns.shared.exports.files import INVALID, Entry, ExportedZone, Written
from libdnsapi.dns.names import is_subdomain

AUTO = 1
"""The TTL that stands for "automatic" (Cloudflare, "Import and export records")."""
TAGS = "cf_tags="
NO_SERVER = "ns.invalid"
_PROXIABLE = {"A", "AAAA", "CNAME"}
_OF_TOOLS = re.compile(rf"{TAGS}|CF_|^AWS\s")
"""Matches comments that `import` could mistake for another tool's attributes, unless tags follow them."""
_PLAIN_TAG = re.compile(r'[^\s,"\\]*')


def write(entries: Sequence[Entry], zone: ExportedZone) -> Written:
    """Return a zone's record sets as a BIND zone file."""
    types: dict[str, set[str]] = {zone.domain: {"SOA"}}
    for entry in entries:
        types.setdefault(entry.record.name, set()).add(entry.record.type)
    file = Written(";")
    file.begin(zone)
    if any(entry.cloudflare for entry in entries):
        file.comment(f"As in Cloudflare's export, TTL {AUTO} is automatic, and the proxy and tags follow {TAGS}")
    file.comment("The SOA is a placeholder. Before you serve this file, write your own SOA and NS records.")
    file.lines += _apex(zone, {entry.record.name for entry in entries if _is_address(entry)})
    for entry in entries:
        if entry.has_unknown_type:
            file.leave_out(entry, entry.explain_unknown_type())
            continue
        try:
            lines = [] if entry.alias or entry.obstacle else _lines(entry)
        except ValueError:
            file.leave_out(entry, INVALID)
            continue
        if why := next(_obstacles(entry, types[entry.record.name]), ""):
            file.as_comment(entry, why)
        else:
            file.lines += lines
    return file


def _is_address(entry: Entry) -> bool:
    return entry.record.type in {"A", "AAAA"} and not any(_obstacles(entry, set()))


def _apex(zone: ExportedZone, with_address: set[str]) -> Iterator[str]:
    """Yield SOA and NS, without which no server loads a zone. A name server inside the zone needs an address."""
    named = (server.rstrip(".").lower() for server in zone.name_servers)
    usable = [
        server
        for server in named
        if bind_rules.HOST.fullmatch(server) and (server in with_address or not is_subdomain(server, zone.domain))
    ]
    origin = values.name(zone.domain)
    servers = [values.name(server) for server in sorted(usable) or [NO_SERVER]]
    yield f"$ORIGIN {origin}"
    yield f"{origin} 3600 IN SOA {servers[0]} nobody.invalid. 1 7200 900 1209600 300"
    yield from (f"{origin} 3600 IN NS {server}" for server in servers)


def _lines(entry: Entry) -> list[str]:
    """Return a line for each value. Raises ValueError if DNS cannot hold the record set."""
    record = entry.record
    start = f"{values.name(record.name)} {record.ttl or AUTO} IN {record.type}"
    if not record.values and not entry.has_other_options:
        raise ValueError(record.name)
    return [f"{start} {values.rdata(record.type, value)}{_remark(entry)}" for value in record.values]


def _remark(entry: Entry) -> str:
    options = entry.cloudflare
    comment = options.get("comment", "")
    tags = [_tag(tag) for tag in options.get("tags", ())]
    if options and (entry.record.type in _PROXIABLE or _OF_TOOLS.search(comment)):
        tags.append(f"cf-proxied:{json.dumps(bool(options.get('proxied')))}")
    text = " ".join(filter(None, [comment, TAGS + ",".join(tags) if tags else ""]))
    return f" ; {text}" if text else ""


def _tag(tag: str) -> str:
    name, _, value = tag.partition(":")
    return tag if _PLAIN_TAG.fullmatch(value) and TAGS not in value else f"{name}:{json.dumps(value)}"


def _obstacles(entry: Entry, types: set[str]) -> Iterator[str]:
    """Yield why a record set cannot be in the file. `types` are all types at its name."""
    record = entry.record
    comment = entry.cloudflare.get("comment", "")
    if entry.obstacle:
        yield entry.obstacle
    if entry.alias:
        yield "zone files have no aliases"
    if entry.has_other_options and not (record.ttl and record.values):
        yield "it depends on options of its provider"
    if record.ttl is None and not entry.cloudflare:
        yield "it has no TTL"
    reserved = any(tag.lower().startswith("cf-") for tag in entry.cloudflare.get("tags", ()))
    if not _remark(entry).isprintable() or comment != comment.strip() or reserved:
        yield "a zone file cannot have its comment or tags"
    yield from bind_rules.refusals(record, types)
