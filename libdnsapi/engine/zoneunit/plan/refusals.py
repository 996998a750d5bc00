"""Released names."""

from libdnsapi.engine._zone.model.descriptions import SHOWN, shown
from libdnsapi.engine._zone.plan.names.groups import refuse_blocked
from libdnsapi.engine._zone.plan.names.refusals import (
    comes_again,
    is_rejected,
    is_repeated,
    leaves,
    refuse_content,
    refuse_oversized,
    routed_message,
)

__all__ = [
    "SHOWN",
    "comes_again",
    "is_rejected",
    "is_repeated",
    "leaves",
    "refuse_blocked",
    "refuse_content",
    "refuse_oversized",
    "routed_message",
    "shown",
]
