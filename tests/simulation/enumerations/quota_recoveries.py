"""The quota is too low for the records that exist. The owner then runs `restore`, `take-over` or `activate`."""

from collections.abc import Iterator
from itertools import product

from tests.simulation.enumerations.active_passive import set_up
from tests.simulation.story import Story, step

LIMITS = ({"each": 1}, {"total": 1})
RESTORE = step("recoveries.restore")
PAUSE = step("time.wait", 60)
EVENTS = (
    [],
    [step("machine.kill_at", "core", after=True, skip=1)],
    [step("owner.list_takeovers"), step("tenants.edit", "team-a/api-a", series=2), step("owner.confirm_takeovers")],
    [step("tenants.delete", "team-a/api-a")],
    [step("stranger.write", "delete", "api", "A")],
    [step("stranger.write", "put", "shop", "A")],
)
"""What happens between the refusal and the command."""


def stories() -> Iterator[Story]:
    yield from _list_lost_clusters()
    yield from _list_backups()
    yield from _list_activations()
    yield from _list_followers()
    yield from _list_pipelines()


def _list_lost_clusters() -> Iterator[Story]:
    """At the provider, api differs, mail is equal, docs has another type, and shop is missing."""
    for (protected, limit), event in product(zip((True, False), LIMITS, strict=True), EVENTS):
        steps = [step("quotas.limit", **limit), step("tenants.create", "team-a", "www", "A"), PAUSE]
        steps += [step("stranger.write", "put", "api", "A"), step("stranger.write", "put", "mail", "A", series=1)]
        steps += [step("stranger.write", "put", "docs", "CNAME"), step("owner.ask_for_comparison")]
        steps += [step("tenants.create", "team-a", name, "A") for name in ("api", "mail", "docs", "shop")]
        yield Story("route53", {"protected": protected}, [*steps, PAUSE, *event, RESTORE, PAUSE])


def _list_backups() -> Iterator[Story]:
    """One record is newer than the backup, and the quota was lowered. The backup may have a refused RecordSet."""
    for way, (protected, limit) in product(("command", "velero", "etcd"), zip((True, False), LIMITS, strict=True)):
        for has_refusal in (False, True):
            steps = [step("tenants.create", "team-a", "www", "A"), PAUSE]
            if has_refusal:
                steps += [step("quotas.limit", **limit), step("stranger.write", "put", "mail", "A")]
                steps += [step("owner.ask_for_comparison"), step("tenants.create", "team-a", "mail", "A"), PAUSE]
            steps += [
                step("backups.back_up"),
                step("quotas.limit"),
                step("tenants.create", "team-a", "api", "A"),
                PAUSE,
            ]
            steps += [step("quotas.limit", **limit), step("backups.restore", way), step("backups.apply_manifests")]
            yield Story("route53", {"protected": protected}, [*steps, PAUSE, RESTORE, PAUSE])


def _list_activations() -> Iterator[Story]:
    for protected, limit in product((False, True), LIMITS):
        steps = [*set_up(2, protected=protected), step("green.quotas.limit", **limit)]
        steps += [step("tenants.create", "team-a", name, "A") for name in ("api", "mail")]
        steps += [step("tenants.create", "team-a", "docs", "CNAME"), PAUSE]
        steps += [step("green.tenants.create", "team-a", name, "A", series=2) for name in ("api", "docs", "shop")]
        steps += [step("green.tenants.take_over", "team-a/mail-a", overwrite=False), PAUSE]
        options = {"clusters": 2, "protected": protected, "most_deletions": 100}
        yield Story("route53", options, [*steps, step("green.recoveries.activate"), PAUSE])


def _list_followers() -> Iterator[Story]:
    for protected, limit in product((False, True), LIMITS):
        steps = [step("follower.follow"), step("quotas.limit", **limit), step("tenants.create", "team-a", "www", "A")]
        steps += [PAUSE, step("stranger.write", "put", "api", "A"), step("follower.stranger.write", "put", "api", "A")]
        steps += [step("tenants.create", "team-a", name, "A") for name in ("api", "shop")]
        yield Story("route53", {"follower": "rfc2136", "protected": protected}, [*steps, PAUSE, RESTORE, PAUSE])


def _list_pipelines() -> Iterator[Story]:
    """In the end the quota goes, because the judge of the sources expects an answer for each host."""
    for form, protected, has_backup in product(("managed", "cluster"), (False, True), (False, True)):
        steps = [step("teams.apply", "Ingress/team-a/www", hosts="www"), PAUSE]
        if has_backup:
            steps.append(step("operator.back_up"))
        steps += [step("teams.apply", "Ingress/team-a/api", hosts="api"), PAUSE]
        steps += [step("teams.apply", "Ingress/team-a/mail", hosts="mail", balancer="last"), PAUSE]
        steps += [step("pipeline.limit", **LIMITS[has_backup]), step("operator.rebuild")]
        steps += [step("teams.apply", "Ingress/team-a/shop", hosts="shop"), PAUSE, RESTORE, step("pipeline.limit")]
        yield Story("route53", {"pipeline": form, "protected": protected}, steps)
