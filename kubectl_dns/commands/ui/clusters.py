"""Connections that need little memory, and that let several commands share their long lists."""

from collections.abc import Iterator, Sequence

from kubectl_dns.client.cluster import DNS, Cluster, Document
from kubectl_dns.commands.ui.session import Session
from kubectl_dns.objects import claims
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import FORBIDDEN, CommandError, RequestError

MOST_RECORDS = 20_000
Lists = dict[tuple[str, str], list[Document]]
"""Objects by resource and namespace ("" for all)."""
_Objects = list[Document]
_SPEC: Document = {"f:spec": {}}


class LiveCluster(Cluster):
    """Reads RecordSets in pages. It returns the `known` copy of an unchanged one."""

    def __init__(self, session: Session, known: Sequence[Document] = ()) -> None:
        super().__init__(session.socket)
        self._known = known

    def _pages(self, resource: str, namespace: str, group: str, selector: str, *, exact: bool) -> Iterator[Document]:
        if resource != "recordsets":
            yield from super()._pages(resource, namespace, group, selector, exact=exact)
            return
        known = {claims.key_of(one): one for one in self._known}
        for page in super()._pages(resource, namespace, group, selector, exact=True):
            for one in page["items"]:
                _trim(one["metadata"])
            page["items"] = [
                old if (old := known.get(claims.key_of(one), one)) == one else one for one in page["items"]
            ]
            yield page


class CachingCluster(LiveCluster):
    """Reads each list of our kinds only once. All other requests go to the API server."""

    def __init__(self, session: Session, lists: Lists, known: Sequence[Document] = ()) -> None:
        super().__init__(session, known)
        self._session = session
        self.lists = dict(lists)
        self.is_narrowed = False
        """True if other namespaces have too many RecordSets, and are treated as forbidden."""

    def list(
        self, resource: str, namespace: str = "", group: str = DNS, selector: str = "", *, exact: bool = True
    ) -> _Objects:
        """Return a list. With --zone, it has only that Zone's RecordSets. Raises CommandError for too many."""
        if group != DNS or selector:
            return super().list(resource, namespace, group, selector, exact=exact)
        if namespace and (resource, "") in self.lists:
            return [one for one in self.lists[resource, ""] if one["metadata"]["namespace"] == namespace]
        if (resource, namespace) not in self.lists:
            found = self._record_sets(namespace) if resource == "recordsets" else super().list(resource, namespace)
            self.lists[resource, namespace] = found
        return [*self.lists[resource, namespace]]

    def _record_sets(self, namespace: str) -> _Objects:
        zone, found = self._session.zone, _Objects()
        for page in self._pages("recordsets", namespace, DNS, "", exact=True):
            found += (one for one in page["items"] if zone in (None, claims.zone_of(one)))
            if len(found) + (0 if zone else page["metadata"].get("remainingItemCount", 0)) > MOST_RECORDS:
                raise self._too_many(namespace)
        return found

    def _too_many(self, namespace: str) -> CommandError:
        message = f"the console shows at most {MOST_RECORDS:,} records, and {namespace or 'the cluster'} has more"
        if self._session.only_home and not namespace:
            self.is_narrowed = True
            return RequestError(message, FORBIDDEN)
        return CommandError(message, f"Choose a part with --zone or --namespace, or use `{spell_dns('records')}`.")


def _trim(metadata: Document) -> None:
    """Cut `managedFields`, which is half of most objects. Commands only ask who has set the spec, and when."""
    of_spec = (one for one in metadata.get("managedFields", ()) if "f:spec" in one.get("fieldsV1", ()))
    metadata["managedFields"] = [one | {"fieldsV1": _SPEC} for one in of_spec]
