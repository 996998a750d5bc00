"""Files that octoDNS's YamlProvider loads with its default settings.

The options of providers are written as the packages octodns-cloudflare and octodns-route53 write them.
"""

import re
from collections import Counter
from collections.abc import Mapping, Sequence
from typing import Any

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.export import octodns_values, values
from kubectl_dns.shared.exports.files import INVALID, Entry, ExportedZone, Written
from kubectl_dns.terminal import yaml_output
from libdnsapi.api.domains import is_subdomain, relative_name

AUTO_SECONDS = 300
"""The TTL that octodns-cloudflare writes beside `auto-ttl`."""
ROUTE53_ALIAS = "Route53Provider/ALIAS"
_SERVICES = ("amazonaws.com.", "cloudfront.net.", "elasticbeanstalk.com.", "awsglobalaccelerator.com.")
"""The AWS services that octodns-route53 knows. It reads any other alias target as a name in the same zone."""


def write(entries: Sequence[Entry], zone: ExportedZone) -> Written:
    """Return a zone's record sets as an octoDNS YAML file."""
    file = Written("#")
    file.begin(zone, with_id=any(entry.alias and entry.alias.get("hostedZoneID") == zone.id for entry in entries))
    sets = Counter(entry.record.name for entry in entries)
    crowded = {entry.record.name for entry in entries if entry.record.type == "CNAME" and sets[entry.record.name] > 1}
    names: dict[str, list[Document]] = {}
    for entry in entries:
        name = relative_name(entry.record.name, zone.domain, apex="")
        if entry.has_unknown_type:
            file.leave_out(entry, entry.explain_unknown_type())
            continue
        if entry.obstacle:
            file.as_comment(entry, entry.obstacle)
            continue
        try:
            values.name(entry.record.name)
            is_crowded = entry.record.name in crowded
            made = _make_alias(entry, zone) if entry.alias else _make_record(entry, name, is_crowded=is_crowded)
        except octodns_values.InexpressibleError as error:
            file.as_comment(entry, str(error))
        except ValueError:
            file.leave_out(entry, INVALID)
        else:
            _add(names.setdefault(name, []), made)
    file.lines += yaml_output.text(_in_order(names), width=1000).rstrip().split("\n")
    return file


def _add(records: list[Document], made: Document) -> None:
    """Add a record to those of its name. The aliases for A and AAAA are two values of one record."""
    same = next((record for record in records if record["type"] == made["type"] == ROUTE53_ALIAS), None)
    if same is None:
        records.append(made)
    else:
        same["values"] += made["values"]


def _make_alias(entry: Entry, zone: ExportedZone) -> Document:
    target = str(entry.alias.get("dnsName"))
    hosted_zone = entry.alias.get("hostedZoneID")
    value = {"type": entry.record.type, "evaluate-target-health": bool(entry.alias.get("evaluateTargetHealth"))}
    if any(service in target for service in _SERVICES):
        value |= {"name": target, "hosted-zone-id": hosted_zone}
    elif hosted_zone == zone.id and is_subdomain(target.rstrip("."), zone.domain):
        value |= {"name": relative_name(target.rstrip("."), zone.domain, apex="")}
    else:
        raise octodns_values.InexpressibleError("octodns-route53 does not know the service of this alias")
    return {"type": ROUTE53_ALIAS, "values": [value]}


def _make_record(entry: Entry, name: str, *, is_crowded: bool) -> Document:
    """Return a record set as octoDNS has it. `is_crowded`: its name has a CNAME beside another record set."""
    record = entry.record
    if not record.values and not entry.has_other_options:
        raise ValueError(name)
    has_ttl = record.ttl is not None or bool(entry.cloudflare)
    if not record.values or not has_ttl:
        raise octodns_values.InexpressibleError("it depends on options of its provider")

    listed = [octodns_values.value(record.type, text) for text in record.values]
    is_apex = not name
    made: Document = {"type": record.type, "ttl": record.ttl or AUTO_SECONDS}
    if record.type == "CNAME":
        made["type"] = "ALIAS" if is_apex else "CNAME"
        made["value"] = listed[0]
    else:
        made["values"] = listed

    settings: Document = {}
    if cloudflare := _make_cloudflare_settings(entry.cloudflare):
        settings["cloudflare"] = cloudflare
    # At the apex the CNAME has become an ALIAS, which may be beside other records.
    if (is_crowded and not is_apex) or octodns_values.is_unusual(record.type, name, listed):
        settings["lenient"] = True
    if settings:
        made["octodns"] = settings
    return made


def _make_cloudflare_settings(options: Mapping[str, object]) -> Document:
    settings: Document = {key: options[key] for key in ("proxied", "comment", "tags") if options.get(key)}
    if "ttl" in options:
        settings["auto-ttl"] = True
    return settings


def _in_order(value: Any) -> Any:  # noqa: ANN401 — any part of the file
    """Sort keys as octoDNS demands: numbers in them by value, so that host2 comes before host10."""
    if isinstance(value, dict):
        return {key: _in_order(value[key]) for key in sorted(value, key=_natural)}
    return [_in_order(item) for item in value] if isinstance(value, list) else value


def _natural(key: str) -> list[str | int]:
    parts: list[str | int] = [int(part) if n % 2 else part for n, part in enumerate(re.split(r"([0-9]+)", key))]
    return parts[:-1] if parts[-1] == "" else parts
