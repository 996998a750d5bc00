"""Checks one entry of a DNSEndpoint by the rules for RecordSets, because the Event about it expires."""

from collections.abc import Sequence

from kubectl_dns.endpoints.reading import typed_value
from kubectl_dns.explain.sources.findings import Finding, fails, fine
from kubectl_dns.objects.source_kinds import ADDRESS_TYPES, Request, items
from libdnsapi.api.dns.bodies import RecordType


def judged(request: Request) -> Finding:
    """Return whether an entry can become a record."""
    entry = request.source.at("spec", "endpoints")[request.index or 0]
    targets, field = [str(one).strip() for one in items(entry, "targets")], f"spec.endpoints[{request.index}]"
    where = f"{field} of {request.source.key}"
    if request.type not in ("", *RecordType):
        message = f"{where} has the unknown record type {request.type}"
        return fails("RecordTypeNotSupported", message, f"Correct {field}.recordType, such as A, CNAME or TXT.")
    if not targets:
        return fails("InvalidTarget", f"{where} has no target", f"Add a value to {field}.targets.")
    may_be_alias = bool(request.source.annotation("alias")) or "alias" in items(entry, "providerSpecific", "name")
    if problem := _problem(request.type, targets, may_be_alias=may_be_alias):
        reason = "InvalidTarget" if request.type in ("", *ADDRESS_TYPES) else "InvalidRecord"
        return fails(reason, f"{where}: {problem}", f"Correct {field}.targets, or its recordType.")
    return fine(f"{where}: {', '.join(targets)}")


def _problem(type_: str, targets: Sequence[str], *, may_be_alias: bool) -> str:
    for target in targets:
        try:
            typed_value(type_, target, is_alias=may_be_alias)
        except ValueError:
            return f'"{target}" is not a valid {type_ or "target"} value'
    return ""
