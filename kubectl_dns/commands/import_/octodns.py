"""octoDNS's zone files in YAML: a mapping from names to records."""

import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from functools import partial
from pathlib import PurePath
from typing import Any

from dns.rdatatype import RdataType

from kubectl_dns.commands.import_.octodns_values import VALUE_FIELDS, value_text
from kubectl_dns.objects.names import canonical
from kubectl_dns.readers import cloudflare
from kubectl_dns.readers.found import ALIAS, ImportedRecordSet, Read, ReadOptions, convert_entries, flag
from kubectl_dns.readers.structured import single
from kubectl_dns.readers.unknown_fields import KnownFields
from kubectl_dns.readers.values import aliased, record_set
from kubectl_dns.terminal.errors import CommandError
from kubectl_dns.terminal.output import count
from libdnsapi.api.names import CLOUDFLARE_PROVIDER
from libdnsapi.dns.names import domain_name_problem
from libdnsapi.dns.rdata import TYPES

DEFAULT_TTL = 3600
"""octoDNS's default TTL, unless its configuration sets `default_ttl`."""
ROUTE53_ALIAS = "ROUTE53PROVIDER/ALIAS"
_CLOUDFLARE_MIN_TTL = 120
_FIELDS = KnownFields(
    "type ttl value values comment description octodns.ignored octodns.included octodns.excluded octodns.lenient "
    "octodns.cloudflare.proxied octodns.cloudflare.auto-ttl octodns.cloudflare.comment octodns.cloudflare.tags "
    "octodns.healthcheck octodns.route53.healthcheck"  # only for dynamic records, which are left out
)
_ALIAS_FIELDS = KnownFields("name type hosted-zone-id evaluate-target-health")
_OWN_NAME = re.compile("name|host|domain|fqdn", re.IGNORECASE)
Record = Mapping[str, Any]


def read(document: Mapping[str, Any], options: ReadOptions, file: str) -> Read:
    """Read one zone; octoDNS has its domain only in the file's name."""
    domain = options.domain or _domain_of(PurePath(file))
    if not domain:
        raise CommandError(
            "the domain of an octoDNS file comes from its file name: rename it like example.com.yaml, or give --domain"
        )
    reader = _Reader(replace(options, domain=domain))
    return _result(reader, list(reader.file(document)), options, "file")


def has_only_foreign_entries(document: Mapping[str, Any]) -> bool:
    """Return True if a document has entries, and none is like a record of octoDNS."""
    entries = []
    for records in document.values():
        entries += _list(records)
    return bool(entries) and not any(map(_is_record, entries))


def _is_record(entry: object) -> bool:
    if not isinstance(entry, dict):
        return False
    # Other tools list their records under one key, such as `records`. That key must not become a record's name.
    if any(_OWN_NAME.search(str(field)) for field in entry):
        return False
    type_ = str(entry.get("type") or "").strip().upper()
    is_of_plugin = "PROVIDER/" in type_
    return is_of_plugin or type_ in {ALIAS, "URLFWD", *RdataType.__members__}


def read_parts(parts: Iterable[tuple[str, Mapping[str, Any]]], options: ReadOptions, domain: str) -> Read:
    """Read one zone from the names and contents of several files."""
    reader = _Reader(replace(options, domain=domain))
    found: list[ImportedRecordSet] = []
    for name, document in parts:
        try:
            found += reader.file(document)
        except ValueError as error:
            raise CommandError(f"{name}: {error}") from error
    return _result(reader, found, options, "folder")


def _result(reader: _Reader, found: list[ImportedRecordSet], options: ReadOptions, what: str) -> Read:
    domain = reader.options.domain
    notes = [] if options.domain else [f"the domain {domain} is taken from the {what}'s name; --domain sets another"]
    if reader.defaulted:
        given = options.default_ttl is not None
        source = "from --default-ttl" if given else "as by octoDNS's default; give your default_ttl as --default-ttl"
        notes.append(f"{count(reader.defaulted, 'record set')} without a TTL got {reader.default_ttl} {source}")
    notes += _backslash_notes(found)
    to_cloudflare = options.provider.name == CLOUDFLARE_PROVIDER if options.provider else reader.from_cloudflare
    short = sum(map(_is_raised_at_cloudflare, found))
    if to_cloudflare and short:
        raised = f"octoDNS raises TTLs to {_CLOUDFLARE_MIN_TTL} at Cloudflare by default"
        notes.append(f"{raised}; {count(short, 'record set')} with a lower TTL may differ from the zone")
    return Read("octoDNS", found, domain, notes=notes, from_cloudflare=reader.from_cloudflare)


def _is_raised_at_cloudflare(imported: ImportedRecordSet) -> bool:
    is_automatic = "ttl" in (imported.options or {})
    return not is_automatic and 0 < (imported.ttl or 0) < _CLOUDFLARE_MIN_TTL


def _backslash_notes(found: list[ImportedRecordSet]) -> Iterator[str]:
    """Name the texts with a backslash. Depending on its provider, octoDNS sends one as a character or as an escape."""
    names = [imported.name for imported in found if _has_backslash(imported)]
    if names:
        texts = count(len(names), "text")
        yield f"backslashes are kept literally in {texts}, first at {names[0]}; compare with the zone"


