"""The form of a row of the table."""

from dataclasses import dataclass
from enum import Enum, auto

from kubectl_dns.migration.notes import Fate


class Takes(Enum):
    """What follows a flag."""

    NOTHING = auto()
    ONE = auto()
    MANY = auto()


@dataclass(frozen=True, slots=True)
class Row:
    """Flags or variables that share a fate."""

    names: str
    """Separated by spaces, without dashes."""
    fate: Fate
    text: str
    """For a translated flag: the field of the pipeline (`spec.`) or the chart value. Otherwise: what it means."""
    takes: Takes = Takes.ONE
    only: str = ""
    """It has an effect only with this provider, or with a source whose name begins so."""
    idle: tuple[str, ...] = ()
    """Values that change nothing. So does an empty value, and a switch that is off unless this names "true"."""
    remark: str = ""
    is_copied: bool = False
    """True if the value goes to the field as it is. Code translates the others."""
    is_secret: bool = False

    @property
    def words(self) -> str:
        """The text with the remark."""
        return f"{self.text}; {self.remark}" if self.remark else self.text


def copied(name: str, field: str, takes: Takes = Takes.ONE, only: str = "", remark: str = "") -> Row:
    """Return the row of a flag whose value goes to a field as it is."""
    return Row(name, Fate.TRANSLATED, field, takes, only, remark=remark, is_copied=True)


def coded(name: str, field: str, takes: Takes = Takes.ONE, only: str = "", remark: str = "") -> Row:
    """Return the row of a flag that code translates."""
    return Row(name, Fate.TRANSLATED, field, takes, only, remark=remark)
