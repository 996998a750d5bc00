"""Detects the format of a file, and calls its reader."""

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

from kubectl_dns.commands.import_ import (
    FORMATS,
    backups,
    bind,
    folders,
    octodns,
    recordsets,
    route53,
    table_cells,
    terraform,
)
from kubectl_dns.commands.import_.encodings import Texts
from kubectl_dns.objects.names import canonical
from kubectl_dns.readers.clouds import clouds
from kubectl_dns.readers.documents import JSON, documents
from kubectl_dns.readers.files import NEEDS_HEADER, hints, named
from kubectl_dns.readers.found import Read, ReadOptions
from kubectl_dns.readers.includes import Includes
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.dns.rdata import TYPES

Documents = Sequence[Mapping[str, Any]]
STANDARD_INPUT = "standard input"
_TABLES = ("csv", "tsv")
_ZONE_FILE = re.compile(
    r"^(?:\$(?:ORIGIN|TTL|GENERATE|INCLUDE)[ \t]|; <<>> DiG |[^\s:#]*[ \t]+\b(?:\d\w*[ \t]+)?(?:(?:IN|CH|HS)[ \t]+)?"
    rf"(?:\d\w*[ \t]+)?(?:SOA|ALIAS|{'|'.join(TYPES)})[ \t]+\S)",
    re.MULTILINE | re.IGNORECASE,
)
_YAML = re.compile(r"^[ \t]*(?:- +)?(?:type|kind|Type): ", re.MULTILINE)
"""Matches a line that only YAML has. It is checked first, because YAML values can look like zone-file records."""
_NOT_OCTODNS = re.compile(r"\b(?:kind|Type|ResourceRecordSets|terraform_version)\b[\"']?:")
_PROGRAMS = (
    (
        re.compile(r'(?m)^(?:(?:resource|data|module|provider|variable)(?: +"[^"\n]+"){1,2}|terraform) *\{'),
        "Terraform's configuration",
        "terraform show -json > state.json",
    ),
    (
        re.compile(r"""(?m)^[ \t]*(?:D(?:_EXTEND)?\(\s*["']|(?:var|let|const) .*\bNew(?:Registrar|DnsProvider)\()"""),
        "DNSControl's configuration",
        "dnscontrol get-zones --format=zone CREDKEY - example.com > example.com.zone",
    ),
    (
        re.compile(r"\A\s*NAME(?: +TYPE +TTL +DATA|: \S+\s+TYPE: )"),
        "gcloud's table",
        "gcloud dns record-sets list --zone NAME --format json",
    ),
)
"""Files that are code or lose values, and the command that writes their records."""
_READERS: Mapping[str, Callable[[Documents, ReadOptions, str], Read]] = {
    "route53": lambda found, options, _: route53.read(found[0], options.domain),
    "octodns": lambda found, options, name: octodns.read(found[0], options, name),
    "terraform": lambda found, options, _: terraform.read(found[0], options),
    "dnsendpoint": lambda found, options, _: _read_endpoints(found, options),
    "manifests": lambda found, options, _: recordsets.read(found, options),
    backups.KIND: lambda found, options, _: backups.read(found[0], options.domain),
}


def read(content: bytes | Path, name: str, options: ReadOptions, form: str | None = None) -> Read:
    """Read a file's content or a folder. `form` names its format. If it is None, the format is detected."""
    try:
        options = replace(options, domain=canonical(options.domain))
    except ValueError as error:
        raise CommandError(f"--domain {options.domain}: this is not a domain name") from error
    if isinstance(content, Path) and form not in {None, "octodns"}:
        raise CommandError(f"{name} is a folder, and only octoDNS's folders can be read: name a file")
    if isinstance(content, bytes) and content.startswith((b"PK\x03\x04", b"\xd0\xcf\x11\xe0")):
        raise CommandError(f"{name} is a workbook (.xlsx, .xls, .ods) or an archive", "Save the sheet as CSV.")
    texts = Texts(strict=options.strict)
    options = replace(options, decode=texts.decode)
    with texts.explain_errors():
        if isinstance(content, Path):
            made = folders.read(content, options)
        else:
            made = _file(texts.decode(content, name), name, options, form)
    if not made.found:
        raise CommandError(f"{name} has no records (read as {made.format})")
    return replace(made, zone_id=options.zone_id or made.zone_id, notes=[*made.notes, *texts.list_notes()])


def find_table(text: str, form: str | None) -> table_cells.TableHeader | None:
    """Return the header if a file is a table. Other formats can have such a line in a comment or a value."""
    if form is not None:
        return table_cells.find_header(text) if form in _TABLES else None
    header = None if text.lstrip().startswith(JSON) else table_cells.find_header(text)
    if header is None or _YAML.search(text) or re.search(r"\{ *(type|ttl|values?): ", text):
        return None
    return None if bind.owns_line(text, header.line) else header


