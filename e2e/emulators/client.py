"""An emulator from the outside: run it as a process, and call its control API."""

import http.client
import json
import subprocess
import sys
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from pathlib import Path
from typing import Any, Final
from urllib.parse import urlsplit

from e2e.polling import DeadlineError, eventually

STOP_SECONDS: Final = 15.0
TIMEOUT_SECONDS: Final = 60
_ROOT: Final = Path(__file__).resolve().parents[2]


class LaunchError(RuntimeError):
    """The emulator ended, or did not serve in time; the message holds what it printed."""


class ControlError(RuntimeError):
    """The control API refused; the message says why."""


def command(name: str, port_file: Path, *options: str) -> list[str]:
    """Return the command line of an emulator."""
    return [sys.executable, "-m", f"e2e.emulators.{name}", "--port-file", str(port_file), *options]


@contextmanager
def launched(name: str, directory: Path, *options: str) -> Iterator[dict[str, str]]:
    """Run an emulator and yield its addresses; its port file and log go into `directory`. Raises LaunchError."""
    port_file, log = directory / f"{name}.json", directory / f"{name}.log"
    port_file.unlink(missing_ok=True)
    with log.open("wb") as output:
        running = subprocess.Popen(command(name, port_file, *options), cwd=_ROOT, stdout=output, stderr=output)  # noqa: S603 — our own module
    try:
        with suppress(DeadlineError):
            eventually(lambda: running.poll() is not None or port_file.exists())
        if not port_file.exists():
            raise LaunchError(f"the {name} emulator does not serve:\n{log.read_text(errors='replace')}")
        yield json.loads(port_file.read_text())
    finally:
        running.terminate()
        try:
            running.wait(STOP_SECONDS)
        except subprocess.TimeoutExpired:
            running.kill()
            running.wait()


def control(url: str, method: str, path: str, body: object = None) -> bytes:
    """Call the control API at the host and port of `url`, and return the answer. Raises ControlError."""
    address = urlsplit(url)
    content = None if body is None else json.dumps(body)
    connection = http.client.HTTPConnection(address.hostname or "", address.port, timeout=TIMEOUT_SECONDS)
    with closing(connection):
        connection.request(method, f"/_control{path}", content, {"Content-Type": "application/json"})
        response = connection.getresponse()
        answer = response.read()
    if response.status >= 400:
        raise ControlError(f"{method} {path}: {response.status} {answer.decode(errors='replace')}")
    return answer


def state(url: str) -> dict[str, Any]:
    """Return the zones, records and call counts of the emulator for Azure, Google or the bridge."""
    found: dict[str, Any] = json.loads(control(url, "GET", "/state"))
    return found
