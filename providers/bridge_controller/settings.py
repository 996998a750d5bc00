"""The settings of one instance of the bridge: options, or environment variables with DNSAPI_BRIDGE_."""

from dataclasses import replace
from datetime import timedelta
from ipaddress import ip_address
from typing import ClassVar, Self
from urllib.parse import urlsplit

from pydantic import Field, field_validator, model_validator
from pydantic_settings import SettingsConfigDict

from libdnsapi.api.providers.bridge import names
from libdnsapi.provider import ControllerName, Duration, EngineSettings, NameList, ProviderName, ZoneUnitSettings

_UNNAMED = "controller"


def loopback_url(url: str) -> str:
    """Return the URL of a server on this machine. Raises ValueError for any other: the protocol has no credentials."""
    try:
        parts = urlsplit(url)
        address = ip_address("127.0.0.1" if parts.hostname == "localhost" else parts.hostname or "")
        host = f"[{address}]" if ":" in str(address) else str(address)
        if parts.scheme == "http" and address.is_loopback and not (parts.username or parts.query or parts.fragment):
            return f"http://{host}:{80 if parts.port is None else parts.port}{parts.path.rstrip('/')}"
    except ValueError:
        pass
    raise ValueError("must be a loopback address such as http://127.0.0.1:8888, because the protocol has no login")


class BridgeSettings(EngineSettings):
    """Run the bridge to one webhook provider. Write durations as 90s or 1h30m, and lists with commas."""

    model_config = SettingsConfigDict(env_prefix="DNSAPI_BRIDGE_", cli_prog_name="python -m bridge_controller")
    title: ClassVar[str] = "the webhook provider"

    controller_name: ControllerName = names.controller_name(_UNNAMED)
    provider_name: ProviderName = names.BRIDGE_GROUP
    instance: str
    """Serve the identities with this spec.instance. The defaults of the controller name and the lease end with it."""
    webhook_url: str = "http://127.0.0.1:8888"
    """Where the provider's container listens. It must be a loopback address."""
    identity_namespaces: NameList = ()
    """Namespaces whose identities may use this instance, and so the provider's credentials. Empty: none."""
    api_timeout: Duration = Field(timedelta(minutes=1), ge=timedelta(seconds=1))
    """Timeout for a request to the provider."""
    max_answer_bytes: int = Field(32 << 20, ge=1 << 10)
    """Maximum size of the provider's list of records, in bytes. A record set takes about 100."""
    credential_retry_interval: Duration = Field(timedelta(seconds=15), ge=timedelta(seconds=1))
    """How soon an identity that failed is checked again. The provider's container often starts after ours."""

    @property
    def zone_units(self) -> ZoneUnitSettings:
        """The settings of the zone controller."""
        return replace(super().zone_units, longest_call=self.api_timeout)

    @field_validator("instance")
    @classmethod
    def _is_a_name(cls, instance: str) -> str:
        if not names.is_instance_name(instance):
            raise ValueError(names.INSTANCE_WORDS)
        return instance

    @field_validator("webhook_url")
    @classmethod
    def _is_loopback(cls, url: str) -> str:
        return loopback_url(url)

    @model_validator(mode="after")
    def _named_after_the_instance(self) -> Self:
        derived = {
            "controller_name": names.controller_name(self.instance),
            "lease_name": names.lease_name(self.instance),
        }
        vars(self).update({field: name for field, name in derived.items() if field not in self.model_fields_set})
        return self
