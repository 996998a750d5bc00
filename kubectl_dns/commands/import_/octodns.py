"""octoDNS's zone files in YAML: a mapping from names to records."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from functools import partial
from pathlib import PurePath
from typing import Any, cast

from kubectl_dns.commands.import_.octodns_values import VALUE_FIELDS, value_text
from kubectl_dns.objects.names import canonical
from kubectl_dns.readers import cloudflare
from kubectl_dns.readers.found import ALIAS, Found, Read, ReadOptions, each, flag
from kubectl_dns.readers.structured import single
from kubectl_dns.readers.unknown_fields import KnownFields
from kubectl_dns.readers.values import aliased, record_set
from kubectl_dns.terminal.errors import CommandError
from kubectl_dns.terminal.output import count
from libdnsapi.api.names import CLOUDFLARE_PROVIDER
from libdnsapi.dns._rdata import TYPES
from libdnsapi.dns.names import domain_name_problem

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


def read_parts(parts: Iterable[tuple[str, Mapping[str, Any]]], options: ReadOptions, domain: str) -> Read:
    """Read one zone from the names and contents of several files."""
    reader, found = _Reader(replace(options, domain=domain)), list[Found]()
    for name, document in parts:
        try:
            found += reader.file(document)
        except ValueError as error:
            raise CommandError(f"{name}: {error}") from error
    return _result(reader, found, options, "folder")


def _result(reader: "_Reader", found: list[Found], options: ReadOptions, what: str) -> Read:
    domain = reader.options.domain
    notes = [] if options.domain else [f"the domain {domain} is taken from the {what}'s name; --domain sets another"]
    if reader.defaulted:
        given = options.default_ttl is not None
        source = "from --default-ttl" if given else "as by octoDNS's default; give your default_ttl as --default-ttl"
        notes.append(f"{count(reader.defaulted, 'record set')} without a TTL got {reader.default_ttl} {source}")
    notes += _backslash_notes(found)
    to_cloudflare = options.provider[0] == CLOUDFLARE_PROVIDER if options.provider else reader.from_cloudflare
    short = sum(0 < (one.ttl or 0) < _CLOUDFLARE_MIN_TTL and "ttl" not in (one.options or {}) for one in found)
    if to_cloudflare and short:
        raised = f"octoDNS raises TTLs to {_CLOUDFLARE_MIN_TTL} at Cloudflare by default"
        notes.append(f"{raised}; {count(short, 'record set')} with a lower TTL may differ from the zone")
    return Read("octoDNS", found, domain, notes=notes, from_cloudflare=reader.from_cloudflare)


def _backslash_notes(found: list[Found]) -> Iterator[str]:
    """Name the texts with a backslash. Depending on its provider, octoDNS sends one as a character or as an escape."""
    texts = (one for one in found if one.type == "TXT" and isinstance(one.body, dict) and not one.left)
    if names := [one.name for one in texts if any("\\" in text for text in cast("Record", one.body)["values"])]:
        yield (
            f"backslashes are kept literally in {count(len(names), 'text')}, first at {names[0]}; compare with the zone"
        )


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
    return value if isinstance(value, list) else [] if value is None else [value]


@dataclass(slots=True)
class _Reader:
    options: ReadOptions
    defaulted: int = 0
    from_cloudflare: bool = False

    @property
    def default_ttl(self) -> int:
        return self.options.default_ttl or DEFAULT_TTL

    def file(self, document: Mapping[str, Any]) -> Iterator[Found]:
        """Yield the record sets of a file. Raises ValueError."""
        for name, records in document.items():
            full = f"{name}.{self.options.domain}" if name not in ("", "@") else self.options.domain
            yield from (one for sets in each(_list(records), partial(self.sets, full), f"{full}, ") for one in sets)

    def sets(self, name: str, record: Record) -> list[Found]:
        """Return the record sets of one record: an alias of Route 53 has one for each type."""
        type_, settings = str(record.get("type") or "").strip().upper(), record.get("octodns") or {}
        values = _list(record.get("values", record.get("value")))
        left = next(self._reasons(record, settings), "")
        if type_ == ROUTE53_ALIAS and values and not left:
            return [_checked(_ALIAS_FIELDS.checked(self._alias(name, value), value), record) for value in values]
        texts = [value_text(type_, value) for value in values] if type_ in {*TYPES, ALIAS} and not left else []
        one = record_set(name, type_, texts, ttl=record.get("ttl", self.default_ttl), left=left)
        if type_ in VALUE_FIELDS:
            one = VALUE_FIELDS[type_].checked(one, values)
        if attributes := settings.get("cloudflare"):
            self.from_cloudflare, one = True, _with_attributes(one, attributes)
        self.defaulted += "ttl" not in record and not one.left and "ttl" not in (one.options or {})
        return [_checked(one, record)]

    def _reasons(self, record: Record, settings: Record) -> Iterator[str]:
        """Yield why a record is left out."""
        if flag(settings.get("ignored"), "ignored"):
            yield "octoDNS ignores it"
        target = self.options.octodns_target
        for field, words in (("included", "only"), ("excluded", "not")):
            targets = [single(one) for one in _list(settings.get(field))]
            if targets and (not target or (target in targets) != (field == "included")):
                hint = "" if target else "; say which target is yours with --octodns-target"
                yield f"it is {words} for the target {', '.join(targets)}{hint}"
        yield from (f"it has {kind}" for kind in ("dynamic", "geo") if kind in record)

    def _alias(self, name: str, value: Record) -> Found:
        """Return an alias. Without a hosted zone, its target is a name in this zone."""
        target, zone = single(value.get("name") or ""), single(value.get("hosted-zone-id") or "")
        if not zone and not target.endswith("."):
            target = f"{target}.{self.options.domain}".removeprefix(".")
        evaluate = flag(value.get("evaluate-target-health"), "evaluate-target-health")
        return aliased(name, value["type"], target, zone, evaluate=evaluate)


def _checked(one: Found, record: Record) -> Found:
    has_both = "values" in record and record.get("value")
    return _FIELDS.checked(one.reduced("its `value` is dropped: it also has `values`") if has_both else one, record)


def _with_attributes(one: Found, attributes: Record) -> Found:
    return cloudflare.with_attributes(
        one,
        proxied=flag(attributes.get("proxied"), "proxied") and one.type in cloudflare.PROXIABLE,
        auto=flag(attributes.get("auto-ttl"), "auto-ttl") or flag(attributes.get("proxied"), "proxied"),
        comment=single(attributes.get("comment") or ""),
        tags=map(single, _list(attributes.get("tags"))),
    )
