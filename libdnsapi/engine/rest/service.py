"""A base class for services that make their calls with a `RestClient`."""

from dataclasses import dataclass, field
from datetime import timedelta

from libdnsapi.engine.adapter import Allowance, Service
from libdnsapi.engine.rest.client import RestClient


@dataclass(slots=True)
class RestService(Service):
    """Connects the engine to the token's budget. A provider adds the calls."""

    api: RestClient
    account_id: str = field(repr=False)

    async def account(self) -> str:
        """Return the account's id."""
        return self.account_id

    def allowance(self, zone_id: str, waiting: int) -> Allowance:
        """Allow all waiting changes, or say when to ask again. This uses no budget."""
        wait = self.api.budget.due(zone_id)
        return Allowance(0, timedelta(seconds=wait)) if wait > 0 else Allowance(max(waiting, 1))

    def reserve(self, zone_id: str, changes: int) -> bool:
        """Reserve one request for the next `submit`. Return False if the budget is used up."""
        del changes
        if zone_id not in self.api.reserved:
            if not self.api.budget.take(zone_id):
                return False
            self.api.reserved.add(zone_id)
        return True

    def give_back(self, zone_id: str) -> None:
        """Return a reservation that was not used; without one nothing happens."""
        if zone_id in self.api.reserved:
            self.api.reserved.remove(zone_id)
            self.api.budget.give_back()

    def hurry(self, zone_id: str) -> None:
        """Give the waiting calls of this zone the same priority as changes by users."""
        self.api.budget.hurry(zone_id)
