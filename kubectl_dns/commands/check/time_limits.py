"""Keeps a request that hangs or fails from costing `check` its other findings.

Every check can go on without objects that the user may not read. A read without an answer raises UnansweredError,
so the checks go on in the same way, but name the true cause. The last findings say what was not read, and why.
"""

import re
import time
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime

from kubectl_dns.client.cluster import Cluster, ClusterAnswer
from kubectl_dns.client.forwarding import ForwardingCluster
from kubectl_dns.client.gaps import UnansweredError
from kubectl_dns.commands.check import solver
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult
from kubectl_dns.shared.installation.finding import Finding
from kubectl_dns.terminal.errors import FORBIDDEN, RequestError
from kubectl_dns.terminal.output import join_first
from libdnsapi.api.names import API_VERSION

OPTIONAL_SECONDS = 6
ESSENTIAL_SECONDS = 11
"""The API server gives up on the webhook after ten seconds, and its message names the cause."""
LEAST_SECONDS = 1
"""The limit once failed requests have used up the others."""
_ESSENTIAL = frozenset({"leases", "zones", "recordsets"})
"""Most findings need these, so they get more time."""
FIRST_REQUESTS = ("/version", f"/apis/{API_VERSION}")
"""No finding is possible without them, and kubectl may sign in meanwhile."""
_OBJECTS = re.compile(r"/(?:api|apis/[^/]+)/[^/]+(?:/namespaces/[^/]+)?/(?P<resource>[^/?]+)")


class LimitedCluster(ForwardingCluster):
    """The connection for one round of checks. It limits each request, and remembers what was not read."""

    def __init__(self, cluster: Cluster) -> None:
        """Send all requests through this connection."""
        super().__init__(cluster)
        self._lost_seconds = 0.0
        self._now: datetime | None = None
        self._forbidden: set[str] = set()
        self.unanswered: dict[str, str] = {}
        """The cause for each resource that could not be read."""

    def now(self) -> datetime:
        """Return the time of the first call. A round reads the Leases once, and they must not expire while it waits."""
        if self._now is None:
            self._now = self._cluster.now()
        return self._now

    @contextmanager
    def limit_time(self, seconds: float) -> Iterator[None]:
        """Add nothing, because each request has its own limit."""
        del seconds
        yield

    def text(self, path: str) -> str:
        """Return a response without decoding it. Raises RequestError if there is no answer in time."""
        with self._cluster.limit_time(OPTIONAL_SECONDS):
            return self._cluster.text(path)

    def request(
        self, method: str, path: str, body: object = None, content_type: str = "application/json"
    ) -> ClusterAnswer:
        """Send one request. Raises RequestError, also if there is no answer in time."""
        if path in FIRST_REQUESTS:
            return self._cluster.request(method, path, body, content_type)
        # The API server passes these on to our pods, so a failure is itself the finding.
        if method != "GET":
            return self._request_within(ESSENTIAL_SECONDS, method, path, body, content_type)
        if path == solver.DISCOVERY_PATH:
            return self._request_within(OPTIONAL_SECONDS, method, path, body, content_type)
        return self._read(path, content_type)

    def _read(self, path: str, content_type: str) -> ClusterAnswer:
        objects = _OBJECTS.match(path)
        resource = objects["resource"] if objects else path
        if resource in self.unanswered:  # several checks read the same kind
            raise UnansweredError(self.unanswered[resource])

        seconds = ESSENTIAL_SECONDS if resource in _ESSENTIAL else OPTIONAL_SECONDS
        try:
            return self._request_within(seconds, "GET", path, None, content_type)
        except RequestError as error:
            if error.status == FORBIDDEN:
                self._forbidden.add(resource)
            if not error.is_failure:
                raise
            self.unanswered[resource] = error.message
            raise UnansweredError(error.message) from error

    def _request_within(self, seconds: float, method: str, path: str, body: object, content_type: str) -> ClusterAnswer:
        """Failed requests share their time, because one firewall can hold several of them."""
        started = time.monotonic()
        try:
            with self._cluster.limit_time(max(seconds - self._lost_seconds, LEAST_SECONDS)):
                return self._cluster.request(method, path, body, content_type)
        except RequestError as error:
            if error.is_failure:
                self._lost_seconds += time.monotonic() - started
            raise

    def report_gaps(self) -> Iterator[Finding]:
        """Yield what the checks could not read. Call it after them."""
        if self._forbidden:
            message = f"findings can be missing, because you may not read all {join_first(sorted(self._forbidden))}"
            yield Finding("forbidden", ExplanationResult.UNKNOWN, message)
        for resource, cause in self.unanswered.items():
            message = f"findings can be missing, because {resource} could not be read: {cause}"
            yield Finding("unanswered", ExplanationResult.WAIT, message)
