"""Commands compare the cluster's timestamps with the API server's clock, because this machine's may be wrong."""

import contextlib
import tempfile
import threading
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from email.utils import format_datetime
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from socketserver import UnixStreamServer

import orjson
import pytest

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.inputs.options import ConnectionOptions
from kubectl_dns.shared.installation import leaders
from tests.kubectl_dns.calls import called

LONG_AGO, FAR_AHEAD = (datetime(year, 3, 1, 12, tzinfo=UTC) for year in (2020, 2090))


@contextlib.contextmanager
def served(date: str, *leases: object) -> Iterator[Cluster]:
    """Yield a cluster whose answers have this Date header, and that has only these Leases."""

    class Api(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            self.send_response_only(200)
            if date:
                self.send_header("Date", date)
            self.end_headers()
            self.wfile.write(orjson.dumps({"items": leases if "/leases" in self.path else [], "metadata": {}}))

    with tempfile.TemporaryDirectory() as folder, UnixStreamServer(f"{folder}/api", Api) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield Cluster(Path(folder, "api"))
        finally:
            server.shutdown()


@pytest.mark.parametrize("now", [LONG_AGO, FAR_AHEAD], ids=str)
@pytest.mark.parametrize(("age", "result"), [(0, "ok"), (1800, "fail")])
def test_a_leader_is_alive_by_the_servers_clock(now: datetime, age: int, result: str) -> None:
    renewed = (now - timedelta(seconds=age)).isoformat()
    spec = {"holderIdentity": "pod", "leaseDurationSeconds": 600, "renewTime": renewed}

    with served(format_datetime(now, usegmt=True), {"metadata": {"name": leaders.CORE}, "spec": spec}) as cluster:
        core, *_ = leaders.findings(cluster, "dns", [])

    assert core.result == result


@pytest.mark.parametrize("command", ["history", "undo --zone dns/public"])
def test_since_is_read_by_the_servers_clock(command: str, monkeypatch: pytest.MonkeyPatch) -> None:
    with served(format_datetime(LONG_AGO, usegmt=True)) as cluster:
        monkeypatch.setattr(ConnectionOptions, "open", lambda _: contextlib.nullcontext(cluster))
        ended = called(*command.split(), "--since=2021-01-01T00:00:00Z", "--namespace=dns")

    assert "is in the future" in ended.err
    assert "It is now 2020-03-01T12:" in ended.err


@pytest.mark.parametrize("date", ["", "yesterday"])
def test_without_a_usable_date_header_this_machines_clock_counts(date: str) -> None:
    before = datetime.now(UTC)
    with served(date) as cluster:
        assert before <= cluster.now() <= datetime.now(UTC)
