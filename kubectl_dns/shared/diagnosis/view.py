"""Reads the Zones and records from which any name can be explained."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from kubectl_dns.client.cluster import Cluster, Document
from kubectl_dns.client.gaps import GapCause
from kubectl_dns.inputs import typed_names
from kubectl_dns.objects import availability, inventory, reading, unclaimed, waiting
from kubectl_dns.objects.availability import KnownPlaces, Place
from kubectl_dns.objects.inventory import Inventory
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.shared.diagnosis.context import ExplainContext
from kubectl_dns.shared.diagnosis.record_index import Pair, RecordIndex, RecordSetList
from kubectl_dns.shared.diagnosis.unanswered import ControllerActivity
from kubectl_dns.shared.sources.reading import SourceReader
from kubectl_dns.terminal.errors import FORBIDDEN, RequestError
from libdnsapi.api.meta import ObjectKey

if TYPE_CHECKING:
    from kubectl_dns.shared.diagnosis.lookup import PublishedZone


@dataclass(frozen=True, slots=True)
class View:
    """What the user may read. `pairs` and `known` have only the Zone of `--zone`."""

    namespace: str
    context: ExplainContext
    zones: Mapping[ObjectKey, Zone]
    known: KnownPlaces
    whole: bool
    """True if it has the RecordSets of all namespaces."""
    doubt: str
    """Why waiting records can be missing, or ""."""
    cluster: Cluster
    page_reader: inventory.PageReader
    activity: ControllerActivity
    chosen: ObjectKey | None = None
    """The Zone of `--zone`."""
    _inventories: dict[tuple[ObjectKey, bool], Inventory] = field(default_factory=dict)
    _published: dict[ObjectKey, "PublishedZone"] = field(default_factory=dict)
    silent_zones: set[ObjectKey] = field(default_factory=set)
    """The Zones whose name servers did not answer. Behind a firewall, each further name would cost seconds."""

    @property
    def index(self) -> RecordIndex:
        """The records of all Zones."""
        return self.context.index

    @property
    def pairs(self) -> Sequence[Pair]:
        """All records. This reads every RecordSet, so ask `index` about a single name or object."""
        return self.index.pairs if self.chosen is None else self.keep_chosen(self.index.pairs)

    def keep_chosen(self, pairs: Iterable[Pair]) -> list[Pair]:
        """Leave out the records of other Zones than that of `--zone`."""
        return [pair for pair in pairs if self.chosen in (None, pair.record.zone)]

    def at_name(self, zone: ObjectKey, name: str) -> Sequence[Pair]:
        """Return the RecordSets of a full name in one Zone."""
        return self.keep_chosen(pair for pair in self.index.find_at(name) if pair.record.zone == zone)

    def inventory(self, key: ObjectKey, *, even_if_passive: bool = False) -> Inventory:
        """Return the unmanaged records of a Zone. They are read once."""
        if key not in self.zones:
            return inventory.unreadable(key)
        if (key, even_if_passive) not in self._inventories:
            found = inventory.read_inventory(
                self.cluster, self.zones[key], self.page_reader, even_if_passive=even_if_passive
            )
            at_same_names = []
            for name in {record.name for record in found.records}:
                at_same_names += [pair.record for pair in self.index.find_at(name)]
            self._inventories[key, even_if_passive] = found.without(at_same_names)
        return self._inventories[key, even_if_passive]

    def published(self, place: Place) -> "PublishedZone":
        """Return the records that a Zone is known to have at its provider."""
        from kubectl_dns.shared.diagnosis.lookup import PublishedZone  # noqa: PLC0415 — slow imports that a live name does not need

        if place.zone not in self._published:
            self._published[place.zone] = PublishedZone(place, self.inventory(place.zone).records, self.index)
        return self._published[place.zone]

    def knows_all_of(self, place: Place) -> bool:
        """Return True if the user can see every record of a Zone."""
        return self.whole and not self.doubt and not self.inventory(place.zone).doubt

    def through(self, cluster: Cluster) -> "View":
        """Return the view for a later question, which reads source objects and Events anew."""
        context = replace(self.context, reader=SourceReader(cluster, skips_failed_kinds=True))
        page_reader = inventory.make_page_reader(cluster)
        return replace(self, context=context, cluster=cluster, page_reader=page_reader, silent_zones=set())


def read_view(cluster: Cluster, namespace: str, zone: str | None) -> View:
    """Read all namespaces, or only this one if that is forbidden."""
    reader = SourceReader(cluster, skips_failed_kinds=True)
    documents = _list_record_sets(cluster, "")
    is_whole = not isinstance(documents, GapCause)
    if not is_whole:
        documents = _list_record_sets(cluster, namespace)
    gap = None
    if isinstance(documents, GapCause):
        gap = documents
        documents = []
    listed = RecordSetList(documents, cluster)

    chosen = typed_names.find_zone(cluster, zone, namespace, listed=listed.read_samples()) if zone else None
    zones, has_all_zones = _read_zones(cluster, namespace, chosen)
    places = availability.places(list(zones.values()), listed.read_samples(zones), reader.granted(namespace))
    domains = {place.zone: place.domain for place in places}

    home = chosen.namespace if chosen else namespace
    visible = unclaimed.read_visible(cluster, "" if is_whole else namespace, home)
    left_behind = waiting.drop_shown(listed.read_deleted(), visible.records)
    index = RecordIndex(listed, left_behind, domains, zones)
    return View(
        namespace=namespace,
        context=ExplainContext(reader, list(zones.values()), index, has_all_zones, record_set_gap=gap),
        zones=zones,
        known=KnownPlaces(place for place in places if chosen in (None, place.zone)),
        whole=is_whole,
        doubt=visible.doubt,
        cluster=cluster,
        page_reader=inventory.make_page_reader(cluster),
        activity=ControllerActivity(cluster, listed),
        chosen=chosen,
    )


def _list_record_sets(cluster: Cluster, namespace: str) -> list[Document] | GapCause:
    """Return the RecordSets of a namespace ("" for all) as JSON, or the cause if that list is refused."""
    try:
        return cluster.list(RecordSet.resource.plural, namespace)
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
        return GapCause.of_error(error)


def _read_zones(cluster: Cluster, namespace: str, chosen: ObjectKey | None) -> tuple[dict[ObjectKey, Zone], bool]:
    """Return the Zones that may be read, and whether these are all. Raises if the chosen one does not exist."""
    zones, is_whole = reading.list_all_or_own_namespace(cluster, Zone, namespace)
    if chosen:
        try:
            zones.append(reading.get_object(cluster, Zone, chosen))
        except RequestError as error:
            if error.status != FORBIDDEN:
                raise
    return reading.index_by_key(zones), is_whole
