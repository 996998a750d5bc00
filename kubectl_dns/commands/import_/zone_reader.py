"""Follows the directives of a zone file as BIND does, and collects its records."""

from dataclasses import dataclass, field, replace

import dns.name

from kubectl_dns.commands.import_ import cli53, generated, pseudo_records
from kubectl_dns.commands.import_.suspicious_lines import Suspicion, find_suspicions
from kubectl_dns.objects.names import canonical
from kubectl_dns.readers import cloudflare
from kubectl_dns.readers.found import ONE_ZONE, ImportedRecordSet
from kubectl_dns.readers.includes import IncludeError, Includes
from kubectl_dns.readers.values import record_set
from kubectl_dns.readers.zone_lines import Entry, LineError, RecordFields, bare, entries, record_fields, ttl_of
from kubectl_dns.readers.zone_records import name_of, record

_SOA_FIELDS = 7


@dataclass(slots=True)
class ZoneReader:
    """The state between the lines of a zone file."""

    domain: dns.name.Name
    includes: Includes
    default_ttl: int | None = None
    """The TTL for records that have none in the file."""
    with_remarks: bool = False
    """True if the comments of records are Cloudflare's attributes."""
    with_empty_sets: bool = False
    """True if a line without a value is an empty record set, as Azure has them."""
    records: list[ImportedRecordSet] = field(default_factory=list)
    commented: list[ImportedRecordSet] = field(default_factory=list)
    """The pseudo-records in comments that are left out."""
    includes_export: bool = False
    """True if an included file comes from Cloudflare."""
    defaulted: int = 0
    """The number of records that got `default_ttl`."""
    suspicions: list[tuple[int, Suspicion]] = field(default_factory=list)
    """The results of `find_suspicions`, each after the index of its record."""
    _domain_text: str = ""
    _origin: dns.name.Name = dns.name.root
    _owner: dns.name.Name = dns.name.root
    _pseudo_owner: tuple[dns.name.Name, bool] | None = None
    """The name of a pseudo-record since the last line with a name, and whether DNSControl wrote it for certain."""
    _ttl: int | None = None
    _last_ttl: int | None = None
    _generated: generated.Generated = field(default_factory=generated.Generated)
    _soa: list[str] | None = None

    def __post_init__(self) -> None:
        """Use the zone's domain as the initial $ORIGIN and owner name."""
        self._origin = self._owner = self.domain
        self._domain_text = canonical(self.domain.to_text())

    def read(self, text: str) -> None:
        """Add the records of a file. Raises LineError."""
        if generated.DIRECTIVE in text.upper():
            for entry in entries(text):
                if entry.words[0].upper() == generated.DIRECTIVE:
                    self._generated.add(entry)
        for entry in entries(text, with_comments=True):
            try:
                if entry.words:
                    (self._directive if entry.words[0].startswith("$") else self._record)(entry)
                else:
                    self._comment(entry)
            except (IncludeError, ValueError) as error:
                raise LineError(entry.line, str(error)) from error

    def _comment(self, entry: Entry) -> None:
        if (pseudo := pseudo_records.in_comment(entry.remark)) is None:
            return
        try:
            owner = name_of(pseudo.name, self._origin)
        except ValueError:
            return
        found = pseudo.found(self._origin)
        (self.commented if found.left else self.records).append(found)
        if pseudo.from_dnscontrol is not False:
            self._pseudo_owner = None if owner == self._owner else (owner, bool(pseudo.from_dnscontrol))

    def _after_comment(self, found: ImportedRecordSet) -> ImportedRecordSet:
        """Give a record without a name the name of the commented pseudo-record above it, as DNSControl means it.

        BIND would ignore the comment. If a person may have written it, the record is left out.
        """
        if self._pseudo_owner is None:
            return found
        owner, is_certain = self._pseudo_owner
        name = canonical(owner.to_text())
        if is_certain:
            return found.changed(f"it has the name in DNSControl's comment above; BIND reads {found.name}", name=name)
        return replace(found, left=f"it may belong to {name} in the comment above; write its name on its line")

    def _directive(self, entry: Entry) -> None:
        match entry.words[0].upper(), entry.words[1:]:
            case "$TTL", [ttl]:
                self._ttl = ttl_of(ttl)
            case "$ORIGIN", [name]:
                self._origin = name_of(name, self._origin)
            case "$INCLUDE", [file, *origin] if len(origin) <= 1:
                self._include(bare(file), name_of(origin[0], self._origin) if origin else self._origin)
            case generated.DIRECTIVE, _:
                self._generate(entry)
            case "$DATE" | "$UNICODE", _:
                pass
            case directive, _:
                known = "$TTL 1h, $ORIGIN example.com., $INCLUDE FILE or $GENERATE"
                raise ValueError(f"this {directive[:40]} is not a directive such as {known}")

    def _include(self, file: str, origin: dns.name.Name) -> None:
        before = self._origin, self._owner, self._pseudo_owner
        self._origin = origin
        with self.includes.text(file, from_top=True) as text:
            if cloudflare.is_export(text):
                self.with_remarks = self.includes_export = True
            try:
                self.read(text)
            except LineError as error:
                raise ValueError(f"in {file}, {error}") from error
        self._origin, self._owner, self._pseudo_owner = before

    def _generate(self, entry: Entry) -> None:
        owner = self._owner
        for line in generated.lines(entry):
            try:
                made = list(entries(line))
            except LineError as error:
                message = "$GENERATE makes a record with unbalanced quotes or parentheses"
                raise ValueError(message) from error
            for made_entry in made:
                self._record(replace(made_entry, remark=entry.remark))
        self._owner = owner

    def _record(self, entry: Entry) -> None:
        fields = record_fields(entry.words if entry.indented else entry.words[1:])
        if fields.type == "TSIG":  # the signature of a transfer, which dig prints
            return
        if not entry.indented:
            name = entry.words[0]
            self._pseudo_owner = None
            # Cloudflare's export has the domain without its final dot here.
            is_apex = fields.type == "SOA" and name_of(name, dns.name.root) == self.domain
            self._owner = self.domain if is_apex else name_of(name, self._origin)
        if fields.type == "SOA" and self._owner == self.domain:
            self._check_soa([word.lower() for word in fields.values])

        imported = self._read_content(fields, entry.remark)
        for suspicion in find_suspicions(entry, fields, self._origin, self._domain_text):
            self.suspicions.append((len(self.records), suspicion))
        self.records.append(self._after_comment(imported))

    def _read_content(self, fields: RecordFields, remark: str) -> ImportedRecordSet:
        """Return the record of the current owner, with the attributes that other tools write in its comment."""
        ttl = self._ttl_of(fields)
        alias = pseudo_records.cloud_alias(self._owner, fields, self._origin)
        if self.with_empty_sets and not fields.values:
            imported = record_set(self._owner.to_text(), fields.type, (), ttl=ttl)
        else:
            imported = alias or record(self._owner, fields, ttl, self._origin)

        if cli53.is_policy(remark) and not cloudflare.has_tags(remark):
            return cli53.with_policy(imported, remark)
        if self.with_remarks and not alias:
            return cloudflare.with_remark(imported, remark)
        return imported

    def _check_soa(self, values: list[str]) -> None:
        """Refuse two views of a zone in one file, as BIND does. A transfer ends with the same SOA as it begins."""
        if self._soa not in (None, values):
            raise ValueError(f"this is a second, different SOA, so the file has two zones of one domain. {ONE_ZONE}")
        self._soa = values

    def _ttl_of(self, fields: RecordFields) -> int:
        """Return the record's own TTL, else $TTL, else the previous TTL. A SOA without any uses its minimum field."""
        if fields.ttl is not None:
            self._last_ttl = fields.ttl
            return fields.ttl
        if self._ttl is None and self._last_ttl is None and fields.type == "SOA" and len(fields.values) == _SOA_FIELDS:
            self._ttl = ttl_of(fields.values[-1])
        known = self._last_ttl if self._ttl is None else self._ttl
        if known is not None:
            return known
        if self.default_ttl is None:
            message = "this record has no TTL: add $TTL to the file, or give --default-ttl"
            raise ValueError(message)
        self.defaulted += 1
        return self.default_ttl
