"""Reads a table of records. Rows whose RecordSet exists change its content, and keep all else of it."""

from collections import defaultdict
from collections.abc import Collection, Container, Iterator, Sequence
from dataclasses import replace

from kubectl_dns.commands.import_.table_cells import TableHeader, split_table
from kubectl_dns.commands.import_.table_rows import TableRow
from kubectl_dns.commands.import_.unmanaged import index_cnames
from kubectl_dns.objects import claims
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.readers.found import ImportedRecordSet, ImportKey, Read, ReadOptions
from kubectl_dns.readers.values import merged
from kubectl_dns.readers.zone_lines import LineError
from kubectl_dns.shared.edits import side_effects, writers
from kubectl_dns.shared.exports import selection
from kubectl_dns.shared.exports.manifests import as_written
from kubectl_dns.shared.plans import differences
from kubectl_dns.terminal.errors import CommandError
from kubectl_dns.terminal.output import count
from libdnsapi.dns.rdata import body_field

DEFAULT_TTL = 300
_SHOWN = 10


def read(text: str, header: TableHeader, options: ReadOptions) -> Read:
    """Read the rows below a header."""
    if not options.domain:
        raise CommandError("a table does not name its domain: give it with --domain")
    try:
        table = split_table(text, header)
    except LineError as error:
        raise CommandError(str(error), *error.hints) from error
    rows = [TableRow(header, line, cells, options.domain) for line, cells in table.rows.items()]
    names = {row.read_name() for row in rows}
    sets: dict[ImportKey, list[ImportedRecordSet]] = {}
    versions = defaultdict[ImportKey, set[str]](set)
    for row in rows:
        record = row.read_record(names)
        sets.setdefault(record.key, []).append(record)
        versions[record.key].update(filter(None, [row.cells["recordset"]]))

    stored = _index_record_sets(options)
    existing = {claim.metadata.name for claim in options.record_sets}
    found = []
    for key, records in sets.items():
        claim = stored.pop(key, None)
        joined = _join_rows(records, claim, options)
        if claim is None:
            joined = _note_deletion(joined, versions[key], existing)
        elif not joined.left:
            joined = _edit_record_set(joined, claim, versions[key])
        found.append(joined)
    return Read(
        "table",
        found,
        options.domain,
        notes=[*table.notes, *(_describe_removed(list(stored.values())) if header.is_export else ())],
        unread=table.unread,
        from_cloudflare="proxied" in header.roles,
        from_record_sets=header.is_export,
        has_unmanaged=True,
        managed_cnames=index_cnames(options.record_sets, options.domain),
    )


def _index_record_sets(options: ReadOptions) -> dict[ImportKey, RecordSet]:
    """Return the RecordSets by name, type and set identifier. Of several, the one with the record counts."""
    stored: dict[ImportKey, RecordSet] = {}
    for claim in options.record_sets:
        spec = claim.spec
        name = f"{spec.name}.{options.domain}".removeprefix("@.")
        key = ImportKey(name, str(spec.type), spec.set_identifier or "")
        if not selection.unpublished(claim) or (key not in stored and not selection.unwanted(claim)):
            stored[key] = claim
    return stored


def _join_rows(records: Sequence[ImportedRecordSet], claim: RecordSet | None, given: ReadOptions) -> ImportedRecordSet:
    """Return the record set of some rows. For an empty cell, the other rows count, and then the RecordSet."""
    ttl = next((record.ttl for record in records if record.ttl is not None), None)
    options = next((record.options for record in records if record.options), None)
    filled = []
    for record in records:
        own_ttl = ttl if record.ttl is None else record.ttl
        filled.append(replace(record, ttl=own_ttl, options=record.options or options))
    (found,) = merged(filled)

    namespaces = {record.namespace for record in records if record.namespace}
    if claim is not None:
        namespaces.add(claim.metadata.namespace)
    if len(namespaces) > 1:
        return replace(found, left=f"it is in {' and '.join(sorted(namespaces))}, but can have only one namespace")
    found = replace(found, namespace=min(namespaces, default=""))

    found = _keep_options(found, claim, has_ttl=ttl is not None)
    return _complete_ttl(found, claim, given.default_ttl, has_ttl=ttl is not None)


