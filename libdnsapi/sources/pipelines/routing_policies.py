"""Whether a pipeline publishes an endpoint with routing settings into a Zone. Pure.

Only a set identifier makes an endpoint a member of a group. Without one it is a simple record, whatever else it sets.
"""

from libdnsapi.api.advice.differences import Difference
from libdnsapi.sources.objects.annotations import UNSUPPORTED, SourceFinding
from libdnsapi.sources.objects.endpoints import SourceEndpoint
from libdnsapi.sources.objects.routing_options import ANNOTATION, RoutingWishError
from libdnsapi.sources.pipelines.model import ROUTING_POLICIES, Pipeline, TargetZone

_NOT_SUPPORTED = "RoutingPolicyNotSupported"
_HELD = "Published records stay as they are"


def policy_refusal(endpoint: SourceEndpoint, pipeline: Pipeline, zone: TargetZone) -> SourceFinding | None:
    """Return why an endpoint is not published in a Zone. An invalid member is never published as a simple record."""
    wish = endpoint.options.routing
    if not wish.identifier:
        return None
    name, whose = endpoint.name, pipeline.full_name
    if not zone.is_route53:
        note = f"{name}: {wish.identifier_name} works only at Route 53, and not in Zone {zone.key}. {_HELD}"
        return SourceFinding(_NOT_SUPPORTED, note, pipelines=whose)
    if not pipeline.routing_policies:
        setting = f'{pipeline.kind} {pipeline.key.name} has {ROUTING_POLICIES}: "false"'
        note = f"{name}: {wish.identifier_name} is refused, because {setting}. {_HELD}"
        return SourceFinding(_NOT_SUPPORTED, note, pipelines=whose)
    try:
        wish.options()
    except RoutingWishError as error:
        cause = Difference.GEOPROXIMITY if wish.is_geoproximity else Difference.INVALID_VALUES
        return SourceFinding("InvalidRoutingPolicy", f"{name}: {error}. {_HELD}", pipelines=whose, difference=cause)
    return None


def ignored_settings(endpoint: SourceEndpoint) -> tuple[SourceFinding, ...]:
    """Report the routing settings that are ignored because the endpoint is published as a simple record."""
    wish = endpoint.options.routing
    if wish.identifier or not wish.settings or not wish.written:
        return ()
    note = f"{endpoint.name}: ignored: {', '.join(wish.written)}. A routing policy needs {wish.identifier_name}"
    return (SourceFinding(UNSUPPORTED if wish.prefix == ANNOTATION else "PropertyNotSupported", note),)
