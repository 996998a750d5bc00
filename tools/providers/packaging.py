"""`packaging.yaml` in a provider's folder: what its row and its code do not say. All of it is optional."""

from pathlib import Path
from typing import Annotated, Literal

import yaml
from pydantic import BaseModel, ConfigDict, Field, IPvAnyNetwork, ValidationError, field_validator
from pydantic.alias_generators import to_camel
from pydantic_core import ErrorDetails

from libdnsapi.api.provider_table import Right

VERBS = ("get", "list", "watch", "create", "update", "patch", "delete", "deletecollection")
SPECIAL_VERBS = ("*", "approve", "attest", "bind", "escalate", "impersonate", "sign", "use")
JsonPath = Annotated[str, Field(pattern=r"^\.")]
Ports = Annotated[tuple[Annotated[int, Field(ge=1, le=65535)], ...], Field(min_length=1)]
"""Never empty: a NetworkPolicy would then admit every port."""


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
    short_name: str = Field("", pattern=r"^([a-z]([-a-z0-9]*[a-z0-9])?)?$")
    """The short name of its identities for kubectl. Default: `<name>id`."""
    columns: dict[str, JsonPath] = {}
    """The first columns of `kubectl get`, each with its JSON path."""
    wide_columns: dict[str, JsonPath | None] = {}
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
    metadata_servers: dict[IPvAnyNetwork, Ports] = {}
    """Where the controller gets its own credentials: TCP ports by address. Its egress policy admits them if
    `settings.runtimeIdentityNamespaces` is set."""
    values: dict[str, ValueGroup] = {}
    alerts: dict[str, Alert | None] = {}
    """Alerts by the end of their name, or by a whole name that begins with Dnsapi. null removes a common one."""

    @field_validator("rights")
    @classmethod
    def _has_known_verbs(cls, rights: tuple[Right, ...]) -> tuple[Right, ...]:
        """Kubernetes accepts any verb in a role, so a typo would show only as a refused request."""
        if unknown := {verb for right in rights for verb in right.verbs}.difference(VERBS, SPECIAL_VERBS):
            raise ValueError(f"{min(unknown)} is not a verb (known: {', '.join(VERBS)})")
        return rights


def read_packaging(file: Path) -> Packaging:
    """Return the content of the file, or the defaults if it does not exist. Raises ValueError."""
    if not file.is_file():
        return Packaging()
    try:
        with file.open() as stream:  # errors then name the file
            return Packaging.model_validate(yaml.safe_load(stream) or {})
    except ValidationError as error:
        raise ValueError(f"{file}: {'; '.join(map(_problem, error.errors()))}") from None


def _problem(error: ErrorDetails) -> str:
    path = ".".join(map(str, error["loc"])) or "the file"
    if error["type"] == "extra_forbidden" and len(error["loc"]) == 1:
        return f"{path}: is not a known field (known: {', '.join(map(to_camel, Packaging.model_fields))})"
    return f"{path}: {error['msg']}"
