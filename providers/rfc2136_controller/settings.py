"""The settings of the controller for DNS servers, from options or environment variables (DNSAPI_RFC2136_...)."""

from dataclasses import replace
from datetime import timedelta
from typing import ClassVar

from pydantic import Field, field_validator
from pydantic_settings import SettingsConfigDict

from libdnsapi.api.providers.rfc2136.identity import RFC2136_CONTROLLER, RFC2136_GROUP
from libdnsapi.provider import ControllerName, Duration, EngineSettings, NameList, ProviderName, ZoneUnitSettings
from rfc2136_controller.allowed import AllowedServers
from rfc2136_controller.transfers import TransferLimits

_LIMITS = TransferLimits()


class Rfc2136Settings(EngineSettings):
    """Run the controller of DNS servers (RFC 2136). Write durations as 90s or 1h30m, and lists with commas."""

    model_config = SettingsConfigDict(env_prefix="DNSAPI_RFC2136_", cli_prog_name="python -m rfc2136_controller")
    title: ClassVar[str] = "the DNS server"

    controller_name: ControllerName = RFC2136_CONTROLLER
    provider_name: ProviderName = RFC2136_GROUP
    serial_interval: Duration = Field(timedelta(seconds=30), ge=timedelta(seconds=1))
    """How often to query a zone's serial to notice edits by others.

    Not used for ZoneClasses with sharedWith: Nobody.
    """
    allowed_servers: NameList = ()
    """Servers that identities may name, such as ns1.example.net, *.example.net or 10.0.0.0/8:5353. Default: all."""
    transfer_timeout: Duration = Field(_LIMITS.time, ge=timedelta(seconds=1))
    """Timeout for one zone transfer."""
    max_transfer_records: int = Field(_LIMITS.records, ge=1)
    """Maximum number of records in one zone transfer."""
    max_transfer_bytes: int = Field(_LIMITS.octets, ge=1)
    """Maximum size of one zone transfer."""

    @field_validator("allowed_servers")
    @classmethod
    def _are_servers(cls, entries: tuple[str, ...]) -> tuple[str, ...]:
        AllowedServers.parse(entries)
        return entries

    @property
    def transfer_limits(self) -> TransferLimits:
        """The limits of one zone transfer."""
        return TransferLimits(self.transfer_timeout, self.max_transfer_records, self.max_transfer_bytes)

    @property
    def zone_units(self) -> ZoneUnitSettings:
        """The settings of the zone controller."""
        return replace(super().zone_units, version_interval=self.serial_interval)
