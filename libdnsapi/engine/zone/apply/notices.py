"""Emits Events about Zones and RecordSets. The ledger does not contain their uids, so a cache provides them."""

from collections import Counter
from collections.abc import Iterable, Iterator
from datetime import datetime

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import ObjectKey, ObjectReference, ResourceType
from libdnsapi.engine.budget.pacing_limits import PROGRESS_WINDOW, SMALL
from libdnsapi.engine.cluster.status import Recorder
from libdnsapi.engine.zone.gather.stores import Claims, Stores
from libdnsapi.engine.zone.model.actions import Notice
from libdnsapi.runtime.events import Event


class ClaimEvents:
    """Turns notices into Events. An object that is not in the cache gets none."""

    def __init__(self, recorder: Recorder, stores: Stores) -> None:
        """Emit Events through `recorder`, and look up their Zones and RecordSets in `stores`."""
        self._recorder = recorder
        self._stores = stores

    def post(self, notice: Notice, zone: ObjectKey) -> None:
        """Emit a notice as an Event. Events about RecordSets also refer to the Zone."""
        if notice.kind == "Zone":
            regarding, related = _reference(ZONES, self._stores.zones, notice.key), None
        else:
            regarding = _reference(RECORD_SETS, self._stores.record_sets, notice.key)
            related = _reference(ZONES, self._stores.zones, zone)
        if regarding is not None:
            self._recorder.emit(
                Event(
                    regarding=regarding,
                    related=related,
                    type=notice.type,
                    reason=notice.reason,
                    note=notice.note,
                    action=notice.action,
                )
            )


def outside_bulks(notices: Iterable[Notice]) -> list[Notice]:
    """Drop the progress notices that many RecordSets of one namespace get at once.

    Writes of the ledger have priority at the API server, and core reports the progress of a bulk on its Zone.
    """
    found = list(notices)
    alike = Counter((notice.key.namespace, notice.reason) for notice in found)
    return [notice for notice in found if not notice.progress or alike[notice.key.namespace, notice.reason] <= SMALL]


class ProgressLimit:
    """Limits the progress notices of a bulk that is spread over many zones or batches."""

    def __init__(self) -> None:
        """Start with no progress Events counted."""
        self._since: datetime | None = None
        self._alike = Counter[tuple[str, str]]()

    def within(self, notices: Iterable[Notice], now: datetime) -> Iterator[Notice]:
        """Yield the planned Events, except progress Events beyond the limit for their namespace and reason."""
        if self._since is None or abs(now - self._since) >= PROGRESS_WINDOW:
            self._since, self._alike = now, Counter()
        for notice in notices:
            self._alike[notice.key.namespace, notice.reason] += 1
            if not notice.progress or self._alike[notice.key.namespace, notice.reason] <= SMALL:
                yield notice


def _reference(resource: ResourceType, claims: Claims, key: ObjectKey) -> ObjectReference | None:
    found = claims.digest(key)
    if found is None:
        return None
    return ObjectReference(
        api_version=resource.api_version,
        kind=resource.kind,
        namespace=key.namespace,
        name=key.name,
        uid=found.uid,
    )
