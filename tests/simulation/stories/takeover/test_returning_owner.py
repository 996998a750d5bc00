"""The Zone's owner applies a deleted RecordSet again, while a team that cannot publish waits for its name."""

import pytest

from e2e.repetitions import repeated
from tests.simulation.helpers import answers, status
from tests.simulation.simulation import Simulation


@pytest.mark.parametrize("provider", repeated(["google", "route53", "rfc2136", "cloudflare"], first={"google"}))
@pytest.mark.parametrize("down_for", repeated([0, 30], first={0}))
def test_the_owner_gets_its_record_back(provider: str, down_for: int) -> None:
    with Simulation(provider, protected=True, most_deletions=100) as s:
        s.owner.protect("1m")
        s.tenants.create("dns", "shop", "NS")
        s.time.wait(30)  # the stranger can only write once the zone exists
        s.stranger.write("put", "a.shop", "TXT")
        s.time.wait(800)
        servers = answers(s, "shop", "NS")
        s.tenants.create("team-a", "shop", "NS", series=2)
        s.tenants.delete("dns/shop-ns")
        s.time.wait(90)
        assert status(s, "team-a/shop-ns").startswith("ProviderConflict")

        if down_for:
            s.machine.kill("engine", down_for=down_for)
        s.tenants.apply_again("dns/shop-ns")
        s.time.wait(150)
        assert status(s, "dns/shop-ns").startswith("Programmed")
        assert answers(s, "shop", "NS") == servers
