"""What a ZoneClass allows a Zone, and a Zone a RecordSet, apart from `allowedRecordSets`.

Core decides with these rules, and `kubectl dns plan` predicts with them.
"""

from collections.abc import Mapping

from libdnsapi.api.dns.annotations import permits_adoption
from libdnsapi.api.dns.fields.adoption import needs_permission
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.dns.zoneclass import ZoneClass
from libdnsapi.api.meta import JsonObject
from libdnsapi.dns.names import is_subdomain


def find_namespace_refusal(zone_class: ZoneClass, namespace: str, labels: Mapping[str, str] | None) -> str | None:
    """Return why a class refuses the Zones of a namespace, or None. Unknown labels match no selector."""
    if zone_class.allows_namespace(namespace, labels):
        return None
    return f"ZoneClass {zone_class.key} does not allow Zones of namespace {namespace}."


def find_domain_refusal(zone_class: ZoneClass, domain: str) -> str | None:
    """Return why a class refuses a Zone's domain, or None."""
    suffixes = zone_class.spec.allowed_zones.domain_names
    if suffixes is None or any(is_subdomain(domain, suffix) for suffix in suffixes):
        return None
    return f"ZoneClass {zone_class.key} does not allow the domain {domain}."


def lacks_adoption_permission(zone: Zone, namespace: str, adoption: JsonObject | None) -> bool:
    """Return True if an adoption from this namespace needs the permission of the Zone's owner, and does not have it."""
    if namespace == zone.metadata.namespace:
        return False
    return needs_permission(adoption) and not permits_adoption(zone.metadata.annotations, adoption)


def may_override(namespace: str, original_namespace: str, follower_namespace: str) -> bool:
    """Return True if a namespace may replace a copy. Any other could take a team's name at the follower."""
    return namespace in (original_namespace, follower_namespace)
