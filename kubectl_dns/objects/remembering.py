"""A connection on which the parts of one answer share what they read."""

from collections.abc import Iterator
from contextlib import contextmanager

from kubectl_dns.client.cluster import Cluster, ClusterAnswer, Document, list_path
from kubectl_dns.client.forwarding import ForwardingCluster
from kubectl_dns.objects.reading import SharingCluster
from kubectl_dns.terminal.errors import RequestError


class RememberingCluster(ForwardingCluster, SharingCluster):
    """Sends each GET only once. Use it for one look at the cluster, and never to decide about a write.

    Callers get the same documents, and must not change them.
    """

    def __init__(self, cluster: Cluster) -> None:
        """Remember nothing yet."""
        super().__init__(cluster)
        self.models = {}
        self._answers: dict[str, ClusterAnswer | RequestError] = {}

    def request(
        self, method: str, path: str, body: object = None, content_type: str = "application/json"
    ) -> ClusterAnswer:
        """Return the earlier answer or refusal of a GET. After a failure of the server, it is sent again."""
        if method != "GET":
            return super().request(method, path, body, content_type)
        if path not in self._answers:
            self._answers[path] = self._ask(path)
        answer = self._answers[path]
        if isinstance(answer, RequestError):
            # Each raise would add to the traceback of a remembered error.
            raise answer.with_traceback(None)
        return answer

    @contextmanager
    def read_ahead(self, *paths: str) -> Iterator[None]:
        """Send those of these GETs whose answers are not known."""
        with super().read_ahead(*(path for path in paths if path not in self._answers)):
            yield

    def _ask(self, path: str) -> ClusterAnswer | RequestError:
        try:
            return super().request("GET", path)
        except RequestError as error:
            if error.is_failure:
                raise
            return error

    def _pages(self, resource: str, namespace: str, group: str, selector: str, *, exact: bool) -> Iterator[Document]:
        """Who would accept a list from the server's cache also accepts an exact one that was read before."""
        has_exact_list = list_path(resource, namespace, group, selector) in self._answers
        return super()._pages(resource, namespace, group, selector, exact=exact or has_exact_list)
