"""Whether a pipeline publishes an endpoint with routing settings into a Zone. Pure.

Earlier releases published no object with a set identifier, and ignored the other settings. An upgrade must change
neither, so a pipeline has to opt in.
"""

from libdnsapi._sources.objects.annotations import UNSUPPORTED, SourceFinding
from libdnsapi._sources.objects.endpoints import SourceEndpoint
from libdnsapi._sources.objects.routing_options import ANNOTATION, RoutingWishError
from libdnsapi._sources.pipelines.model import ROUTING_POLICIES, Pipeline, TargetZone
from libdnsapi.api.externaldns._differences import Difference

_NOT_SUPPORTED = "RoutingPolicyNotSupported"
_HELD = "Published records stay as they are"


def policy_refusal(endpoint: SourceEndpoint, pipeline: Pipeline, zone: TargetZone) -> SourceFinding | None:
    """Return why an endpoint is not published in a Zone. An invalid member is never published as a simple record."""
    wish = endpoint.options.routing
    if not wish.identifier and not (pipeline.routing_policies and wish.written):
        return None
    name, whose = endpoint.name, pipeline.full_name
    if wish.identifier and not zone.is_route53:
        note = f"{name}: {wish.identifier_name} works only at Route 53, and not in Zone {zone.key}. {_HELD}"
        return SourceFinding(_NOT_SUPPORTED, note, pipelines=whose)
    if not pipeline.routing_policies:
        note = f"{name}: {wish.identifier_name} needs {_opt_in(pipeline)}. {_HELD}"
        return SourceFinding(_NOT_SUPPORTED, note, pipelines=whose)
    try:
        wish.options()
    except RoutingWishError as error:
        cause = Difference.GEOPROXIMITY if wish.is_geoproximity else Difference.INVALID_VALUES
        return SourceFinding("InvalidRoutingPolicy", f"{name}: {error}. {_HELD}", pipelines=whose, difference=cause)
    return None


def ignored_settings(endpoint: SourceEndpoint, pipeline: Pipeline) -> tuple[SourceFinding, ...]:
    """Report the routing settings that are ignored because the endpoint is published as a simple record."""
    wish = endpoint.options.routing
    if wish.identifier or pipeline.routing_policies or not wish.settings or not wish.written:
        return ()
    note = (
        f"{endpoint.name}: ignored: {', '.join(wish.written)}. A routing policy needs {wish.identifier_name}, and"
        f" {_opt_in(pipeline)}"
    )
    return (SourceFinding(UNSUPPORTED if wish.prefix == ANNOTATION else "PropertyNotSupported", note),)


def _opt_in(pipeline: Pipeline) -> str:
    return f'{ROUTING_POLICIES}: "true" in spec.config of {pipeline.kind} {pipeline.key.name}'
