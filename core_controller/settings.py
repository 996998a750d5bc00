"""The core controller's settings, from command-line options or environment variables that begin with DNSAPI_CORE_."""

from pydantic import Field, field_validator
from pydantic_settings import SettingsConfigDict

from libdnsapi.runtime.settings import RuntimeSettings
from sources_controller.settings import SourcesSettings

NAME = "dnsapi-core"
KNOWN_CONTROLLERS = frozenset({"zoneunit", "sources", "acme"})


class CoreSettings(RuntimeSettings, SourcesSettings):
    """Run the core controller. Write durations as 90s or 1h30m, and lists with commas.

    The command `release` removes finalizers after an uninstall; see `release --help`.
    """

    model_config = SettingsConfigDict(env_prefix="DNSAPI_CORE_", cli_prog_name="python -m core_controller")

    controllers: str = "zoneunit"
    """Which controllers run, comma-separated: zoneunit, sources, acme (for cert-manager's Challenges)."""
    workers: int = Field(16, ge=1, le=64)
    """Number of Zones that are reconciled at the same time."""
    status_workers: int = Field(5, ge=1, le=64)
    """Number of RecordSet statuses that are written at the same time. Raise it if the API server has a high latency."""
    inline_record_sets: int | None = Field(None, ge=0, le=1000)
    """Number of record sets in a ZoneUnit before slices are used. Unset: 20 for built-in providers, 100 for others."""
    record_sets_per_slice: int | None = Field(None, ge=1, le=1000)
    """Maximum number of record sets in one ZoneUnitSlice. Unset: 25 for built-in providers, 100 for others."""
    ledger_object_bytes: int = Field(256 * 1024, ge=64 * 1024, le=1024 * 1024)
    """Largest size of one ledger object, in bytes."""
    conversion_addresses: dict[str, str] = Field(default_factory=dict)
    """Addresses of conversion Services (namespace/name: host:port), for use without cluster DNS."""
    zone_grants_owner: str = ""
    """Create ZoneGrants with this ClusterRole as their owner, so that they are deleted with it. Empty: create none."""
    followers: bool = True
    """Copy records into Zones with spec.follows. This needs the right to create and delete RecordSets."""

    @property
    def enabled(self) -> frozenset[str]:
        """The controllers that run."""
        return frozenset(name.strip() for name in self.controllers.split(","))

    @field_validator("controllers")
    @classmethod
    def _are_known(cls, value: str) -> str:
        unknown = {name.strip() for name in value.split(",")} - KNOWN_CONTROLLERS
        if unknown:
            raise ValueError(f"unknown controller {sorted(unknown)}; there are {sorted(KNOWN_CONTROLLERS)}")
        return value
