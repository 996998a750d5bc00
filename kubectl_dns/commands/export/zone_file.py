"""Zone files that BIND loads with its default settings. Cloudflare's options are written as in its own export."""

import json
import re
from collections.abc import Iterator, Sequence

from kubectl_dns.commands.export import bind_rules, values
from kubectl_dns.shared.exports.files import Entry, ExportedZone, Written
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
    for one in entries:
        types.setdefault(one.record.name, set()).add(one.record.type)
    file = Written(";")
    file.begin(zone)
    if any(one.cloudflare for one in entries):
        file.comment(f"As in Cloudflare's export, TTL {AUTO} is automatic, and the proxy and tags follow {TAGS}")
    file.comment("The SOA is a placeholder. Before you serve this file, write your own SOA and NS records.")
    file.lines += _apex(zone, {one.record.name for one in entries if _is_address(one)})
    for one in entries:
        try:
            lines = [] if one.alias or one.obstacle else _lines(one)
        except ValueError:
            file.leave_out(one)
            continue
        if why := next(_obstacles(one, types[one.record.name]), ""):
            file.as_comment(one, why)
        else:
            file.lines += lines
    return file


def _is_address(one: Entry) -> bool:
    return one.record.type in {"A", "AAAA"} and not any(_obstacles(one, set()))


def _apex(zone: ExportedZone, with_address: set[str]) -> Iterator[str]:
    """Yield SOA and NS, without which no server loads a zone. A name server inside the zone needs an address."""
    named = (server.rstrip(".").lower() for server in zone.name_servers)
    usable = [
        one
        for one in named
        if bind_rules.HOST.fullmatch(one) and (one in with_address or not is_subdomain(one, zone.domain))
    ]
    origin, servers = values.name(zone.domain), [values.name(one) for one in sorted(usable) or [NO_SERVER]]
    yield f"$ORIGIN {origin}"
    yield f"{origin} 3600 IN SOA {servers[0]} nobody.invalid. 1 7200 900 1209600 300"
    yield from (f"{origin} 3600 IN NS {server}" for server in servers)


def _lines(one: Entry) -> list[str]:
    """Return a line for each value. Raises ValueError if DNS cannot hold the record set."""
    record = one.record
    start = f"{values.name(record.name)} {record.ttl or AUTO} IN {record.type}"
    if not record.values and not one.has_other_options:
        raise ValueError(record.name)
    return [f"{start} {values.rdata(record.type, value)}{_remark(one)}" for value in record.values]


def _remark(one: Entry) -> str:
    options = one.cloudflare
    comment, tags = options.get("comment", ""), [_tag(tag) for tag in options.get("tags", ())]
    if options and (one.record.type in _PROXIABLE or _OF_TOOLS.search(comment)):
        tags.append(f"cf-proxied:{json.dumps(bool(options.get('proxied')))}")
    text = " ".join(filter(None, [comment, TAGS + ",".join(tags) if tags else ""]))
    return f" ; {text}" if text else ""


def _tag(tag: str) -> str:
    name, _, value = tag.partition(":")
    return tag if _PLAIN_TAG.fullmatch(value) and TAGS not in value else f"{name}:{json.dumps(value)}"


def _obstacles(one: Entry, types: set[str]) -> Iterator[str]:
    """Yield why a record set cannot be in the file. `types` are all types at its name."""
    record, comment = one.record, one.cloudflare.get("comment", "")
    if one.obstacle:
        yield one.obstacle
    if one.alias:
        yield "zone files have no aliases"
    if one.has_other_options and not (record.ttl and record.values):
        yield "it depends on options of its provider"
    if record.ttl is None and not one.cloudflare:
        yield "it has no TTL"
    reserved = any(tag.lower().startswith("cf-") for tag in one.cloudflare.get("tags", ()))
    if not _remark(one).isprintable() or comment != comment.strip() or reserved:
        yield "a zone file cannot have its comment or tags"
    yield from bind_rules.refusals(record, types)