def _file(text: str, name: str, options: ReadOptions, form: str | None) -> Read:
    if not text.strip():
        raise CommandError(f"{name} is empty")
    if header := find_table(text, form):
        from kubectl_dns.commands.import_ import tables  # noqa: PLC0415 — slow imports that only a table needs

        with named(name):
            return tables.read(text, header, options)
    if form in _TABLES:
        raise CommandError(f"{name} has no header", NEEDS_HEADER)
    for pattern, what, command in _PROGRAMS:
        if form is None and pattern.search(text):
            raise CommandError(f"{name} is {what}, which only its program can read", f"Import the result of: {command}")
    with hints(text):
        made = _read(text, name, options, form)
    with named(name):
        return backups.with_comments(made, text)


def _read(text: str, name: str, options: ReadOptions, form: str | None) -> Read:
    if form == "bind" or (form is None and _is_zone_file(text)):
        with named(name):
            return bind.read(text, options, _includes(name, options))

    # octoDNS's values must stay as they are written. The format is known only after a first parse, so that one guesses.
    plain = form == "octodns" or (form is None and not _NOT_OCTODNS.search(text))
    found = documents(text, name, plain=plain, lists=True, includes=_includes(name, options))
    if not found:
        if backups.is_marked(text):
            return octodns.read({}, options, name)
        raise CommandError(f"{name} is neither a zone file nor JSON or YAML with records")
    form = form or _detect_format(found, name)
    if plain != (form == "octodns"):
        found = documents(text, name, plain=not plain, lists=True, includes=_includes(name, options))
    return _read_documents(found, name, options, form)


def _read_documents(found: Documents, name: str, options: ReadOptions, form: str) -> Read:
    of_cloud = next((cloud.formats for cloud in clouds() if cloud.format == form), None)
    takes_several = of_cloud is not None or form in {"dnsendpoint", "manifests"}
    if len(found) > 1 and not takes_several:
        message = f"{name} has {len(found)} documents, but a {form} file has one"
        raise CommandError(message, "Import each one separately.")
    try:
        with named(name):
            if of_cloud is not None:
                return of_cloud.listing(of_cloud.entries(found), options)
            return _READERS[form](found, options, name)
    except ValueError as error:
        raise CommandError(f"{name}: {error}") from error
    except (AttributeError, LookupError, TypeError) as error:
        raise CommandError(f"{name} does not have the structure of a {form} file") from error


def _read_endpoints(found: Documents, options: ReadOptions) -> Read:
    from kubectl_dns.commands.import_ import dnsendpoint  # noqa: PLC0415 — slow imports that only manifests need

    return dnsendpoint.read(found, options)


def _is_zone_file(text: str) -> bool:
    return not text.lstrip().startswith(JSON) and not _YAML.search(text) and _ZONE_FILE.search(text) is not None


def _includes(name: str, options: ReadOptions) -> Includes:
    return Includes(None if name == STANDARD_INPUT else Path(name), options)


def _detect_format(documents: Documents, name: str) -> str:
    """Return the format of a file, detected from its content."""
    document = documents[0]
    if document.get("kind") == backups.KIND:
        return backups.KIND
    of_clouds = [cloud.format for cloud in clouds() if cloud.formats.recognises(document)]
    if "ResourceRecordSets" in document:
        return "route53"
    if of_clouds:
        return of_clouds[0]
    if "terraform_version" in document:
        if "values" in document:
            return "terraform"
        what = "a Terraform plan" if "planned_values" in document else "a raw Terraform state"
        raise CommandError(f"{name} is {what}: use the output of `terraform show -json`")
    if recordsets.among(documents):
        return "manifests"
    if any(str(other.get("kind")) in {"DNSEndpoint", "DNSEndpointList", "List"} for other in documents):
        return "dnsendpoint"
    _check_octodns(document, name)
    return "octodns"


def _check_octodns(document: Mapping[str, Any], name: str) -> None:
    """Raise CommandError unless a document maps names to records. That format has no field by which to know it."""
    if "providers" in document and "zones" in document:
        raise CommandError(f"{name} is octoDNS's configuration: import the file of a zone, such as example.com.yaml")
    has_only_records = all(isinstance(value, dict | list | None) for value in document.values())
    if not has_only_records or "apiVersion" in document or octodns.has_only_foreign_entries(document):
        raise CommandError(f"{name} has no records in a known format", _known(document))


def _known(document: Mapping[str, Any]) -> str:
    if "kind" in document:
        return f"Its kind is {str(document['kind'])[:80]}; import reads the kinds RecordSet and DNSEndpoint."
    return f"Known are: {', '.join(FORMATS)} (--format)."
