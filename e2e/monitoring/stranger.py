"""Another operator in dnsapi's namespace. It serves each metric whose name is not ours alone, with bad values."""

import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from itertools import product

from tools.metrics import SECTIONS, Row, rows

MARK = "stranger"
"""The value of its labels, except those by which rules and panels choose series."""
_CHOSEN = {
    "name": (f"dnsapi-{MARK}",),
    "outcome": ("AccessDenied", "Throttled", "Unavailable", "LimitExceeded"),
    "priority": ("user",),
    "reason": ("ZoneMissing", "QuotaReached", "RestoreUnfinished", "Displaced", MARK),
    "state": ("failed", "programmed", "pending"),
    "team": ("", MARK),
}
_ZERO = ("_zone_programmed", "leader_election_master_status")
"""Gauges that alarm at 0. All others are large, and counters grow quickly."""


def _lines(row: Row, count: int) -> Iterator[str]:
    for values in product(*(_CHOSEN.get(label, (MARK,)) for label in row.labels)):
        labels = "".join(f'{label}="{value}",' for label, value in zip(row.labels, values, strict=True))
        if row.kind == "histogram":
            yield f'{row.name}_bucket{{{labels}le="900"}} 0'
            yield f'{row.name}_bucket{{{labels}le="+Inf"}} {count}'
            yield f"{row.name}_count{{{labels}}} {count}"
        elif row.kind == "counter":
            yield f"{row.name}{{{labels}}} {count}"
        else:
            yield f"{row.name}{{{labels}}} {0 if row.name.endswith(_ZERO) else 1000}"


@contextmanager
def running_stranger() -> Iterator[int]:
    """Serve its metrics during the block. Yield its port."""
    served = [Row(f"{MARK}_change_batch_elements", "histogram", (), "")]
    for register in SECTIONS.values():
        served += [row for row in rows(register) if not row.name.startswith("dnsapi_")]

    class Page(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            count = int(10 * time.monotonic())
            self.send_response(200)
            self.send_header("Content-Type", "text/plain; version=0.0.4")
            self.end_headers()
            for row in served:
                self.wfile.write("".join(f"{line}\n" for line in _lines(row, count)).encode())

        def log_message(self, format: str, *args: object) -> None:  # noqa: A002 — its name in the base class
            """Say nothing."""

    with ThreadingHTTPServer(("127.0.0.1", 0), Page) as server:
        threading.Thread(target=server.serve_forever).start()
        try:
            yield server.server_port
        finally:
            server.shutdown()
