"""Preview environments start a hold. Its texts lead to the step after which they start no other."""

import random
import re
from collections.abc import Callable
from dataclasses import dataclass, field

import pytest
import yaml

from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import NAMESPACES, ObjectKey
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.shared.problems.installation import ADDRESS, Installation, ingress
from tests.kubectl_dns.whole_zone.running import ZONE
from tests.sources_controller.world import INGRESSES

pytestmark = pytest.mark.slow
HOUR = 3600


@dataclass
class Previews:
    """A CI job that makes a namespace with one Ingress for each pull request."""

    cluster: Installation
    labels: dict[str, str] = field(default_factory=lambda: {"team": "yes"})
    running: list[str] = field(default_factory=list)
    opened: int = 0

    def open(self, number: int) -> None:
        api = self.cluster.api
        for _ in range(number):
            name = f"pr-{self.opened}"
            self.opened += 1
            self.running.append(name)
            namespace = api.create(NAMESPACES, "", {"metadata": {"name": name, "labels": self.labels}})
            app = api.create(INGRESSES, name, ingress(f"{name}.example.com", namespace=name, target=ADDRESS))
            self.cluster.run(namespace, app, seconds=0)
        self.cluster.run()

    def close(self, names: list[str]) -> None:
        for name in names:
            self.cluster.run(self.cluster.api.delete(INGRESSES, ObjectKey(name, name)), seconds=0)
        self.running = [name for name in self.running if name not in names]
        self.cluster.run(seconds=120)


def list_holds(cluster: Installation) -> list[str]:
    return [event.note for event in cluster.events if event.reason == "Route53DeletionsHeld"]


@pytest.mark.parametrize("days", [1, pytest.param(30, marks=pytest.mark.repetition)])
def test_previews_start_no_other_hold_after_the_advised_step(days: int, install: Callable[..., Installation]) -> None:
    cluster = install(protection={})
    cluster.run_sources(["ingress"])
    cluster.add_pipeline()
    cluster.put(ingress("steady.example.com"))
    previews = Previews(cluster)
    previews.open(14)
    previews.close(previews.running[:9])

    assert "disposable in spec.quotas; `kubectl dns confirm` shows how" in list_holds(cluster)[-1]
    assert "disposable" in cluster.api.read(ZONES, ZONE)["status"]["warnings"][0]["message"]
    advice = " ".join(called("confirm", str(ZONE), "--dry-run").err.split())
    ((entry, key, value),) = re.findall(r"add `(.+?)` to spec.quotas of the Zone.* the label (\S+)=(\w+)", advice)
    cluster.run(cluster.api.merge_patch(ZONES, ZONE, {"spec": {"quotas": [yaml.safe_load(entry)]}}))
    previews.labels = previews.labels | {key: value}
    assert "delete the remaining previews before you confirm" in advice
    previews.close(previews.running)
    listed = called("confirm", str(ZONE), "--dry-run")
    assert "the disposable quota previews selects" in " ".join(listed.err.split())
    (token,) = re.findall(r"token (\S+)", listed.out)
    assert called("confirm", str(ZONE), "--yes", "--held", token).status == 0
    cluster.run()
    holds = list_holds(cluster)

    # Previews pile up on working days, and most are closed together on Mondays.
    chance = random.Random(1)  # noqa: S311 — no secret
    for day in range(days):
        if day % 7 < 5:
            previews.open(10)
            share = 0.9 if day % 7 == 0 else 0.5
            previews.close(chance.sample(previews.running, int(share * len(previews.running))))
        cluster.run(seconds=24 * HOUR if days > 1 else HOUR)

    assert list_holds(cluster) == holds
    published = [number for number in range(previews.opened) if cluster.answer(f"pr-{number}.example.com")]
    assert [f"pr-{number}" for number in published] == previews.running
    assert cluster.answer("steady.example.com") == [ADDRESS]
