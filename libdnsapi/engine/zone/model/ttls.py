"""Compares record sets at a provider that may store another TTL than it gets (`Traits.adjusts_ttl`). Pure.

An item's mark has the TTL that was asked for and the one that the provider stored. So the same request is not repeated,
while an edit of the TTL, here or at the provider, is still sent.
"""

from dataclasses import replace

from libdnsapi.api.dns.fields.notices import StatusWarning
from libdnsapi.api.reasons import WarningReason
from libdnsapi.engine.adapter import Dialect, RecordSet
from libdnsapi.engine.zone.model.items import AdjustedTtl, Item, Mark


def adjusted(item: Item, observed: RecordSet, dialect: Dialect) -> AdjustedTtl | None:
    """Return the requested and the stored TTL, if the provider adjusts TTLs and nothing else differs."""
    desired = item.desired
    if desired is None or desired.ttl == observed.ttl or not dialect.traits.adjusts_ttl:
        return None
    is_same = dialect.matches(desired, replace(observed, ttl=desired.ttl))
    return AdjustedTtl(desired.ttl or 0, observed.ttl or 0) if is_same else None


def ttl_warnings(item: Item, mark: Mark | None, dialect: Dialect) -> tuple[StatusWarning, ...]:
    """Return a warning if the provider has not stored the TTL that the item asks for."""
    if mark is None or mark.ttl is None or item.desired is None or mark.ttl.asked != item.desired.ttl:
        return ()
    stored = f"the TTL {mark.ttl.stored}" if mark.ttl.stored else "no TTL"
    message = f"{dialect.words.subject} has stored {stored} for this record set, not {mark.ttl.asked}."
    return (StatusWarning(reason=WarningReason.TTL_ADJUSTED, message=message),)
