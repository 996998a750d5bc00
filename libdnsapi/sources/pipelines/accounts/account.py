"""The part of a managed pipeline that depends on its type. Pure."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from typing import NamedTuple

from libdnsapi.api.dns.identity import Identity, IdentityKind
from libdnsapi.api.externaldns.dnsprovider import PipelineSpec
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.provider_table import PIPELINE_PROVIDERS
from libdnsapi.sources.pipelines.visibility import Visibility

ONLY_ADOPTS: JsonObject = {"zoneCreationPolicy": "Deny", "zoneDeletionPolicy": "Retain"}
"""The parameters of a class that creates and deletes no zones."""


class FoundZone(NamedTuple):
    """A zone at the provider. `adoption` is what a Zone needs to take it over."""

    id: str
    domain: str
    adoption: JsonObject | None = None
    visibility: Visibility = Visibility.PUBLIC


@dataclass(frozen=True, slots=True)
class AccountType[IdentityT: Identity]:
    """How a pipeline of one type becomes an identity, a class and Zones."""

    identities: IdentityKind[IdentityT]
    identity: Callable[[PipelineSpec], JsonObject]
    """Returns the identity's spec. A field that is None must be absent."""
    zones: Callable[[PipelineSpec, IdentityT], Iterable[FoundZone]]
    problem: Callable[[dict[str, str]], str | None] = lambda _: None
    """Returns why no identity can be made from `spec.config`."""
    parameters: JsonObject = field(default_factory=dict)
    matches_zone_names: Callable[[PipelineSpec], bool] = lambda _: True
    """Returns True if a zone's name must match the domain filter's regular expressions, as in ExternalDNS."""
    private_zones: Callable[[PipelineSpec, IdentityT], Iterable[FoundZone]] = lambda _spec, _identity: ()
    """Returns the private zones that ExternalDNS would serve, and that the pipeline leaves out by default."""
    private_parameters: JsonObject | None = None
    """The parameters of the class for private zones; None if the provider has none."""
    controller_name: Callable[[PipelineSpec], str] = lambda spec: PIPELINE_PROVIDERS[spec.type].controller_name
    unchecked: Callable[[PipelineSpec, IdentityT], str] = lambda _spec, _identity: ""
    """Returns advice for the user while no controller has checked the identity."""
    hides_zones: bool = False
    """True if the provider leaves out the zones that the credentials may not read, and reports no error."""


def discovery(spec: PipelineSpec) -> JsonObject:
    """Return the `zoneDiscovery` that lists the zones under a pipeline's domain filter."""
    found: JsonObject = {"enabled": True}
    if spec.domain_filter is not None and spec.domain_filter.include:
        found["domains"] = [suffix.removeprefix(".") for suffix in spec.domain_filter.include]
    return found
