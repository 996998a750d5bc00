"""The Cloudflare controller's settings, from options or environment variables that begin with DNSAPI_CLOUDFLARE_."""

from typing import ClassVar

from pydantic import Field
from pydantic_settings import SettingsConfigDict

from libdnsapi.api.providers.cloudflare.identity import CLOUDFLARE_CONTROLLER, CLOUDFLARE_GROUP
from libdnsapi.provider import ApiUrl, ControllerName, ProviderName, RestSettings

API_URL = "https://api.cloudflare.com/client/v4"


class CloudflareSettings(RestSettings):
    """Run the Cloudflare controller. Write durations as 90s or 1h30m, and lists with commas."""

    model_config = SettingsConfigDict(env_prefix="DNSAPI_CLOUDFLARE_", cli_prog_name="python -m cloudflare_controller")
    title: ClassVar[str] = "Cloudflare"

    controller_name: ControllerName = CLOUDFLARE_CONTROLLER
    provider_name: ProviderName = CLOUDFLARE_GROUP
    requests_per_second: float = Field(3.0, gt=0, le=100)
    """Requests per second for each API token. Cloudflare allows each user four, including the dashboard's."""
    api_url: ApiUrl = API_URL
