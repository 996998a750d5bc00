"""Reads a table of records. Rows whose RecordSet exists change its content, and keep all else of it."""

from collections import defaultdict
from collections.abc import Collection, Container, Iterator, Sequence
from dataclasses import replace

from kubectl_dns.commands.import_.table_cells import TableHeader, split_table
from kubectl_dns.commands.import_.table_rows import TableRow
from kubectl_dns.objects import claims, members
from kubectl_dns.objects.claims import Document
from kubectl_dns.readers.found import Found, Read, ReadOptions
from kubectl_dns.readers.values import merged
from kubectl_dns.readers.zone_lines import LineError
from kubectl_dns.shared.edits import harms, writers
from kubectl_dns.shared.exports import selection
from kubectl_dns.shared.exports.manifests import as_written
from kubectl_dns.shared.plans import differences
from kubectl_dns.terminal.errors import CommandError
from kubectl_dns.terminal.output import count
from libdnsapi.dns._rdata import body_field

DEFAULT_TTL = 300
_SHOWN = 10
Key = tuple[str, str, str]


def read(text: str, header: TableHeader, options: ReadOptions) -> Read:
    """Read the rows below a header."""
    if not options.domain:
        raise CommandError("a table does not name its domain: give it with --domain")
    try:
        table = split_table(text, header)
    except LineError as error:
        raise CommandError(str(error), *error.hints) from error
    rows = [TableRow(header, line, cells, options.domain) for line, cells in table.rows.items()]
    names, sets = {row.read_name() for row in rows}, dict[Key, list[Found]]()
    versions = defaultdict[Key, set[str]](set)
    for row in rows:
        record = row.read_record(names)
        sets.setdefault(record.key, []).append(record)
        versions[record.key].update(filter(None, [row.cells["recordset"]]))
    stored, found = _index_record_sets(options), list[Found]()
    existing = {claim["metadata"]["name"] for claim in options.record_sets}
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
    )


def _index_record_sets(options: ReadOptions) -> dict[Key, Document]:
    """Return the RecordSets by name, type and set identifier. Of several, the one with the record counts."""
    stored: dict[Key, Document] = {}
    for claim in options.record_sets:
        spec = claim["spec"]
        key = f"{spec['name']}.{options.domain}".removeprefix("@."), spec["type"], members.identifier(spec)
        if not selection.unpublished(claim) or (key not in stored and not selection.unwanted(claim)):
            stored[key] = claim
    return stored


def _join_rows(records: Sequence[Found], claim: Document | None, given: ReadOptions) -> Found:
    """Return the record set of some rows. For an empty cell, the other rows count, and then the RecordSet."""
    old = claim["spec"] if claim else {}
    ttl = next((record.ttl for record in records if record.ttl is not None), None)
    shared = next((record.options for record in records if record.options), None)
    (found,) = merged(
        replace(record, ttl=ttl if record.ttl is None else record.ttl, options=record.options or shared)
        for record in records
    )
    namespaces = {record.namespace for record in records if record.namespace}
    namespaces |= {claim["metadata"]["namespace"]} if claim else set()
    if len(namespaces) > 1:
        return replace(found, left=f"it is in {' and '.join(sorted(namespaces))}, but can have only one namespace")
    kept = {name: value for name, value in (old.get("options") or {}).items() if name != "ttl" or ttl is None}
    options = {name: value for name, value in (kept | (found.options or {})).items() if value is not None}
    if unnamed := sorted(kept.keys() - {"ttl", *(found.options or ())}):
        found = found.changed(f"it keeps the options {', '.join(unnamed)}; to remove one, give it the value null")
    if options.get("proxied") is False and "proxied" not in kept:
        del options["proxied"]
    found = replace(found, options=options or None, namespace=min(namespaces, default=""))
    if claim and "ttl" in options:
        found = replace(found, ttl=None)
    elif ttl is None and found.body and "ttl" not in options:
        ttl = old.get("ttl") or given.default_ttl
        found = replace(found, ttl=ttl) if ttl else found.changed(f"it gets the TTL {DEFAULT_TTL}", ttl=DEFAULT_TTL)
    return found


def _note_deletion(found: Found, versions: Collection[str], existing: Container[str]) -> Found:
    """Warn of rows whose RecordSet is gone. A row that was copied for a new name still names an existing one."""
    if any(version.split()[0] not in existing for version in versions):
        return found.reduced("its RecordSet no longer exists; remove its rows, or empty their cell `recordset`")
    return found


def _edit_record_set(found: Found, claim: Document, versions: Collection[str]) -> Found:
    """Return an edit of a stored RecordSet. `versions` are the rows' cells `recordset`, if an export wrote them."""
    old, field = claim["spec"], body_field(found.type)
    new = old | {"ttl": found.ttl, field: found.body, "options": found.options}
    if differences.action(old, new) == "none":
        found = replace(found, body=old.get(field), options=old.get("options"))
    elif versions and selection.spell_version(claim) not in versions:
        return replace(found, left="it has changed since the export; export again, or empty its cells `recordset`")
    elif warning := writers.warning(claim):
        found = found.changed(warning)
    for loss in harms.find_lost_texts(old, new, are_named=bool(versions)):
        found = found.reduced(loss)
    if not (versions or found.losses) and (replaced := differences.values(old, new).removed):
        found = found.changed(f"it replaces {', '.join(replaced)}")
    if removed := [path for path, _, value in differences.fields(old, new) if value is None]:
        found = found.changed(f"it loses {', '.join(removed)}; an apply removes only what an earlier apply has set")
    return replace(found, manifest=as_written(claim), is_stored=True, left=selection.explain_uneditable(claim))


def _describe_removed(rest: Sequence[Document]) -> Iterator[str]:
    exported = (claim for claim in rest if not selection.explain_missing_row(claim))
    if names := ["/".join(claims.key_of(claim)) for claim in exported]:
        shown = ", ".join(names[:_SHOWN]) + (", ..." if names[_SHOWN:] else "")
        yield f"{count(len(names), 'RecordSet')} without a row will not be deleted: {shown}"
