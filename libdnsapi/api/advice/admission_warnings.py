"""The texts by which `kubectl dns plan` recognises the webhook's admission warnings."""

import re
from typing import NamedTuple

NOT_ACCEPTED_NOW = "This RecordSet will not be accepted now: "
"""A reason, a key and a message follow this text, as in `RecordSetConflict (team-a/www): A www in Zone ...`."""
_REFUSAL = re.compile(rf"{NOT_ACCEPTED_NOW}(?:(?P<reason>\w+) \((?P<key>\S+)\): )?(?P<message>.*)", re.DOTALL)

BELONGS_TO = "belongs to RecordSet "
"""In the message of a conflict, the RecordSet that has the name follows this text."""

ZONE_MISSING = "does not exist, so nothing is published until it does."
"""In a warning, this text follows the Zone that a new RecordSet refers to."""

RECORD_STAYS = "is protected: the record stays"
"""In the warning at the deletion of a RecordSet, this text follows its Zone."""


class PredictedRefusal(NamedTuple):
    """Why core would not accept a RecordSet. Programs read the reason and the key, and people the message."""

    reason: str
    """The reason that the condition `Accepted` would get."""
    key: str
    """`namespace/name` of the RecordSet that has the name in a conflict, and otherwise of the Zone."""
    message: str

    def to_warning(self) -> str:
        """Return the text that `read_refusal` reads."""
        return f"{NOT_ACCEPTED_NOW}{self.reason} ({self.key}): {self.message}"


def read_refusal(warning: str) -> PredictedRefusal | None:
    """Return the parts of a warning that says that a RecordSet will not be accepted. A missing part is ""."""
    found = _REFUSAL.fullmatch(warning)
    return PredictedRefusal(**found.groupdict("")) if found else None


def refusal(warning: str) -> str | None:
    """Return only the message of `read_refusal`."""
    found = read_refusal(warning)
    return found.message if found else None
