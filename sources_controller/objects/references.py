"""Reads the objects that target-from refers to, on demand, with one informer for each kind and namespace.

An informer starts at the first reference and stops some time after the last. If listing is forbidden, the objects are
polled one by one. An unreadable object is reported, and the published records stay.
"""

import asyncio
import contextlib
from collections.abc import Callable, Collection
from dataclasses import dataclass, field
from datetime import timedelta

import structlog

from libdnsapi.api.meta import ObjectKey, PartialObject, ResourceType
from libdnsapi.runtime import rest
from libdnsapi.runtime.errors import ForbiddenError, KubernetesError, NotFoundError, describe
from libdnsapi.runtime.informer import Informer
from libdnsapi.runtime.manager import Manager
from libdnsapi.runtime.store import Change
from libdnsapi.sources.objects.endpoints import SourceKey
from libdnsapi.sources.objects.installed import KindTable
from libdnsapi.sources.objects.target_from import Gone, Reference, Unseen, View, scope_problem
from sources_controller.objects.watches import Tasks

IDLE = timedelta(minutes=10)
RETRY = timedelta(seconds=15)

log = structlog.get_logger(__name__)


@dataclass(frozen=True, slots=True)
class ReferencePlace:
    """The kind and namespace that one informer watches. The namespace is empty for cluster-scoped kinds."""

    resource: ResourceType
    namespace: str


@dataclass(slots=True)
class _PlaceReader:
    """The informer or the polled objects for target-from references to one kind in one namespace."""

    informer: Informer[PartialObject] | None = None
    views: dict[ObjectKey, View] = field(default_factory=dict)
    problem: Unseen = Unseen.NOT_SYNCED
    task: asyncio.Task[None] | None = None


