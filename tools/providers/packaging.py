"""`packaging.yaml` in a provider's folder: what its row and its code do not say. All of it is optional."""

from pathlib import Path
from typing import Literal

import yaml
from pydantic import BaseModel, ConfigDict, Field
from pydantic.alias_generators import to_camel

from libdnsapi.api._providers import Right


class _Closed(BaseModel):
    model_config = ConfigDict(alias_generator=to_camel, extra="forbid", frozen=True)


class Text(_Closed):
    """A chart value that is a text, and empty by default."""

    description: str
    pattern: str


class ValueGroup(_Closed):
    """Chart values that are not options of the controller."""

    description: str
    texts: dict[str, Text]


class Alert(_Closed):
    """An alert. For one that every provider has, only the fields that differ are given."""

    expr: str = ""
    outcomes: str = ""
    """For Throttled, Denied and Unavailable: the outcomes of calls that count, separated by `|`."""
    wait: str = Field("", alias="for")
    severity: Literal["warning", "critical"] = "warning"
    summary: str = ""


class Packaging(_Closed):
    """The whole file."""

    service: str = ""
    """The name of the service in the chart's description. Default: the row's title."""
    controller: str = ""
    """The name of the controller in a sentence. Default: `<title> controller`."""
    enabled: bool = False
    """True if the chart dnsapi installs it by default."""
    metrics: str = ""
    """The class that registers its metrics of calls, as `module:Class`. With `RestSettings` none is needed."""
    short_name: str = ""
    """The short name of its identities for kubectl. Default: `<name>id`."""
    columns: dict[str, str] = {}
    """The first columns of `kubectl get`, each with its JSON path."""
    wide_columns: dict[str, str | None] = {}
    """Further columns for `-o wide`. null removes a common one."""
    next_step: str = ""
    """What the user creates after the installation."""
    warning: str = ""
    """A Helm template for a warning after the installation. Default: a warning if no Secret can be read."""
    hints: dict[str, str] = {}
    """Sentences that are added to the description of a value, by its path."""
    patterns: dict[str, str] = {}
    """The pattern that each item of a list must match, by the name of the setting."""
    rights: tuple[Right, ...] = ()
    """Further rights of a provider of another project, which has no row: each with `group`, `resources` and `verbs`."""
    values: dict[str, ValueGroup] = {}
    alerts: dict[str, Alert | None] = {}
    """Alerts by the end of their name, or by a whole name that begins with Dnsapi. null removes a common one."""


def read_packaging(file: Path) -> Packaging:
    """Return the content of the file, or the defaults if it does not exist. Raises ValueError."""
    return Packaging.model_validate(yaml.safe_load(file.read_text()) or {}) if file.is_file() else Packaging()
