"""Warns a Zone's owner of names that are in use, and that a placeholder in the Zone's rules gives to teams."""

from collections.abc import Iterator

from core_controller.zoneunit.snapshot import NameUse, UnitSnapshot
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.reasons import WarningReason
from libdnsapi.api.source_metadata.names import MANAGED_BY, MANAGED_BY_LABEL
from libdnsapi.rules.warnings.advice import Advice


def names_in_use_advice(snapshot: UnitSnapshot, zone: Zone) -> Iterator[Advice]:
    """Yield one warning. It is only for the Zone's status, because teams may not learn each other's names."""
    if not snapshot.names_in_use:
        return
    examples = []
    for use, name in snapshot.names_in_use:
        if use is NameUse.WILDCARD:
            examples.append(f"each host of the wildcard {name}")
        else:
            examples.append(f"{name} (unmanaged)" if use is NameUse.UNMANAGED else name)

    is_pipelines = zone.metadata.labels.get(MANAGED_BY_LABEL) == MANAGED_BY
    rule = "its pipeline's spec.allowedRecords" if is_pipelines else "spec.allowedRecordSets"
    # Nobody knows the hosts of a wildcard, so no list of reserved names ends that part of the warning.
    if snapshot.names_in_use[0].use is NameUse.WILDCARD:
        step = "Give the teams their names below another, unused name"
    else:
        step = "Add these names to name.except, beside that placeholder's pattern"
    message = (
        f"A placeholder in {rule} covers names that others use, such as {', '.join(examples)}. A team that is "
        f"named like one of them can change or end its answers. {step}; see docs/how-to/many-teams.md#reserve-names."
    )
    yield Advice(WarningReason.NAMES_IN_USE, message)