class References:
    """All references of all source objects; used from one event loop."""

    def __init__(
        self,
        manager: Manager,
        tasks: Tasks,
        poll: timedelta,
        changed: Callable[[SourceKey], None],
        has_namespace: Callable[[str], bool],
        granted_kinds: Collection[str] = (),
    ) -> None:
        """Start with no target-from references. `changed` is called with the objects whose references changed."""
        self._granted_kinds = granted_kinds
        self._manager = manager
        self._tasks = tasks
        self._poll = poll
        self._changed = changed
        self._has_namespace = has_namespace
        self._ending: set[ReferencePlace] = set()
        self._table = KindTable()
        self._readers: dict[ReferencePlace, _PlaceReader] = {}
        self._targets: dict[SourceKey, set[tuple[ReferencePlace | None, ObjectKey]]] = {}
        self._sources: dict[tuple[ReferencePlace | None, ObjectKey], set[SourceKey]] = {}

    def use(self, table: KindTable) -> None:
        """Use a new table of kinds; evaluate the objects that wait for one of them again."""
        self._table = table
        for (place, _), sources in list(self._sources.items()):
            if place is None or table.resolve(place.resource.group, place.resource.plural) != place.resource:
                for source in list(sources):
                    self._changed(source)

    def namespace_appeared(self, name: str) -> None:
        """Re-evaluate the objects that refer to a namespace that has just appeared."""
        for (place, key), sources in list(self._sources.items()):
            if place is None and key.namespace == name:
                for source in list(sources):
                    self._changed(source)

    def begin(self, source: SourceKey) -> None:
        """Forget an object's references. Its next evaluation records the current ones."""
        for target in self._targets.pop(source, set()):
            sources = self._sources.get(target, set())
            sources.discard(source)
            if not sources:
                self._sources.pop(target, None)
                self._expire(target[0])

    def look(self, source: SourceKey, namespace: str, reference: Reference) -> View:
        """Return the state of the object that a reference in this namespace names."""
        resource = self._table.resolve(reference.group, reference.resource)
        key = ObjectKey(reference.namespace or namespace, reference.name)
        if resource is None:
            self._note(source, None, key)
            return Unseen.UNKNOWN_KIND
        if (misused := scope_problem(reference, resource)) is not None:
            return misused
        if not resource.namespaced:
            key = ObjectKey("", reference.name)
        elif not self._has_namespace(key.namespace):
            self._note(source, None, key)  # nothing to watch: whoever invents namespaces costs no watches
            return Gone()
        place = ReferencePlace(resource, key.namespace)
        self._note(source, place, key)
        return self._view(place, key)

    def shows_all_fields(self, reference: Reference) -> bool:
        """Return True if the chart's `sources.references` lists the kind, for its own API group or for all."""
        return reference.kind_name in self._granted_kinds or f"{reference.resource}.*" in self._granted_kinds

    def _note(self, source: SourceKey, place: ReferencePlace | None, key: ObjectKey) -> None:
        self._targets.setdefault(source, set()).add((place, key))
        self._sources.setdefault((place, key), set()).add(source)

    def _view(self, place: ReferencePlace, key: ObjectKey) -> View:
        reader = self._readers.get(place)
        if reader is None:
            reader = self._readers[place] = _PlaceReader()
            name = f"references-{place.resource.plural}-{place.namespace}"
            reader.task = self._tasks.start(name, self._follow(place, reader))
        if reader.informer is not None:
            if not (reader.informer.synced.is_set() and reader.informer.installed):
                return Unseen.NOT_SYNCED
            raw = reader.informer.store.raw(key)
            return Gone() if raw is None else _parse(raw)
        return reader.views.get(key, reader.problem)

    # In the background.

    async def _follow(self, place: ReferencePlace, reader: _PlaceReader) -> None:
        """Find out how a kind can be read in a namespace, then watch or poll it."""
        while True:
            try:
                await self._check_grant(place)
                await self._manager.client.list_page(place.resource, namespace=place.namespace, limit=1)
            except ForbiddenError:
                await self._read_each(place, reader)
            except KubernetesError as error:
                reader.problem = Unseen.UNKNOWN_KIND if isinstance(error, NotFoundError) else Unseen.FAILED
                log.warning("references cannot be listed", kind=place.resource.kind, error=describe(error))
            else:
                await self._watch(place, reader)
            self._tell_all(place)
            await self._manager.clock.sleep(RETRY)

    async def _check_grant(self, place: ReferencePlace) -> None:
        """Raise ForbiddenError for pods that may be listed only for headless Services.

        A template could publish their variables. Only `sources.references` grants `get`, so that right is the consent.
        """
        if (place.resource.group, place.resource.plural) == ("", "pods"):
            with contextlib.suppress(NotFoundError):
                await self._manager.client.get(place.resource, ObjectKey(place.namespace, "dnsapi-access-check"))

    async def _watch(self, place: ReferencePlace, reader: _PlaceReader) -> None:
        informer = Informer(
            self._manager.client,
            place.resource,
            PartialObject,
            namespace=place.namespace,
            optional=True,
            packed=True,
            clock=self._manager.clock,
            metrics=self._manager.metrics,
        )
        informer.add_listener(lambda change: self._tell(place, change))
        informer.on_seen(lambda: self._tell_all(place))
        reader.informer = informer
        telling = asyncio.ensure_future(self._tell_when_synced(place, informer))
        self._manager.show(informer)
        try:
            await informer.run()
        finally:
            self._manager.hide(informer)
            telling.cancel()
            reader.informer = None

    async def _read_each(self, place: ReferencePlace, reader: _PlaceReader) -> None:
        """Read each referenced object once, then wait for the next poll."""
        reader.views = {key: view for key, view in reader.views.items() if (place, key) in self._sources}
        for known, key in list(self._sources):
            if known != place:
                continue
            view = await self._read(place, key)
            if reader.views.get(key) != view:
                reader.views[key] = view
                if view is Unseen.FORBIDDEN:  # the team's Event names no setting of the operator
                    log.warning("sources.references does not grant a kind", kind=place.resource.kind)
                self._tell_key(place, key)
        await self._manager.clock.sleep(self._poll)

    async def _read(self, place: ReferencePlace, key: ObjectKey) -> View:
        try:
            return _parse(await self._manager.client.get(place.resource, key))
        except NotFoundError:
            return Gone()
        except ForbiddenError:
            return Unseen.FORBIDDEN
        except KubernetesError:
            return Unseen.FAILED

    def _expire(self, place: ReferencePlace | None) -> None:
        """Stop reading a kind in a namespace some time after its last reference."""
        if place is None or place in self._ending or any(known == place for known, _ in self._sources):
            return
        self._ending.add(place)
        self._tasks.start("references-idle", self._stop_idle(place))

    async def _stop_idle(self, place: ReferencePlace) -> None:
        await self._manager.clock.sleep(IDLE)
        self._ending.discard(place)
        if not any(known == place for known, _ in self._sources):
            reader = self._readers.pop(place, None)
            if reader is not None and reader.task is not None:
                reader.task.cancel()

    async def _tell_when_synced(self, place: ReferencePlace, informer: Informer[PartialObject]) -> None:
        await informer.synced.wait()
        self._tell_all(place)

    def _tell(self, place: ReferencePlace, change: Change[PartialObject]) -> None:
        self._tell_key(place, change.key)

    def _tell_all(self, place: ReferencePlace) -> None:
        for known, key in list(self._sources):
            if known == place:
                self._tell_key(place, key)

    def _tell_key(self, place: ReferencePlace, key: ObjectKey) -> None:
        for source in list(self._sources.get((place, key), ())):
            self._changed(source)


def _parse(raw: bytes) -> View:
    """Parse a referenced object. The API server stores ten times as many levels as the parser reads."""
    try:
        return rest.read_object(raw)
    except ValueError:
        return Unseen.TOO_DEEP