def _keep_options(found: ImportedRecordSet, claim: RecordSet | None, *, has_ttl: bool) -> ImportedRecordSet:
    """Add the options of the RecordSet that the rows do not name. The value null in a row removes one."""
    own = found.options or {}
    kept = dict(claim.spec.options or {}) if claim else {}
    if has_ttl:
        kept.pop("ttl", None)  # the seconds in a row replace the automatic TTL
    if unnamed := sorted(kept.keys() - {"ttl", *own}):
        found = found.changed(f"it keeps the options {', '.join(unnamed)}; to remove one, give it the value null")

    options = {name: value for name, value in (kept | own).items() if value is not None}
    if options.get("proxied") is False and "proxied" not in kept:
        del options["proxied"]
    return replace(found, options=options or None)


def _complete_ttl(
    found: ImportedRecordSet, claim: RecordSet | None, default_ttl: int | None, *, has_ttl: bool
) -> ImportedRecordSet:
    """Give rows without a TTL that of their RecordSet, or a default. With an automatic TTL they need none."""
    if "ttl" in (found.options or {}):
        # A new record set keeps its seconds, which a provider without automatic TTLs needs.
        return found if claim is None else replace(found, ttl=None)
    if has_ttl or not found.body:
        return found
    stored_ttl = claim.spec.ttl if claim else None
    if ttl := stored_ttl or default_ttl:
        return replace(found, ttl=ttl)
    return found.changed(f"it gets the TTL {DEFAULT_TTL}", ttl=DEFAULT_TTL)


def _note_deletion(found: ImportedRecordSet, versions: Collection[str], existing: Container[str]) -> ImportedRecordSet:
    """Warn of rows whose RecordSet is gone. A row that was copied for a new name still names an existing one."""
    if any(version.split()[0] not in existing for version in versions):
        return found.reduced("its RecordSet no longer exists; remove its rows, or empty their cell `recordset`")
    return found


def _edit_record_set(found: ImportedRecordSet, claim: RecordSet, versions: Collection[str]) -> ImportedRecordSet:
    """Return an edit of a stored RecordSet. `versions` are the rows' cells `recordset`, if an export wrote them."""
    old = claims.spec_document(claim)
    field = body_field(found.type)
    new = old | {"ttl": found.ttl, field: found.body, "options": found.options}
    if differences.action(old, new) == "none":
        found = replace(found, body=old.get(field), options=old.get("options"))
    elif versions and selection.spell_version(claim) not in versions:
        return replace(found, left="it has changed since the export; export again, or empty its cells `recordset`")
    elif warning := writers.warning(claim):
        found = found.changed(warning)
    for loss in side_effects.find_lost_texts(old, new, are_named=bool(versions)):
        found = found.reduced(loss)
    replaced = () if versions or found.losses else differences.values(old, new).removed
    if replaced:
        found = found.changed(f"it replaces {', '.join(replaced)}")
    if removed := [path for path, _, value in differences.fields(old, new) if value is None]:
        found = found.changed(f"it loses {', '.join(removed)}; an apply removes only what an earlier apply has set")
    return replace(found, manifest=as_written(claim), is_stored=True, left=selection.explain_uneditable(claim))


def _describe_removed(rest: Sequence[RecordSet]) -> Iterator[str]:
    exported = (claim for claim in rest if not selection.explain_missing_row(claim))
    if names := [str(claim.key) for claim in exported]:
        shown = ", ".join(names[:_SHOWN]) + (", ..." if names[_SHOWN:] else "")
        yield f"{count(len(names), 'RecordSet')} without a row will not be deleted: {shown}"
