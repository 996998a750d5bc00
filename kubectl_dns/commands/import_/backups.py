"""Reads the formats that only `kubectl dns export` writes: its JSON, and its comments in other files."""

import json
import re
from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from kubectl_dns.commands.import_.recordsets import provider_of
from kubectl_dns.objects.names import canonical
from kubectl_dns.objects.zone_facts import PRIVATE
from kubectl_dns.readers.found import ONE_ZONE, ImportedRecordSet, Read, convert_entries, own_identifier, seconds
from kubectl_dns.readers.values import record_set
from kubectl_dns.shared.exports import manifests
from kubectl_dns.shared.exports.files import INVALID, RECORD_MARK, UNKNOWN_TYPE, WHOLE_HEAD, ZONE_MARK
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api.meta import ObjectKey
from libdnsapi.dns.rdata import body_field

KIND = "RecordList"
_MARKED = re.compile(rf"^[;#] ({RECORD_MARK}|{ZONE_MARK})(.*)", re.MULTILINE)
# Older format: exports up to 0.3.0 have an alias like this, without its hosted zone.
_OLD_ALIAS = re.compile(r"^[;#] (\S+) (\w+) \S+ \(an alias of the provider", re.MULTILINE)
_INVALID = re.compile(rf"^[;#] Left out: (\S+) (\w+).*, because {re.escape(INVALID)}", re.MULTILINE)
_UNKNOWN_TYPE = re.compile(rf"^[;#] Left out: (\S+) ([\w-]+).*, because {re.escape(UNKNOWN_TYPE)}", re.MULTILINE)
_WITHOUT_VALUES = (
    (_OLD_ALIAS, "the backup has only the target of this alias"),
    (_INVALID, INVALID),
    (_UNKNOWN_TYPE, "the backup lacks its values, because `export` did not know its type"),
)
"""The comments that only name a record set, each with the reason why it cannot be imported."""


def read(document: Mapping[str, Any], domain: str) -> Read:
    """Read the result of `export --output json`."""
    found = list(convert_entries(document["items"], _found))
    domain = domain or canonical(document["domain"])
    private = document.get("visibility") == PRIVATE
    provider = provider_of(document)
    return Read(KIND, found, domain, provider=provider, private=private, from_record_sets=True, has_unmanaged=True)


def is_marked(text: str) -> bool:
    """Return True if a file has comments of `export`."""
    return _MARKED.search(text) is not None


def with_comments(made: Read, text: str) -> Read:
    """Add the provider, the visibility, and the record sets that the file's format cannot have."""
    found = list(made.found)
    visibilities = set[bool]()
    for pattern, why in _WITHOUT_VALUES:
        found += (record_set(name, type_, (), ttl=None, left=why) for name, type_ in pattern.findall(text))
    for marked in _MARKED.finditer(text):
        try:
            value = json.loads(marked[2])
            if marked[1] == RECORD_MARK:
                found.append(_found(value))
            else:
                made = replace(
                    made, provider=provider_of(value), zone_id=str(value.get("id", "")), from_record_sets=True
                )
                visibilities.add(value.get("visibility") == PRIVATE)
        except (AttributeError, LookupError, RecursionError, TypeError, ValueError) as error:
            line = text.count("\n", 0, marked.start()) + 1
            raise CommandError(f"line {line}: this comment of `kubectl dns export` is damaged") from error
    if len(visibilities) > 1:
        raise CommandError("it has the backups of a public and of a private Zone", ONE_ZONE)
    if f"# {manifests.PRIVATE}" in text and text.count("\nkind: Zone\n") == 1:  # among several, it may mean another
        visibilities.add(True)
    has_unmanaged = made.has_unmanaged or WHOLE_HEAD.partition("{domain}")[2] in text
    return replace(made, found=found, private=made.private or True in visibilities, has_unmanaged=has_unmanaged)


def _found(item: Mapping[str, Any]) -> ImportedRecordSet:
    content = item["content"]
    type_ = str(item["type"])
    body = content.get(body_field(type_))
    options = dict(content.get("options") or {})
    owner = ObjectKey(str(item["owner"]["namespace"]), str(item["owner"]["name"])) if item.get("owner") else None
    name = canonical(item["name"])
    ttl = seconds(content.get("ttl"))
    return ImportedRecordSet(
        name, type_, ttl, body, options or None, owner=owner, set_identifier=own_identifier(content)
    )
