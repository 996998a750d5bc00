"""Reads the Zones and records from which any name can be explained."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.inputs import typed_names
from kubectl_dns.objects import availability, claims, inventory, unclaimed
from kubectl_dns.objects.availability import Place
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.objects.inventory import Inventory
from kubectl_dns.objects.waiting import beside
from kubectl_dns.shared.diagnosis.groups import Pair
from kubectl_dns.shared.diagnosis.sources import marks
from kubectl_dns.shared.diagnosis.surroundings import Surroundings
from kubectl_dns.shared.sources.reading import SourceReader
from kubectl_dns.terminal.errors import FORBIDDEN, RequestError

if TYPE_CHECKING:
    from kubectl_dns.shared.diagnosis.lookup import PublishedZone


@dataclass(frozen=True, slots=True)
class View:
    """What the user may read. `pairs` and `known` have only the Zone of `--zone`."""

    namespace: str
    around: Surroundings
    zones: Mapping[ZoneKey, Document]
    pairs: Sequence[Pair]
    known: Sequence[Place]
    whole: bool
    """True if it has the RecordSets of all namespaces."""
    doubt: str
    """Why waiting records can be missing, or ""."""
    cluster: Cluster
    chosen: ZoneKey | None = None
    """The Zone of `--zone`."""
    _inventories: dict[tuple[ZoneKey, bool], Inventory] = field(default_factory=dict)
    _published: dict[ZoneKey, "PublishedZone"] = field(default_factory=dict)
    _by_name: dict[tuple[ZoneKey, str], list[Pair]] = field(default_factory=dict)
    silent_zones: set[ZoneKey] = field(default_factory=set)
    """The Zones whose name servers did not answer. Behind a firewall, each further name would cost seconds."""

    def at_name(self, zone: ZoneKey, name: str) -> Sequence[Pair]:
        """Return the RecordSets of a full name in one Zone."""
        if not self._by_name:
            by_name: dict[tuple[ZoneKey, str], list[Pair]] = {}
            for claim, record in self.pairs:
                by_name.setdefault((record.zone, record.name), []).append((claim, record))
            self._by_name.update(by_name)  # at once, because the console's threads share a view
        return self._by_name.get((zone, name), ())

    def inventory(self, key: ZoneKey, *, even_if_passive: bool = False) -> Inventory:
        """Return the unmanaged records of a Zone. They are read once."""
        if key not in self.zones:
            return inventory.unreadable(key)
        if (key, even_if_passive) not in self._inventories:
            found = inventory.read(self.cluster, self.zones[key], even_if_passive=even_if_passive)
            self._inventories[key, even_if_passive] = found.without(self.around.records)
        return self._inventories[key, even_if_passive]

    def published(self, place: Place) -> "PublishedZone":
        """Return the records that a Zone is known to have at its provider."""
        from kubectl_dns.shared.diagnosis.lookup import PublishedZone  # noqa: PLC0415 — slow imports that a live name does not need

        if place.zone not in self._published:
            self._published[place.zone] = PublishedZone(
                place, [*self.around.records, *self.inventory(place.zone).records]
            )
        return self._published[place.zone]

    def knows_all_of(self, place: Place) -> bool:
        """Return True if the user can see every record of a Zone."""
        return self.whole and not self.doubt and not self.inventory(place.zone).doubt

    def through(self, cluster: Cluster) -> "View":
        """Return the view for a later question, which reads source objects and Events anew."""
        around = replace(self.around, reader=SourceReader(cluster))
        return replace(self, around=around, cluster=cluster, silent_zones=set())


def read_view(cluster: Cluster, namespace: str, zone: str | None) -> View:
    """Read all namespaces, or only this one if that is forbidden."""
    reader = SourceReader(cluster)
    listed, whole = claims.widest(cluster, "recordsets", namespace)
    may_list = whole or bool(listed) or _may_list(cluster, namespace)
    chosen = typed_names.find_zone(cluster, zone, namespace, listed=listed) if zone else None
    zones, has_all_zones = _zones(cluster, namespace, chosen)
    seen = availability.places(list(zones.values()), listed, reader.granted(namespace))
    domains = {one.zone: one.domain for one in seen}
    visible = unclaimed.visible(cluster, "" if whole else namespace, chosen[0] if chosen else namespace)
    shown = listed + beside(listed, visible.records)
    every = [(one, marks.with_full_name(one, claims.record(one, domains, zones))) for one in shown]
    around = Surroundings(reader, [*zones.values()], listed, [one for _, one in every], has_all_zones, may_list)
    pairs = [pair for pair in every if chosen in (None, pair[1].zone)]
    return View(
        namespace,
        around,
        zones,
        pairs,
        [one for one in seen if chosen in (None, one.zone)],
        whole,
        visible.doubt,
        cluster,
        chosen,
    )


def _may_list(cluster: Cluster, namespace: str) -> bool:
    try:
        cluster.list("recordsets", namespace)
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
        return False
    return True


def _zones(cluster: Cluster, namespace: str, chosen: ZoneKey | None) -> tuple[dict[ZoneKey, Document], bool]:
    """Return the Zones that may be read, and whether these are all. Raises if the chosen one does not exist."""
    found, whole = claims.widest(cluster, "zones", namespace)
    try:
        found += [cluster.get("zones", chosen[1], chosen[0])] if chosen else []
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
    return {claims.key_of(one): one for one in found}, whole
