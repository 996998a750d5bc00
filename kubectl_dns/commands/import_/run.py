"""Writes manifests for a file to standard output, and a summary to standard error."""

import re
import sys
from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.import_ import dnssec_records, formats, needed_rules, protection, summary, terraform
from kubectl_dns.commands.import_.common_rules import apply_common_rules
from kubectl_dns.commands.import_.manifests import ImportResult, make
from kubectl_dns.objects import active_passive, zone_facts
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.readers import files
from kubectl_dns.readers.found import ImportedRecordSet, Read, ReadOptions
from kubectl_dns.readers.target import (
    ImportTarget,
    chosen_provider,
    given_owner,
    given_provider,
    given_zone,
)
from kubectl_dns.terminal import output, yaml_output
from kubectl_dns.terminal.errors import CommandError, ExitCode
from libdnsapi.api.meta import ObjectKey
from libdnsapi.dns.names import domain_name_problem


def run(  # noqa: PLR0913 — one argument an option
    *,
    file: str | Read,
    zone: str,
    domain: str,
    namespace: str,
    owners: tuple[str, ...],
    form: str | None,
    provider: str,
    removed: str | None,
    shape: str,
    adopt: bool,
    everything: bool,
    strict: bool,
    zone_id: str = "",
    default_ttl: int | None = None,
    octodns_target: str = "",
    include_root: Path | None = None,
    name_suffix: str = "",
    protect: bool = False,
    stored_zone: Zone | None = None,
    content: bytes | Path | None = None,
    record_sets: Sequence[RecordSet] = (),
) -> int:
    """Write the RecordSets of a file and return the exit code. `stored_zone` is the Zone, if it was looked up."""
    name = _name_input(file, zone)
    key = _parse_zone(zone)
    given = given_provider(provider) if provider else None
    options = ReadOptions(
        domain=domain,
        zone=key,
        zone_id=zone_id.removeprefix("/hostedzone/"),
        provider=given,
        default_ttl=default_ttl,
        octodns_target=octodns_target,
        include_root=include_root,
        record_sets=record_sets,
        strict=strict,
    )
    if isinstance(file, Read):
        read = file
    else:
        zone_domain = stored_zone.spec.domain_name if stored_zone else ""
        read = _read(content or read_content(file), name, options, form, zone_domain)
    read = apply_common_rules(read, name)
    _check_domain(read.domain, name)

    chosen, notes = chosen_provider(given, read)
    target = ImportTarget(
        domain=read.domain,
        zone=key,
        namespace=namespace,
        owners=[given_owner(text, read.domain) for text in owners],
        provider=chosen,
        adopt=adopt,
        zone_id=read.zone_id,
        name_suffix=_suffix(name_suffix),
    )
    with files.named(name):
        result = make(read.found, target)

    notes += _list_notes(read, result, target, stored_zone)
    protected = None
    if stored_zone is not None:
        protected = protection.protected(stored_zone) if protect else None
        notes += protection.list_notes(stored_zone, protected, result.adopting)
    if removed is not None:
        notes += _write_removed(removed, read, result)

    if shape == "json":
        _write_json(read, result, notes, protected)
    else:
        yaml_output.write([*filter(None, [protected]), *result.manifests])
    summary.tell(read, result, notes, everything=everything)
    if strict and summary.tell_missing(read, result, everything=everything):
        return ExitCode.NO
    if not result.manifests:
        output.say(f"No RecordSet was written, because {name} has no record set that can be imported.")
        return ExitCode.NO
    return ExitCode.DONE


def _name_input(file: str | Read, zone: str) -> str:
    """Return what messages call the input."""
    if isinstance(file, Read):
        return f"Zone {zone}"
    return formats.STANDARD_INPUT if file == "-" else file


def _check_domain(domain: str, name: str) -> None:
    if not domain:
        raise CommandError(f"{name} does not name its domain: give it with --domain")
    if problem := domain_name_problem(domain):
        raise CommandError(f"{name}: no Zone can have the domain {domain}: it {problem}", "Is --domain right?")


def _list_notes(read: Read, result: ImportResult, target: ImportTarget, stored_zone: Zone | None) -> Iterator[str]:
    """Yield the summary's notes on the file and on the Zone."""
    if read.private:
        yield f"this is a private zone: its records become public unless Zone {target.zone} is private, too"
    is_private = read.private or zone_facts.is_private(stored_zone)
    if is_private and not target.name_suffix and not read.from_record_sets:
        yield "if a public Zone has this domain too, --name-suffix private keeps the objects' names apart"
    yield from read.notes
    yield from sorted(result.notes)
    yield from needed_rules.list_notes(result.manifests, target, stored_zone)
    yield from read.unread
    yield from dnssec_records.notes(read, adopts=target.adopt)
    if passive := active_passive.explain_passive(stored_zone):
        yield passive


def _read(content: bytes | Path, name: str, options: ReadOptions, form: str | None, zone_domain: str) -> Read:
    """Read a file. The Zone's domain fills in a missing one, but never replaces the file's own."""
    try:
        read = formats.read(content, name, options, form)
    except CommandError as error:
        if not zone_domain or options.domain or "--domain" not in " ".join((error.message, *error.hints)):
            raise
        read = None
    if read is None or (zone_domain and not read.domain):
        read = formats.read(content, name, replace(options, domain=zone_domain), form)
    if zone_domain not in {"", read.domain}:
        message = f"{name} is for {read.domain}, but Zone {options.zone} has the domain {zone_domain}"
        raise CommandError(message, f"To read the file for this Zone, add --domain {zone_domain}.")
    return read


def _write_json(read: Read, result: ImportResult, notes: list[str], zone: Document | None) -> None:
    left = [_remark(imported, imported.left) for imported in result.left]
    changed = [_remark(imported, how) for imported, how in summary.changes(result)]
    fields: Document = {"format": read.format, "domain": read.domain, "recordSets": result.manifests}
    fields |= {"zone": zone} if zone else {}
    output.document("Import", {**fields, "left": left, "changed": changed, "notes": notes})


def _remark(imported: ImportedRecordSet, reason: str) -> dict[str, str]:
    member = {"setIdentifier": imported.set_identifier} if imported.set_identifier else {}
    return {"name": imported.name, "type": imported.type, **member, "reason": reason}


def _write_removed(path: str, read: Read, result: ImportResult) -> list[str]:
    """Write Terraform `removed` blocks to a file, and return a note for each resource that gets none."""
    blocks, kept = terraform.removed(result.taken, result.left, read.other_addresses)
    try:
        Path(path).write_text(blocks, encoding="utf-8")
    except OSError as error:
        raise CommandError(f"--removed {path}: {error.strerror}") from error
    return [f"no `removed` block for {address}: a record of it is left out or in another zone" for address in kept]


def read_content(file: str) -> bytes | Path:
    """Return the bytes of a file or of standard input, or the path of a folder."""
    if file == "-":
        return sys.stdin.buffer.read()
    try:
        return Path(file) if Path(file).is_dir() else Path(file).read_bytes()
    except OSError as error:
        raise CommandError(f"{file}: {error.strerror}") from error


def _parse_zone(text: str) -> ObjectKey:
    namespace, _, name = text.partition("/")
    if not namespace or not name or "/" in name:
        raise CommandError(f"--zone {text}: write NAMESPACE/NAME")
    return given_zone(namespace, name)


def _suffix(text: str) -> str:
    if text and not re.fullmatch(r"[-.]?[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?", text):
        raise CommandError(f"--name-suffix {text}: write up to 63 lower-case letters, digits and inner hyphens")
    return text.lstrip("-.")
