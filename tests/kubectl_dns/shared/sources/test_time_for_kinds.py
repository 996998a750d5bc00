"""Kinds with a dead conversion webhook cost little time. Time passes only on a stopwatch."""

import json
import time
from email.message import Message
from pathlib import Path
from types import SimpleNamespace

import pytest

from kubectl_dns.client import cluster as client
from kubectl_dns.client.cluster import ANSWER_SECONDS, KIND_SECONDS, SIGN_IN_SECONDS, Cluster
from kubectl_dns.objects.source_kinds import INGRESS, SERVICE
from kubectl_dns.shared.sources.reading import LEAST_SECONDS, SourceReader
from tests.kubectl_dns.recorded.transcribing import Stopwatch


class Socket:
    """Answers each request after `seconds`, with 429 if it has a `Retry-After`."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch, seconds: float, retry_after: str = "") -> None:
        self.stopwatch = Stopwatch()
        self._seconds = seconds
        self._retry_after = retry_after
        self._timeout = 0.0
        monkeypatch.setattr(client, "UnixConnection", self._open)
        monkeypatch.setattr(time, "sleep", self.stopwatch.sleep)
        monkeypatch.setattr(time, "monotonic", lambda: self.stopwatch.seconds)

    def _open(self, _path: Path, timeout: float) -> Socket:
        self.limit(timeout)
        return self

    def limit(self, seconds: float) -> None:
        self._timeout = seconds

    def close(self) -> None:
        """There is no socket."""

    def request(self, *_: object) -> None:
        """All requests get the same answer."""

    def getresponse(self) -> SimpleNamespace:
        self.stopwatch.sleep(min(self._seconds, self._timeout))
        if self._seconds > self._timeout:
            raise TimeoutError
        headers = Message()
        headers["Retry-After"] = self._retry_after
        document = {"message": "conversion failed", "items": [], "metadata": {}}
        status = 429 if self._retry_after else 200
        return SimpleNamespace(status=status, reason="", headers=headers, read=json.dumps(document).encode)


@pytest.mark.parametrize(
    ("seconds", "retry_after", "cause"),
    [(0, "30", "conversion failed"), (0, "5", "conversion failed"), (300, "", "no answer in time")],
)
def test_dead_kinds_share_one_time_limit(
    monkeypatch: pytest.MonkeyPatch, seconds: float, retry_after: str, cause: str
) -> None:
    socket = Socket(monkeypatch, seconds, retry_after)
    reader = SourceReader(Cluster(Path()), skips_failed_kinds=True)

    for kind in (INGRESS, SERVICE):
        for namespace in ("shop", "blog"):
            assert reader.sources(kind, namespace, everywhere=True) == []

    assert socket.stopwatch.seconds <= KIND_SECONDS + LEAST_SECONDS
    assert reader.describe_failures() == [f"Not checked, because the API server did not list Ingress, Service: {cause}"]
    assert reader.unread == []


def test_the_limit_does_not_cut_a_sign_in_short(monkeypatch: pytest.MonkeyPatch) -> None:
    Socket(monkeypatch, 2 * ANSWER_SECONDS)
    reader = SourceReader(Cluster(Path(), SIGN_IN_SECONDS))

    assert reader.listed(INGRESS.group, INGRESS.resource, "shop") == []
