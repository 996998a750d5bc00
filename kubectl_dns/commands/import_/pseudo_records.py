"""Reads zone-file entries whose type does not exist in DNS, such as the clouds' aliases and redirects.

Sources: DNSControl's `pkg/prettyzone` and `models/target.go`, cli53's `awsrr.go`, and az's `zone_file`.
"""

import re
from dataclasses import dataclass

import dns.name

from kubectl_dns.commands.import_ import route53
from kubectl_dns.readers import azure
from kubectl_dns.readers.found import ALIAS, ImportedRecordSet
from kubectl_dns.readers.values import aliased, record_set
from kubectl_dns.readers.zone_lines import RecordFields, known_type
from kubectl_dns.readers.zone_records import name_of

_COMMENT = re.compile(
    r"(?P<gap>[\s;]*)(?P<name>[\w@*][\w.*/-]*)\s+(?:(?P<ttl>\d\w*)\s+)?IN\s+(?P<type>[A-Z]\w+)(?P<value>\s.*)?"
)
_OF_DNSCONTROL = re.compile(
    r"(?:R53|AZURE|CF|CLOUDFLAREAPI|CLOUDNS|BUNNY|PORKBUN|MIKROTIK|ADGUARDHOME|NS1)_\w+|AKAMAI(?:CDN|TLC)|PAGE_RULE"
    r"|WORKER_ROUTE"
)
_OF_MANY_TOOLS = re.compile(r"(?:(?:\w+_)?ALIAS|ANAME|URL|URL301|FRAME|NETLIFY(?:v6)?) (?:\S+|\S+ ;.*)|LUA [A-Z]+ \".*")
_ROUTE53 = re.compile(r"atype=(\w+)(?: zone_id=(\S*))?(?: evaluate_target_health=(true|false|))?")
_TTL_COLUMN = 11
_CLASS_COLUMN = 17
_BROKEN_ALIAS = "its alias cannot be read: write AWS ALIAS TYPE TARGET ZONE_ID true|false, with normal spaces"
_COMMENTED_ALIAS = "it is an alias in a comment; to import it, remove the semicolon in front"


@dataclass(frozen=True, slots=True)
class CommentedRecord:
    """A pseudo-record on a line that is a comment."""

    name: str
    fields: RecordFields
    from_dnscontrol: bool | None
    """Whether DNSControl wrote the comment. None if either DNSControl or a person may have written it."""

    def found(self, origin: dns.name.Name) -> ImportedRecordSet:
        """Return the comment as a record set. A plain ALIAS is left out: it may be commented out on purpose."""
        owner = name_of(self.name, origin)
        type_ = self.fields.type
        left = _COMMENTED_ALIAS if type_ in {ALIAS, "ANAME"} else f"{type_} records are not supported"
        return cloud_alias(owner, self.fields, origin) or record_set(owner.to_text(), type_, (), ttl=None, left=left)


def in_comment(remark: str) -> CommentedRecord | None:
    """Return the pseudo-record in a comment. Prose has none, and neither has a real record that is switched off."""
    found = _COMMENT.fullmatch(remark)
    if found is None or (known_type(found["type"]) and not found["type"].startswith("TYPE")):
        return None
    fields = RecordFields(None, "IN", found["type"], (found["value"] or "").split())
    if _has_dnscontrols_columns(found) or _OF_DNSCONTROL.fullmatch(fields.type):
        return CommentedRecord(found["name"], fields, from_dnscontrol=True)
    if _OF_MANY_TOOLS.fullmatch(" ".join((fields.type, *fields.values))):
        return CommentedRecord(found["name"], fields, from_dnscontrol=False if found["gap"] else None)
    return None


def _has_dnscontrols_columns(found: re.Match[str]) -> bool:
    start = f"{found['name'].lower()} ".ljust(_TTL_COLUMN) + (f"{found['ttl']} " if found["ttl"] else "")
    return found.string.startswith(f"{start.ljust(_CLASS_COLUMN)}IN {found['type']}")


def cloud_alias(owner: dns.name.Name, fields: RecordFields, origin: dns.name.Name) -> ImportedRecordSet | None:
    """Return the alias of Route 53 or Azure that a line stands for, or None. Raises ValueError for a wrong name."""
    match fields.type, fields.values:
        case "AWS", ["ALIAS", type_, target, zone, "true" | "false" as health]:
            full = _target(target, origin if zone == "$self" else dns.name.root)
            return aliased(owner.to_text(), type_, full, zone.removeprefix("$self"), evaluate=health == "true")
        case "AWS", ["ALIAS", word, *_] if known_type(type_ := re.split(r"\W", word)[0]):
            # With its type, it still counts as a member of its group.
            return record_set(owner.to_text(), type_, (), ttl=None, left=_BROKEN_ALIAS)
        case "R53_ALIAS", [target, *rest] if settings := _ROUTE53.fullmatch(" ".join(rest)):
            type_, zone, evaluate = settings.groups("")
            return aliased(owner.to_text(), type_, _target(target, origin), zone, evaluate=evaluate == "true")
        case "AZURE", ["ALIAS", type_, resource]:
            return azure.alias(owner.to_text(), type_, resource)
        case "AZURE_ALIAS", [resource, type_] if type_.startswith("atype="):
            return azure.alias(owner.to_text(), type_.removeprefix("atype="), resource)
        case _:
            return None


def _target(word: str, origin: dns.name.Name) -> str:
    return name_of(route53.octal(word), origin).to_text()
