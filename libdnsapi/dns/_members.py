"""What core and the engine both say about the members of a group."""

from libdnsapi.api.meta import ObjectKey


def waits_for_member(member: ObjectKey) -> str:
    """Return the message for a change that would move traffic while another member cannot be written."""
    return (
        f"This change moves traffic in its group, so it waits until RecordSet {member} can be published too. Correct "
        "or delete that RecordSet; see its status."
    )
