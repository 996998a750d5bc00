"""Reads source objects and what explains them, with the user's rights. Nothing is read twice."""

import time
from collections.abc import Callable, Iterable
from contextlib import AbstractContextManager
from datetime import datetime
from functools import cached_property
from urllib.parse import urlencode

from kubectl_dns.client.cluster import KIND_SECONDS, Cluster, Document, collection, list_path
from kubectl_dns.client.gaps import UnansweredError
from kubectl_dns.client.kind_reader import KindReader
from kubectl_dns.objects import claims, discovery, grants
from kubectl_dns.objects.kubernetes import Event
from kubectl_dns.objects.reading import read_stored
from kubectl_dns.objects.source_kinds import DNS_ENDPOINT, INGRESS, KINDS, SERVICE, Kind, Source, SourceName
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, CommandError, RequestError
from libdnsapi.api.dns.zonegrant import ZoneGrantSpec
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import GROUP, VERSION
from libdnsapi.api.provider_table import BUILT_IN
from libdnsapi.api.source_metadata.names import EXTERNALDNS_GROUP, EXTERNALDNS_VERSION

MAX_LOOKUPS = 20
"""The maximum number of requests for the Events of objects."""
_EVENTS = 500
LEAST_SECONDS = 2
"""The time for a kind once failed kinds have used up `KIND_SECONDS`."""
REPORTERS = ("dnsapi-sources", "dnsapi-core")
"""The sources run alone, or in the process of core."""
_WARNING_SELECTORS = tuple(f"reportingComponent={reporter},type=Warning" for reporter in REPORTERS)
_SOURCE_KINDS = {(kind.group, kind.resource): kind for kind in KINDS}
_PIPELINE_KINDS = ((EXTERNALDNS_GROUP, "clusterdnsproviders"), (EXTERNALDNS_GROUP, "dnsproviders"))
_OUR_VERSION = f"{EXTERNALDNS_GROUP}/{EXTERNALDNS_VERSION}"
_FIXED_VERSIONS = {
    "": "v1",
    **{group: f"{group}/v1" for group in ("apps", "networking.k8s.io", "discovery.k8s.io")},
    **{group: f"{group}/{VERSION}" for group in (GROUP, *(row.group for row in BUILT_IN))},
}
"""The groups that need no discovery."""


