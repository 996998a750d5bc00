"""Computes the ZoneGrant that a Zone gives a namespace. Pure."""

import hashlib
from collections.abc import Mapping
from dataclasses import dataclass

from libdnsapi.api.conditions import ConditionType, find_condition
from libdnsapi.api.dns._zonegrant import ZoneGrantSpec
from libdnsapi.api.dns.references import OBJECT_NAME_MAX_LENGTH, FullRef, ProviderRef
from libdnsapi.api.dns.zone import AllowedRecordSetsRule, Zone
from libdnsapi.api.meta import ObjectKey
from libdnsapi.dns.policy import allowed_records


@dataclass(frozen=True, slots=True)
class Offer:
    """The part of a Zone that its grants depend on."""

    zone: ObjectKey
    domain: str
    provider: ProviderRef
    visibility: str | None
    rules: tuple[AllowedRecordSetsRule, ...]

    def to(self, namespace: str, labels: Mapping[str, str] | None) -> ZoneGrantSpec | None:
        """Return the grant of a namespace, or None. The Zone's own namespace reads the Zone itself."""
        records = allowed_records(self.rules, labels)
        if not records or namespace == self.zone.namespace:
            return None
        reference = FullRef(namespace=self.zone.namespace, name=self.zone.name)
        fields = {"zoneRef": reference, "domainName": self.domain, "provider": self.provider}
        return ZoneGrantSpec.model_validate(fields | {"visibility": self.visibility, "records": records})


def offer_of(zone: Zone | None) -> Offer | None:
    """Return a Zone's rules for other namespaces, or None if it accepts no new RecordSets from them."""
    if zone is None or zone.metadata.deleting or not zone.spec.allowed_record_sets:
        return None
    accepted = find_condition(zone.status.conditions, ConditionType.ACCEPTED)
    if accepted is None or not accepted.is_true:
        return None
    visibility = zone.status.visibility or ("Public" if zone.status.name_servers else None)
    return Offer(zone.key, zone.spec.domain_name, zone.spec.provider, visibility, zone.spec.allowed_record_sets)


def grant_name(zone: ObjectKey) -> str:
    """Return the name of a Zone's grants. A namespace has no dot in its name, so no two Zones share one."""
    name = f"{zone.namespace}.{zone.name}"
    if len(name) < OBJECT_NAME_MAX_LENGTH:
        return name
    digest = hashlib.sha256(name.encode()).hexdigest()
    return name[: OBJECT_NAME_MAX_LENGTH - len(digest)] + digest
