"""What core and the engine both say about the members of a group."""

from libdnsapi.api._waits import WAITS, WaitCause
from libdnsapi.api.meta import ObjectKey


def waits_for_member(member: ObjectKey) -> str:
    """Return the message for a change that would move traffic while another member cannot be written."""
    return WAITS[WaitCause.MEMBER].message.format(member)
