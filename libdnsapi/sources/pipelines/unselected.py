"""Says why a pipeline that covers a name does not select an endpoint. Pure."""

from dataclasses import replace

from libdnsapi.sources.objects.endpoints import NOT_SELECTED, SourceEndpoint, WithheldCause
from libdnsapi.sources.pipelines.model import Pipeline


def unselected(endpoint: SourceEndpoint, pipeline: Pipeline) -> SourceEndpoint:
    """Return an endpoint without its values, and with the reason why this pipeline does not select it."""
    return replace(endpoint, values=(), withheld=_cause(endpoint, pipeline))


def _cause(endpoint: SourceEndpoint, pipeline: Pipeline) -> WithheldCause:
    """Return why a pipeline does not select an endpoint.

    Object and type filters exclude much on purpose, so their causes are not warnings.
    """
    shown, selection = f"{pipeline.kind} {pipeline.key.name}", pipeline.selection
    if field := selection.objects.rejecting_field(endpoint.source, endpoint.options.metadata):
        note = f"{field} of {shown} does not select this object"
        return WithheldCause(NOT_SELECTED, note, quiet=not endpoint.options.asked, warning=False)
    if selection.ignores_name(endpoint) and selection.ignores_tls:
        return WithheldCause(NOT_SELECTED, f"{shown} ignores the hosts in spec.tls", quiet=True)
    if selection.ignores_name(endpoint):
        note = "a wildcard in spec.tls asks only for a certificate. To publish it, add a rule with this host"
        return WithheldCause(NOT_SELECTED, note, over=True, quiet=True)  # there is no record to keep
    if endpoint.type not in selection.types:
        note = f"spec.managedRecordTypes or spec.excludeRecordTypes of {shown} leaves out {endpoint.type}"
        return WithheldCause(NOT_SELECTED, note, warning=False)
    through = endpoint.through
    if through is None or selection.admits(through):
        return WithheldCause(NOT_SELECTED, f"spec.targetNetFilter of {shown} leaves out its address")
    if through.gateway is not None:
        return WithheldCause(NOT_SELECTED, f"spec.gateways of {shown} does not select Gateway {through.gateway}")
    own_class = f"the class {through.ingress_class[:80]!r}" if through.ingress_class else "an Ingress without a class"
    return WithheldCause(NOT_SELECTED, f"spec.ingressClassNames of {shown} does not select {own_class}")
