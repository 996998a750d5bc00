"""The base of the connections that add something to another one."""

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime

from kubectl_dns.client.cluster import Cluster, ClusterAnswer


class ForwardingCluster(Cluster):
    """Passes everything on to another connection. `Cluster` explains the methods."""

    def __init__(self, cluster: Cluster) -> None:
        """Send all requests through this connection."""
        self._cluster = cluster
        self.path = cluster.path
        self.has_answered = cluster.has_answered

    def request(
        self, method: str, path: str, body: object = None, content_type: str = "application/json"
    ) -> ClusterAnswer:
        """Send one request."""
        return self._cluster.request(method, path, body, content_type)

    def now(self) -> datetime:
        """Return the API server's time."""
        return self._cluster.now()

    def text(self, path: str) -> str:
        """Return a response without decoding it."""
        return self._cluster.text(path)

    @contextmanager
    def limit_time(self, seconds: float) -> Iterator[None]:
        """Limit the time of the requests in this block."""
        with self._cluster.limit_time(seconds):
            yield

    @contextmanager
    def read_ahead(self, *paths: str) -> Iterator[None]:
        """Send these GETs now."""
        with self._cluster.read_ahead(*paths):
            yield

    def import_while_waiting(self, *modules: str) -> None:
        """Import these modules whenever an answer is on its way."""
        self._cluster.import_while_waiting(*modules)

    def drop_early_answers(self) -> None:
        """Forget what was read ahead."""
        self._cluster.drop_early_answers()

    def close(self) -> None:
        """Close the connection."""
        self._cluster.close()
