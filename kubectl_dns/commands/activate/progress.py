"""Confirms activations by the Zone's annotation `confirm-adoptions`, and follows them. The controller does the work."""

import time
from dataclasses import dataclass, field
from typing import NamedTuple

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.client.patience import PatientCluster
from kubectl_dns.commands.activate.comparison import find_obstacle
from kubectl_dns.commands.activate.listing import Switch
from kubectl_dns.objects import ledgers, reading, zone_actions
from kubectl_dns.objects.active_passive import name_active_cluster
from kubectl_dns.objects.ledgers import Ledger, Row
from kubectl_dns.objects.models import Zone
from kubectl_dns.shared.takeovers import confirming, folding, takeovers
from kubectl_dns.shared.takeovers.comparing import PAUSE_SECONDS
from kubectl_dns.shared.takeovers.confirming import Result
from kubectl_dns.shared.takeovers.folding import Note
from kubectl_dns.terminal import commands, output
from kubectl_dns.terminal.errors import ExitCode
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import CONFIRM_ADOPTIONS_ANNOTATION
from libdnsapi.api.status.active_passive import Role
from libdnsapi.api.status.states import State, summarise
from libdnsapi.api.status.waits import WaitCause

_UNCONFIRMED = Result(State.CONFLICT)
"""The result of a row that is left out, or has changed. The dialogue lists it after the switch."""


class Progress(NamedTuple):
    """How far a switch is. The code is TIMEOUT while it goes on."""

    code: ExitCode
    report: str
    has_ended_active: bool = False


@dataclass(slots=True)
class _Run:
    """A switch that is followed."""

    switch: Switch
    progress: Progress = Progress(ExitCode.TIMEOUT, "")  # noqa: RUF009 — a tuple
    live: set[ObjectKey] = field(default_factory=set)
    """The RecordSets that were live once. Later edits of teams must not keep the command waiting."""


def run_switches(
    cluster: Cluster, namespace: str, switches: list[Switch], patience: float
) -> dict[ObjectKey, Progress]:
    """Switch all Zones at once. A failed one loses its confirmation, so that it does not switch later by surprise."""
    runs: dict[ObjectKey, _Run] = {}
    until = time.monotonic() + patience
    cluster = PatientCluster(cluster, until)
    try:
        for switch in switches:
            runs[switch.key] = _Run(switch)
            _confirm_part(cluster, switch, switch.offers)
        while True:
            zones = reading.index_by_key(reading.list_objects(cluster, Zone, namespace))
            found = {ledger.key: ledger for ledger in ledgers.read_ledgers(cluster, namespace)}
            for key in _list_unfinished(runs):
                _follow_switch(cluster, runs[key], zones.get(key), found.get(key))
            if not _list_unfinished(runs) or time.monotonic() >= until:
                return {key: run.progress for key, run in runs.items()}
            time.sleep(PAUSE_SECONDS)
    finally:
        for key in _list_unfinished(runs):
            _say_confirmation_stands(key)


def _list_unfinished(runs: dict[ObjectKey, _Run]) -> list[ObjectKey]:
    return [key for key, run in runs.items() if run.progress.code is ExitCode.TIMEOUT]


def _follow_switch(cluster: Cluster, run: _Run, zone: Zone | None, ledger: Ledger | None) -> None:
    """Print what is new about a switch, and remove its confirmation when it has ended."""
    key = run.switch.key
    progress = _advance_switch(cluster, run, zone, ledger)
    if progress.report != run.progress.report:
        output.say(f"Zone {key} {progress.report}".rstrip())
    if progress.code is not ExitCode.TIMEOUT and zone is not None:
        zone_actions.annotate(cluster, "zones", key, {CONFIRM_ADOPTIONS_ANNOTATION: None})
    run.progress = progress


def _say_confirmation_stands(key: ObjectKey) -> None:
    removal = f"{CONFIRM_ADOPTIONS_ANNOTATION}-"
    withdraw = commands.spell_kubectl("annotate", "zone", key.name, "--namespace", key.namespace, removal)
    output.say(f"Zone {key}: the confirmation still stands, so the controller goes on.")
    output.say(f"  To finish, repeat the command. To withdraw what is not done yet: {withdraw}")


