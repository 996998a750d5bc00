"""Reads travel together, and the caller sees the same answers and errors as without that."""

import contextlib
import json
import select
import tempfile
import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from socketserver import ThreadingUnixStreamServer
from unittest.mock import Mock

import pytest

from kubectl_dns.client.cluster import MOST_READ_AHEAD, Cluster
from kubectl_dns.client.patience import with_patience
from kubectl_dns.terminal.errors import ConnectionLostError, RequestError


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_GET(self) -> None:
        api = self.server
        statuses = api.statuses.get(self.path)
        with api.changed:
            api.paths.append(self.path)
            document = {"message": self.path, "count": api.paths.count(self.path)}
            if self.path == "/zones/absent":
                document["details"] = {"name": "absent"}
            body = json.dumps(document).encode()
            api.changed.notify_all()
        if self.path == "/held":
            api.may_answer.acquire(timeout=30)
        if self.path == "/silent":
            api.has_ended.wait()
            return
        with contextlib.suppress(BrokenPipeError):
            self.send_response_only(statuses.pop(0) if statuses else 200)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

    def do_POST(self) -> None:
        self.do_GET()

    def handle(self) -> None:
        with contextlib.suppress(ConnectionResetError):  # the client has abandoned an answer
            super().handle()


class Api(ThreadingUnixStreamServer):
    """Answers with the path, and with how often it was requested."""

    request_queue_size = 128
    daemon_threads = True

    def __init__(self, path: Path) -> None:
        super().__init__(str(path), Handler)
        self.cluster = Cluster(path)
        self.paths: list[str] = []
        self.statuses: dict[str, list[int]] = {}
        self.changed = threading.Condition()
        self.may_answer = threading.Semaphore(0)
        self.has_ended = threading.Event()

    def await_requests(self, count: int) -> None:
        with self.changed:
            assert self.changed.wait_for(lambda: len(self.paths) >= count, timeout=30)


@pytest.fixture
def api() -> Iterator[Api]:
    with tempfile.TemporaryDirectory() as folder, Api(Path(folder, "api")) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        yield server
        server.has_ended.set()
        server.cluster.close()
        server.shutdown()


def count(cluster: Cluster, path: str) -> int:
    """Return which request for a path has brought the answer."""
    return cluster.request("GET", path).document["count"]


def test_all_requests_are_sent_before_the_first_answer_is_taken_and_each_answer_serves_once(api: Api) -> None:
    with api.cluster.read_ahead("/a", "/b", "/a"), api.cluster.read_ahead("/b"):
        api.await_requests(2)
        assert [count(api.cluster, path) for path in ("/b", "/a", "/a")] == [1, 1, 2]
    assert sorted(api.paths) == ["/a", "/a", "/b"]


def test_an_error_is_raised_where_the_answer_is_taken_and_never_for_an_unused_one(api: Api) -> None:
    api.statuses = {"/forbidden": [403], "/unused": [500]}
    with api.cluster.read_ahead("/forbidden", "/unused", "/silent", "/a"):
        assert count(api.cluster, "/a") == 1
        with pytest.raises(RequestError, match="/forbidden"):
            count(api.cluster, "/forbidden")


def test_a_time_limit_holds_for_an_early_request(api: Api) -> None:
    with api.cluster.read_ahead("/silent", "/a"):
        with api.cluster.limit_time(0), pytest.raises(RequestError, match="no answer in time"):
            count(api.cluster, "/silent")
        assert count(api.cluster, "/a") == 1


def test_an_answer_does_not_outlive_its_block(api: Api) -> None:
    with api.cluster.read_ahead("/a"):
        api.await_requests(1)
    assert count(api.cluster, "/a") == 2


@pytest.mark.parametrize(("path", "expected"), [("/b", 2), ("/b?dryRun=All", 1), ("/v1/selfsubjectreviews", 1)])
def test_a_read_after_a_write_is_sent_anew(api: Api, path: str, expected: int) -> None:
    with api.cluster.read_ahead("/a"):
        api.await_requests(1)
        api.cluster.request("POST", path)
        assert count(api.cluster, "/a") == expected


def test_the_refusal_of_a_starting_server_is_forgotten_after_an_outage(
    api: Api, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("time.sleep", lambda _: None)
    api.statuses = {"/a": [503], "/b": [403]}
    cluster = with_patience(api.cluster, 60)
    with cluster.read_ahead("/a", "/b"):
        api.await_requests(2)
        assert (count(cluster, "/a"), count(cluster, "/b")) == (2, 2)
    assert cluster.repetitions == 1


def test_only_a_404_whose_details_name_the_object_is_believed_at_once(
    api: Api, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("time.sleep", lambda _: None)
    api.statuses = {"/zones/absent": [200, 404], "/zones/unloaded": [200, 404]}
    cluster = with_patience(api.cluster, 60)
    assert (count(cluster, "/zones/absent"), count(cluster, "/zones/unloaded")) == (1, 1)

    with pytest.raises(RequestError) as missing:
        count(cluster, "/zones/absent")

    assert (missing.value.status, missing.value.object_name) == (404, "absent")
    assert count(cluster, "/zones/unloaded") == 3


def test_requests_beyond_the_limit_are_sent_when_they_are_needed(api: Api) -> None:
    paths = [f"/{number}" for number in range(MOST_READ_AHEAD + 1)]
    with api.cluster.read_ahead(*paths):
        api.await_requests(MOST_READ_AHEAD)
        assert paths[-1] not in api.paths
        assert {count(api.cluster, path) for path in paths} == {1}


def test_likely_modules_are_imported_once_and_only_while_an_answer_is_on_its_way(
    api: Api, monkeypatch: pytest.MonkeyPatch
) -> None:
    imported = []

    def import_until_the_answer_begins(module: str) -> None:
        imported.append(module)
        api.may_answer.release()
        select.select([api.cluster._connection.sock], [], [], 30)

    monkeypatch.setattr("kubectl_dns.client.cluster.importlib", Mock(import_module=import_until_the_answer_begins))
    api.cluster.import_while_waiting("first", "second", "third")

    assert (count(api.cluster, "/held"), imported) == (1, ["first"])
    assert (count(api.cluster, "/held"), imported) == (2, ["first", "second"])


def test_a_missing_socket_is_reported_by_the_read(tmp_path: Path) -> None:
    cluster = Cluster(tmp_path / "api")
    with cluster.read_ahead("/a"), pytest.raises(ConnectionLostError):
        count(cluster, "/a")
