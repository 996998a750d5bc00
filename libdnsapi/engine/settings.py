"""The settings that the controllers of all providers share."""

from datetime import timedelta
from typing import Annotated, ClassVar

from pydantic import AfterValidator, Field

from libdnsapi.api.names import VERSION
from libdnsapi.api.status.active_passive import CLUSTER_NAME
from libdnsapi.engine.identity.snapshot import CheckIntervals
from libdnsapi.engine.zone.history.limits import MAX_AGE, MAX_BYTES, HistorySettings
from libdnsapi.engine.zone.settings import ZoneUnitSettings
from libdnsapi.runtime.settings import Duration, RuntimeSettings


def _without_blanks(values: tuple[str, ...]) -> tuple[str, ...]:
    return tuple(value.strip() for value in values if value.strip())


NameList = Annotated[tuple[str, ...], AfterValidator(_without_blanks)]
"""Names, comma-separated on the command line."""
ControllerName = Annotated[
    str,
    Field(
        min_length=3,
        max_length=253,
        description="Serve the ZoneClasses with this controllerName. Two controllers need different names.",
    ),
]
ProviderName = Annotated[
    str, Field(min_length=1, max_length=253, description="The Provider object that this controller implements.")
]


class EngineSettings(RuntimeSettings):
    """Run the controller of a provider.

    A provider inherits from it, sets `title`, the prefix of environment variables, and the defaults of
    `controller_name` and `provider_name`, and adds what only it needs.
    """

    title: ClassVar[str] = "the provider"
    """The provider's name, which replaces `the provider` in the help."""

    controller_name: ControllerName
    provider_name: ProviderName
    provider_version: str = Field(VERSION, min_length=1, max_length=63)
    """The Provider's storage version that this controller reads."""
    workers: int = Field(32, ge=1, le=64)
    """Number of zones that are reconciled at the same time."""

    drift_interval: Duration = Field(timedelta(minutes=10), ge=timedelta(seconds=1))
    """Minimum time between two comparisons of an unchanged zone with the provider."""
    retry_initial: Duration = Field(timedelta(seconds=2), ge=timedelta(milliseconds=100))
    """First retry delay after a temporary failure of the provider."""
    retry_max: Duration = Field(timedelta(minutes=1), ge=timedelta(seconds=1))
    """Maximum retry delay after temporary failures."""
    max_delete_count: int = Field(100, ge=0)
    """Hold a zone's deletions above this number in ten minutes; 0 turns the guard off."""
    max_delete_percent: int = Field(50, ge=0, le=100)
    """Hold deletions only if they also exceed this percentage of a zone's record sets; 0 turns the guard off."""

    history_max_age: Duration = Field(MAX_AGE, ge=timedelta(seconds=1))
    """How long a zone's history keeps a write."""
    history_max_bytes: int = Field(MAX_BYTES, ge=64 << 10)
    """Size of each zone's history in bytes, above which the oldest writes are deleted. One takes about 300."""
    log_record_values: bool = False
    """Log the old and new values of each record that is written. Readers of the log then see the zones' contents."""

    cluster_name: str = Field("", pattern=f"^{CLUSTER_NAME}$")
    """This cluster's name in Zones with spec.activePassive. It is public. A rebuilt cluster needs the same name."""
    secret_namespaces: NameList = ()
    """Namespaces from which Secrets with credentials are read. The controller needs the right to read them."""
    credential_check_interval: Duration = Field(timedelta(minutes=10), ge=timedelta(seconds=10))
    """How often working credentials are checked again."""
    credential_retry_interval: Duration = Field(timedelta(minutes=1), ge=timedelta(seconds=1))
    """How soon credentials that failed are checked again."""

    conversion_addresses: dict[str, str] = Field(default_factory=dict)
    """Addresses of conversion Services (namespace/name: host:port), for use without cluster DNS."""

    @classmethod
    def __pydantic_init_subclass__(cls, **_: object) -> None:
        """Replace `the provider` with the provider's name in the help."""
        for field in cls.model_fields.values():
            if field.description:
                field.description = field.description.replace(EngineSettings.title, cls.title)

    @property
    def check_intervals(self) -> CheckIntervals:
        """The intervals of credentials tests."""
        return CheckIntervals(self.credential_check_interval, self.credential_retry_interval)

    @property
    def history(self) -> HistorySettings:
        """What is recorded of each zone."""
        return HistorySettings(
            self.controller_name, self.history_max_age, self.history_max_bytes, self.log_record_values
        )

    @property
    def zone_units(self) -> ZoneUnitSettings:
        """The settings of the zone controller."""
        return ZoneUnitSettings(
            controller_name=self.controller_name,
            provider_name=self.provider_name,
            drift_interval=self.drift_interval,
            retry_first=self.retry_initial,
            retry_limit=self.retry_max,
            max_delete_count=self.max_delete_count,
            max_delete_percent=self.max_delete_percent,
            cluster_name=self.cluster_name,
        )
