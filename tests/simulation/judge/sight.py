"""The promises while the zone cannot be seen, and after it was created anew."""

from math import inf

from tests.simulation.judge.exceptions import Excuse
from tests.simulation.judge.judge import Judge
from tests.simulation.judge.objects import Document, condition
from tests.simulation.world.cluster import Watcher
from tests.simulation.world.zone import Zone


def check_other_account(judge: Judge, zone: Zone, since: float) -> None:
    """The class has named another account since this time. That proves neither that records exist nor the opposite."""
    objects = judge.objects
    said = condition(objects.zone.get("status", {}), "Programmed")
    findings = [f"{each} is Programmed" for each in objects.claims.values() if _is_live(each.condition("Programmed"))]
    findings += ["the Zone is Programmed"] * _is_live(said)
    was_found = "provider" in objects.zone.get("status", {}) or "nameServers" in objects.zone.get("status", {})
    if said["reason"] == "ExternalResourceNotFound" and was_found and zone.hidden_until == -inf:
        findings.append("the Zone says that its zone does not exist")
    if findings and not Excuse.NOT_NOTICED_YET.covers(not objects.network.worked(since, objects.now)):
        judge.broken("The status is true", f"{findings[0]}, but the class names another account")


def _is_live(said: Document) -> bool:
    return said["status"] == "True"


def disown_everything(judge: Judge) -> None:
    """The zone's id is gone for good. Nothing that we did in that zone gives a right in the next."""
    ownership = judge.ownership
    for key in [*ownership.owners]:
        ownership.give_up(key)
    ownership.unanswered.clear()
    ownership.written_at.clear()


def blind_to_removal(watcher: Watcher, uids: set[str]) -> Watcher:
    """For the judge, objects that go with their CRD are still there: nobody has asked for a deletion."""

    def watch(kind: str, event: str, document: Document) -> None:
        if document["metadata"]["uid"] not in uids:
            watcher(kind, event, document)

    return watch
