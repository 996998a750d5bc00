"""Says why there is nothing to take over, and names the next step."""

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import ledgers, reading
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.shared.takeovers import takeovers
from kubectl_dns.shared.takeovers.scope import Scope
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import ExitCode
from libdnsapi.api.status.states import State, summarise

ASK_FIRST = "A record is listed once a RecordSet, an Ingress or another source object asks for its name and type."


def explain(cluster: Cluster, namespace: str, scope: Scope) -> ExitCode:
    """Print the cause. `namespace` is that of the Zones. Only a name can fail: somebody expects a record there."""
    if scope.name:
        return _explain_name(cluster, namespace, scope)
    if scope.team:
        output.say(f"Namespace {scope.team} has no Zone, and no record that waits for a takeover. {ASK_FIRST}")
    elif namespace:
        output.say(f"Nothing can be taken over in the Zones of {namespace}. {ASK_FIRST}")
        _point_to_other_zones(cluster, namespace)
    else:
        output.say(f"Nothing can be taken over. {ASK_FIRST}")
    return ExitCode.DONE


def _explain_name(cluster: Cluster, namespace: str, scope: Scope) -> ExitCode:
    states = {}
    for ledger in ledgers.read_ledgers(cluster, namespace):
        if not scope.has_zone(ledger.key):
            continue
        for row in scope.narrow_ledger(ledger, ()).rows():
            if takeovers.is_wanted(row.item):
                owner = ledger.as_claim(row).key
                states[f"RecordSet {owner} ({row.item.type})"] = takeovers.summarise_row(row).state

    diagnosis = spell_dns("explain", scope.name)
    if not states:
        of_team = f" of {scope.team}" if scope.team else ""
        output.say(f"Nothing can be taken over at {scope.name}: no accepted RecordSet{of_team} asks for this name.")
        output.say("Apply a RecordSet or an Ingress for it, and run the command again.")
        output.say(f"If you have done that, see why it is missing: {diagnosis}")
        return ExitCode.NO

    facts = ", ".join(f"{record_set} is {state}" for record_set, state in states.items())
    output.say(f"Nothing can be taken over at {scope.name}: {facts}.")
    if set(states.values()) == {State.LIVE}:
        output.say("To take over a record of another type, first apply a RecordSet of that type.")
        return ExitCode.DONE
    output.say(f"To see the cause and the next step: {diagnosis}")
    return ExitCode.NO


def _point_to_other_zones(cluster: Cluster, namespace: str) -> None:
    """Name the other owners. A team can have a Zone of its own, and also records that wait in the platform's."""
    others = set()
    for claim in reading.list_readable(cluster, RecordSet, [namespace]):
        if claim.zone_key.namespace != namespace and summarise(claim.document).state is State.CONFLICT:
            others.add(claim.zone_key.namespace)
    for other in sorted(others):
        command = spell_dns("take-over", namespace=other)
        output.say(f"RecordSets of {namespace} have conflicts in the Zones of {other}. Their owner can run: {command}")
