"""Finds the held and the waiting deletions of a Zone, and the annotations that confirm exactly these."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from hashlib import sha256

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.inputs import typed_names
from kubectl_dns.objects import claims, ledgers, unclaimed, waiting, zone_facts
from kubectl_dns.objects.choices import Only
from kubectl_dns.objects.claims import Document
from kubectl_dns.objects.ledgers import Ledger
from kubectl_dns.shared.deletions import keeping as selection
from kubectl_dns.terminal.commands import complete_advice, spell_dns
from kubectl_dns.terminal.errors import CommandError, ExitCode
from libdnsapi.api._deletion_delay import ALL_NAMES, end_wait
from libdnsapi.api._domains import is_subdomain, relative_name
from libdnsapi.api._lifecycle import ItemState, delay_in, state_of
from libdnsapi.api.names import CONFIRM_DELETIONS_ANNOTATION, END_DELAY_ANNOTATION
from libdnsapi.api.reasons import WarningReason

UNSEEN = "You may not read the Zone's ledger (ZoneUnits), so the waiting records cannot be listed or checked."
RESTORED = "This Zone was restored. Records may have been retained since; `kubectl dns restore` keeps them."


@dataclass(frozen=True, slots=True)
class Deletions:
    """What one confirmation deletes. `since` is the start of the hold, if there is one."""

    count: int = 0
    token: str | None = None
    since: str | None = None
    record_sets: Sequence[Document] = ()
    annotations: dict[str, str] = field(default_factory=dict)
    notes: Sequence[str] = ()


def read(cluster: Cluster, zone: Document, name: str) -> Deletions:
    """Return the deletions at a full name, or all of them if it is ""."""
    key, status = claims.key_of(zone), zone.get("status") or {}
    is_restored = WarningReason.RESTORE_UNFINISHED in zone_facts.warnings(zone)
    needs_ledger = is_restored or zone_facts.delays_deletions(zone)
    ledger = ledgers.readable(cluster, key) if needs_ledger else None
    if name and zone_facts.held_deletions(zone):
        hint = f"To confirm only this name, run: {spell_dns('confirm', '/'.join(key), only=name)}"
        raise CommandError("this Zone holds its deletions, and they are confirmed together", hint, code=ExitCode.NO)
    found = _delayed(zone, ledger, _relative(name, zone) if name else "")
    if is_restored:
        restored = complete_advice(RESTORED)
        found = replace(found, notes=[restored] if ledger else [UNSEEN, restored])
    if name or not (held := status.get("heldDeletions")):
        return found
    going = [one for one in selection.listed_in(cluster, key) if one["metadata"].get("deletionTimestamp")]
    going += unclaimed.going_with_zone(ledger)
    listed = (*(_requested(ledger) if ledger and is_restored else ()), *found.record_sets, *going)
    once = {(claims.key_of(one), *map(one["spec"].get, ("name", "type", "setIdentifier"))): one for one in listed}
    annotations = found.annotations | {CONFIRM_DELETIONS_ANNOTATION: held["token"]}
    count = max(held["count"], found.count)
    return Deletions(count, held["token"], held["since"], [*once.values()], annotations, found.notes)


def _delayed(zone: Document, ledger: Ledger | None, name: str) -> Deletions:
    """Return the waiting deletions at a relative name ("" for all). Confirming them covers no later deletion."""
    annotation = ledgers.annotations(zone).get(END_DELAY_ANNOTATION, "")
    if ledger is not None:
        every = waiting.of(ledger)
        chosen = [one for one in every if name in ("", one["spec"]["name"])]
        count, newest = len(chosen), max(map(waiting.since, chosen), default=None)
        in_use = {ALL_NAMES, *(one["spec"]["name"] for one in every)}
        annotation = ",".join(part for part in annotation.split(",") if part.rpartition("=")[0].strip() in in_use)
    elif told := (zone.get("status") or {}).get("waitingDeletions"):
        chosen, count, newest = [], 1 if name else told["count"], datetime.fromisoformat(told["newestSince"])
    else:
        return Deletions()
    if newest is None:
        return Deletions()
    token = sha256(f"{name} {newest.timestamp()}".encode()).hexdigest()[:12]
    annotations = {END_DELAY_ANNOTATION: end_wait(annotation, newest, filter(None, [name]))}
    return Deletions(count, token, None, chosen, annotations, [] if ledger else [UNSEEN])


def _requested(ledger: Ledger) -> Iterator[Document]:
    """Yield the deletions that a ledger asks for. After a restore, they can lack a deleted RecordSet."""
    deleting = (item for item, _ in ledger.pairs() if state_of(item) is ItemState.DELETING)
    return (ledger.as_claim(item) for item in deleting if not delay_in(item))


def read_only(texts: Sequence[str], zone: Document) -> Only:
    """Read the values of `--only`. A namespace has no dot."""
    if "" in texts:
        raise CommandError("--only is empty", "Write a namespace or a full name.")
    return Only([one for one in texts if "." not in one], [_relative(one, zone) for one in texts if "." in one])


def _relative(text: str, zone: Document) -> str:
    name, domain = typed_names.dns_name(text), zone["spec"]["domainName"]
    if name.startswith(".") or not is_subdomain(name, domain):
        raise CommandError(f"{name} is no name in {domain}", f"Write a full name, such as www.{domain}.")
    return relative_name(name, domain)
