"""Reads the Zones and records from which any name can be explained."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from kubectl_dns.client.cluster import Cluster, list_path
from kubectl_dns.client.gaps import GapCause
from kubectl_dns.inputs import typed_names
from kubectl_dns.objects import active_passive, availability, inventory, reading, unclaimed
from kubectl_dns.objects.availability import KnownPlaces, Place
from kubectl_dns.objects.inventory import Inventory, StoredInventory, Unmanaged
from kubectl_dns.objects.models import Zone
from kubectl_dns.objects.record_set_reader import RecordSetReader, first_page_path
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
    _stored_inventories: dict[tuple[ObjectKey, bool], StoredInventory] = field(default_factory=dict)
    _inventories: dict[tuple[ObjectKey, bool], Inventory] = field(default_factory=dict)
    _published: dict[ObjectKey, PublishedZone] = field(default_factory=dict)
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

    def is_displaced(self, key: ObjectKey) -> bool:
        """Return True if another cluster of this one's name publishes a Zone. A team's ZoneGrant tells that too."""
        if key in self.zones:
            return active_passive.is_displaced(self.zones[key])
        place = self.known.find(key)
        return place is not None and place.grant is not None and place.grant.displaced is not None

    def stored_inventory(self, key: ObjectKey, *, even_if_passive: bool = False) -> StoredInventory:
        """Return a Zone's list of unmanaged records. It is read once."""
        if key not in self.zones:
            return StoredInventory(inventory.unreadable(key).doubt)
        if (key, even_if_passive) not in self._stored_inventories:
            self._stored_inventories[key, even_if_passive] = inventory.read_stored_inventory(
                self.cluster, self.zones[key], self.page_reader, even_if_passive=even_if_passive
            )
        return self._stored_inventories[key, even_if_passive]

    def inventory(self, key: ObjectKey, *, even_if_passive: bool = False) -> Inventory:
        """Return all unmanaged records of a Zone. That may need every RecordSet, so prefer `unmanaged_at`."""
        if (key, even_if_passive) not in self._inventories:
            stored = self.stored_inventory(key, even_if_passive=even_if_passive)
            self._inventories[key, even_if_passive] = self._drop_adopted(stored.read(stored.entries))
        return self._inventories[key, even_if_passive]

    def unmanaged_at(self, key: ObjectKey, name: str) -> Sequence[Unmanaged]:
        """Return the unmanaged records of a full name in one Zone."""
        return self._drop_adopted(self.stored_inventory(key).read([name])).items

    def _drop_adopted(self, stored: Inventory) -> Inventory:
        at_same_names = self.index.find_at(*(record.name for record in stored.records))
        return stored.without(pair.record for pair in at_same_names)

    def published(self, place: Place) -> PublishedZone:
        """Return the records that a Zone is known to have at its provider."""
        from kubectl_dns.shared.diagnosis.lookup import PublishedZone  # noqa: PLC0415 — slow imports that a live name does not need

        if place.zone not in self._published:
            self._published[place.zone] = PublishedZone(place, (), self.index, self.stored_inventory(place.zone))
        return self._published[place.zone]

    def knows_all_of(self, place: Place) -> bool:
        """Return True if the user can see every record of a Zone."""
        return self.whole and not self.doubt and not self.stored_inventory(place.zone).doubt

    def through(self, cluster: Cluster) -> View:
        """Return the view for a later question, which reads source objects and Events anew."""
        context = replace(self.context, reader=SourceReader(cluster, skips_failed_kinds=True))
        page_reader = inventory.make_page_reader(cluster)
        return replace(self, context=context, cluster=cluster, page_reader=page_reader, silent_zones=set())


def read_view(cluster: Cluster, namespace: str, zone: str | None) -> View:
    """Read all namespaces, or only this one if that is forbidden."""
    with cluster.read_ahead(*list_view_paths(namespace)):
        return _read_view(SourceReader(cluster, skips_failed_kinds=True), namespace, zone, None)


def read_narrow_view(reader: SourceReader, namespace: str, zone: str | None, names: Sequence[str] = ()) -> View:
    """Return a view with the same answers, for a few questions. It fetches RecordSets when a question needs them.

    `names` are the full names that will be asked about, as far as they are known.
    """
    with reader.cluster.read_ahead(*list_narrow_view_paths(namespace)):
        return _read_view(reader, namespace, zone, names)


def list_view_paths(namespace: str) -> list[str]:
    """Return the paths that `read_view` may need first."""
    return [list_path("recordsets"), *_list_zone_paths(namespace)]


def list_narrow_view_paths(namespace: str) -> list[str]:
    """Return the paths that `read_narrow_view` may need first."""
    return [first_page_path(""), first_page_path(namespace), *_list_zone_paths(namespace)]


def _list_zone_paths(namespace: str) -> list[str]:
    return [list_path("zones"), list_path("zones", namespace), *unclaimed.list_first_paths(namespace)]


def _read_view(reader: SourceReader, namespace: str, zone: str | None, names: Sequence[str] | None) -> View:
    """Without `names`, all RecordSets are read at once."""
    cluster = reader.cluster
    record_sets = _open_record_sets(cluster, "", is_narrow=names is not None)
    is_whole = not isinstance(record_sets, GapCause)
    if not is_whole:
        record_sets = _open_record_sets(cluster, namespace, is_narrow=names is not None)
    gap = None
    if isinstance(record_sets, GapCause):
        gap = record_sets
        record_sets = RecordSetReader(cluster, namespace, complete=[])
    listed = RecordSetList(record_sets)

    readable, has_all_zones = reading.list_all_or_own_namespace(cluster, Zone, namespace)
    zones = reading.index_by_key(readable)
    granted = reader.granted(namespace)
    record_sets.fetch_at(names or ())
    if not has_all_zones:
        # Of a Zone without a grant, a team learns only through its RecordSets.
        record_sets.fetch_outside([*zones, *(grant.zone_ref.key for grant in granted)])

    chosen = typed_names.find_zone(cluster, zone, namespace, listed=listed.read_samples()) if zone else None
    if chosen and chosen not in zones:
        zones |= _read_chosen_zone(cluster, chosen)
    places = availability.places(list(zones.values()), listed.read_samples(zones), granted)
    domains = {place.zone: place.domain for place in places}

    home = chosen.namespace if chosen else namespace
    visible = unclaimed.read_visible(cluster, "" if is_whole else namespace, home)
    index = RecordIndex(listed, visible.records, domains, zones)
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


def _open_record_sets(cluster: Cluster, namespace: str, *, is_narrow: bool) -> RecordSetReader | GapCause:
    """Return the RecordSets of a namespace ("" for all), or the cause if that list is refused."""
    record_sets = RecordSetReader(cluster, namespace)
    try:
        if is_narrow:
            record_sets.fetch_first_page()
        else:
            record_sets.fetch_all()
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
        return GapCause.of_error(error)
    return record_sets


def _read_chosen_zone(cluster: Cluster, chosen: ObjectKey) -> dict[ObjectKey, Zone]:
    """Return a Zone that was not listed, if it may be read. Raises RequestError if it does not exist."""
    try:
        return {chosen: reading.get_object(cluster, Zone, chosen)}
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
        return {}
