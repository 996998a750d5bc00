"""Decides whether a record goes through Cloudflare's proxy. Pure.

The proxy passes only HTTP, so a pipeline's default leaves out other names. But taking the proxy off shows the origin's
address to everybody, so only a setting that somebody wrote does that to a record that has it.
"""

from collections.abc import Sequence
from enum import Enum, auto

from libdnsapi.api.conditions import ConditionType, find_condition
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.providers.cloudflare.rules import has_underscore_label, is_tunnel
from libdnsapi.api.reasons import Reason
from libdnsapi.rules.warnings.cloudflare_proxy import is_proxied
from libdnsapi.sources.objects.cloudflare import PROXIABLE
from libdnsapi.sources.objects.endpoints import SourceEndpoint
from libdnsapi.sources.pipelines.routing import ZonePlacement


class Proxy(Enum):
    """The decision about one record set."""

    OFF = auto()
    ON = auto()
    LEFT_OUT = auto()
    """Off, although the pipeline's default is on."""
    KEPT_WITHOUT_HTTP = auto()
    """On only because the record has had it. Its object serves no HTTP, so somebody must decide."""

    @property
    def is_on(self) -> bool:
        """True if the record is proxied."""
        return self in {Proxy.ON, Proxy.KEPT_WITHOUT_HTTP}


def choose_proxy(
    placement: ZonePlacement,
    name: str,
    type_: RecordType,
    endpoints: Sequence[SourceEndpoint],
    live: Sequence[RecordSet],
) -> Proxy:
    """Decide for the record set of these endpoints, the oldest first. `live` are the RecordSets of its name."""
    if not placement.zone.is_cloudflare or type_ not in PROXIABLE:
        return Proxy.OFF
    if leads_to_tunnel(endpoints):
        return Proxy.ON

    wishes = [endpoint.options.cloudflare for endpoint in endpoints]
    for wish in wishes:
        if wish.proxied is not None:
            return Proxy.ON if wish.proxied else Proxy.OFF

    if placement.pipeline.cloudflare.proxied:
        return _follow_default(name, endpoints, live)
    is_mistyped = any(wish.is_mistyped for wish in wishes)
    return Proxy.ON if is_mistyped and _has_proxy(live) else Proxy.OFF


def _follow_default(name: str, endpoints: Sequence[SourceEndpoint], live: Sequence[RecordSet]) -> Proxy:
    """Decide for a record without a setting of its own, in a pipeline whose default is the proxy."""
    serves_http = all(endpoint.options.serves_http for endpoint in endpoints)
    if serves_http and not has_underscore_label(name):
        return Proxy.ON
    was_proxied = _has_proxy(live) or any(map(_differs_from_external_dns, live))
    if not was_proxied:
        return Proxy.LEFT_OUT
    return Proxy.ON if serves_http else Proxy.KEPT_WITHOUT_HTTP


def _has_proxy(live: Sequence[RecordSet]) -> bool:
    return any(is_proxied(record_set.spec) for record_set in live)


def leads_to_tunnel(endpoints: Sequence[SourceEndpoint]) -> bool:
    """Return True if the oldest endpoint, whose target a CNAME gets, names a Cloudflare Tunnel."""
    oldest = endpoints[0]
    return oldest.type is RecordType.CNAME and any(map(is_tunnel, oldest.values[:1]))


def _differs_from_external_dns(record_set: RecordSet) -> bool:
    """Return True if ExternalDNS has published another record here. Its default proxies every name.

    A name that our default leaves out takes over only an equal record, so this is found before anything is written.
    """
    programmed = find_condition(record_set.status.conditions, ConditionType.PROGRAMMED)
    is_mismatch = programmed is not None and programmed.reason == Reason.EXTERNAL_RESOURCE_MISMATCH
    return is_mismatch and "marker" in (record_set.spec.adoption or {})
