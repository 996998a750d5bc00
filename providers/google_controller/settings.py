"""The settings of the controller for Google Cloud DNS: options, or environment variables with DNSAPI_GOOGLE_."""

from typing import ClassVar

from pydantic import Field
from pydantic_settings import SettingsConfigDict

from libdnsapi.api.providers.google.identity import GOOGLE_GROUP
from libdnsapi.provider import ApiUrl, CloudSettings, ControllerName, ProviderName


class GoogleSettings(CloudSettings):
    """Run the controller for Google Cloud DNS. Write durations as 90s or 1h30m, and lists with commas."""

    model_config = SettingsConfigDict(env_prefix="DNSAPI_GOOGLE_", cli_prog_name="python -m google_controller")
    title: ClassVar[str] = "Cloud DNS"

    controller_name: ControllerName = f"{GOOGLE_GROUP}/controller"
    provider_name: ProviderName = GOOGLE_GROUP
    requests_per_second: float = Field(5.0, gt=0, le=100)
    """Requests a second to Cloud DNS for each project."""
    request_burst: int = Field(10, ge=2, le=1000)
    """Requests at once to Cloud DNS for each project."""
    federation_file: str = ""
    """The credential configuration file for Workload Identity Federation, outside GKE. Empty: GKE's metadata server."""
    api_url: ApiUrl = "https://dns.googleapis.com/dns/v1"
    token_url: ApiUrl = Field(
        "https://oauth2.googleapis.com/token",
        description="Where a service account's key is exchanged for a token; another address is for tests.",
    )
    impersonation_url: ApiUrl = Field(
        "https://iamcredentials.googleapis.com/v1",
        description="Where the IAM Service Account Credentials API is; another address is for tests.",
    )
