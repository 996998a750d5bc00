"""The message about a waiting member of a routing group, which core and the engine share."""

from libdnsapi.api._waits import WAITS, WaitCause
from libdnsapi.api.meta import ObjectKey


def waits_for_member(member: ObjectKey) -> str:
    """Return the message for a change that would move traffic while another member cannot be written."""
    return WAITS[WaitCause.MEMBER].message.format(member)
