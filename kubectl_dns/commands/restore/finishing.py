"""Ends a restore: releases what is left over, confirms the other items, and lets the controller write again."""

from collections.abc import Container

from kubectl_dns.client.cluster import Cluster, Document
from kubectl_dns.commands.restore.review import Review
from kubectl_dns.objects import ledgers, reading
from kubectl_dns.objects.ledgers import LedgerObject
from kubectl_dns.objects.models import ZoneUnit
from kubectl_dns.shared.deletions.release import CONFLICT, release
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import NOT_FOUND, CommandError, ExitCode, RequestError
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import RESTORE_ANNOTATION
from libdnsapi.ledger import transitions
from libdnsapi.ledger.restores import ADOPT_MATCHING, REVIEW

ATTEMPTS = 10


def advise_retry() -> str:
    """Return the advice for a step that the controllers have not finished."""
    return f"Check the controllers ({spell_dns('check')}), then run the command again."


def finish(cluster: Cluster, review: Review, patience: float, *, adopts: bool) -> None:
    """Finish a ledger's restore as shown to the user. The ZoneUnit is written last, because that ends the pause."""
    uids = deleted_uids(review)
    if uids and release(cluster, review.ledger.key, uids, patience):
        raise CommandError("core has not released the deleted RecordSets", advise_retry(), code=ExitCode.TIMEOUT)
    released = left_over(review)
    for stored in reversed(review.ledger.objects):
        if not any(_write(cluster, stored, released, adopts=adopts) for _ in range(ATTEMPTS)):
            raise CommandError(f"{stored.resource.kind} {stored.key} keeps changing", advise_retry())


def left_over(review: Review) -> set[ObjectKey]:
    """Return the keys of the items that a restore removes from the ledger, while their DNS records stay."""
    return {item.key for item in review.ledger.items() if review.is_released(item)}


def deleted_uids(review: Review) -> set[str]:
    """Return the deleted RecordSets whose records stay."""
    released = [review.record_sets[key] for key in left_over(review) & review.record_sets.keys()]
    return {claim.metadata.uid for claim in released if claim.metadata.deleting}


def make_finished(stored: LedgerObject, released: Container[ObjectKey], *, adopts: bool) -> Document:
    """Return the JSON of a ledger object after the restore. It keeps the fields that this release does not know."""
    items = []
    for row in ledgers.list_rows(stored):
        if ledgers.is_left_over(row.item):
            # An item that was left over only after the review stays as it is.
            if row.item.key not in released:
                items.append(row.item_document)
        elif row.item.is_unconfirmed:
            items.append(transitions.confirm(row.item_document))
        else:
            items.append(row.item_document)

    document = stored.document
    annotations = dict(document["metadata"].get("annotations") or {})
    if adopts and isinstance(stored, ZoneUnit):
        annotations[RESTORE_ANNOTATION] = ADOPT_MATCHING
    elif annotations.get(RESTORE_ANNOTATION) == REVIEW:
        del annotations[RESTORE_ANNOTATION]
    metadata = document["metadata"] | {"annotations": annotations}
    return document | {"metadata": metadata, "spec": document["spec"] | {"recordSets": items}}


def _write(cluster: Cluster, stored: LedgerObject, released: Container[ObjectKey], *, adopts: bool) -> bool:
    """Finish the restore of one ledger object. Return False if a controller wrote it at the same time."""
    path = ledgers.path_of(stored)
    try:
        live = reading.read_stored(type(stored), cluster.request("GET", path).document)
        cluster.request("PUT", path, make_finished(live, released, adopts=adopts))
    except RequestError as error:
        if error.status not in {CONFLICT, NOT_FOUND}:
            raise
        return error.status == NOT_FOUND
    return True
