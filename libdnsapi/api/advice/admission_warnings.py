"""The texts by which `kubectl dns plan` recognises the webhook's admission warnings."""

NOT_ACCEPTED_NOW = "This RecordSet will not be accepted now: "
"""The reason follows this text."""

BELONGS_TO = "belongs to RecordSet "
"""In a reason, the RecordSet that has the name follows this text."""

ZONE_MISSING = "does not exist, so nothing is published until it does."
"""In a warning, this text follows the Zone that a new RecordSet refers to."""

RECORD_STAYS = "is protected: the record stays"
"""In the warning at the deletion of a RecordSet, this text follows its Zone."""


def refusal(warning: str) -> str | None:
    """Return the reason if a warning says that a RecordSet will not be accepted."""
    return warning.removeprefix(NOT_ACCEPTED_NOW) if warning.startswith(NOT_ACCEPTED_NOW) else None
