"""A bridged zone that notes each name that a call has emptied, and its records."""

from datetime import timedelta

from libdnsapi.api.meta import JsonObject
from tests.libdnsapi.engine.bridged.world import BridgedZone

OLD, SECOND, NEW, BAD = "192.0.2.1", "192.0.2.2", "192.0.2.3", "192.0.2.9"
NAMES = [f"n{number}" for number in range(6)]
MINUTE = timedelta(minutes=1)
TAKE_OVER = {"enabled": True, "whenDifferent": "Overwrite", "keepTTL": True}


class WatchedZone(BridgedZone):
    """Notes each name that a call has emptied. `faults` are the statuses of calls once that has happened."""

    def __init__(self) -> None:
        super().__init__(deletes_first=True, bad_targets={BAD})
        self.emptied: list[str] = []
        self.faults: dict[str, list[int]] = {}

    async def send(self, method: str, path: str, body: bytes | None) -> tuple[int, bytes]:
        if self.emptied and path == "/records" and self.faults.get(method):
            return self.faults[method].pop(), b""
        before = self.records
        answer = await super().send(method, path, body)
        self.emptied += before.keys() - self.records.keys()
        return answer

    async def change(self, *items: JsonObject) -> None:
        await self.set_items(*items)
        await self.run_for(MINUTE)
