"""`wait` for source objects, beside the real sources, core and engine."""

from collections.abc import Iterator

import pytest

from tests.kubectl_dns.calls import called
from tests.kubectl_dns.name_server import serving
from tests.kubectl_dns.shared.problems.installation import (
    ADDRESS,
    NEIGHBOUR,
    TEAM,
    Installation,
    gateway,
    ingress,
    route,
)
from tests.kubectl_dns.whole_zone.running import stranger

pytestmark = pytest.mark.slow
HOST = "app.example.com"


@pytest.fixture
def installed(monkeypatch: pytest.MonkeyPatch) -> Iterator[Installation]:
    """Return a hosted zone with the hand-made record `old`, as a team sees it."""
    made = Installation(monkeypatch, stranger("old", "A", ADDRESS))
    made.run_sources(["ingress", "gateway-httproute"])
    made.add_pipeline()
    made.tenant = TEAM
    yield made
    made.clock.close()


def wait(*arguments: str) -> int:
    return called("wait", *arguments, f"--namespace={TEAM}", "--timeout=12s").status


@pytest.mark.parametrize(("address", "status"), [(ADDRESS, 0), ("192.0.2.99", 1)])
def test_a_second_namespace_succeeds_with_the_same_address(installed: Installation, address: str, status: int) -> None:
    installed.put(ingress(HOST, namespace=NEIGHBOUR), ingress(HOST, address))

    assert (wait("ingress/app"), wait(HOST)) == (status, status)


def test_a_route_that_lost_its_name_never_succeeds(installed: Installation) -> None:
    installed.put(ingress(HOST, "old.example.net"), gateway("new.example.net"), route(HOST))
    assert (wait("ingress/app"), wait("httproute/app")) == (0, 1)

    installed.events.clear()
    assert wait("httproute/app") == 2


def test_a_team_is_told_that_a_hand_made_record_has_its_address(installed: Installation) -> None:
    installed.put(ingress("old.example.com"))
    assert wait("ingress/old") == 0

    for address, status in ((ADDRESS, 0), ("192.0.2.99", 4)):
        with serving({("old.example.com", "A"): [address]}) as server:
            assert wait("ingress/old", "--for=resolvable", f"--name-server={server}") == status
