"""Something happens to the whole Zone, and meets a name in each state."""

from collections.abc import Iterator
from itertools import product

from tests.simulation.enumerations.contests import ENDING
from tests.simulation.enumerations.origins import COMPARISON, TAKEOVER, THEIRS
from tests.simulation.enumerations.returns import DELETION, RETURN, SUCCESSOR, WWW
from tests.simulation.enumerations.writes import CORRECTION, CREATION, RETENTION
from tests.simulation.story import Step, Story, step

RIVAL = step("tenants.create", "team-b", "www", "A", series=2)
BLUE, GREEN = (step("tenants.join", f"{WWW}-{member}", weight=1) for member in ("blue", "green"))
LIVES = (
    # long before, shortly before, and during the event
    ([CREATION], [], [CORRECTION]),
    ([CREATION], [], [DELETION]),
    ([CREATION], [], [RETENTION]),
    ([CREATION], [], [step("tenants.delete_at_once", WWW)]),
    ([CREATION], [], [THEIRS]),
    ([CREATION], [DELETION], []),
    ([CREATION], [DELETION], [RETURN]),
    ([CREATION], [DELETION], [THEIRS, RETURN]),
    ([CREATION], [RIVAL], [DELETION]),
    ([CREATION], [SUCCESSOR], [DELETION]),
    (
        [CREATION],
        [step("provider.refuse", "www", 100), SUCCESSOR, DELETION],
        [step("tenants.delete", "team-a/www-cname")],
    ),
    ([], [], [CREATION]),
    ([THEIRS, CREATION], [], [step("stranger.imitate", WWW)]),
    ([THEIRS, TAKEOVER], [], [THEIRS]),
    ([BLUE, GREEN], [], [step("tenants.delete", f"{WWW}-blue")]),
    ([step("stranger.write_member", "put", "www", "A", "blue"), BLUE], [GREEN], []),
)
EVENTS = (
    # its beginning and its end
    (
        [step("owner.pause"), step("time.wait", 15), step("owner.edit_class", tags={"cost": "a"})],
        [step("owner.resume")],
    ),
    ([step("machine.lose_webhook", 400)], []),
    ([step("machine.kill", "core", down_for=400)], []),
    ([step("machine.kill", "engine", down_for=400)], []),
    ([step("account.hide_zone", 100)], []),
    ([step("owner.allow", "other")], [step("owner.allow", ".*")]),
    ([step("owner.allow_retain", allowed=False)], [step("owner.allow_retain", allowed=True)]),
    ([step("owner.unprotect")], [step("owner.protect")]),
    ([step("owner.protect", "12m")], []),
    ([step("owner.end_wait")], []),
    ([step("provider.propagate_in", 100, 100)], []),
    ([step("stranger.tag_zone"), step("owner.edit_class", tags={"cost": "a"})], [step("owner.edit_class", tags=None)]),
    ([step("tenants.delete_namespace", "team-a")], []),
    ([step("owner.delete_zone")], [step("owner.create_zone")]),
    ([step("owner.delete_zone", with_ledger=True)], [step("owner.create_zone")]),
)


def stories() -> Iterator[Story]:
    events = [
        *((beginning, [*COMPARISON, step("time.wait", 310), *end, *ENDING]) for beginning, end in EVENTS),
        *_list_restores(),
    ]
    for protected, (beginning, end), (first, second, third) in product((False, True), events, LIVES):
        steps = [step("owner.allow_adoption", allowed=True), step("time.wait", 30), *first, step("time.wait", 45)]
        steps += [*second, step("time.wait", 15), *beginning, step("time.wait", 15), *third, step("time.wait", 45)]
        yield Story("route53", {"protected": protected, "most_deletions": 100}, [*steps, *end])


def _list_restores() -> Iterator[tuple[list[Step], list[Step]]]:
    pause = step("time.wait", 120)
    for way in ("kubectl", "command", "velero", "etcd"):
        restore = [step("backups.restore", way), pause, step("backups.apply_manifests"), pause, step("backups.finish")]
        yield [step("backups.back_up")], restore
