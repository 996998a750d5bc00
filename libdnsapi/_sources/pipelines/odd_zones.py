"""The discovered zones that get no Zone because of their names, such as the root. Pure.

Releases before 0.4.0 made Zones in the order of the zones' ids, and stopped at such a zone. Their pipelines still do,
or an upgrade would publish into the remaining zones. An annotation on the identity marks the newer pipelines.
"""

from collections.abc import Iterable, Sequence

from libdnsapi._sources.pipelines.accounts.account import FoundZone
from libdnsapi._sources.pipelines.model import Pipeline
from libdnsapi.api.dns.identity import Identity
from libdnsapi.api.externaldns._compatibility import OPT_IN
from libdnsapi.api.externaldns.names import SKIPS_ZONES_ANNOTATION
from libdnsapi.dns.names import domain_name_problem


def is_odd(pipeline: Pipeline, zone: FoundZone) -> bool:
    """Return True if no Zone may have this name, or a new classless reverse zone lacks `spec.compatibility`."""
    if "/" in zone.domain and not pipeline.reading.is_compatible:
        return all(zone.domain != target.domain for target in pipeline.zones)
    return domain_name_problem(zone.domain) is not None


def stopped_zones(
    pipeline: Pipeline, identity: Identity | None, odd: Sequence[FoundZone], wanted: Iterable[FoundZone]
) -> tuple[list[FoundZone], str | None]:
    """Return the zones that a pre-0.4.0 pipeline skips after a zone with an unusable name, and a status message."""
    is_newer = identity is None or SKIPS_ZONES_ANNOTATION in identity.metadata.annotations
    if not odd or is_newer or pipeline.reading.is_compatible:
        return [], None
    first = min(odd, key=lambda zone: zone.id)
    stopped = [zone for zone in wanted if zone.id > first.id]
    message = (
        f"zone {first.domain or '.'} ({first.id}) gets no Zone, so the Zones for later ids are not created or updated."
        f" Set {OPT_IN}, or filter that zone out. Both can publish new names"
    )
    return stopped, message if stopped else None
