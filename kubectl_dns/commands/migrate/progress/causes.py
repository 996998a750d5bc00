"""Says why a preview differs from the records of ExternalDNS, from what the sources note about its names. Pure."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace

from kubectl_dns.commands.migrate.progress.results import Result, Row
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.objects.pipelines import Pipeline
from libdnsapi.api.advice.differences import DIFFERENCES, Difference, Effect
from libdnsapi.api.externaldns.compatibility import OmittedName
from libdnsapi.api.source_metadata.names import DIFFERENCES_ANNOTATION

_EFFECTS = {
    Result.CREATED: Effect.ADDS,
    Result.CORRECTED: Effect.CHANGES,
    Result.OVERWRITTEN: Effect.CHANGES,
    Result.BLOCKED: Effect.CHANGES,
    Result.LEFT: Effect.UNMARKED,
    Result.UNMARKED: Effect.UNMARKED,
    Result.UNMANAGED: Effect.OMITS,
}


def with_causes(rows: Sequence[Row], record_sets: Iterable[RecordSet], pipeline: Pipeline) -> list[Row]:
    """Add to each row of `migrate status` the differences from ExternalDNS's behaviour that can explain it."""
    annotated = {claim.key: claim.metadata.annotations.get(DIFFERENCES_ANNOTATION, "") for claim in record_sets}
    by_name: dict[str, set[str]] = {row.name: set() for row in rows}
    namespaces: dict[str, str] = {}
    for row in rows:
        if row.owner is None:
            continue
        by_name[row.name].update(annotated[row.owner].split(","))
        first_namespace = namespaces.setdefault(row.name, row.owner.namespace)
        if first_namespace != row.owner.namespace:
            by_name[row.name].add(Difference.SHARED_NAME)

    omissions: dict[str, OmittedName] = {}
    for omitted in pipeline.status.omitted or ():
        by_name.setdefault(omitted.name, set()).add(omitted.cause)
        omissions[omitted.name] = omitted  # the reasons of Events come last
    return [
        replace(_with_object(row, omissions.get(row.name)), differences=_find_differences(row, by_name)) for row in rows
    ]


def _with_object(row: Row, omitted: OmittedName | None) -> Row:
    if omitted is None or row.result is not Result.UNMANAGED:
        return row
    reason = "" if omitted.cause in DIFFERENCES else omitted.cause
    return replace(row, reason=reason, message=f"The pipeline does not publish it for {omitted.source}.")


def _find_differences(row: Row, by_name: Mapping[str, set[str]]) -> tuple[Difference, ...]:
    if (effect := _EFFECTS.get(row.result)) is None:
        return ()
    # A pod's name has one label more than its Service's, and an SRV record has two.
    parent = row.name.split(".", 2 if row.type == "SRV" else 1)[-1]
    above = by_name.get(parent, ()) if effect is Effect.OMITS else ()

    found = []
    for difference, description in DIFFERENCES.items():
        if description.types and row.type not in description.types:
            continue
        explains_here = difference in by_name[row.name] and effect in description.effect
        explains_from_above = difference in above and Effect.OMITS_BELOW in description.effect
        if explains_here or explains_from_above:
            found.append(difference)
    # Every annotated object has some prefix, so that is the last guess.
    likelier = [difference for difference in found if difference is not Difference.EITHER_PREFIX]
    return tuple(likelier or found)
