"""The caches from which the controller and the solver reach the same decision about a Challenge."""

from dataclasses import dataclass

from libdnsapi.acme.challenge import CHALLENGES, Challenge
from libdnsapi.acme.placement import ChallengeRecord, PlacedRecord, Unsolvable, place_record
from libdnsapi.api.dns.recordset import RECORD_SETS, RecordSet
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.meta import Namespace, ObjectKey
from libdnsapi.api.names import ACME_CHALLENGE_LABEL
from libdnsapi.dns.wildcards import ancestors
from libdnsapi.rules.zones.other_zones import BY_DOMAIN
from libdnsapi.runtime.indexer import Indexers
from libdnsapi.runtime.informer import Informer
from libdnsapi.runtime.manager import Manager
from libdnsapi.runtime.store import Store


@dataclass(frozen=True, slots=True)
class PolicyCaches:
    """Zones, with the index BY_DOMAIN, and the namespaces that their rules select."""

    zones: Store[Zone]
    namespaces: Store[Namespace]

    def containing(self, fqdn: str) -> list[Zone]:
        """Return the Zones whose domain contains a name."""
        keys = (key for domain in (fqdn, *ancestors(fqdn)) for key in self.zones.by_index(BY_DOMAIN, domain))
        return [*filter(None, map(self.zones.fitting, keys))]

    def place(self, record: ChallengeRecord | Unsolvable) -> PlacedRecord | Unsolvable:
        """Choose the Zone for a record."""
        if isinstance(record, Unsolvable):
            return record
        namespace = self.namespaces.fitting(ObjectKey("", record.namespace))
        named = self.zones.fitting(record.zone_key) if record.zone_key else None
        return place_record(record, self.containing(record.fqdn), namespace.metadata.labels if namespace else {}, named)


def watch_challenges(manager: Manager, indexers: Indexers[Challenge]) -> Informer[Challenge]:
    """Add the cache of Challenges. cert-manager may be installed later."""
    return manager.informer(CHALLENGES, Challenge, indexers=indexers, optional=True)


def watch_challenge_records(manager: Manager, indexers: Indexers[RecordSet] | None = None) -> Informer[RecordSet]:
    """Add the cache of the RecordSets that were made from Challenges."""
    selector = f"{ACME_CHALLENGE_LABEL}=true"
    return manager.informer(
        RECORD_SETS, RecordSet, name="acme-recordsets", label_selector=selector, indexers=indexers, optional=True
    )
