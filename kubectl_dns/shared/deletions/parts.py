"""Confirms a part of a Zone's deletions, and releases the rest from their hold."""

import re
import time
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from hashlib import sha256
from typing import NamedTuple

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import claims, ledgers, unclaimed, waiting
from kubectl_dns.objects.choices import NEEDS_LEDGER, Only
from kubectl_dns.objects.claimed_record import KEPT, UNCLAIMED, UNGUARDED
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.objects.ledgers import Ledger
from kubectl_dns.shared.deletions import keeping as selection
from kubectl_dns.shared.deletions import release
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import CommandError, ExitCode
from libdnsapi.api import _chosen_deletions as chosen
from libdnsapi.api._deletion_delay import ended_waits
from libdnsapi.api._lifecycle import ItemState, can_be_chosen, delay_in, state_of
from libdnsapi.api.names import END_DELAY_ANNOTATION

AT_ONCE = 5000
"""The most ids of each of the two lists in one request. Together they take 90 kB of the annotations' 256 KiB."""
PATIENCE_SECONDS = 180
RECENT = timedelta(hours=1)
"""A younger entry stays even if it seems unused, because core may have applied it between two lists."""


class _Candidate(NamedTuple):
    """A deletion or a kept record that can be chosen."""

    id: str
    item_key: tuple[str, str]
    """It differs from the key of `claim` if a new RecordSet has needed that."""
    claim: Document


@dataclass(frozen=True, slots=True)
class Part:
    """Deletions and kept records as RecordSets, by their id. `at` is a time that no item or earlier request has."""

    confirmed: Mapping[str, Document]
    released: Mapping[str, Document]
    still_held: int
    at: datetime

    @property
    def token(self) -> str:
        """A digest of the lists, and the time of their newest deletion, so that later ones can be left out."""
        digest = sha256(repr((sorted(self.confirmed), sorted(self.released))).encode()).hexdigest()[:12]
        return f"{digest}-{max(map(_count_microseconds, {**self.confirmed, **self.released}.values()), default=0):x}"


def read_part(cluster: Cluster, zone: Document, only: Only, token: str, *, releases: bool) -> Part:
    """Return the chosen deletions and the released ones. With a token, later deletions are left out."""
    ledger = _read_ledger(cluster, zone)
    deletions = list(_list_deletions(cluster, ledger))
    shown = deletions
    if until := re.fullmatch(r"\w+-([0-9a-f]+)", token):
        shown = [deletion for deletion in deletions if _count_microseconds(deletion.claim) <= int(until[1], 16)]

    confirmed = [candidate for candidate in (*shown, *_list_kept_records(ledger)) if only.covers(candidate.claim)]
    if (only.namespaces or only.names) and not confirmed:  # a misspelt choice must not release everything
        hint = "A token works once, and restored deletions cannot be chosen. To list all deletions, leave out --only."
        raise CommandError("no held or waiting deletion or kept record matches --only", hint, code=ExitCode.NO)

    released = []
    if releases and ledger.holds_deletions:
        rest = [deletion for deletion in shown if not only.covers(deletion.claim)]
        released = [deletion for deletion in rest if not deletion.claim.get(UNGUARDED)]
    still_held = unclaimed.find_held(ledger) - {candidate.item_key for candidate in (*confirmed, *released)}

    annotations = ledgers.annotations(zone)
    used_times = [cluster.now(), *chosen.read_choices(annotations)]
    used_times += ended_waits(annotations.get(END_DELAY_ANNOTATION, "")).values()
    used_times += [waiting.since(deletion.claim) for deletion in deletions]
    return Part(
        confirmed={candidate.id: candidate.claim for candidate in confirmed},
        released={candidate.id: candidate.claim for candidate in released},
        still_held=len(still_held),
        at=max(used_times) + timedelta(milliseconds=1),
    )