def _confirm_part(cluster: Cluster, switch: Switch, offers: list[takeovers.Takeover]) -> None:
    names = {offer.name for offer in offers[: confirming.AT_ONCE]}  # the rows of one name may need each other
    tokens = [switch.token, *(",".join(offer.tokens) for offer in offers if offer.name in names)]
    if any(tokens):
        zone_actions.annotate(
            cluster, "zones", switch.key, {CONFIRM_ADOPTIONS_ANNOTATION: ",".join(filter(None, tokens))}
        )


def _advance_switch(cluster: Cluster, run: _Run, zone: Zone | None, ledger: Ledger | None) -> Progress:
    """Confirm the next part if it is due, and return how far the switch is."""
    switch = run.switch
    role = takeovers.zone_status(ledger).active_passive if ledger else None
    if role is not None and role.role == Role.PASSIVE and role.token != switch.token:
        active = name_active_cluster(role)
        return Progress(ExitCode.NO, f"was switched by somebody else. The active cluster is {active}.")
    obstacle = find_obstacle(cluster, zone, ledger)
    if obstacle or zone is None or ledger is None:
        return Progress(ExitCode.NO, f"is not finished: {obstacle}")
    is_active = role is not None and role.role == Role.ACTIVE
    return _advance_unhindered(cluster, switch, zone, _judge_records(run, ledger), is_active=is_active)


def _advance_unhindered(
    cluster: Cluster, switch: Switch, zone: Zone, results: dict[ObjectKey, Result], *, is_active: bool
) -> Progress:
    pending = {owner for owner, result in results.items() if result.state is State.PENDING}
    left = [offer for offer in switch.offers if offer.owner in pending]
    sent = zone.metadata.annotations.get(CONFIRM_ADOPTIONS_ANNOTATION, "")
    if not sent and (left or not is_active):
        return Progress(ExitCode.NO, "is not finished: somebody has withdrawn the confirmation.")
    if not is_active:
        summary = summarise(zone.document)
        cause = "" if summary.state is State.CONFLICT else summary.message  # a conflict is what this command mends
        return Progress(ExitCode.TIMEOUT, f"waits to become active. {cause}")

    # The next part is due when the annotation has the token of no takeover that is left.
    if left and set(sent.split(",")).isdisjoint(offer.tokens[-1] for offer in left):
        _confirm_part(cluster, switch, left)
    return _sum_up_results(results)


def _sum_up_results(results: dict[ObjectKey, Result]) -> Progress:
    """Count the live records of an active Zone. Once none is pending, name those that have failed."""
    not_live = {owner: result for owner, result in results.items() if result.state is not State.LIVE}
    waits = [result.message for result in not_live.values() if result.state is State.PENDING]
    report = f"is active here: {len(results) - len(not_live)} of {len(results)} live. {max(waits, default='')}"
    if waits:
        return Progress(ExitCode.TIMEOUT, report)
    failures = []
    for owner, result in not_live.items():
        if result is not _UNCONFIRMED:
            failures.append(Note(result.state, str(owner), f"RecordSet {owner} is not switched: {result.message}"))
    for text in folding.fold_notes(failures, everything=False):
        output.say(text)
    return Progress(ExitCode.NO if failures else ExitCode.DONE, report, has_ended_active=True)


def _judge_records(run: _Run, ledger: Ledger) -> dict[ObjectKey, Result]:
    offers = {}
    for offer in run.switch.offers:
        offers.update(dict.fromkeys(offer.owners, offer))
    results = {}
    for row in ledger.rows():
        owner = row.item.key
        if owner not in run.switch.awaited or not takeovers.is_wanted(row.item):
            continue
        results[owner] = Result(State.LIVE) if owner in run.live else _judge_record(row, offers.get(owner))
        if results[owner].state is State.LIVE:
            run.live.add(owner)
    return results


def _judge_record(row: Row, confirmed: takeovers.Takeover | None) -> Result:
    summary = takeovers.summarise_row(row)
    is_outdated = summary.state is State.PASSIVE or summary.waits_for == WaitCause.ROLE
    if is_outdated:
        return Result(State.PENDING)
    result = Result(summary.state, summary.message) if confirmed is None else confirming.judge_takeover(confirmed, row)
    offer = row.entry.adoptable
    if result.state is State.CONFLICT and offer is not None and offer.found:
        return _UNCONFIRMED
    return result
