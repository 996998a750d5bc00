"""When Route 53 took each record set, as the emulator's log tells afterwards: who waits need not ask all the time."""

import json
import subprocess
import time
from collections.abc import Iterable, Sequence
from functools import partial
from pathlib import Path
from shutil import which

from e2e.bulk_objects import NAMESPACE
from e2e.claims import DNS, is_true
from e2e.emulators.route53.remote import Remote
from e2e.kube import Kube
from e2e.polling import eventually
from libdnsapi.api.meta import JsonObject

CREATORS = 8
"""`kubectl create` that run side by side."""
LIMIT = 900.0
Version = tuple[str, int | str]
"""A record set's name without its final dot, and a TTL or value that only this change gives it."""


class Arrivals:
    """The time of day at which each version of a record set was applied."""

    def __init__(self, emulator: Remote) -> None:
        """Begin with what comes from now on."""
        self._emulator = emulator
        self._sequence = max((batch.sequence for batch in emulator.log()), default=0)
        self._at: dict[Version, float] = {}

    def of(self, versions: Iterable[Version], limit: float = LIMIT) -> list[float]:
        """Wait until all have been applied and return when each was. Raises DeadlineError after `limit` seconds."""
        wanted = list(versions)
        missing = set(wanted)

        def look() -> int:
            self._read()
            missing.difference_update(self._at)
            return len(missing)

        eventually(look, lambda count: count == 0, within=limit, what="all record sets in Route 53 (so many miss)")
        return [self._at[version] for version in wanted]

    def first_of(self, versions: Iterable[Version]) -> float:
        """Return when the first of these was applied. `of` must have seen one of them."""
        return min(self._at[version] for version in versions if version in self._at)

    def _read(self) -> None:
        for batch in self._emulator.log(self._sequence):
            self._sequence = batch.sequence
            for change in batch.changes:
                record = change.record_set
                if change.action != "DELETE" and record.ttl is not None:
                    name = record.name.rstrip(".")
                    self._at.setdefault((name, record.ttl), batch.time)
                    for value in record.values:
                        self._at.setdefault((name, value), batch.time)


def await_programmed(kube: Kube, kind: str) -> float:
    """Wait until all claims of a kind are Programmed; return the time of day at which the list began that shows it.

    It polls only the newest open claim, because lists slow the server down.
    """
    while True:
        listed_at = time.time()
        waiting = [one["metadata"] for one in kube.list(DNS, kind, NAMESPACE) if not is_true(one, "Programmed")]
        if not waiting:
            return listed_at
        name = max(waiting, key=lambda metadata: metadata["creationTimestamp"])["name"]
        read = partial(kube.get, DNS, kind, NAMESPACE, name)
        eventually(read, lambda one: is_true(one, "Programmed"), within=LIMIT, what=f"{kind} {name} Programmed")


def create_side_by_side(kubeconfig: Path, folder: Path, documents: Sequence[JsonObject]) -> float:
    """Create objects with several `kubectl create`; return the time of day at which these began.

    Exits with a message where kubectl is missing, and raises CalledProcessError where one of them fails.
    """
    kubectl = which("kubectl")
    if kubectl is None:
        raise SystemExit("error: kubectl is needed: install it, or put it on the PATH")
    folder.mkdir(exist_ok=True)
    commands = []
    for number in range(CREATORS):
        part = folder / f"{number}.json"
        part.write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": documents[number::CREATORS]}))
        commands.append([kubectl, f"--kubeconfig={kubeconfig}", "create", "--output=name", f"--filename={part}"])
    started = time.time()
    running = [subprocess.Popen(command, stdout=subprocess.DEVNULL) for command in commands]  # noqa: S603 — made above
    for command, one in zip(commands, running, strict=True):
        if one.wait() != 0:
            raise subprocess.CalledProcessError(one.returncode, command)
    return started
