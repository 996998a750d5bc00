"""Public DNS hides the values of a private Zone and of a proxied record, so core tells no team that it shares them."""

from collections.abc import Callable

import pytest

from tests.kubectl_dns.calls import called
from tests.kubectl_dns.name_server import serving
from tests.kubectl_dns.shared.problems.installation import (
    ADDRESS,
    NEIGHBOUR,
    TEAM,
    Installation,
    explain,
    ingress,
    list_problems,
)
from tests.kubectl_dns.shared.problems.other_zones import AtCloudflare, InPrivateZone

pytestmark = pytest.mark.slow
HOST, OTHER_ADDRESS, PROXY = "app.example.com", "192.0.2.99", "198.51.100.1"
FINE, PROBLEM, CANNOT_TELL = 0, 1, 2


def read_verdicts(*dns_options: str) -> dict[str, int]:
    """Return what each command says of the team's Ingress, as an exit status."""
    waits_for = ["--for=resolvable", *dns_options] if dns_options else []
    verdicts = {
        "explain OBJECT": explain("ingress/app", *dns_options).status,
        "explain NAME": explain(HOST, *dns_options).status,
        "wait": called("wait", "ingress/app", f"--namespace={TEAM}", "--timeout=0s", *waits_for).status,
    }
    if not dns_options:
        listed = list_problems()
        verdicts["records"] = PROBLEM if listed["problems"] else CANNOT_TELL if listed["untold"] else FINE
    return verdicts


@pytest.mark.parametrize(("address", "truth"), [(ADDRESS, FINE), (OTHER_ADDRESS, PROBLEM)])
@pytest.mark.parametrize("at", [InPrivateZone, AtCloudflare])
def test_a_team_gets_the_truth_about_a_shared_host_or_cannot_tell(
    at: type[Installation], address: str, truth: int, install: Callable[..., Installation]
) -> None:
    is_proxied = at is AtCloudflare
    annotations = {"cloudflare-proxied": "true"} if is_proxied else {}
    cluster = install(at=at)
    cluster.run_sources(["ingress"])
    cluster.add_pipeline()
    cluster.put(ingress(HOST, ADDRESS, NEIGHBOUR, **annotations), ingress(HOST, address, TEAM, **annotations))
    assert cluster.answer(HOST) == [ADDRESS]
    assert explain("ingress/app").status == truth

    cluster.tenant = TEAM
    without_dns = read_verdicts()
    with serving({(HOST, "A"): [PROXY if is_proxied else ADDRESS]}) as server:
        with_dns = read_verdicts(f"--name-server={server}")

    assert set(without_dns.values()) == {CANNOT_TELL}
    assert set(with_dns.values()) == {CANNOT_TELL if is_proxied else truth}
