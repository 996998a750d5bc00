"""The settings that every process has: API server, health, logs and leader election.

A service inherits from `RuntimeSettings`, adds its own fields and sets the prefix of its environment variables. Each
field is also a command-line option: `health_port` is `--health-port`. Durations are written `90s`, `1h30m`, `0.5`
(seconds) or in ISO 8601.
"""

from datetime import timedelta
from pathlib import Path
from typing import Annotated, Self, get_origin

from pydantic import BeforeValidator, Field, TypeAdapter, ValidationError, model_validator
from pydantic.fields import FieldInfo
from pydantic_settings import BaseSettings, EnvSettingsSource, PydanticBaseSettingsSource, SettingsConfigDict

from libdnsapi.api.durations import read_option_seconds
from libdnsapi.api.meta import ObjectKey
from libdnsapi.runtime.leader import LeaseTimes
from libdnsapi.runtime.logging import Format, Level

NAMESPACE_FILE = Path("/var/run/secrets/kubernetes.io/serviceaccount/namespace")

_ISO_DURATION = TypeAdapter(timedelta)


LONGEST_DURATION = timedelta(days=366)
"""The maximum duration. A longer one is a typo, and could exceed the range of dates and of a Lease."""


def read_duration(value: object) -> object:
    """Return the timedelta for `1h30m`, `500ms`, ISO 8601 or a number of seconds. Raises ValueError for other texts."""
    if not isinstance(value, str):
        return value
    try:
        duration = _read_text(value)
    except OverflowError:
        duration = timedelta.max
    if duration > LONGEST_DURATION:
        raise ValueError("must be a duration of at most 8784h, which is a year")
    return duration


def _read_text(value: str) -> timedelta:
    seconds = read_option_seconds(value)
    if seconds is not None and seconds >= 0:
        return timedelta(seconds=seconds)
    # Released charts also accept pydantic's forms, such as PT5M and 00:05:00, so a cluster may run with them.
    try:
        return _ISO_DURATION.validate_python(value)
    except ValidationError:
        raise ValueError("must be a duration, such as 90s, 1h30m, 500ms or 0.5 (seconds)") from None


Duration = Annotated[timedelta, BeforeValidator(read_duration)]
"""A timedelta that can be written in Go's form."""


class Environment(EnvSettingsSource):
    """Environment variables. Lists are written with commas, as on the command line, or as JSON."""

    def decode_complex_value(self, field_name: str, field: FieldInfo, value: object) -> object:
        """Return the items of a list. Raises ValueError if it has neither form."""
        if get_origin(field.annotation) is tuple and isinstance(value, str) and not value.startswith("["):
            return value.split(",") if value else []
        decoded: object = super().decode_complex_value(field_name, field, value)
        return decoded


class RuntimeSettings(BaseSettings):
    """The settings of every process. Options override environment variables, which override the defaults."""

    model_config = SettingsConfigDict(
        cli_kebab_case=True,
        cli_implicit_flags=True,
        cli_avoid_json=True,
        use_attribute_docstrings=True,
        validate_by_name=True,
        frozen=True,
        defer_build=True,  # a process imports several classes of settings, and reads only one
    )

    kubeconfig: str = Field("", validation_alias="kubeconfig")
    """Path of a kubeconfig file. Default: the files in KUBECONFIG, or else the pod's service account."""
    kube_context: str = ""
    """The kubeconfig context to use. Default: the current context."""
    kube_request_timeout: Duration = Field(timedelta(seconds=30), gt=timedelta())
    """Timeout for API requests, except lists and watches."""

    health_host: str = "::"
    """Address on which health and metrics are served. The default is every address, of IPv4 and IPv6."""
    health_port: int = Field(8081, ge=0, le=65535)
    """Port on which health and metrics are served; 0 chooses a free one."""
    ports_file: Path | None = None
    """Write the ports in use to this file, as JSON."""

    log_level: Level = "info"
    """The minimum log level."""
    log_format: Format = "json"
    """The log format: one JSON object for each line, or plain text."""

    debug_page: bool = False
    """Serve `/debug` on the health port, to local callers only. It shows queues, caches, lease, tasks and errors."""

    leader_elect: bool = True
    """Use leader election. Without it, only one process may run."""
    lease_name: str = ""
    """Name of the lease. Default: the service's name. Two deployments in one namespace need different names."""
    lease_namespace: str = ""
    """Namespace of the lease. Default: the pod's namespace, or else `default`."""
    lease_duration: Duration = timedelta(seconds=15)
    """How long others wait before they take over an unrenewed lease."""
    lease_renew_deadline: Duration = timedelta(seconds=10)
    """How long the leader may fail to renew before it stops."""
    lease_retry_period: Duration = Field(timedelta(seconds=2), gt=timedelta())
    """Time between two attempts to acquire or renew the lease. A standby reads a held lease four times as often."""

    shutdown_grace: Duration = Field(timedelta(seconds=20), ge=timedelta())
    """How long running reconciles may take to finish at shutdown."""

    @classmethod
    def settings_customise_sources(
        cls,
        settings_cls: type[BaseSettings],
        init_settings: PydanticBaseSettingsSource,
        env_settings: PydanticBaseSettingsSource,
        dotenv_settings: PydanticBaseSettingsSource,
        file_secret_settings: PydanticBaseSettingsSource,
    ) -> tuple[PydanticBaseSettingsSource, ...]:
        """Read lists in environment variables in the same way as on the command line."""
        return init_settings, Environment(settings_cls), dotenv_settings, file_secret_settings

    @model_validator(mode="after")
    def _leads_alone(self) -> Self:
        """Refuse lease times with which two processes could lead at once."""
        try:
            _ = self.lease_times
        except ValueError:
            raise ValueError(
                "--lease-duration must be longer than --lease-renew-deadline, which must be more than 1.2 times "
                "--lease-retry-period"
            ) from None
        return self

    def lease_of(self, process: str) -> ObjectKey:
        """Return the lease for a process with this name."""
        return ObjectKey(self.lease_namespace or pod_namespace(), self.lease_name or process)

    @property
    def lease_times(self) -> LeaseTimes:
        """The three durations of the lease. Raises ValueError if two processes could lead at once."""
        return LeaseTimes(self.lease_duration, self.lease_renew_deadline, self.lease_retry_period)


def pod_namespace() -> str:
    """Return the namespace of the pod that this process runs in, or `default` outside of a cluster."""
    try:
        return NAMESPACE_FILE.read_text().strip() or "default"
    except OSError:
        return "default"
