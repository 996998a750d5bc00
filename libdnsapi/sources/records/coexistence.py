"""Which types can share a name with a CNAME in one pipeline and Zone. Pure.

The provider must accept the pair, and must also flatten the CNAME. A resolver that sees a CNAME follows it for every
type (RFC 1034, section 3.6.2), so the other records would be published and never be found.
"""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.dns.exclusions import allows_beside_cname
from libdnsapi.dns.names import APEX
from libdnsapi.sources.objects.endpoints import SourceEndpoint
from libdnsapi.sources.pipelines.routing import ZonePlacement
from libdnsapi.sources.records.cloudflare_proxy import choose_proxy


def note_flattening(
    placement: ZonePlacement, name: str, endpoints: Iterable[SourceEndpoint], live: Sequence[RecordSet]
) -> ZonePlacement:
    """Return a placement that says whether the CNAME of a relative name is flattened: at the apex, or by the proxy."""
    hosts = [endpoint for endpoint in endpoints if endpoint.type is RecordType.CNAME]
    is_proxied = all(choose_proxy(placement, name, RecordType.CNAME, [host], live).is_on for host in hosts)
    return replace(placement, is_flattened=name == APEX or is_proxied)


def select_excluded_by_cname(placement: ZonePlacement, types: Iterable[RecordType]) -> set[RecordType]:
    """Return those of the types that cannot be published beside a CNAME."""
    if not placement.is_flattened:
        return set(types)
    provider = placement.zone.provider.name
    return {type_ for type_ in types if not allows_beside_cname(provider, RecordType.CNAME, type_)}
