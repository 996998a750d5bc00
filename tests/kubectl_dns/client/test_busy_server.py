"""Commands wait for a busy API server."""

import contextlib
import tempfile
import threading
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from socketserver import UnixStreamServer

import pytest

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.terminal.errors import RequestError


@pytest.mark.parametrize(
    ("method", "codes", "fails"),
    [("GET", [429, 503, 200], False), ("POST", [429, 200], False), ("POST", [504], True), ("GET", [429] * 11, True)],
)
def test_a_request_is_repeated_ten_times_unless_it_may_have_been_applied(
    method: str, codes: list[int], monkeypatch: pytest.MonkeyPatch, *, fails: bool
) -> None:
    answers, pauses = iter(codes), list[float]()
    monkeypatch.setattr("time.sleep", pauses.append)

    class Api(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            self.send_response_only(next(answers, 200))
            self.send_header("Retry-After", "2")
            self.end_headers()
            self.wfile.write(b"{}")

        def do_POST(self) -> None:
            self.do_GET()

    with tempfile.TemporaryDirectory() as folder, UnixStreamServer(f"{folder}/api", Api) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            with pytest.raises(RequestError) if fails else contextlib.nullcontext():
                Cluster(Path(folder, "api")).request(method, "/version")
        finally:
            server.shutdown()

    assert pauses == [2] * (len(codes) - 1)
