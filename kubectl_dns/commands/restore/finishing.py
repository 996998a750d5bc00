"""Ends a restore: releases what is left over, confirms the other items, and lets the controller write again."""

from collections.abc import Container

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.commands.restore.review import Review
from kubectl_dns.objects import claims, ledgers
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.shared.deletions.release import CONFLICT, release
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import NOT_FOUND, CommandError, ExitCode, RequestError
from libdnsapi.api import _transitions as transitions
from libdnsapi.api.names import RESTORE_ANNOTATION

ATTEMPTS = 10


def advise_retry() -> str:
    """Return the advice for a step that the controllers have not finished."""
    return f"Check the controllers ({spell_dns('check')}), then run the command again."


def finish(cluster: Cluster, review: Review, patience: float, *, adopts: bool) -> None:
    """Finish a ledger's restore as shown to the user. The ZoneUnit is written last, because that ends the pause."""
    ledger, released = review.ledger, left_over(review)
    if (uids := deleted_uids(review)) and release(cluster, ledger.key, uids, patience):
        raise CommandError("core has not released the deleted RecordSets", advise_retry(), code=ExitCode.TIMEOUT)
    for one in reversed(ledger.objects):
        if not any(_write(cluster, one, released, adopts=adopts) for _ in range(ATTEMPTS)):
            raise CommandError(f"{one['kind']} {'/'.join(claims.key_of(one))} keeps changing", advise_retry())


def left_over(review: Review) -> set[ZoneKey]:
    """Return the keys of the items that a restore removes from the ledger, while their DNS records stay."""
    return {ledgers.owner(item) for item, _ in review.ledger.pairs() if review.is_released(item)}


def deleted_uids(review: Review) -> set[str]:
    """Return the deleted RecordSets whose records stay."""
    found = (review.record_sets[key]["metadata"] for key in left_over(review) & review.record_sets.keys())
    return {metadata["uid"] for metadata in found if "deletionTimestamp" in metadata}


def finished(one: Document, released: Container[ZoneKey], *, adopts: bool) -> Document:
    """Return a ledger object after the restore. An item that was left over only after the review stays as it is."""
    staying = (
        item for item in ledgers.items(one) if not (ledgers.is_left_over(item) and ledgers.owner(item) in released)
    )
    annotations = dict(ledgers.annotations(one))
    if adopts and one["kind"] == "ZoneUnit":
        annotations[RESTORE_ANNOTATION] = "adopt-matching"
    elif ledgers.is_in_review(one):
        del annotations[RESTORE_ANNOTATION]
    spec = one["spec"] | {"recordSets": [*map(_confirmed, staying)]}
    return one | {"metadata": one["metadata"] | {"annotations": annotations}, "spec": spec}


def _confirmed(item: Document) -> Document:
    if not ledgers.is_unconfirmed(item) or ledgers.is_left_over(item):
        return item
    return transitions.confirm(item)


def _write(cluster: Cluster, one: Document, released: Container[ZoneKey], *, adopts: bool) -> bool:
    """Finish the restore of one ledger object. Return False if a controller wrote it at the same time."""
    try:
        live = cluster.request("GET", ledgers.path(one)).document
        cluster.request("PUT", ledgers.path(one), finished(live, released, adopts=adopts))
    except RequestError as error:
        if error.status not in {CONFLICT, NOT_FOUND}:
            raise
        return error.status == NOT_FOUND
    return True
