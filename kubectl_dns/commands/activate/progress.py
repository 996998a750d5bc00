"""Confirms activations by the Zone's annotation `confirm-adoptions`, and follows them. The controller does the work."""

import time
from collections.abc import Iterator

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.commands.activate.comparison import find_obstacles
from kubectl_dns.commands.activate.listing import Switch
from kubectl_dns.objects import claims, ledgers, zone_actions
from kubectl_dns.shared.takeovers import confirming, takeovers
from kubectl_dns.shared.takeovers.comparing import PAUSE_SECONDS
from kubectl_dns.terminal import commands, output
from kubectl_dns.terminal.errors import ExitCode
from libdnsapi.api._active_passive import Role
from libdnsapi.api._waits import WaitCause
from libdnsapi.api.names import CONFIRM_ADOPTIONS_ANNOTATION as CONFIRM
from libdnsapi.api.states import State, summarise


def run_switches(cluster: Cluster, namespace: str, switches: list[Switch], patience: float) -> ExitCode:
    """Switch all Zones at once. A failed one loses its confirmation, so that it does not switch later by surprise."""
    codes, until = dict[claims.ZoneKey, ExitCode](), time.monotonic() + patience
    try:
        for switch in switches:
            codes[switch.key] = ExitCode.TIMEOUT
            _confirm_part(cluster, switch, switch.offers)
        while True:
            zones = {claims.key_of(zone): zone for zone in cluster.list("zones", namespace)}
            found = {ledger.key: ledger for ledger in ledgers.read(cluster, namespace)}
            for switch in (switch for switch in switches if codes[switch.key] is ExitCode.TIMEOUT):
                code, report = _advance_switch(cluster, switch, zones.get(switch.key), found.get(switch.key))
                if report != switch.last_report:
                    output.say(f"Zone {'/'.join(switch.key)} {report}".rstrip())
                if code is not ExitCode.TIMEOUT and switch.key in zones:
                    zone_actions.annotate(cluster, "zones", switch.key, {CONFIRM: None})
                codes[switch.key], switch.last_report = code, report
            if ExitCode.TIMEOUT not in codes.values() or time.monotonic() >= until:
                return max(codes.values(), default=ExitCode.DONE)
            time.sleep(PAUSE_SECONDS)
    finally:
        for space, name in (key for key, code in codes.items() if code is ExitCode.TIMEOUT):
            withdraw = commands.spell_kubectl("annotate", "zone", name, "--namespace", space, f"{CONFIRM}-")
            output.say(f"Zone {space}/{name}: the confirmation still stands, so the controller goes on.")
            output.say(f"  To finish, repeat the command. To withdraw what is not done yet: {withdraw}")


def _confirm_part(cluster: Cluster, switch: Switch, offers: list[takeovers.Takeover]) -> None:
    names = {offer.name for offer in offers[: confirming.AT_ONCE]}  # the rows of one name may need each other
    tokens = [switch.token, *(",".join(offer.tokens) for offer in offers if offer.name in names)]
    if any(tokens):
        zone_actions.annotate(cluster, "zones", switch.key, {CONFIRM: ",".join(filter(None, tokens))})


def _advance_switch(
    cluster: Cluster, switch: Switch, zone: claims.Document | None, ledger: ledgers.Ledger | None
) -> tuple[ExitCode, str]:
    """Confirm the next part if it is due. Return how far the switch is, with TIMEOUT while it goes on."""
    role = takeovers.zone_status(ledger).get("activePassive", {}) if ledger else {}
    if role.get("role") == Role.PASSIVE and role["token"] != switch.token:
        return ExitCode.NO, f"was switched by somebody else. The active cluster is {role.get('active', 'not known')}."
    if (obstacle := next(find_obstacles(cluster, zone, ledger), "")) or not (zone and ledger):
        return ExitCode.NO, f"is not finished: {obstacle}"
    results, sent = dict(_judge_records(switch, ledger)), ledgers.annotations(zone).get(CONFIRM, "")
    pending = {owner: message for owner, (state, message) in results.items() if state is State.PENDING}
    left = [offer for offer in switch.offers if offer.owner in pending]
    if not sent and (left or role["role"] != Role.ACTIVE):
        return ExitCode.NO, "is not finished: somebody has withdrawn the confirmation."
    if role["role"] != Role.ACTIVE:
        said = summarise(zone)  # a conflict is what this command mends
        return ExitCode.TIMEOUT, f"waits to become active. {'' if said.state is State.CONFLICT else said.message}"
    if left and set(sent.split(",")).isdisjoint(offer.tokens[-1] for offer in left):
        _confirm_part(cluster, switch, left)
    others = {owner: message for owner, (state, message) in results.items() if state is not State.LIVE}
    for owner in () if pending else others:
        output.say(f"RecordSet {'/'.join(owner)} is not switched: {others[owner]}")
    report = f"is active here: {len(results) - len(others)} of {len(results)} live. {max(pending.values(), default='')}"
    return ExitCode.TIMEOUT if pending else ExitCode.NO if others else ExitCode.DONE, report


def _judge_records(switch: Switch, ledger: ledgers.Ledger) -> Iterator[tuple[claims.ZoneKey, confirming.Result]]:
    offers = {offer.owner: offer for offer in switch.offers}
    for pair in ledger.pairs():
        owner, said = ledgers.owner(pair[0]), takeovers.summary_of(*pair)
        if owner in switch.awaited and takeovers.is_wanted(pair[0]):
            result = confirming.judge_takeover(offers[owner], pair) if owner in offers else (said.state, said.message)
            is_outdated = said.state is State.PASSIVE or said.waits_for == WaitCause.ROLE
            yield owner, (State.PENDING, "") if is_outdated else result