def _has_backslash(imported: ImportedRecordSet) -> bool:
    if imported.left or imported.type != "TXT" or not isinstance(imported.body, dict):
        return False
    return any("\\" in text for text in imported.body["values"])


def _domain_of(file: PurePath) -> str:
    """Return the domain that a file is named after: example.com.yaml, or example.com./www.yaml in a split zone."""
    folder = file.parent.name
    stem = (
        folder if folder.strip(".") and folder.endswith(".") else file.name.removesuffix(".yaml").removesuffix(".yml")
    )
    return as_domain(stem.removeprefix("$")) if stem != file.name else ""


def as_domain(text: str) -> str:
    """Return the domain that a part of a file's name spells, or ""."""
    try:
        name = canonical(text)
    except ValueError:
        return ""
    is_named = "." in name and not name[-1].isdigit()
    return name if is_named and domain_name_problem(name) is None else ""


def _list(value: Any) -> list[Any]:  # noqa: ANN401 — whatever a file has
    if value is None:
        return []
    return value if isinstance(value, list) else [value]


@dataclass(slots=True)
class _Reader:
    options: ReadOptions
    defaulted: int = 0
    from_cloudflare: bool = False

    @property
    def default_ttl(self) -> int:
        return self.options.default_ttl or DEFAULT_TTL

    def file(self, document: Mapping[str, Any]) -> Iterator[ImportedRecordSet]:
        """Yield the record sets of a file. Raises ValueError."""
        for name, records in document.items():
            full = f"{name}.{self.options.domain}" if name not in ("", "@") else self.options.domain
            for sets in convert_entries(_list(records), partial(self.sets, full), f"{full}, "):
                yield from sets

    def sets(self, name: str, record: Record) -> list[ImportedRecordSet]:
        """Return the record sets of one record: an alias of Route 53 has one for each type."""
        type_ = str(record.get("type") or "").strip().upper()
        settings = record.get("octodns") or {}
        values = _list(record.get("values", record.get("value")))
        left = next(self._reasons(record, settings), "")
        if type_ == ROUTE53_ALIAS and values and not left:
            return [_checked(_ALIAS_FIELDS.checked(self._alias(name, value), value), record) for value in values]

        has_readable_values = type_ in {*TYPES, ALIAS} and not left
        texts = [value_text(type_, value) for value in values] if has_readable_values else []
        imported = record_set(name, type_, texts, ttl=record.get("ttl", self.default_ttl), left=left)
        if type_ in VALUE_FIELDS:
            imported = VALUE_FIELDS[type_].checked(imported, values)
        if attributes := settings.get("cloudflare"):
            self.from_cloudflare = True
            imported = _with_attributes(imported, attributes)
        if _has_default_ttl(imported, record):
            self.defaulted += 1
        return [_checked(imported, record)]

    def _reasons(self, record: Record, settings: Record) -> Iterator[str]:
        """Yield why a record is left out."""
        if flag(settings.get("ignored"), "ignored"):
            yield "octoDNS ignores it"
        target = self.options.octodns_target
        for field, words in (("included", "only"), ("excluded", "not")):
            targets = [single(target_name) for target_name in _list(settings.get(field))]
            if targets and (not target or (target in targets) != (field == "included")):
                hint = "" if target else "; say which target is yours with --octodns-target"
                yield f"it is {words} for the target {', '.join(targets)}{hint}"
        yield from (f"it has {kind}" for kind in ("dynamic", "geo") if kind in record)

    def _alias(self, name: str, value: Record) -> ImportedRecordSet:
        """Return an alias. Without a hosted zone, its target is a name in this zone."""
        target = single(value.get("name") or "")
        zone = single(value.get("hosted-zone-id") or "")
        if not zone and not target.endswith("."):
            target = f"{target}.{self.options.domain}".removeprefix(".")
        evaluate = flag(value.get("evaluate-target-health"), "evaluate-target-health")
        return aliased(name, value["type"], target, zone, evaluate=evaluate)


def _has_default_ttl(imported: ImportedRecordSet, record: Record) -> bool:
    is_automatic = "ttl" in (imported.options or {})
    return "ttl" not in record and not is_automatic and not imported.left


def _checked(imported: ImportedRecordSet, record: Record) -> ImportedRecordSet:
    has_both = "values" in record and record.get("value")
    return _FIELDS.checked(
        imported.reduced("its `value` is dropped: it also has `values`") if has_both else imported, record
    )


def _with_attributes(imported: ImportedRecordSet, attributes: Record) -> ImportedRecordSet:
    return cloudflare.with_attributes(
        imported,
        proxied=flag(attributes.get("proxied"), "proxied") and imported.type in cloudflare.PROXIABLE,
        auto=flag(attributes.get("auto-ttl"), "auto-ttl") or flag(attributes.get("proxied"), "proxied"),
        comment=single(attributes.get("comment") or ""),
        tags=map(single, _list(attributes.get("tags"))),
    )