class SourceReader:
    """Reads for one command. It goes on without what the user may not read. Any other failure raises RequestError."""

    def __init__(self, cluster: Cluster, *, skips_failed_kinds: bool = False) -> None:
        """With `skips_failed_kinds`, it also goes on without a source kind that fails. The caller must report that."""
        self.cluster = cluster
        self._skips_failed_kinds = skips_failed_kinds
        self._lost_seconds = 0.0
        self._answers: dict[str, Document | int] = {}
        self._versions: dict[tuple[str, str], str] = {}
        self._kinds: dict[tuple[str, str], KindReader] = {}
        self._announced: set[tuple[str, str]] = set()
        """The kinds that were read ahead."""
        self._grants = grants.GrantReader(cluster)
        self._events: dict[str, list[Event]] = {}
        self._searched: set[tuple[str, str]] = set()
        self._seen: set[SourceName] = set()
        self.unread: list[Kind] = []
        """The kinds that the cluster serves, but that the user may not list."""
        self.failed: dict[Kind, RequestError] = {}
        """The kinds that were skipped, because the API server did not list them."""

    def renew(self, cluster: Cluster) -> SourceReader:
        """Return a reader for the next poll. It knows the kinds, because a starting API server may omit some."""
        reader = SourceReader(cluster, skips_failed_kinds=self._skips_failed_kinds)
        reader._versions = {key: version for key, version in self._versions.items() if version}
        return reader

    def describe_failures(self) -> list[str]:
        """Return a sentence for each cause for which kinds were skipped."""
        names_by_cause: dict[str, list[str]] = {}
        for kind, error in self.failed.items():
            names_by_cause.setdefault(error.message, []).append(kind.name)
        return [
            f"Not checked, because the API server did not list {', '.join(names)}: {cause}"
            for cause, names in names_by_cause.items()
        ]

    def named(self, kind: Kind, text: str, namespace: str) -> Source:
        """Return the object `[NAMESPACE/]NAME`. Raises CommandError."""
        if not (version := self._version(kind.group, kind.resource)):
            raise CommandError(f"this cluster serves no {kind.resource}.{kind.group}")
        namespace, name = claims.parse_key(text, namespace)
        if not name or "/" in name:
            raise CommandError(f'"{text}" is not a name', f"Write {kind.name.lower()}/NAME.")
        try:
            return Source(kind, self._read_in_time(lambda: self.cluster.get(kind.resource, name, namespace, version)))
        except RequestError as error:
            if error.status == FORBIDDEN:
                hint = f"Explain its host name instead: {spell_dns('explain', 'HOST')}"
                raise CommandError(f"you may not read {kind.name} {namespace}/{name}", hint) from error
            if error.status != NOT_FOUND:
                raise
            hint = "For another namespace, add --namespace."
            raise CommandError(f"there is no {kind.name} {namespace}/{name}", hint) from error

    def serves(self, kind: Kind) -> bool:
        """Return True if the cluster has a kind."""
        return bool(self.find_version(kind))

    def find_version(self, kind: Kind) -> str:
        """Return the apiVersion in which the cluster prefers to serve a kind, or ""."""
        return self._version(kind.group, kind.resource)

    def sources(self, kind: Kind, namespace: str, *, everywhere: bool = False) -> list[Source]:
        """Return the objects of a kind in a namespace. With `everywhere`, those of all that may be read."""
        is_wide = everywhere and self.listed(kind.group, kind.resource, "") is not None
        scope = "" if is_wide else namespace
        if (listed := self.listed(kind.group, kind.resource, scope)) is None:
            if kind not in self.unread and kind not in self.failed:
                self.unread.append(kind)
            return []
        found = [Source(kind, document) for document in listed]
        self._searched.add((kind.name, scope))
        self._seen.update(source.key for source in found)
        return found

    def read_sources_ahead(self, namespace: str) -> AbstractContextManager[None]:
        """Request the source objects of all kinds together, for a namespace or for all ("")."""
        return self.cluster.read_ahead(*self._list_new_paths(_SOURCE_KINDS, namespace))

    def read_pipelines_ahead(self) -> AbstractContextManager[None]:
        """Request the pipelines of all namespaces together."""
        return self.cluster.read_ahead(*self._list_new_paths(_PIPELINE_KINDS, ""))

    def _list_new_paths(self, kinds: Iterable[tuple[str, str]], namespace: str) -> list[str]:
        """Return the paths of the kinds that were not requested yet, and those of their discovery."""
        opened = {resource for resource, _ in self._kinds}
        new_kinds = [(group, resource) for group, resource in kinds if resource not in opened]
        new_kinds = [kind for kind in new_kinds if kind not in self._announced]
        self._announced.update(new_kinds)
        try:
            groups = self._read_in_time(lambda: self._groups) if new_kinds else None
        except RequestError:
            return []  # the read that needs the discovery reports this

        paths = []
        for group, resource in new_kinds:
            if group in _FIXED_VERSIONS:
                paths.append(_make_list_path(resource, namespace, _FIXED_VERSIONS[group]))
            elif groups and groups.get(group):
                # Nearly always, the group's first version serves the kind.
                paths.append(_make_list_path(resource, namespace, groups[group][0]))
                paths += [f"/apis/{version}" for version in groups[group]]
        return [path for path in paths if path not in self._answers]

    def has_seen(self, key: SourceName) -> bool:
        """Return True if a list has had an object."""
        return key in self._seen

    def is_gone(self, key: SourceName) -> bool:
        """Return True if an object was missing when its kind was listed."""
        was_listed = (key.kind, key.namespace) in self._searched or (key.kind, "") in self._searched
        return was_listed and key not in self._seen

    def listed(self, group: str, resource: str, namespace: str) -> list[Document] | None:
        """Return the objects of a namespace ("" for all), or None if they may not be listed or are skipped."""
        kind = _SOURCE_KINDS.get((group, resource))
        if kind in self.failed:
            return None
        try:
            return self._read_in_time(lambda: self._list(group, resource, namespace))
        except RequestError as error:  # also a broken conversion webhook of another project
            if error.status == NOT_FOUND:
                return []
            if kind is not None and self._skips_failed_kinds and _has_failed(error):
                self.failed[kind] = error
            elif error.status != FORBIDDEN:
                raise
            return None

    def is_forbidden(self, kind: Kind, namespace: str) -> bool:
        """Return True if the user may not list a kind in a namespace ("" for all)."""
        return self.listed(kind.group, kind.resource, namespace) is None and kind not in self.failed

    def named_object(self, group: str, resource: str, key: ObjectKey) -> list[Document] | None:
        """Return a list with this object if it exists, or None if it may not be read."""
        if not (version := self._version(group, resource)):
            return []
        try:
            found = self._read_in_time(lambda: self._open_kind(resource, version).find(key))
        except RequestError as error:
            if error.status != FORBIDDEN:
                raise
            return None
        return [] if found is None else [found]

    @property
    def event_lookups_left(self) -> int:
        """How many more requests for Events may be made."""
        return MAX_LOOKUPS - len(self._events)

    def events(self, namespace: str, selector: str) -> list[Event]:
        """Return the Events that a field selector matches, or none if they may not be read."""
        path = _make_events_path(namespace, selector)
        if path not in self._events:
            if len(self._events) >= MAX_LOOKUPS:
                return []
            answer = self._get(path)
            documents = [] if isinstance(answer, int) else answer["items"]
            self._events[path] = [read_stored(Event, document) for document in documents]
        return self._events[path]

    def list_warnings(self, namespace: str, uid: str) -> list[Event]:
        """Return the sources' Warnings about an object. All objects of a namespace share the requests."""
        paths = (_make_events_path(namespace, selector) for selector in _WARNING_SELECTORS)
        unread = [path for path in paths if path not in self._events]
        found = []
        with self.cluster.read_ahead(*unread[: self.event_lookups_left]):
            for selector in _WARNING_SELECTORS:
                found += [event for event in self.events(namespace, selector) if event.involved_object.uid == uid]
        return found

    def may_have_events(self, kind: Kind, namespace: str) -> bool:
        """Return True if a namespace has an Event about an object of a kind, or if its Events may not be read."""
        query = urlencode({"fieldSelector": f"involvedObject.kind={kind.name}", "limit": 1})
        answer = self._get(f"{collection('events', namespace, 'v1')}?{query}")
        return isinstance(answer, int) or bool(answer["items"])

    def granted(self, namespace: str) -> list[ZoneGrantSpec]:
        """Return the specs of a namespace's ZoneGrants."""
        return self._grants.read_granted(namespace)

    def now(self) -> datetime:
        """Return the API server's time."""
        return self.cluster.now()

    def _version(self, group: str, resource: str) -> str:
        """Return the apiVersion that serves a resource, or "". A list cannot tell: rights are checked first."""
        if group in _FIXED_VERSIONS:
            return _FIXED_VERSIONS[group]
        if (group, resource) not in self._versions:
            self._versions[group, resource] = self._discover_version(group, resource)
        return self._versions[group, resource]

    @cached_property
    def _groups(self) -> dict[str, list[str]] | None:
        """The apiVersions of each group, or None if the user may not ask."""
        served = self._get("/apis")
        return None if isinstance(served, int) else discovery.index_groups(served)

    def _discover_version(self, group: str, resource: str) -> str:
        if self._groups is None:
            return f"{group}/{VERSION}" if group == EXTERNALDNS_GROUP else ""
        for version in self._groups.get(group, ()):
            found = self._get(f"/apis/{version}")
            if isinstance(found, int):
                continue
            if any(listed.name == resource for listed in discovery.list_resources(found)):
                return version
        return ""

    def _list(self, group: str, resource: str, namespace: str) -> list[Document]:
        if not (version := self._version(group, resource)):
            return []
        kind = self._open_kind(resource, version)
        return kind.list_namespace(namespace) if namespace else kind.list_all(exact=False)

    def _read_in_time[T](self, read: Callable[[], T]) -> T:
        """Failed kinds share their time, because one webhook can serve several of them."""
        started = time.monotonic()
        try:
            with self.cluster.limit_time(max(KIND_SECONDS - self._lost_seconds, LEAST_SECONDS)):
                return read()
        except RequestError as error:
            if _has_failed(error):
                self._lost_seconds += time.monotonic() - started
            raise

    def _open_kind(self, resource: str, version: str) -> KindReader:
        if (resource, version) not in self._kinds:
            self._kinds[resource, version] = KindReader(self.cluster, resource, version)
        return self._kinds[resource, version]

    def _get(self, path: str) -> Document | int:
        """Return the answer, or the status if the path is forbidden or does not exist."""
        if path not in self._answers:
            try:
                self._answers[path] = self.cluster.request("GET", path).document
            except RequestError as error:
                if error.status not in {FORBIDDEN, NOT_FOUND}:
                    raise
                self._answers[path] = error.status
        return self._answers[path]


