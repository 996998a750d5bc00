"""The options of a controller whose provider has an API with tokens."""

from datetime import timedelta
from typing import Annotated
from urllib.parse import urlsplit

from pydantic import AfterValidator, Field

from libdnsapi.engine.settings import EngineSettings
from libdnsapi.runtime.settings import Duration

_LOOPBACK = frozenset({"127.0.0.1", "::1", "localhost"})


def _safe(url: str) -> str:
    """Require HTTPS for tokens, unless the server is on the same machine."""
    parts = urlsplit(url)
    if parts.hostname and (parts.scheme == "https" or (parts.scheme == "http" and parts.hostname in _LOOPBACK)):
        return url.rstrip("/")
    raise ValueError("must begin with https://")


ApiUrl = Annotated[
    str, AfterValidator(_safe), Field(description="Where the provider's API is; another address is for tests.")
]


class RestSettings(EngineSettings):
    """Run the controller of a provider. It sets the default of `api_url`, and of the rates if its limits differ."""

    requests_per_second: float = Field(3.0, gt=0, le=100)
    """Requests a second to the provider for each API token."""
    request_burst: int = Field(10, ge=2, le=1000)
    """Requests at once to the provider for each API token."""
    api_timeout: Duration = Field(timedelta(seconds=30), ge=timedelta(seconds=1))
    """Timeout for a request to the provider."""
    api_url: ApiUrl
