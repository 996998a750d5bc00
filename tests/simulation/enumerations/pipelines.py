"""Source objects change in each way, under each policy, while something happens to their pipeline or namespace."""

from collections.abc import Iterator
from itertools import product

from tests.simulation.story import Story, step

APP = "Ingress/team-a/www"
POLICIES = ("sync", "upsert-only", "create-only")
MOVES = (
    step("teams.apply", APP),
    step("teams.delete", APP),
    *(step("teams.apply", APP, balancer=balancer) for balancer in ("none", "host", "elb")),
    step("teams.apply", APP, member="blue", refused=True),
    step("teams.apply", APP, mistyped=True),
    step("teams.move", APP, "Service/team-b/www", balancer="two"),
)
EVENTS = (
    [],
    [step("teams.delete_namespace", "team-a")],
    [step("teams.delete_namespace", "team-a", records_first=True)],
    [step("pipeline.rename", "second", prunes_first=True, pause=30)],
    [step("platform.forbid", "Ingress", 400)],
    [step("machine.lose_webhook", 400)],
)


def stories() -> Iterator[Story]:
    for policy, protected, event, move in product(POLICIES, (False, True), EVENTS, MOVES):
        steps = [step("teams.apply", APP, hosts="www", balancer="dual"), step("time.wait", 60)]
        steps += [move, step("time.wait", 15), *event, step("time.wait", 400)]
        yield Story("route53", {"pipeline": "cluster", "policy": policy, "protected": protected}, steps)
    yield from _list_late_moves()


def _list_late_moves() -> Iterator[Story]:
    """The host goes to a Service, of which the sources learn late."""
    for policy, namespace, balancer in product(POLICIES, ("team-a", "team-b"), ("dual", "two", "host", "none")):
        steps = [step("teams.apply", APP, hosts="www", balancer="dual"), step("time.wait", 60)]
        steps += [step("machine.delay_watch", "sources", "Service", 120)]
        steps += [step("teams.move", APP, f"Service/{namespace}/www", balancer=balancer), step("time.wait", 400)]
        yield Story("route53", {"pipeline": "cluster", "policy": policy}, steps)
