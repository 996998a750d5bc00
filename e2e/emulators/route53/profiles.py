"""How the emulator behaves as a whole: `quick` for tests, `aws` as a real account does.

The limits of `aws` are those of the developer guide, "Throttling for Amazon Route 53 API requests". An action without
a limit of its own has the account's.
"""

from collections.abc import Mapping
from types import MappingProxyType
from typing import Final

from pydantic import JsonValue

from e2e.emulators.route53.settings import RateLimit, Settings

QUICK: Final = "quick"
AWS: Final = "aws"

ACTION_LIMITS: Final[Mapping[str, RateLimit]] = MappingProxyType(
    {
        "AssociateVPCWithHostedZone": RateLimit(per_second=5, burst=20),
        "CreateHealthCheck": RateLimit(per_second=0.5, burst=50),
        "CreateHostedZone": RateLimit(per_second=2, burst=40),
        "DeleteHealthCheck": RateLimit(per_second=3, burst=15),
        "DeleteHostedZone": RateLimit(per_second=5, burst=40),
        "DisassociateVPCFromHostedZone": RateLimit(per_second=5, burst=10),
        "GetHealthCheckStatus": RateLimit(per_second=1, burst=4),
    }
)

PROFILES: Final[Mapping[str, Settings]] = MappingProxyType(
    {
        QUICK: Settings(),
        AWS: Settings(
            insync_delay_seconds=45,
            latency_seconds=0.06,
            rate_limit=RateLimit(per_second=10, burst=50),
            action_limits=dict(ACTION_LIMITS),
            change_limit=RateLimit(per_second=100, burst=1500),
            prior_request_not_complete=True,
            batch_seconds=0,
        ),
    }
)


def settings_of(profile: str) -> dict[str, JsonValue]:
    """Return what a profile sets, for the control API of an emulator that runs."""
    found: dict[str, JsonValue] = PROFILES[profile].model_dump(mode="json", by_alias=True, exclude_defaults=True)
    return found
