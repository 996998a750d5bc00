"""Whether DNS gives what an object asks for, whichever record gives it."""

from enum import Enum, auto


class Result(Enum):
    """What becomes of a request."""

    OWN_RECORD = auto()
    """It has RecordSets, and their states tell."""
    OTHER_RECORD = auto()
    """A wildcard, an unmanaged record or somebody else's RecordSet answers."""
    ON_ITS_WAY = auto()
    """The object is so new that the sources may not have seen it."""
    NOT_WANTED = auto()
    """The object has opted out, the name is in none of our Zones, or only a certificate has it."""
    UNKNOWN = auto()
    MISSING = auto()
    """The name has no answer, another one, or that of an earlier version of the object."""


HEADLINES = {
    Result.OTHER_RECORD: "answers from another record",
    Result.ON_ITS_WAY: "does not follow this object yet",
    Result.NOT_WANTED: "needs no record",
    Result.UNKNOWN: "may answer for another object",
    Result.MISSING: "answers for another object",
}
"""What `explain` says of a name if the object's own RecordSet does not decide."""
