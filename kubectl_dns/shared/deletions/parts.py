"""Confirms a part of a Zone's deletions, and releases the rest from their hold."""

import re
import time
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from hashlib import sha256
from typing import NamedTuple

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.client.patience import PatientCluster
from kubectl_dns.objects import ledgers, reading, unclaimed, waiting
from kubectl_dns.objects.choices import NEEDS_LEDGER, Only
from kubectl_dns.objects.claimed_record import KEPT
from kubectl_dns.objects.ledgers import Ledger
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.shared.deletions import keeping, release
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import CommandError, ExitCode
from libdnsapi.api.deletions import chosen
from libdnsapi.api.deletions.delay import ended_waits
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import CHOSEN_DELETIONS_ANNOTATION, END_DELAY_ANNOTATION
from libdnsapi.ledger.lifecycle import ItemState, can_be_chosen, delay_in, state_of

AT_ONCE = 5000
"""The most ids of each of the two lists in one request. Together they take 90 kB of the annotations' 256 KiB."""
PATIENCE_SECONDS = 180
RECENT = timedelta(hours=1)
"""A younger entry stays even if it seems unused, because core may have applied it between two lists."""


class _Candidate(NamedTuple):
    """A deletion or a kept record that can be chosen."""

    id: str
    item_key: ObjectKey
    """It differs from the key of `claim` if a new RecordSet has needed that."""
    claim: RecordSet


@dataclass(frozen=True, slots=True)
class Part:
    """Deletions and kept records as RecordSets, by their id. `at` is a time that no item or earlier request has."""

    confirmed: Mapping[str, RecordSet]
    released: Mapping[str, RecordSet]
    still_held: int
    at: datetime

    @property
    def token(self) -> str:
        """A digest of the lists, and the time of their newest deletion, so that later ones can be left out."""
        digest = sha256(repr((sorted(self.confirmed), sorted(self.released))).encode()).hexdigest()[:12]
        newest = max(map(_count_microseconds, [*self.confirmed.values(), *self.released.values()]), default=0)
        return f"{digest}-{newest:x}"


def read_part(cluster: Cluster, zone: Zone, only: Only, token: str, *, releases: bool) -> Part:
    """Return the chosen deletions and the released ones. With a token, later deletions are left out."""
    ledger = _read_ledger(cluster, zone)
    deletions = list(_list_deletions(cluster, ledger))
    shown = _drop_later(deletions, token)

    confirmed = [candidate for candidate in (*shown, *_list_kept_records(ledger)) if only.covers(candidate.claim)]
    if (only.namespaces or only.names) and not confirmed:  # a misspelt choice must not release everything
        hint = "A token works once, and restored deletions cannot be chosen. To list all deletions, leave out --only."
        raise CommandError("no held or waiting deletion or kept record matches --only", hint, code=ExitCode.NO)

    released = []
    if releases and ledger.holds_deletions:
        rest = [deletion for deletion in shown if not only.covers(deletion.claim)]
        released = [deletion for deletion in rest if not deletion.claim.is_unguarded]
    still_held = unclaimed.find_held(ledger) - {candidate.item_key for candidate in (*confirmed, *released)}
    return Part(
        confirmed={candidate.id: candidate.claim for candidate in confirmed},
        released={candidate.id: candidate.claim for candidate in released},
        still_held=len(still_held),
        at=_choose_unused_time(cluster, zone, deletions),
    )


def _drop_later(deletions: list[_Candidate], token: str) -> list[_Candidate]:
    """Return the deletions that had begun when a token was made. Without a token, return all."""
    match = re.fullmatch(r"\w+-([0-9a-f]+)", token)
    if match is None:
        return deletions
    newest = int(match[1], 16)
    return [deletion for deletion in deletions if _count_microseconds(deletion.claim) <= newest]


def _choose_unused_time(cluster: Cluster, zone: Zone, deletions: list[_Candidate]) -> datetime:
    annotations = zone.metadata.annotations
    used_times = [cluster.now(), *chosen.read_choices(annotations)]
    used_times += ended_waits(annotations.get(END_DELAY_ANNOTATION, "")).values()
    used_times += [waiting.since(deletion.claim) for deletion in deletions]
    return max(used_times) + timedelta(milliseconds=1)


