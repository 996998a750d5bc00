"""The options of the Azure controller. They can also be environment variables that begin with DNSAPI_AZURE_."""

from dataclasses import dataclass, replace
from typing import ClassVar

from pydantic import Field
from pydantic_settings import SettingsConfigDict

from azure_controller.budgets import Rates
from libdnsapi.api.providers.azure.identity import CloudName
from libdnsapi.api.providers.azure.resources import AZURE_GROUP
from libdnsapi.provider import ApiUrl, CloudSettings, ControllerName, ProviderName, RateLimit, ZoneUnitSettings


@dataclass(frozen=True, slots=True)
class Cloud:
    """The addresses of one cloud, as Azure's SDK has them. A token is valid for `audience`."""

    login: str
    api: str
    audience: str


CLOUDS: dict[CloudName, Cloud] = {
    "Public": Cloud(
        "https://login.microsoftonline.com", "https://management.azure.com", "https://management.azure.com"
    ),
    "USGovernment": Cloud(
        "https://login.microsoftonline.us",
        "https://management.usgovcloudapi.net",
        "https://management.core.usgovcloudapi.net",
    ),
    "China": Cloud(
        "https://login.chinacloudapi.cn", "https://management.chinacloudapi.cn", "https://management.chinacloudapi.cn"
    ),
}


class AzureSettings(CloudSettings):
    """Run the Azure controller. Write durations as 90s or 1h30m, and lists with commas."""

    model_config = SettingsConfigDict(env_prefix="DNSAPI_AZURE_", cli_prog_name="python -m azure_controller")
    title: ClassVar[str] = "Azure"

    controller_name: ControllerName = f"{AZURE_GROUP}/controller"
    provider_name: ProviderName = AZURE_GROUP
    requests_per_second: float = Field(8.0, gt=0, le=100)
    """Azure requests a second for each subscription and client id."""
    request_burst: int = Field(160, ge=2, le=1000)
    """Azure requests at once for each subscription and client id."""
    zone_limit_percent: int = Field(80, ge=10, le=80)
    """Percentage of Azure's request limits for one zone that is used. Lower it if other tools work there too."""
    api_url: ApiUrl = Field(CLOUDS["Public"].api, description="The API of the cloud Public. Change it only for tests.")
    login_url: ApiUrl = Field(
        CLOUDS["Public"].login, description="Microsoft Entra ID of the cloud Public. Change it only for tests."
    )

    @property
    def rates(self) -> Rates:
        """The rates of the budgets."""
        return Rates(RateLimit(self.requests_per_second, self.request_burst), self.zone_limit_percent / 100)

    @property
    def zone_units(self) -> ZoneUnitSettings:
        """The settings of the zone controller.

        A retry can be sent long after its batch was recorded, so the wait for an unanswered call begins anew.
        """
        settings = super().zone_units
        return replace(settings, longest_call=settings.unconfirmed_wait)

    def cloud(self, name: CloudName) -> Cloud:
        """Return the addresses of a cloud."""
        return replace(CLOUDS[name], login=self.login_url, api=self.api_url) if name == "Public" else CLOUDS[name]