def list_pipeline_paths() -> list[str]:
    """Return the paths of discovery and of the pipelines. Every forecast needs them."""
    pipelines = [_make_list_path(resource, "", _OUR_VERSION) for _, resource in _PIPELINE_KINDS]
    return ["/apis", f"/apis/{_OUR_VERSION}", *pipelines]


def list_source_paths(namespace: str) -> list[str]:
    """Return the paths of those source objects whose versions need no discovery, for a namespace or for all ("").

    A team cannot read its pipelines, so it may also need the Warnings of its namespace.
    """
    paths = [_make_list_path(kind.resource, namespace, _FIXED_VERSIONS[kind.group]) for kind in (INGRESS, SERVICE)]
    paths.append(_make_list_path(DNS_ENDPOINT.resource, namespace, _OUR_VERSION))
    if namespace:
        paths += [_make_events_path(namespace, selector) for selector in _WARNING_SELECTORS]
    return paths


def _make_events_path(namespace: str, selector: str) -> str:
    query = urlencode({"fieldSelector": selector, "limit": _EVENTS})
    return f"{collection('events', namespace, 'v1')}?{query}"


def _make_list_path(resource: str, namespace: str, version: str) -> str:
    """Return the path that `SourceReader.listed` requests."""
    return list_path(resource, namespace, version, exact=bool(namespace))


def _has_failed(error: RequestError) -> bool:
    return isinstance(error, UnansweredError) or error.status not in {FORBIDDEN, NOT_FOUND}
