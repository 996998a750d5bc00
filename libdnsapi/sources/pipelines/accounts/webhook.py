"""Managed pipelines of the type webhook. The protocol cannot list zones, so the pipeline names them. Pure."""

from libdnsapi.api.conditions import ConditionType, find_condition
from libdnsapi.api.externaldns.accounts.bridge import identity_spec
from libdnsapi.api.externaldns.dnsprovider import PipelineSpec
from libdnsapi.api.externaldns.pipeline_types.bridge import INSTANCE
from libdnsapi.api.providers.bridge.identity import BRIDGE_IDENTITY_KIND, BridgeIdentity
from libdnsapi.api.providers.bridge.names import controller_name
from libdnsapi.sources.pipelines.accounts.account import AccountType, FoundZone


def _zones(_: PipelineSpec, identity: BridgeIdentity) -> list[FoundZone]:
    """Return a BridgeIdentity's zones once the bridge accepts it. Only the bridge knows which namespaces it serves."""
    accepted = find_condition(identity.status.conditions, ConditionType.ACCEPTED)
    if accepted is None or not accepted.is_true:
        return []
    return [FoundZone(zone.domain, zone.domain) for zone in identity.spec.zones]


def _unchecked(_: PipelineSpec, identity: BridgeIdentity) -> str:
    name = identity.spec.instance
    return (
        f"The instance {name} has not checked this pipeline's identity. It must run, and the chart value "
        f"bridge.instances.{name}.identityNamespaces must list {identity.metadata.namespace}"
    )


ACCOUNT = AccountType(
    BRIDGE_IDENTITY_KIND,
    identity_spec,
    _zones,
    matches_zone_names=lambda _: False,
    controller_name=lambda spec: controller_name((spec.config or {})[INSTANCE]),
    unchecked=_unchecked,
)
