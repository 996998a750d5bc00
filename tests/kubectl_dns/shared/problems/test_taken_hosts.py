"""Another record has the host. The same address is not always the same answer, and a delay can be ended."""

import re
import shlex
from collections.abc import Callable

import pytest

from libdnsapi.api.meta import ObjectKey
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.shared.problems.installation import ADDRESS, NEIGHBOUR, TEAM, Installation, explain, ingress
from tests.kubectl_dns.shared.problems.other_zones import AtCloudflare
from tests.sources_controller.world import INGRESSES

pytestmark = pytest.mark.slow
HOST, NEW_ADDRESS = "app.example.com", "192.0.2.99"
PROXIED = {"cloudflare-proxied": "true"}


@pytest.mark.parametrize(("is_proxied", "status"), [(True, 0), (False, 1)])
def test_a_hand_made_record_has_the_same_values_only_with_the_same_proxying(
    *, is_proxied: bool, status: int, install: Callable[..., AtCloudflare]
) -> None:
    cluster = install(at=AtCloudflare)
    cluster.cloudflare.stranger(ADDRESS, HOST, proxied=is_proxied)
    cluster.compare()
    cluster.run_sources(["ingress"])
    cluster.add_pipeline()
    cluster.put(ingress(HOST, **PROXIED))

    waited = called("wait", "ingress/app", f"--namespace={TEAM}", "--timeout=0s")

    assert ("the same values" in waited.out, waited.status == 0) == (is_proxied, is_proxied)
    assert explain("ingress/app").status == status


def test_namespaces_that_differ_only_in_proxying_are_told_so(install: Callable[..., Installation]) -> None:
    cluster = install(at=AtCloudflare)
    cluster.run_sources(["ingress"])
    cluster.add_pipeline()
    cluster.put(ingress(HOST, namespace=NEIGHBOUR, **PROXIED), ingress(HOST))

    assert 'another name, or cloudflare-proxied: "true"' in explain("ingress/app").out
    cluster.tenant = TEAM
    assert "the same setting of cloudflare-proxied" in explain("ingress/app").out

    cluster.tenant = ""
    cluster.put(ingress(HOST, **PROXIED))
    assert explain("ingress/app").status == 0


def test_the_owner_of_a_protected_zone_can_end_the_wait_for_a_shared_host(install: Callable[..., Installation]) -> None:
    cluster = install(protection={"deletionDelay": "1h"})
    cluster.run_sources(["ingress"])
    cluster.add_pipeline()
    cluster.put(ingress(HOST, namespace=NEIGHBOUR), ingress(HOST))
    cluster.run(cluster.api.delete(INGRESSES, ObjectKey(NEIGHBOUR, "app")))
    cluster.put(ingress(HOST, NEW_ADDRESS))

    explained = explain("ingress/app").out
    assert (cluster.answer(HOST), "nobody" in explained) == ([ADDRESS], False)

    (command,) = re.findall(r"To end the delay now.*kubectl dns (confirm .+)", explained)
    (token,) = re.findall(r"token (\S+)", called(*shlex.split(command), "--dry-run").out)
    called(*shlex.split(command), "--yes", "--held", token)
    cluster.run()
    assert cluster.answer(HOST) == [NEW_ADDRESS]
