"""Google Cloud DNS: `gcloud dns record-sets list` or `export` as JSON or YAML, and `google_dns_record_set`."""

import re
from collections.abc import Sequence

from kubectl_dns.readers.clouds import CloudFormats, Entry, ZoneFacts
from kubectl_dns.readers.found import ONE_ZONE, ImportedRecordSet, Read, ReadOptions, convert_entries, listed
from kubectl_dns.readers.unknown_fields import KnownFields
from kubectl_dns.readers.values import record_set
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api.names import GROUP
from libdnsapi.dns.rdata import is_text

_ROUTED = "it has a routing policy of Cloud DNS, which dnsapi does not manage"
_SPLIT = "its text has spaces outside of quotes, which Cloud DNS drops; correct it there"
_PRIVATE_SERVER = "ns-gcp-private.googledomains.com"
"""The name server in the SOA of a private zone."""
_ZONE = "google_dns_managed_zone"
_FIELDS = KnownFields("name type ttl rrdatas kind signatureRrdatas id project managed_zone timeouts deletion_policy")


def _is_listed(entry: Entry) -> bool:
    has_content = {"name", "type"} <= entry.keys() and ("rrdatas" in entry or "routingPolicy" in entry)
    return has_content or entry.get("kind") == "dns#resourceRecordSet"


def _listing(entries: Sequence[Entry], options: ReadOptions) -> Read:
    """Read the record sets of one managed zone. Its domain is the name of its SOA."""
    found = list(convert_entries(entries, lambda entry: _found(entry, is_routed=bool(entry.get("routingPolicy")))))
    starts = [(imported.name, entry) for imported, entry in zip(found, entries, strict=True) if imported.type == "SOA"]
    if len(dict(starts)) < len(starts):
        raise CommandError("it has two SOA records of one name, so it lists two managed zones", ONE_ZONE)
    domain, start = next(((name, entry) for name, entry in starts if options.domain in {"", name}), ("", {}))
    private = _PRIVATE_SERVER in str(start.get("rrdatas")).lower()
    return Read("Cloud DNS", found, options.domain or domain, origin=f"google.{GROUP}", private=private)


def _found(entry: Entry, *, is_routed: bool) -> ImportedRecordSet:
    type_ = entry["type"].strip().upper()
    values = listed(entry.get("rrdatas"), "rrdatas")
    is_split = is_text(type_) and any(re.match(r'\s*[^"\s]\S*\s+\S', value) for value in values)
    left = ""
    if is_routed:
        left = _ROUTED
    elif is_split:
        left = _SPLIT
    return _FIELDS.checked(record_set(entry["name"], type_, values, ttl=entry.get("ttl"), left=left), entry)


def _zone(resource: Entry) -> ZoneFacts:
    """Return the zone of a resource. Names are unique only within a project."""
    values = resource["values"]
    name = values["name" if resource["type"] == _ZONE else "managed_zone"]
    path = re.fullmatch("projects/([^/]+)/managedZones/([^/]+)", name)
    project, name = path.groups() if path else (values.get("project"), name)
    if not project and (own := re.match("projects/([^/]+)/", values.get("id") or "")):  # a data source may omit it
        project = own[1]
    id_ = f"{project}/{name}" if project else name
    others = tuple(str(other) for other in (name, values.get("managed_zone_id")) if other)
    return ZoneFacts(id_, values.get("dns_name") or "", values.get("visibility") == "private", others)


FORMATS = CloudFormats(
    is_listed=_is_listed,
    wrapper="rrsets",
    listing=_listing,
    records=frozenset({"google_dns_record_set"}),
    zones=frozenset({_ZONE}),
    zone=_zone,
    record=lambda resource, _: _found(resource["values"], is_routed=bool(resource["values"].get("routing_policy"))),
)
