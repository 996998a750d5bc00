"""What the report says about one flag, variable or value."""

from dataclasses import dataclass
from enum import Enum


class SettingOutcome(Enum):
    """The outcome for a setting. The values are the report's headings, in order."""

    REFUSED = "CANNOT BE TRANSLATED"
    WIDER = "WARNING: DNSAPI COULD PUBLISH MORE THAN EXTERNALDNS"
    NARROWER = "WARNING: DNSAPI COULD PUBLISH LESS THAN EXTERNALDNS"
    UNSUPPORTED = "Not supported"
    REMARK = "Good to know"
    TRANSLATED = "Translated"
    NOT_NEEDED = "Not needed"


@dataclass(frozen=True, slots=True)
class Option:
    """An option that the next call needs. The user fills in each `<BLANK>` of its value."""

    name: str
    value: str
    is_shared: bool = False
    """True if the option applies to all installations that the command translates."""


def setting(flag: str, value: str = "") -> Option:
    """Return the option that sets a flag of ExternalDNS, by default to a blank."""
    return Option("--set", f"{flag}={value or blank(flag)}")


def variable(name: str, *, is_shared: bool = False) -> Option:
    """Return the option `--var NAME=<NAME>`, in which the user fills in a variable's value."""
    return Option("--var", f"{name}={blank(name)}", is_shared)


def blank(name: str) -> str:
    """Return a placeholder such as `<NAME>` for a value that the user must fill in."""
    return f"<{name.upper().replace('-', '_')}>"


@dataclass(frozen=True, slots=True)
class Note:
    """One line of the report. It never has the value of a setting that could be a secret."""

    outcome: SettingOutcome
    subject: str
    text: str
    options: tuple[Option, ...] = ()
    """The command-line options that resolve a refusal. Empty if the user must decide or repair something."""
