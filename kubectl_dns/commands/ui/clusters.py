"""Connections that need little memory, and that let several commands share their long lists."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import NamedTuple

from kubectl_dns.client.cluster import DNS, Document, list_path
from kubectl_dns.commands.ui.session import Session
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.objects.reading import SharingCluster
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import FORBIDDEN, CommandError, RequestError
from libdnsapi.api.dns.references import LocalRef
from libdnsapi.api.meta import ObjectKey

MOST_RECORDS = 20_000
_Objects = list[Document]
_PARTS: dict[str, Document] = {"f:spec": {"f:spec": {}}, "f:status": {"f:status": {}}}
"""What remains of an entry of `managedFields` that has this part."""


class ListKey(NamedTuple):
    """What a list has. The namespace "" is all."""

    resource: str
    namespace: str


Lists = dict[ListKey, list[Document]]


class LiveCluster(SharingCluster):
    """Reads RecordSets in pages. It returns the `known` copy of an unchanged one."""

    def __init__(self, session: Session, known: Sequence[RecordSet] = ()) -> None:
        super().__init__(session.socket)
        self._known = known
        self.models = {id(claim.document): claim for claim in known}

    def _pages(self, resource: str, namespace: str, group: str, selector: str, *, exact: bool) -> Iterator[Document]:
        if resource != "recordsets":
            yield from super()._pages(resource, namespace, group, selector, exact=exact)
            return
        known = {claim.key: claim.document for claim in self._known}
        for page in super()._pages(resource, namespace, group, selector, exact=True):
            documents = []
            for document in page["items"]:
                metadata = document["metadata"]
                _trim(metadata)
                old = known.get(ObjectKey(metadata["namespace"], metadata["name"]))
                documents.append(old if old == document else document)
            yield page | {"items": documents}


class CachingCluster(LiveCluster):
    """Reads each list of our kinds only once. All other requests go to the API server."""

    def __init__(self, session: Session, lists: Lists, known: Sequence[RecordSet] = ()) -> None:
        super().__init__(session, known)
        self._session = session
        self.lists = dict(lists)
        self._refusals: dict[ListKey, RequestError] = {}
        self.is_narrowed = False
        """True if other namespaces have too many RecordSets, and are treated as forbidden."""

    def list(
        self, resource: str, namespace: str = "", group: str = DNS, selector: str = "", *, exact: bool = True
    ) -> _Objects:
        """Return a list. With --zone, it has only that Zone's RecordSets. Raises CommandError for too many."""
        if group != DNS or selector:
            return super().list(resource, namespace, group, selector, exact=exact)
        everywhere = self.lists.get(ListKey(resource, ""))
        if namespace and everywhere is not None:
            return [document for document in everywhere if document["metadata"]["namespace"] == namespace]
        key = ListKey(resource, namespace)
        if key in self._refusals:
            raise self._refusals[key].with_traceback(None)
        if key not in self.lists:
            self.lists[key] = self._read_list(key)
        return [*self.lists[key]]

    def list_selected(self, resource: str, namespace: str, fields: str, *, exact: bool = True) -> Sequence[Document]:
        """Return the whole list, which the console has read anyway."""
        return self.list(resource, namespace, exact=exact)

    @contextmanager
    def read_ahead(self, *paths: str) -> Iterator[None]:
        """Send those of these GETs whose answers are not known."""
        known = {list_path(*key) for key in (*self.lists, *self._refusals)}
        with super().read_ahead(*(path for path in paths if path not in known)):
            yield

    def _read_list(self, key: ListKey) -> _Objects:
        try:
            return self._record_sets(key.namespace) if key.resource == "recordsets" else super().list(*key)
        except RequestError as error:
            if error.status == FORBIDDEN:
                self._refusals[key] = error
            raise

    def _record_sets(self, namespace: str) -> _Objects:
        zone = self._session.zone
        found = _Objects()
        for page in self._pages("recordsets", namespace, DNS, "", exact=True):
            found += (document for document in page["items"] if zone is None or _read_zone_key(document) == zone)
            # The rest of the list counts at once, unless most of it may belong to other Zones.
            remaining = 0 if zone else page["metadata"].get("remainingItemCount", 0)
            if len(found) + remaining > MOST_RECORDS:
                raise self._too_many(namespace)
        return found

    def _too_many(self, namespace: str) -> CommandError:
        message = f"the console shows at most {MOST_RECORDS:,} records, and {namespace or 'the cluster'} has more"
        if self._session.only_home and not namespace:
            self.is_narrowed = True
            return RequestError(message, FORBIDDEN)
        return CommandError(message, f"Choose a part with --zone or --namespace, or use `{spell_dns('records')}`.")


def _trim(metadata: Document) -> None:
    """Cut `managedFields`, which is half of most objects. Commands only ask who has set spec or status, and when."""
    trimmed = []
    for entry in metadata.get("managedFields", ()):
        for part, remainder in _PARTS.items():
            if part in entry.get("fieldsV1", ()):
                trimmed.append(entry | {"fieldsV1": remainder})
    metadata["managedFields"] = trimmed


def _read_zone_key(record_set: Document) -> ObjectKey:
    """Return the Zone of a RecordSet that may be dropped at once, and so is not worth a whole model."""
    return LocalRef.model_validate(record_set["spec"]["zoneRef"]).key(record_set["metadata"]["namespace"])
