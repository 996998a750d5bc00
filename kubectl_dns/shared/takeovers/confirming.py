"""Confirms takeovers by the Zone's annotation `confirm-adoptions`, and waits for their results.

A token covers both sides' values, so an annotation that an interrupted command leaves permits nothing else.
"""

import time
from collections import defaultdict
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.client.patience import PatientCluster
from kubectl_dns.objects import ledgers, reading
from kubectl_dns.objects.ledgers import Ledger, Row
from kubectl_dns.objects.models import Zone
from kubectl_dns.objects.zone_actions import annotate
from kubectl_dns.shared.takeovers import takeovers
from kubectl_dns.shared.takeovers.survey import PAUSE_SECONDS
from kubectl_dns.shared.takeovers.takeovers import Takeover
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import ExitCode
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import CONFIRM_ADOPTIONS_ANNOTATION
from libdnsapi.api.status.states import State

AT_ONCE = 3000
"""The maximum number of rows in one request. With three tokens each they take 189 kB; annotations may have 256 KiB."""
CHANGED = "it changed meanwhile. Run the command again."


class Result(NamedTuple):
    """What became of a confirmed takeover."""

    state: State
    message: str = ""


_UNSEEN = Result(State.PENDING)


def take_over(cluster: Cluster, namespace: str, chosen: Sequence[Takeover], patience: float) -> ExitCode:
    """Take these over, and say what became of them."""
    results: dict[Takeover, Result] = {}
    for start in range(0, len(chosen), AT_ONCE):
        results |= _confirm(cluster, namespace, chosen[start : start + AT_ONCE], patience)
    for takeover, result in results.items():
        if result.state is not State.LIVE:
            output.say(_describe_failure(takeover, result))
    states = [result.state for result in results.values()]
    output.say(_sum_up(results))
    if State.PENDING in states:
        return ExitCode.TIMEOUT
    return ExitCode.DONE if set(states) <= {State.LIVE} else ExitCode.NO


def _sum_up(results: Mapping[Takeover, Result]) -> str:
    taken = [result.state for takeover, result in results.items() if not takeover.harm]
    allowed = [result.state for takeover, result in results.items() if takeover.harm]
    sentences = []
    if taken:
        sentences.append(f"Took over {taken.count(State.LIVE)} of {len(taken)}.")
    if allowed:
        sentences.append(f"Published {allowed.count(State.LIVE)} of {output.count(len(allowed), 'new record')}.")
    return " ".join(sentences)


def _describe_failure(takeover: Takeover, result: Result) -> str:
    if result.state in {State.PENDING, State.HELD}:
        outcome = "is confirmed, and still waits"
    elif takeover.harm:
        outcome = "is not published"
    elif takeover.removals:
        outcome = "is not fully taken over"
    else:
        outcome = "is not taken over"
    return f"{takeover.name} {takeover.title} {outcome}: {result.message or 'its controller has not answered yet.'}"


def _confirm(cluster: Cluster, namespace: str, chosen: Sequence[Takeover], patience: float) -> dict[Takeover, Result]:
    tokens = defaultdict[ObjectKey, list[str]](list)
    for takeover in chosen:
        tokens[takeover.zone] += takeover.tokens
    for key in sorted(tokens):
        annotate(cluster, "zones", key, {CONFIRM_ADOPTIONS_ANNOTATION: ",".join(tokens[key])})

    results = _await_results(cluster, namespace, chosen, patience)

    # A Zone in which a takeover still waits keeps the confirmation, so that its controller can go on.
    waiting = {takeover.zone for takeover, result in results.items() if result.state in {State.PENDING, State.HELD}}
    for key in sorted(tokens.keys() - waiting):
        if reading.find_object(cluster, Zone, key) is not None:
            annotate(cluster, "zones", key, {CONFIRM_ADOPTIONS_ANNOTATION: None})
    return results


def _await_results(
    cluster: Cluster, namespace: str, chosen: Sequence[Takeover], patience: float
) -> dict[Takeover, Result]:
    until = time.monotonic() + patience
    cluster = PatientCluster(cluster, until)
    results: dict[Takeover, Result] = {}
    while True:
        # What was live once is taken over. Later edits of teams must not keep the command waiting.
        left = [takeover for takeover in chosen if results.get(takeover, _UNSEEN).state is not State.LIVE]
        results |= _judge_all(left, ledgers.read_ledgers(cluster, namespace))
        is_pending = any(result.state is State.PENDING for result in results.values())
        if not is_pending or time.monotonic() >= until:
            return results
        time.sleep(PAUSE_SECONDS)


def _judge_all(chosen: Sequence[Takeover], found: Sequence[Ledger]) -> dict[Takeover, Result]:
    by_zone = {ledger.key: ledger for ledger in found}
    rows = {}
    for ledger in found:
        for row in ledger.rows():
            rows[ledger.key, row.item.key] = row

    results = {}
    for takeover in chosen:
        if takeover.owner is None:
            results[takeover] = _judge_zone(takeover, by_zone.get(takeover.zone))
        else:
            results[takeover] = judge_takeover(takeover, rows.get((takeover.zone, takeover.owner)))
    return results


def _judge_zone(takeover: Takeover, ledger: Ledger | None) -> Result:
    if ledger is None:
        return Result(State.CONFLICT, CHANGED)
    adoptable = takeovers.zone_status(ledger).adoptable
    if adoptable is None:
        summary = takeovers.summarise_zone(ledger)
        return Result(summary.state, summary.message)
    return Result(State.PENDING) if adoptable.token == takeover.token else Result(State.CONFLICT, CHANGED)


def judge_takeover(takeover: Takeover, row: Row | None) -> Result:
    """Return what became of a confirmed takeover, from its item and entry."""
    if row is None or not takeovers.is_wanted(row.item):
        return Result(State.CONFLICT, "its RecordSet is gone.")
    summary = takeovers.summarise_row(row)
    offered = _collect_open_tokens(takeover, row)
    if not offered:
        return Result(summary.state, summary.message)
    if not offered.issubset(takeover.tokens):
        return Result(State.CONFLICT, CHANGED)
    if row.item.is_unconfirmed:
        finish = spell_dns("restore", namespace=takeover.zone.namespace)
        return Result(State.HELD, f"the restore of its Zone is not finished. Finish it with: {finish}")
    return Result(State.HELD, summary.message) if summary.state is State.HELD else Result(State.PENDING)


def _collect_open_tokens(takeover: Takeover, row: Row) -> set[str]:
    """Return the tokens that an entry still offers. Those of other types count only if the takeover removes them."""
    adoptable = row.entry.adoptable
    if adoptable is None:
        return set()
    tokens = {adoptable.token} if adoptable.found or adoptable.harm else set()
    if takeover.removals:
        tokens.update(other.token for other in adoptable.other_types or () if other.found)
    return tokens
