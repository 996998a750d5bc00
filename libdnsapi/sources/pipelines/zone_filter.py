"""Which of the provider's zones a managed pipeline uses, and whether it has found them yet. Pure."""

from collections.abc import Iterable

from libdnsapi.api.conditions import ConditionType, find_condition
from libdnsapi.api.dns.identity import Identity
from libdnsapi.dns.names import domain_name_problem
from libdnsapi.sources.pipelines.accounts.account import FoundZone
from libdnsapi.sources.pipelines.accounts.table import ACCOUNT_TYPES
from libdnsapi.sources.pipelines.chosen_zones import PipelineObject
from libdnsapi.sources.pipelines.managed import found_zones, is_wanted
from libdnsapi.sources.pipelines.model import Pipeline


def admits_domain(source: PipelineObject, pipeline: Pipeline, domain: str) -> bool:
    """Whether the regular expressions match a zone. ExternalDNS applies them to the zones that it lists, too."""
    account = ACCOUNT_TYPES.get(source.spec.type)
    return account is None or not account.matches_zone_names(source.spec) or pipeline.regex.admits(domain)


def matching_zones(source: PipelineObject, pipeline: Pipeline, found: Iterable[FoundZone]) -> list[FoundZone]:
    """Return the zones that pass all filters of a managed pipeline, and that can be Zones."""
    return [zone for zone in _filtered(source, pipeline, found) if not domain_name_problem(zone.domain)]


def skipped_zones(source: PipelineObject, pipeline: Pipeline, identity: Identity | None) -> list[FoundZone]:
    """Return the zones that pass all filters, but get no Zone because of their names."""
    found = _filtered(source, pipeline, found_zones(source, identity))
    return [zone for zone in found if domain_name_problem(zone.domain)]


def _filtered(source: PipelineObject, pipeline: Pipeline, found: Iterable[FoundZone]) -> list[FoundZone]:
    return [
        zone
        for zone in found
        if is_wanted(pipeline, zone.domain)
        and admits_domain(source, pipeline, zone.domain)
        and pipeline.zone_ids.admits(zone.adoption)
    ]


def private_zones(source: PipelineObject, pipeline: Pipeline, identity: Identity | None) -> list[FoundZone]:
    """Return the private zones that pass all filters of a managed pipeline, and that it leaves out by default."""
    if identity is None:
        return []
    return matching_zones(source, pipeline, ACCOUNT_TYPES[source.spec.type].private_zones(source.spec, identity))


def is_listing(identity: Identity | None) -> bool:
    """Return True if the provider's controller has not yet checked this version of an identity and listed its zones."""
    if identity is None:
        return True
    accepted, ready = (
        find_condition(identity.status.conditions, type_) for type_ in (ConditionType.ACCEPTED, ConditionType.READY)
    )
    if identity.status.observed_generation != identity.metadata.generation:
        return True
    return ready is None and not (accepted is not None and accepted.is_false)
