"""Confirms activations by the Zone's annotation `confirm-adoptions`, and follows them. The controller does the work."""

import time
from collections.abc import Sequence
from dataclasses import dataclass, field

from kubectl_dns.activation.comparison import PAUSE_SECONDS, find_failure
from kubectl_dns.activation.switches import Switch
from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import ledgers, zone_facts
from kubectl_dns.objects.claims import Document
from kubectl_dns.objects.ledgers import Ledger
from kubectl_dns.objects.zone_actions import annotate
from kubectl_dns.restores import confirming, takeovers
from kubectl_dns.restores.survey import summary_of
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_kubectl
from kubectl_dns.terminal.errors import ExitCode
from libdnsapi.api._roles import Role
from libdnsapi.api._waits import WaitCause
from libdnsapi.api.names import CONFIRM_ADOPTIONS_ANNOTATION as CONFIRM
from libdnsapi.api.states import State


@dataclass(frozen=True, slots=True)
class Progress:
    """How far a switch is. `code` is TIMEOUT while it goes on."""

    code: ExitCode
    text: str
    problems: list[str] = field(default_factory=list)
    used: frozenset[str] = frozenset()
    """The tokens of takeovers that need no confirmation any more."""


def run_switches(cluster: Cluster, namespace: str, switches: Sequence[Switch], patience: float) -> ExitCode:
    """Switch all Zones at once, and say what became of each."""
    waiting, until = list(switches), time.monotonic() + patience
    last = {switch.key: Progress(ExitCode.TIMEOUT, "") for switch in switches}
    try:
        sent = {switch.key: _confirm_part(cluster, switch, frozenset()) for switch in switches}
        while waiting:
            zones = {switch.key: cluster.find("zones", switch.key) for switch in waiting}
            found = {ledger.key: ledger for ledger in ledgers.read(cluster, namespace)}
            for switch in waiting.copy():
                key, zone = switch.key, zones[switch.key]
                now = judge_switch(switch, zone, found.get(key))
                if now.text != last[key].text:
                    output.say(f"Zone {'/'.join(key)} {now.text}")
                last[key] = now
                if now.code is not ExitCode.TIMEOUT:
                    if zone and CONFIRM in ledgers.annotations(zone):
                        annotate(cluster, "zones", key, {CONFIRM: None})
                    waiting.remove(switch)
                elif sent[key] <= now.used and len(now.used) < len(switch.offers):
                    sent[key] = _confirm_part(cluster, switch, now.used)
            if time.monotonic() >= until:
                break
            time.sleep(PAUSE_SECONDS if waiting else 0)
    finally:
        for progress in last.values():
            for problem in progress.problems:
                output.say(problem)
        for space, name in (switch.key for switch in waiting):
            withdraw = spell_kubectl("annotate", "zone", name, "--namespace", space, f"{CONFIRM}-")
            output.say(
                f"Zone {space}/{name} is not finished. The confirmation still stands, so its controller goes on."
            )
            output.say(f"  To finish, repeat the command. To withdraw what is not done yet: {withdraw}")
    return max((progress.code for progress in last.values()), default=ExitCode.DONE)


def _confirm_part(cluster: Cluster, switch: Switch, used: frozenset[str]) -> set[str]:
    """Confirm as many takeovers as fit into the annotation, and return their tokens. A name is never split."""
    left = [offer for offer in switch.offers if offer.token not in used]
    names = {offer.name for offer in left[: confirming.AT_ONCE]}
    tokens = {offer.token for offer in left if offer.name in names}
    if value := ",".join(filter(None, [switch.role.get("token"), *sorted(tokens)])):
        annotate(cluster, "zones", switch.key, {CONFIRM: value})
    return tokens


def judge_switch(switch: Switch, zone: Document | None, ledger: Ledger | None) -> Progress:
    """Return how far a switch is. Pure."""
    status = takeovers.zone_status(ledger) if ledger else {}
    if not (zone and ledger and (role := status.get("activePassive"))):
        return Progress(ExitCode.NO, "is not activated: it is gone, or has lost spec.activePassive.")
    if role["role"] == Role.ACTIVE:
        progress = _judge_records(switch, ledger)
    elif role["role"] == Role.PASSIVE and role.get("token") != switch.role.get("token"):
        winner = role.get("active", "not known")
        return Progress(
            ExitCode.NO, f"is not activated: somebody else has switched it. The active cluster is {winner}."
        )
    elif failure := find_failure(zone):
        return Progress(ExitCode.NO, f"is not activated: {failure}")
    else:
        said = zone_facts.why_unread(zone) or summary_of({}, status).message
        progress = Progress(ExitCode.TIMEOUT, f"waits to become active. {said}".rstrip())
    is_withdrawn = CONFIRM not in ledgers.annotations(zone) and (switch.offers or "token" in switch.role)
    if progress.code is ExitCode.TIMEOUT and (is_withdrawn or zone_facts.is_paused(zone)):
        return Progress(ExitCode.NO, "is not finished: somebody has paused it, or has withdrawn the confirmation.")
    return progress


def _judge_records(switch: Switch, ledger: Ledger) -> Progress:
    confirmed = {offer.owner: offer.token for offer in switch.offers}
    offered = {offer.owner: offer.token for offer in takeovers.in_ledgers([ledger], ())}
    live, pending, problems = 0, set[tuple[str, str]](), list[str]()
    for item, entry in ledger.pairs():
        owner, said = ledgers.owner(item), summary_of(item, entry)
        if owner not in switch.awaited or not takeovers.is_wanted(item):
            continue
        is_confirmed = owner in confirmed and offered.get(owner) == confirmed[owner]
        if is_confirmed or said.state in {State.PENDING, State.PASSIVE} or said.waits_for == WaitCause.ROLE:
            pending.add(owner)
        elif owner in offered:
            cause = confirming.CHANGED if owner in confirmed else "it was not confirmed."
            problems.append(f"RecordSet {'/'.join(owner)} is not taken over: {cause}")
        elif said.state is State.LIVE:
            live += 1
        else:
            problems.append(f"RecordSet {'/'.join(owner)} is not live: {said.message}")
    code = ExitCode.TIMEOUT if pending else ExitCode.NO if problems else ExitCode.DONE
    used = frozenset(token for owner, token in confirmed.items() if owner not in pending)
    return Progress(code, f"is active here: {live} of {live + len(pending) + len(problems)} live.", problems, used)