def submit_part(cluster: Cluster, key: ObjectKey, part: Part) -> None:
    """Ask core for this part, and wait until the ledger has it. Raises CommandError if core makes no progress."""
    before = 0
    cluster = PatientCluster(cluster, time.monotonic() + PATIENCE_SECONDS)
    while left := advance_request(cluster, key, part):
        if left != before:
            before = left
            cluster.until = time.monotonic() + PATIENCE_SECONDS
        if time.monotonic() >= cluster.until:
            hint = f"The request stays in the Zone. Check that core runs and is up to date: {spell_dns('check')}"
            raise CommandError("core has not answered for all deletions", hint, code=ExitCode.TIMEOUT)
        time.sleep(keeping.PAUSE_SECONDS)


def advance_request(cluster: Cluster, key: ObjectKey, part: Part) -> int:
    """Put the next ids into the annotation, and remove what is used up. Return how many deletions are left."""
    zone = reading.get_object(cluster, Zone, key)
    ledger = _read_ledger(cluster, zone)
    old = chosen.read_choices(zone.metadata.annotations)
    pending = frozenset(candidate.id for candidate in (*_list_deletions(cluster, ledger), *_list_kept_records(ledger)))
    to_confirm = sorted(pending.intersection(part.confirmed))
    to_release = sorted(pending.intersection(part.released))

    # Earlier entries keep only the ids that are still pending, and that this request does not decide.
    others = pending.difference(to_confirm, to_release)
    entries = {at: chosen.Choice(choice.confirmed & others, choice.released & others) for at, choice in old.items()}
    entries[part.at] = chosen.Choice(frozenset(to_confirm[:AT_ONCE]), frozenset(to_release[:AT_ONCE]))

    # An entry without ids stays while an item has its time, because the guard knows the item by it.
    in_use = {delay.since for delay in map(delay_in, ledger.items()) if delay}
    new = {}
    for at, choice in entries.items():
        if choice.confirmed or choice.released or at in in_use or part.at - at < RECENT:
            new[at] = choice

    # The Zone's status changes all the time, so the version from before the lists would often be refused.
    zone = reading.get_object(cluster, Zone, key)
    is_unchanged = chosen.read_choices(zone.metadata.annotations) == old
    if is_unchanged and new != old:
        release.annotate_unchanged(cluster, zone, CHOSEN_DELETIONS_ANNOTATION, chosen.write_choices(new))
    return len(to_confirm) + len(to_release)


def _read_ledger(cluster: Cluster, zone: Zone) -> Ledger:
    if zone.metadata.deleting:
        hint = "Run this command without --only and --release-rest."
        raise CommandError("the deletions of a deleted Zone are confirmed together", hint, code=ExitCode.NO)
    if (ledger := ledgers.find_readable(cluster, zone.key)) is None:
        raise CommandError(NEEDS_LEDGER)
    return ledger


def _list_deletions(cluster: Cluster, ledger: Ledger) -> Iterator[_Candidate]:
    """Yield the held or waiting deletions that can be chosen."""
    held = unclaimed.find_held(ledger)
    undelayed = set()
    for row in ledger.rows():
        item = row.item
        state = state_of(item)
        waits = state is ItemState.DELAYED or (state is ItemState.DELETING and item.key in held)
        if not waits or not can_be_chosen(item) or row.entry.deletion_completed:
            continue
        if delay := delay_in(item):
            deletion_id = chosen.identify_deletion(item.key, delay.since)
            yield _Candidate(deletion_id, item.key, waiting.describe_item(ledger, row))
        else:
            undelayed.add(item.key)
    if not undelayed:
        return

    # A deletion without a delay is identified by the uid of its RecordSet.
    for claim in keeping.list_record_sets(cluster, ledger.key):
        if claim.key in undelayed and claim.metadata.deleting:
            yield _Candidate(chosen.identify_deletion(claim.key, claim.metadata.uid), claim.key, claim)


def _list_kept_records(ledger: Ledger) -> Iterator[_Candidate]:
    """Yield the records that have outlived their namespace. Those that the owner has reserved are not among them."""
    for row in ledger.rows():
        item = row.item
        if state_of(item) is ItemState.KEPT and can_be_chosen(item):
            origin = chosen.identify_kept_origin(item.record_set_uid)
            claim = ledger.as_claim(row).model_copy(update={"unclaimed": KEPT})
            yield _Candidate(chosen.identify_deletion(item.key, origin), item.key, claim)


def _count_microseconds(claim: RecordSet) -> int:
    """Return when a deletion began. A kept record has no such time, so the token's digest alone covers it."""
    if claim.unclaimed == KEPT:
        return 0
    return round(waiting.since(claim).timestamp() * 1e6)
