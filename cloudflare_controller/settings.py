"""What the Cloudflare controller wants to know: options, or environment variables with DNSAPI_CLOUDFLARE_."""

from datetime import timedelta
from typing import Annotated, ClassVar
from urllib.parse import urlsplit

from pydantic import AfterValidator, Field
from pydantic_settings import SettingsConfigDict

from libdnsapi.api.names import CLOUDFLARE_CONTROLLER, CLOUDFLARE_PROVIDER
from libdnsapi.engine.budget.bucket import Limits
from libdnsapi.engine.settings import ControllerName, EngineSettings, ProviderName
from libdnsapi.runtime.settings import Duration

API_URL = "https://api.cloudflare.com/client/v4"
_LOOPBACK = frozenset({"127.0.0.1", "::1", "localhost"})


def _safe(url: str) -> str:
    """Refuse to send tokens in the clear, but for a server on the same machine."""
    parts = urlsplit(url)
    if parts.hostname and (parts.scheme == "https" or (parts.scheme == "http" and parts.hostname in _LOOPBACK)):
        return url.rstrip("/")
    raise ValueError("must begin with https://")


class CloudflareSettings(EngineSettings):
    """Run the Cloudflare controller. Write durations as 90s or 1h30m, and lists with commas."""

    model_config = SettingsConfigDict(env_prefix="DNSAPI_CLOUDFLARE_", cli_prog_name="python -m cloudflare_controller")
    title: ClassVar[str] = "Cloudflare"

    controller_name: ControllerName = CLOUDFLARE_CONTROLLER
    provider_name: ProviderName = CLOUDFLARE_PROVIDER
    requests_per_second: float = Field(3.0, gt=0, le=100)
    """Cloudflare requests a second for each API token; Cloudflare allows a user four, dashboard included."""
    request_burst: int = Field(10, ge=2, le=1000)
    """Cloudflare requests at once for each API token."""
    api_timeout: Duration = Field(timedelta(seconds=30), ge=timedelta(seconds=1))
    """Longest wait for an answer of Cloudflare."""
    api_url: Annotated[str, AfterValidator(_safe)] = API_URL
    """Where Cloudflare's API is; another address is for tests."""

    @property
    def pace(self) -> Limits:
        """The budget of one token."""
        return Limits(self.requests_per_second, self.request_burst)
