"""Says why a preview differs from the records of ExternalDNS, from what the sources note about its names. Pure."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace

from kubectl_dns.commands.migrate.progress.results import Result, Row
from kubectl_dns.objects.claims import Document, key_of
from kubectl_dns.shared.installation.pipelines import annotations, status
from libdnsapi.api.externaldns._differences import DIFFERENCES, Difference, Effect
from libdnsapi.api.externaldns.names import DIFFERENCES_ANNOTATION

_EFFECTS = {
    Result.CREATED: Effect.ADDS,
    Result.CORRECTED: Effect.CHANGES,
    Result.OVERWRITTEN: Effect.CHANGES,
    Result.BLOCKED: Effect.CHANGES,
    Result.LEFT: Effect.UNMARKED,
    Result.UNMARKED: Effect.UNMARKED,
    Result.UNMANAGED: Effect.OMITS,
}


def with_causes(rows: Sequence[Row], record_sets: Iterable[Document], pipeline: Document) -> list[Row]:
    """Add to each row of `migrate status` the differences from ExternalDNS's behaviour that can explain it."""
    noted = {key_of(one): annotations(one).get(DIFFERENCES_ANNOTATION, "").split(",") for one in record_sets}
    by_name: dict[str, set[str]] = {}
    namespaces: dict[str, str] = {}
    for row in rows:
        by_name.setdefault(row.name, set()).update(noted[row.owner] if row.owner else ())
        if row.owner and namespaces.setdefault(row.name, row.owner[0]) != row.owner[0]:
            by_name[row.name].add(Difference.SHARED_NAME)
    omitted: dict[str, Document] = {}
    for one in status(pipeline).get("omitted") or ():
        by_name.setdefault(one["name"], set()).add(one["cause"])
        omitted[one["name"]] = one  # the reasons of Events come last
    return [replace(_with_object(row, omitted.get(row.name)), differences=_differences(row, by_name)) for row in rows]


def _with_object(row: Row, omitted: Document | None) -> Row:
    if omitted is None or row.result is not Result.UNMANAGED:
        return row
    reason = "" if omitted["cause"] in DIFFERENCES else omitted["cause"]
    return replace(row, reason=reason, message=f"The pipeline does not publish it for {omitted['source']}.")


def _differences(row: Row, by_name: Mapping[str, set[str]]) -> tuple[Difference, ...]:
    if (effect := _EFFECTS.get(row.result)) is None:
        return ()
    # A pod's name has one label more than its Service's, and an SRV record has two.
    parent = row.name.split(".", 2 if row.type == "SRV" else 1)[-1]
    above = by_name.get(parent, ()) if effect is Effect.OMITS else ()
    found = tuple(
        id_
        for id_, one in DIFFERENCES.items()
        if not one.types or row.type in one.types
        if (id_ in by_name[row.name] and effect in one.effect) or (id_ in above and Effect.OMITS_BELOW in one.effect)
    )
    # Every annotated object has some prefix, so that is the last guess.
    return tuple(one for one in found if one is not Difference.EITHER_PREFIX) or found
