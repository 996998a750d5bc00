"""What the sources and `kubectl dns` say while a kind of source cannot be listed. Pure."""

from collections.abc import Sequence

REPAIR = "The cluster's administrator finds the error in the sources' log"


def describe_wait(kinds: Sequence[str]) -> str:
    """Return the clause that says what `status.unlistedKinds` means."""
    return f"deletions wait because the sources cannot list {', '.join(kinds)}"
