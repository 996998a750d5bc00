"""A protected Zone whose record of www waits for its deletion."""

from kubectl_dns.client.cluster import Document
from tests.apiserver.manifests import changed
from tests.kubectl_dns.commands.restore.ledgers import unit
from tests.kubectl_dns.histories import OLD_ZONE, at

SINCE, DUE = at(11).replace("Z", ".000123Z"), at(16)
HOLD = {"count": 1, "token": "held", "since": at(11)}
PROTECTED = changed(OLD_ZONE, spec__protection={})
DELAYING = changed(PROTECTED, status__waitingDeletions={"count": 1, "nextDueAt": DUE, "newestSince": SINCE})
HOLDING = changed(DELAYING, status__heldDeletions=HOLD)
MOVED = {"recordSetName": "www~0a1b2c3d", "movedFrom": "www"}
RESERVED = changed(unit(allowed=False, kept=True, reserved=True), metadata__annotations={})


def ledger(*changes: Document, held: bool = False) -> Document:
    """Return a ledger with one waiting item for each set of changed fields."""
    made = unit(allowed=False, deletionDueAt=DUE, waitingSince=SINCE)
    items = [made["spec"]["recordSets"][0] | one for one in changes or [{}]]
    status = {"heldDeletions": HOLD} if held else {}
    return changed(made, metadata__annotations={}, spec__recordSets=items, status__zone=status)
