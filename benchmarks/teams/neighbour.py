"""What a neighbour does to the shared Zone. Each act returns its own figures when it is over."""

import itertools
import socket
import time
from collections.abc import Callable

from benchmarks.arrivals import LIMIT, Arrivals
from benchmarks.teams.shared_zone import SHARED, TeamRecord, await_statuses, create_records
from benchmarks.trial import shorten
from e2e.kube import Document, Kube
from e2e.polling import eventually
from e2e.stack.stack import Stack
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.names import GROUP

SECONDS = shorten(25.0, trial=0.5)
"""How long an act without an end of its own lasts."""
SOME = shorten(24, trial=2)
ROOM = shorten(100, trial=5)
TOO_MANY = shorten(600, trial=30)
REFUSALS_SECONDS = shorten(60.0, trial=0.5)
WEBHOOKS = ("admissionregistration.k8s.io/v1", "ValidatingWebhookConfiguration")


class Neighbour:
    """One namespace, which floods the zone with `count` records."""

    def __init__(self, found: Stack, kube: Kube, namespace: str, count: int, zone: str = SHARED) -> None:
        """Read the emulator now, so that no timed edit waits for that."""
        self.found, self.kube, self.namespace, self.count, self.zone = found, kube, namespace, count, zone
        self._arrivals = Arrivals(found.emulator)
        self._records_of_others = self._count_records()

    def list_acts(self) -> dict[str, Callable[[], JsonObject]]:
        """Return the acts in their order. Each begins with what the earlier ones left."""
        return {
            "rests": self.rest,
            "floods": self.flood_zone,
            "gets its statuses": self.await_results,
            "edits in a loop": self.repeat_edits,
            "has a hanging webhook": self.hang_admission,
            "fills the zone": self.fill_zone,
            "deletes everything": self.delete_namespace,
        }

    def rest(self) -> JsonObject:
        """Do nothing."""
        time.sleep(SECONDS)
        return {}

    def flood_zone(self) -> JsonObject:
        """Create all records, until Route 53 has them."""
        records = self._list_records(0, self.count)
        create_records(self.found, records)
        self._arrivals.of((record.host, 300) for record in records)
        return {}

    def await_results(self) -> JsonObject:
        """Wait until the flood is Programmed."""
        await_statuses(self.kube, self.namespace)
        return {}

    def repeat_edits(self) -> JsonObject:
        """Edit some records again and again, without a pause."""
        records, edits, end = itertools.cycle(self._list_records(0, SOME)), 0, time.monotonic() + SECONDS
        while time.monotonic() < end:
            next(records).edit_ttl(self.kube)
            edits += 1
        return {"neighbour_edits": edits}

    def hang_admission(self) -> JsonObject:
        """Create and delete records while a webhook never answers for our controllers' writes in this namespace."""
        with socket.create_server(("127.0.0.1", 0), backlog=1024) as silent:
            self.kube.create(self._build_webhook(silent.getsockname()[1]))
            time.sleep(1)  # the API server reads webhooks from a cache
            for record in self._list_records(SOME, SOME):
                self.kube.delete(*record.address)
            create_records(self.found, self._list_records(self.count, SOME))
            time.sleep(SECONDS)
            self.kube.delete(*WEBHOOKS, "", self.namespace)
        return {}

    def fill_zone(self) -> JsonObject:
        """Ask for more records than the provider takes, and count its refusals in the minute after the first."""
        emulator = self.found.emulator
        emulator.settings(maxRecordSetsPerZone=self._count_records() + ROOM)
        emulator.reset_counters()
        create_records(self.found, self._list_records(self.count + SOME, TOO_MANY))
        eventually(emulator.errors, what="a refusal")
        time.sleep(REFUSALS_SECONDS)
        return {"refused_calls": sum(emulator.errors().values())}

    def delete_namespace(self) -> JsonObject:
        """Delete the namespace, until Route 53 has none of its records."""
        emulator, others = self.found.emulator, self._records_of_others
        self.kube.delete("v1", "Namespace", "", self.namespace)
        eventually(self._count_records, lambda count: count == others, within=LIMIT, pause=1, what="the deletions")
        emulator.settings(maxRecordSetsPerZone=None)
        return {}

    def _count_records(self) -> int:
        (zone,) = (zone for zone in self.found.emulator.zones() if str(zone["name"]).startswith(f"{self.zone}."))
        return int(str(zone["recordSetCount"]))

    def _list_records(self, first: int, count: int) -> list[TeamRecord]:
        return [TeamRecord(self.namespace, index, self.zone) for index in range(first, first + count)]

    def _build_webhook(self, port: int) -> Document:
        resources = ["recordsets", "recordsets/status"]
        webhook = {
            "name": "policy.example.com",
            "clientConfig": {"url": f"https://127.0.0.1:{port}/"},
            "rules": [{"apiGroups": [GROUP], "apiVersions": ["*"], "operations": ["UPDATE"], "resources": resources}],
            "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": self.namespace}},
            "admissionReviewVersions": ["v1"],
            "sideEffects": "None",
        }
        version, kind = WEBHOOKS
        return {"apiVersion": version, "kind": kind, "metadata": {"name": self.namespace}, "webhooks": [webhook]}
