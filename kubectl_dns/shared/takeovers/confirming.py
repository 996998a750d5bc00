"""Confirms takeovers by the Zone's annotation `confirm-adoptions`, and waits for their results.

A token covers both sides' values, so an annotation that an interrupted command leaves permits nothing else.
"""

import time
from collections.abc import Sequence

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import ledgers
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.objects.ledgers import Ledger
from kubectl_dns.objects.zone_actions import annotate
from kubectl_dns.shared.takeovers import takeovers
from kubectl_dns.shared.takeovers.survey import PAUSE_SECONDS
from kubectl_dns.shared.takeovers.takeovers import Takeover, summary_of
from kubectl_dns.terminal import output
from kubectl_dns.terminal.errors import ExitCode
from libdnsapi.api.names import CONFIRM_ADOPTIONS_ANNOTATION
from libdnsapi.api.states import State

AT_ONCE = 3000
"""The maximum number of rows in one request. With three tokens each they take 189 kB; annotations may have 256 KiB."""
CHANGED = "it changed meanwhile. Run the command again."
Result = tuple[State, str]


def take_over(cluster: Cluster, namespace: str, chosen: Sequence[Takeover], patience: float) -> ExitCode:
    """Take these over, and say what became of them."""
    results: dict[Takeover, Result] = {}
    for start in range(0, len(chosen), AT_ONCE):
        results |= _confirm(cluster, namespace, chosen[start : start + AT_ONCE], patience)
    for one, (state, message) in results.items():
        if state is not State.LIVE:
            waits = state in {State.PENDING, State.HELD}
            said = "is confirmed, and still waits" if waits else f"is not {'fully ' if one.removals else ''}taken over"
            output.say(f"{one.name} {one.title} {said}: {message or 'its controller has not answered yet.'}")
    states = [state for state, _ in results.values()]
    output.say(f"Took over {states.count(State.LIVE)} of {len(chosen)}.")
    if State.PENDING in states:
        return ExitCode.TIMEOUT
    return ExitCode.DONE if set(states) <= {State.LIVE} else ExitCode.NO


def _confirm(cluster: Cluster, namespace: str, chosen: Sequence[Takeover], patience: float) -> dict[Takeover, Result]:
    zones = sorted({one.zone for one in chosen})
    for key in zones:
        tokens = ",".join(token for one in chosen if one.zone == key for token in one.tokens)
        annotate(cluster, "zones", key, {CONFIRM_ADOPTIONS_ANNOTATION: tokens})
    until = time.monotonic() + patience
    while True:
        results = _results(chosen, {one.key: one for one in ledgers.read(cluster, namespace)})
        if all(state is not State.PENDING for state, _ in results.values()) or time.monotonic() >= until:
            break
        time.sleep(PAUSE_SECONDS)
    waiting = {one.zone for one, (state, _) in results.items() if state in {State.PENDING, State.HELD}}
    for key in (key for key in zones if key not in waiting and cluster.find("zones", key)):
        annotate(cluster, "zones", key, {CONFIRM_ADOPTIONS_ANNOTATION: None})
    return results


def _results(chosen: Sequence[Takeover], found: dict[ZoneKey, Ledger]) -> dict[Takeover, Result]:
    pairs = {(key, ledgers.owner(pair[0])): pair for key, ledger in found.items() for pair in ledger.pairs()}
    return {
        one: judge_takeover(one, pairs.get((one.zone, one.owner))) if one.owner else _of_zone(one, found.get(one.zone))
        for one in chosen
    }


def _of_zone(one: Takeover, ledger: Ledger | None) -> Result:
    status = takeovers.zone_status(ledger) if ledger else {}
    if ledger is None or status.get("adoptable", {}).get("token", one.token) != one.token:
        return State.CONFLICT, CHANGED
    said = summary_of({}, status)
    return (State.PENDING, "") if "adoptable" in status else (said.state, said.message)


def judge_takeover(one: Takeover, pair: tuple[Document, Document] | None) -> Result:
    """Return what became of a confirmed takeover, from its item and entry."""
    if pair is None or not takeovers.is_wanted(pair[0]):
        return State.CONFLICT, "its RecordSet is gone."
    item, entry = pair
    offer, said = entry.get("adoptable", {}), summary_of(item, entry)
    others = offer.get("otherTypes", ()) if one.removals else ()
    offered = {part["token"] for part in (offer, *others) if part.get("found")}
    if not offered:
        return said.state, said.message
    if not offered.issubset(one.tokens):
        return State.CONFLICT, CHANGED
    if ledgers.is_unconfirmed(item):
        return State.HELD, "the restore of its Zone is not finished. Run the command again, without --confirm."
    return (said.state, said.message) if said.state is State.HELD else (State.PENDING, "")