def submit_part(cluster: Cluster, key: ZoneKey, part: Part) -> None:
    """Ask core for this part, and wait until the ledger has it. Raises CommandError if core makes no progress."""
    before, until = 0, 0.0
    while left := advance_request(cluster, key, part):
        if left != before:
            before, until = left, time.monotonic() + PATIENCE_SECONDS
        if time.monotonic() >= until:
            hint = f"The request stays in the Zone. Check that core runs and is up to date: {spell_dns('check')}"
            raise CommandError("core has not answered for all deletions", hint, code=ExitCode.TIMEOUT)
        time.sleep(selection.PAUSE_SECONDS)


def advance_request(cluster: Cluster, key: ZoneKey, part: Part) -> int:
    """Put the next ids into the annotation, and remove what is used up. Return how many deletions are left."""
    zone = cluster.get("zones", key[1], key[0])
    ledger, old = _read_ledger(cluster, zone), chosen.read_choices(ledgers.annotations(zone))
    pending = frozenset(candidate.id for candidate in (*_list_deletions(cluster, ledger), *_list_kept_records(ledger)))
    left = [sorted(pending.intersection(ids)) for ids in (part.confirmed, part.released)]
    others = pending.difference(*left)
    new = {at: chosen.Choice(*(ids & others for ids in choice)) for at, choice in old.items()}
    new[part.at] = chosen.Choice(*(frozenset(ids[:AT_ONCE]) for ids in left))
    in_use = {delay.since for item, _ in ledger.pairs() if (delay := delay_in(item))}
    new = {at: choice for at, choice in new.items() if any(choice) or at in in_use or part.at - at < RECENT}
    # The Zone's status changes all the time, so the version from before the lists would often be refused.
    zone = cluster.get("zones", key[1], key[0])
    if new != old == chosen.read_choices(ledgers.annotations(zone)):
        release.annotate_unchanged(cluster, zone, chosen.CHOSEN_DELETIONS_ANNOTATION, chosen.write_choices(new))
    return sum(map(len, left))


def _read_ledger(cluster: Cluster, zone: Document) -> Ledger:
    if "deletionTimestamp" in zone["metadata"]:
        hint = "Run this command without --only and --release-rest."
        raise CommandError("the deletions of a deleted Zone are confirmed together", hint, code=ExitCode.NO)
    if (ledger := ledgers.readable(cluster, claims.key_of(zone))) is None:
        raise CommandError(NEEDS_LEDGER)
    return ledger


def _list_deletions(cluster: Cluster, ledger: Ledger) -> Iterator[_Candidate]:
    """Yield the held or waiting deletions that can be chosen."""
    held, undelayed = unclaimed.find_held(ledger), set()
    for item, entry in ledger.pairs():
        key, state = ledgers.owner(item), state_of(item)
        waits = state is ItemState.DELAYED or (state is ItemState.DELETING and key in held)
        if waits and can_be_chosen(item) and not entry.get("deletionCompleted"):
            if delay := delay_in(item):
                yield _Candidate(chosen.identify_deletion(key, delay.since), key, waiting.of_item(ledger, item, entry))
            else:
                undelayed.add(key)
    for claim in selection.listed_in(cluster, ledger.key) if undelayed else ():
        key = claims.key_of(claim)
        if key in undelayed and "deletionTimestamp" in claim["metadata"]:
            yield _Candidate(chosen.identify_deletion(key, claim["metadata"]["uid"]), key, claim)


def _list_kept_records(ledger: Ledger) -> Iterator[_Candidate]:
    """Yield the records that have outlived their namespace. Those that the owner has reserved are not among them."""
    for item, _ in ledger.pairs():
        if state_of(item) is ItemState.KEPT and can_be_chosen(item):
            key = ledgers.owner(item)
            origin = chosen.identify_kept_origin(item.get("recordSetUID"))
            yield _Candidate(chosen.identify_deletion(key, origin), key, ledger.as_claim(item) | {UNCLAIMED: KEPT})


def _count_microseconds(claim: Document) -> int:
    """Return when a deletion began. A kept record has no such time, so the token's digest alone covers it."""
    if claim.get(UNCLAIMED) == KEPT:
        return 0
    return round(waiting.since(claim).timestamp() * 1e6)
