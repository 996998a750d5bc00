"""Whether a provider's controller has marked a record set as its own. Core and `kubectl dns plan` share it."""

from libdnsapi.api.dns.zoneunit import REJECTED_KEY, RecordSetItemStatus


def has_mark(entry: RecordSetItemStatus | None) -> bool:
    """Return True if the provider keeps state for an item, which it does for every record set that it published."""
    if entry is None or entry.provider is None:
        return False
    return any(key != REJECTED_KEY for key in entry.provider.state or ())
