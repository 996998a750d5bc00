"""A client of the control API, and the emulator as a process of its own."""

import json
import subprocess
import sys
import urllib.request
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from e2e.polling import eventually

ROOT = Path(__file__).resolve().parents[3]


@dataclass(frozen=True)
class Remote:
    """The control API of one emulator; `api` is the URL that a controller is given."""

    api: str

    def zones(self) -> list[dict[str, Any]]:
        """Return all zones with their records."""
        found: list[dict[str, Any]] = self._request("GET", "/zones")
        return found

    def add_zone(self, name: str) -> str:
        """Create a zone as somebody did in the dashboard, and return its id."""
        return str(self._request("POST", "/zones", {"name": name})["id"])

    def calls(self) -> dict[str, int]:
        """Return the calls by name since the start."""
        found: dict[str, int] = self._request("GET", "/calls")
        return found

    def put(self, zone_id: str, **fields: object) -> dict[str, Any]:
        """Write a record as a stranger would, with the given id or a new one."""
        record: dict[str, Any] = self._request("POST", f"/zones/{zone_id}/records", fields)
        return record

    def delete(self, zone_id: str, record_id: str) -> None:
        """Delete a record as a stranger would."""
        self._request("DELETE", f"/zones/{zone_id}/records/{record_id}")

    def _request(self, method: str, path: str, body: object = None) -> Any:  # noqa: ANN401 — JSON
        parts = urlsplit(self.api)
        data = None if body is None else json.dumps(body).encode()
        url = f"{parts.scheme}://{parts.netloc}/_control{path}"
        request = urllib.request.Request(url, data, {"Content-Type": "application/json"}, method=method)  # noqa: S310 — loopback
        with urllib.request.urlopen(request, timeout=60) as answer:  # noqa: S310 — loopback
            return json.load(answer)


@contextmanager
def emulator(directory: Path, *options: str) -> Iterator[Remote]:
    """Run an emulator; its port file and log go into `directory`."""
    port_file = directory / "cloudflare.json"
    command = [sys.executable, "-m", "e2e.emulators.cloudflare", "--port-file", str(port_file), *options]
    with (directory / "cloudflare.log").open("wb") as log:
        running = subprocess.Popen(command, cwd=ROOT, stdout=log, stderr=subprocess.STDOUT)  # noqa: S603 — our own module
    try:
        eventually(lambda: running.poll() is not None or port_file.exists(), what="an emulator that serves")
        yield Remote(json.loads(port_file.read_text())["http"])
    finally:
        running.terminate()
        running.wait(15)
