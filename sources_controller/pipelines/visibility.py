"""Public and private Zones: which of them a pipeline wants, and what a Zone is. Pure."""

from enum import StrEnum

from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.externaldns.dnsprovider import PipelineSpec
from libdnsapi.api.names import ROUTE53_PROVIDER

ZONE_TYPE = "aws-zone-type"
PRIVATE_CLASS_SUFFIX = "-private"


class Visibility(StrEnum):
    """Who gets answers from a zone. The values are those of `aws-zone-type`."""

    PUBLIC = "public"
    PRIVATE = "private"


def wanted_visibilities(spec: PipelineSpec) -> tuple[Visibility, ...]:
    """Return the visibilities that a pipeline publishes for; none if its setting is not valid."""
    asked = (spec.config or {}).get(ZONE_TYPE, "public" if spec.is_managed else "any")
    return tuple(one for one in Visibility if asked in (one, "any"))


def managed_visibility(zone: Zone) -> Visibility:
    """Return the visibility of a managed pipeline's Zone. Its class adopts only hosted zones of one type."""
    is_private = zone.spec.zone_class_ref.name.endswith(PRIVATE_CLASS_SUFFIX) or zone.status.visibility is not None
    return Visibility.PRIVATE if is_private else Visibility.PUBLIC


def reported_visibility(zone: Zone) -> Visibility | None:
    """Return the visibility in a Zone's status, or None while it is not known.

    A public Zone reports none. So a Zone at Route 53 counts as public only once its status names the hosted zone.
    """
    data = (zone.status.provider.data if zone.status.provider is not None else None) or {}
    # An older core copies the provider's data, but not the visibility.
    if zone.status.visibility is not None or data.get("vpcs"):
        return Visibility.PRIVATE
    return Visibility.PUBLIC if zone.spec.provider.name != ROUTE53_PROVIDER or data.get("hostedZoneID") else None
