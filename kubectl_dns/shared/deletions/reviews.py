"""The effects of `confirm` and `resume`, to be shown before they act."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import claims, followers, ledgers, waiting, zone_facts
from kubectl_dns.objects.choices import count_namespaces, list_namespaces
from kubectl_dns.objects.claimed_record import DUE_AT, KEPT, UNCLAIMED, ClaimedRecord
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.shared.deletions import deletions, unsaved
from kubectl_dns.shared.deletions import keeping as selection
from kubectl_dns.shared.deletions.deletions import Deletions
from kubectl_dns.shared.deletions.parts import Part
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.output import count
from libdnsapi.api._waits import WaitCause
from libdnsapi.api.reasons import WarningReason


@dataclass(frozen=True, slots=True)
class Confirmation:
    """What confirming would delete."""

    deletions: Deletions
    records: Sequence[ClaimedRecord]
    notes: Sequence[str]


@dataclass(frozen=True, slots=True)
class Resumption:
    """What the end of a pause would do."""

    effect: str
    warning: Sequence[str] = ()
    records: Sequence[ClaimedRecord] = ()
    """The records whose change or deletion waits."""


def confirmation(cluster: Cluster, key: ZoneKey, name: str) -> Confirmation:
    """Read a Zone's deletions at a full name, or all of them if it is ""."""
    zone = cluster.get("zones", key[1], key[0])
    going = deletions.read(cluster, zone, name)
    if going.count:
        notes = [*_notes(going, zone), *unsaved.warning(going.record_sets, zone, "confirming")]
        notes += () if name else _next_steps(cluster, key)
    else:
        none = "No deletions are held" + " or waiting" * zone_facts.delays_deletions(zone)
        notes = [f"{f'No deletion of {name} waits' if name else none} in Zone {'/'.join(key)}."]
    return Confirmation(going, claims.records(going.record_sets, claims.domains([zone])), notes)


def review_part(zone: Document, part: Part) -> Confirmation:
    """Describe what confirming a part of a Zone's deletions does."""
    going = Deletions(len(part.confirmed), part.token, None, [*part.confirmed.values()])
    notes = [*_notes(going, zone), *unsaved.warning([*going.record_sets, *part.released.values()], zone, "confirming")]
    if kept := list_namespaces(claim for claim in going.record_sets if claim.get(UNCLAIMED) == KEPT):
        notes.append(f"Confirming also deletes the records that were kept after their namespace ended: {kept}.")
    if part.released:
        released = list_namespaces(part.released.values())
        notes.append(f"To be released, and deleted after the Zone's delay (at least five minutes): {released}.")
    elif not part.confirmed:
        notes.append("No deletion can be released.")
    if part.still_held:
        notes.append(f"Still held afterwards: {count(part.still_held, 'deletion')}.")
    if WarningReason.RESTORE_UNFINISHED in zone_facts.warnings(zone):
        notes.append(f"Deletions from a backup cannot be chosen or released. See `{spell_dns('restore')}`.")
    return Confirmation(going, claims.records(going.record_sets, claims.domains([zone])), notes)


def resumption(cluster: Cluster, key: ZoneKey) -> Resumption:
    """Read what waits in a paused Zone. The right to read the Zone is not needed."""
    zone, effect = claims.readable_zone(cluster, key), "Waiting changes are sent to the provider."
    if zone is None:
        return Resumption(effect)
    if WarningReason.RESTORE_UNFINISHED in zone_facts.warnings(zone):
        effect = f"Changes still wait for a restore. To finish it: {spell_dns('restore')}"
    listed = selection.listed_in(cluster, key) if zone_facts.is_paused(zone) else []
    ledger = ledgers.readable(cluster, key) if zone_facts.waiting_deletions(zone) else None
    delayed = waiting.beside(listed, waiting.of(ledger)) if ledger else []
    records = claims.records([*listed, *delayed], claims.domains([zone]), {key: zone})
    goes_on = {WaitCause.RESUME, WaitCause.DELETION_DELAY}
    held = [one for one in records if one.summary.waits_for in goes_on]
    return Resumption(effect, unsaved.warning(listed, zone, "resuming"), held)


def _next_steps(cluster: Cluster, leader: ZoneKey) -> Iterator[str]:
    for zone in claims.readable(cluster, "zones", [leader[0]]):
        if followers.leader_of(zone) == leader:
            name = "/".join(claims.key_of(zone))
            yield (
                f"The follower {name} has its own guard, which may hold the same deletions. "
                f"When the records are gone here, run: {spell_dns('confirm', name)}"
            )


def _name_namespaces(going: Deletions, zone: Document) -> Iterator[str]:
    if going.record_sets:
        yield f"Deletions by namespace: {list_namespaces(going.record_sets)}."
    if delayed := list_namespaces(one for one in going.record_sets if one.get(DUE_AT)):
        yield f"Confirming ends the deletion delay of: {delayed}."
    if going.since:
        held = zone["status"]["heldDeletions"]
        if len(going.record_sets) < going.count and (summary := zone_facts.sum_up_hold(zone)):
            yield f"The list is incomplete. The Zone holds deletions of {summary}."
        if max(held.get("namespaceCount", 0), len(count_namespaces(going.record_sets))) > 1:
            command = spell_dns("confirm", "/".join(claims.key_of(zone)), only="NAMESPACE")
            yield f"To confirm only some, run: {command}"


def _notes(going: Deletions, zone: Document) -> Iterator[str]:
    yield from _name_namespaces(going, zone)
    yield from going.notes
    if len(going.record_sets) > going.count:
        yield (
            f"The list has {len(going.record_sets)} RecordSets, and the token covers only {going.count} of them. "
            "If they were deleted just now, repeat this command in a few seconds."
        )
    if going.since and (zone["status"].get("markers") or {}).get("removing"):
        yield "The held deletions include the TXT markers of ExternalDNS that are to be removed from this Zone."
    if zone_facts.is_paused(zone):
        yield "The Zone is paused, so nothing is deleted until you resume it."
