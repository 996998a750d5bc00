"""Finds the held and the waiting deletions of a Zone, and the annotations that confirm exactly these."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from hashlib import sha256

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.inputs import typed_names
from kubectl_dns.objects import ledgers, unclaimed, waiting, zone_facts
from kubectl_dns.objects.choices import Only
from kubectl_dns.objects.ledgers import Ledger
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.objects.times import spell_time
from kubectl_dns.shared.deletions import keeping
from kubectl_dns.terminal.commands import complete_advice, spell_dns
from kubectl_dns.terminal.errors import CommandError, ExitCode
from libdnsapi.api.deletions.delay import ALL_NAMES, end_wait, ended_until
from libdnsapi.api.domains import is_subdomain, relative_name
from libdnsapi.api.names import CONFIRM_DELETIONS_ANNOTATION, END_DELAY_ANNOTATION
from libdnsapi.api.reasons import WarningReason
from libdnsapi.ledger.lifecycle import ItemState, delay_in, state_of

UNSEEN = "You may not read the Zone's ledger (ZoneUnits), so the waiting records cannot be listed or checked."
RESTORED = "This Zone was restored. Records may have been retained since; `kubectl dns restore` keeps them."


@dataclass(frozen=True, slots=True)
class Deletions:
    """What one confirmation deletes. `since` is the start of the hold, if there is one."""

    count: int = 0
    token: str | None = None
    since: str | None = None
    record_sets: Sequence[RecordSet] = ()
    annotations: dict[str, str] = field(default_factory=dict)
    notes: Sequence[str] = ()
    is_confirmed: bool = False
    """True if the Zone's annotations confirm all of them already."""


def read_deletions(cluster: Cluster, zone: Zone, name: str) -> Deletions:
    """Return the deletions at a full name, or all of them if it is ""."""
    is_restored = WarningReason.RESTORE_UNFINISHED in zone_facts.warnings(zone)
    needs_ledger = is_restored or zone_facts.delays_deletions(zone)
    ledger = ledgers.find_readable(cluster, zone.key) if needs_ledger else None
    if name and zone_facts.held_deletions(zone):
        hint = f"To confirm only this name, run: {spell_dns('confirm', str(zone.key), only=name)}"
        raise CommandError("this Zone holds its deletions, and they are confirmed together", hint, code=ExitCode.NO)

    delayed = _find_delayed(zone, ledger, _read_relative_name(name, zone) if name else "")
    if is_restored:
        restored = complete_advice(RESTORED)
        delayed = replace(delayed, notes=[restored] if ledger else [UNSEEN, restored])
    held = zone.status.held_deletions
    if name or held is None:
        return delayed

    # A deletion can be in several of these lists. The later one describes it.
    listed = list(_list_requested(ledger)) if ledger and is_restored else []
    listed += delayed.record_sets
    listed += [claim for claim in keeping.list_record_sets(cluster, zone.key) if claim.metadata.deleting]
    listed += unclaimed.going_with_zone(ledger)
    distinct = {(claim.key, claim.spec.name, claim.spec.type, claim.spec.set_identifier): claim for claim in listed}
    return Deletions(
        count=max(held.count, delayed.count),
        token=held.token,
        since=spell_time(held.since),
        record_sets=list(distinct.values()),
        annotations=delayed.annotations | {CONFIRM_DELETIONS_ANNOTATION: held.token},
        notes=delayed.notes,
        is_confirmed=not zone_facts.held_deletions(zone) and (delayed.is_confirmed or not delayed.count),
    )


def _find_delayed(zone: Zone, ledger: Ledger | None, name: str) -> Deletions:
    """Return the waiting deletions at a relative name ("" for all). Confirming them covers no later deletion."""
    annotation = zone.metadata.annotations.get(END_DELAY_ANNOTATION, "")
    reported = zone.status.waiting_deletions
    if ledger is not None:
        records = waiting.list_waiting_records(ledger)
        chosen = [claim for claim in records if name in ("", claim.spec.name)]
        if not chosen:
            return Deletions()
        count = len(chosen)
        newest = max(map(waiting.since, chosen))
        # The entries for names at which nothing waits any more are dropped.
        in_use = {ALL_NAMES, *(claim.spec.name for claim in records)}
        annotation = ",".join(part for part in annotation.split(",") if part.rpartition("=")[0].strip() in in_use)
    elif reported is not None:
        chosen = []
        count = 1 if name else reported.count
        newest = reported.newest_since
    else:
        return Deletions()

    token = sha256(f"{name} {newest.timestamp()}".encode()).hexdigest()[:12]
    annotations = {END_DELAY_ANNOTATION: end_wait(annotation, newest, [name] if name else [])}
    ended = ended_until(annotation, name)
    is_confirmed = ended is not None and newest <= ended
    return Deletions(count, token, None, chosen, annotations, [] if ledger else [UNSEEN], is_confirmed)


def _list_requested(ledger: Ledger) -> Iterator[RecordSet]:
    """Yield the deletions that a ledger asks for. After a restore, they can lack a deleted RecordSet."""
    for row in ledger.rows():
        if state_of(row.item) is ItemState.DELETING and not delay_in(row.item):
            yield ledger.as_claim(row)


def read_only(texts: Sequence[str], zone: Zone) -> Only:
    """Read the values of `--only`. A namespace has no dot."""
    if "" in texts:
        raise CommandError("--only is empty", "Write a namespace or a full name.")
    namespaces = [text for text in texts if "." not in text]
    names = [_read_relative_name(text, zone) for text in texts if "." in text]
    return Only(namespaces, names)


def _read_relative_name(text: str, zone: Zone) -> str:
    name = typed_names.dns_name(text)
    domain = zone.spec.domain_name
    if name.startswith(".") or not is_subdomain(name, domain):
        raise CommandError(f"{name} is no name in {domain}", f"Write a full name, such as www.{domain}.")
    return relative_name(name, domain)
