"""What the report says about one flag, variable or value."""

from dataclasses import dataclass
from enum import Enum


class Fate(Enum):
    """The outcome for a setting. The values are the report's headings, in order."""

    REFUSED = "CANNOT BE TRANSLATED"
    WIDER = "WARNING: DNSAPI COULD PUBLISH MORE THAN EXTERNALDNS"
    UNSUPPORTED = "Not supported"
    REMARK = "Good to know"
    TRANSLATED = "Translated"
    NOT_NEEDED = "Not needed"


@dataclass(frozen=True, slots=True)
class Note:
    """One line of the report. It never has the value of a setting that could be a secret."""

    fate: Fate
    subject: str
    text: str
