"""The form of a row of the table."""

from dataclasses import dataclass
from enum import Enum, auto

from kubectl_dns.commands.migrate.external_dns.notes import SettingOutcome


class Takes(Enum):
    """The kind of value that a flag takes."""

    NOTHING = auto()
    ONE = auto()
    MANY = auto()


@dataclass(frozen=True, slots=True)
class Row:
    """Flags or variables with the same outcome."""

    names: str
    """Their names, separated by spaces and without leading dashes."""
    outcome: SettingOutcome
    text: str
    """For a translated flag: the field of the pipeline (`spec.`) or the chart value. Otherwise: what it means."""
    takes: Takes = Takes.ONE
    only: str = ""
    """If set, the flag has an effect only with this provider, or with a source whose name has this prefix."""
    idle: tuple[str, ...] = ()
    """Values without effect. An empty value never has one. A switch that is off has none, unless this lists "true"."""
    remark: str = ""
    is_copied: bool = False
    """True if the value goes to the field as it is. Code translates the others."""
    is_secret: bool = False
    instead: str = ""
    """For a refused flag: a value with which dnsapi publishes no more, and no less securely."""

    @property
    def words(self) -> str:
        """The row's `text`, followed by its `remark` if it has one."""
        return f"{self.text}; {self.remark}" if self.remark else self.text


def copied(name: str, field: str, takes: Takes = Takes.ONE, only: str = "", remark: str = "") -> Row:
    """Return the row of a flag whose value goes to a field as it is."""
    return Row(name, SettingOutcome.TRANSLATED, field, takes, only, remark=remark, is_copied=True)


def coded(name: str, field: str, takes: Takes = Takes.ONE, only: str = "", remark: str = "") -> Row:
    """Return the table row for an ExternalDNS flag whose value is translated by code, and not just copied."""
    return Row(name, SettingOutcome.TRANSLATED, field, takes, only, remark=remark)
