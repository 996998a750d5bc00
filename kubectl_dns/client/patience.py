"""Lets a command that waits outlast a busy or restarting API server."""

import contextlib
import time
from collections.abc import Callable, Iterator
from functools import partial
from http import HTTPStatus
from urllib.parse import unquote

from kubectl_dns.client.cluster import ANSWER_SECONDS, KIND_SECONDS, MERGE, Cluster, ClusterAnswer
from kubectl_dns.client.forwarding import ForwardingCluster
from kubectl_dns.terminal import output
from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, ConnectionLostError, RequestError

PAUSE_SECONDS = 1.0
RECOVERY_SECONDS = 5.0
"""For so long after an outage, the API server may not have loaded all roles and definitions."""
_BUSY = frozenset({HTTPStatus.TOO_MANY_REQUESTS, HTTPStatus.SERVICE_UNAVAILABLE})


class PassingError(RequestError):
    """A request failed, and may succeed later. Its status is never 403 or 404, which readers take for an answer."""


class PatientCluster(ForwardingCluster):
    """Repeats a failed request until the monotonic clock has reached `until`. Then it raises the last failure.

    A starting API server sends 403 and 404 for a moment. Readers go on after these, so repeating only the polls that
    raise an error would not do: a RecordSet would count as gone, or a Zone as closed to the user.
    """

    def __init__(self, cluster: Cluster, until: float) -> None:
        """Send all requests through this connection. A command may move `until` when it sees progress."""
        super().__init__(cluster)
        self.until = until
        self.repetitions = 0
        """How often something was repeated."""
        self._statuses: dict[tuple[str, str], int] = {}
        """The last answer that was believed, by method and path."""
        self._recovered_at = 0.0
        self._is_limited = False
        self._reported: set[str] = set()

    @contextlib.contextmanager
    def limit_time(self, seconds: float) -> Iterator[None]:
        """Repeat no request in this block. The caller can go on without it, or calls `repeat` itself."""
        was_limited = self._is_limited
        self._is_limited = True
        try:
            with self._cluster.limit_time(seconds):
                yield
        finally:
            self._is_limited = was_limited

    def request(
        self, method: str, path: str, body: object = None, content_type: str = "application/json"
    ) -> ClusterAnswer:
        """Send a request. Only a read or a merge patch is repeated, because any other write may have been applied."""
        if method != "GET" and content_type != MERGE:
            return self._cluster.request(method, path, body, content_type)
        attempt = partial(self._attempt, method, path, body, content_type)
        return attempt() if self._is_limited else self.repeat(attempt)

    def repeat[T](self, poll: Callable[[], T]) -> T:
        """Call a function until it raises no PassingError, or the time is up."""
        while True:
            try:
                return poll()
            except PassingError as error:
                seconds_left = self.until - time.monotonic()
                if seconds_left <= 0:
                    raise
                if error.message not in self._reported:
                    self._reported.add(error.message)
                    output.say(f"A request failed, and is repeated until the timeout: {error.message}")
                self.repetitions += 1
                self.drop_early_answers()
                time.sleep(min(PAUSE_SECONDS, seconds_left))

    def _attempt(self, method: str, path: str, body: object, content_type: str) -> ClusterAnswer:
        # A silent server must not keep the command long beyond its timeout, but the last poll needs some time too.
        seconds = min(max(self.until - time.monotonic(), KIND_SECONDS), ANSWER_SECONDS)
        try:
            with self._cluster.limit_time(seconds):
                answer = self._cluster.request(method, path, body, content_type)
        except ConnectionLostError as error:
            if not self.has_answered:
                raise
            self._note_outage()
            raise PassingError(error.message, HTTPStatus.SERVICE_UNAVAILABLE) from error
        except RequestError as error:
            self._judge_refusal(method, path, error)
            raise
        self._believe(method, path, HTTPStatus.OK)
        return answer

    def _judge_refusal(self, method: str, path: str, error: RequestError) -> None:
        """Raise PassingError if a later request may get another answer."""
        if error.is_failure:
            # A wrong address or an expired sign-in fails from the start, and no wait mends it.
            if self.has_answered or error.status in _BUSY:
                self._note_outage()
                raise PassingError(error.message, error.status, error.reason) from error
        elif self._may_be_starting(method, path, error):
            raise PassingError(error.message, HTTPStatus.SERVICE_UNAVAILABLE) from error
        else:
            self._believe(method, path, HTTPStatus.OK if _is_missing_object(path, error) else error.status)

    def _may_be_starting(self, method: str, path: str, error: RequestError) -> bool:
        """Return True for a refusal that may only mean that the API server has not loaded a role or a kind yet."""
        if error.status not in {FORBIDDEN, NOT_FOUND} or _is_missing_object(path, error):
            return False
        earlier = self._statuses.get((method, path))
        if earlier is None:
            return time.monotonic() < min(self._recovered_at, self.until)
        return earlier != error.status

    def _note_outage(self) -> None:
        # One kind may fail for good, while the API server is well.
        if not self._is_limited:
            self._recovered_at = time.monotonic() + RECOVERY_SECONDS

    def _believe(self, method: str, path: str, status: int) -> None:
        self.has_answered = True
        self._statuses[method, path] = status


def with_patience(cluster: Cluster, seconds: float) -> PatientCluster:
    """Return a connection that repeats failed requests for so long from now."""
    return PatientCluster(cluster, time.monotonic() + seconds)


def _is_missing_object(path: str, error: RequestError) -> bool:
    """Return True if a 404 names the object. The API server then knows its kind, and has looked for it."""
    name = path.partition("?")[0].rpartition("/")[2]
    return error.status == NOT_FOUND and error.object_name == unquote(name)
