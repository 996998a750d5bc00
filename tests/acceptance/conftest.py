"""One stack and one BIND. The chosen scenarios run side by side, so that they share waits and kills."""

from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing
from pathlib import Path

import pytest

from e2e.nameservers.bind import Bind
from e2e.nameservers.server import running
from e2e.route53_records import Route53Reader
from e2e.stack import Stack, up
from e2e.stack.layout import ACCOUNT_ID
from e2e.stack.providers import rfc2136
from e2e.suite import manifests
from e2e.suite.cluster import Cluster
from e2e.suite.sources import hosted_zone
from e2e.switch.zones import BindZone, Route53Zone
from tests.acceptance.controllers import Controllers
from tests.acceptance.team import Team

Errors = dict[str, BaseException | None]
"""For each test whose scenario has ended: what it raised."""


@pytest.fixture(scope="module")
def errors(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Errors:
    """Play the scenarios of all selected tests. The stack's logs stay in the temporary folder."""
    selected = [one for one in request.session.items if one.path == request.path]
    tests = {f"team-{number}": one for number, one in enumerate(selected)}
    folder = tmp_path_factory.mktemp("acceptance")
    with ExitStack() as started:
        bind = started.enter_context(running(Bind(folder / "bind", zones=[f"{name}.example.com" for name in tests])))
        started.callback(Stack.down, folder)
        stack = up(folder, print)
        controllers = Controllers(stack)
        route53 = started.enter_context(closing(Route53Reader(stack.emulator.http)))
        cluster = Cluster(started.enter_context(closing(stack.kube())), stack.emulator, route53, ACCOUNT_ID)
        cluster.apply(manifests.namespace(manifests.PLATFORM), manifests.identity(ACCOUNT_ID))
        cluster.apply(manifests.zone_class(manifests.DELETE, "Delete"), *rfc2136.platform(bind))
        plays: dict[str, dict[str, Iterator[None]]] = {"running": {}, "killed": {}}
        for name, test in tests.items():
            chosen = test.callspec.params
            team = _team(name, cluster, bind if chosen["provider"] == "bind" else None, folder / name, chosen["helm"]())
            plays[chosen["controllers"]][test.name] = chosen["scenario"](team)
        return _play(plays["running"], lambda: None) | _play(plays["killed"], controllers.kill)


def _team(name: str, cluster: Cluster, bind: Bind | None, folder: Path, helm: Path) -> Team:
    domain, emulator = f"{name}.example.com", cluster.emulator
    zone = manifests.zone(manifests.PLATFORM, name, domain, shared=True)
    if bind:
        zone_class = {"namespace": rfc2136.NAMESPACE, "name": rfc2136.CLASS}
        zone["spec"] |= {"provider": rfc2136.PROVIDER, "zoneClassRef": zone_class}
        return Team(name, cluster, zone, BindZone(domain, bind), bind.port, folder, helm)
    zone_id = hosted_zone(emulator.http, domain)
    zone["spec"]["adoption"] = {"hostedZoneId": zone_id}
    return Team(name, cluster, zone, Route53Zone(domain, emulator, zone_id), emulator.dns_port, folder, helm)


def _play(scenarios: dict[str, Iterator[None]], between_steps: Callable[[], None]) -> Errors:
    ended: Errors = {}
    _step(scenarios, ended)  # it only publishes
    _step(scenarios, ended)
    while len(ended) < len(scenarios):
        between_steps()
        _step(scenarios, ended)
    return ended


def _step(scenarios: dict[str, Iterator[None]], ended: Errors) -> None:
    for name, scenario in scenarios.items():
        try:
            next(scenario)
        except StopIteration:
            ended.setdefault(name, None)
        except (Exception, pytest.skip.Exception) as error:
            ended[name] = error
