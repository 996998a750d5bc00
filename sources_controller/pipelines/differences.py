"""Finds the host names that a change of the table of pipelines can affect. Pure."""

from dataclasses import replace

from libdnsapi.sources.pipelines.model import PipelineTable


def changed_domains(before: PipelineTable, after: PipelineTable) -> set[str] | None:
    """Return the domains of the Zones that differ. None if anything else differs, which can affect any name."""
    if before.pipelines.keys() != after.pipelines.keys():
        return None
    domains = set(before.domains ^ after.domains)
    for key, old in before.pipelines.items():
        new = after.pipelines[key]
        if replace(old, zones=()) != replace(new, zones=()):
            return None
        domains |= {zone.domain for zone in set(old.zones) ^ set(new.zones)}
    return domains
