"""The Route 53 controller's settings, from options or environment variables that begin with DNSAPI_ROUTE53_."""

from dataclasses import replace
from datetime import timedelta
from typing import Annotated

from pydantic import AfterValidator, Field
from pydantic_settings import SettingsConfigDict

from libdnsapi.api.providers.route53.identity import ROUTE53_CONTROLLER, ROUTE53_GROUP
from libdnsapi.provider import (
    AccountLimits,
    ControllerName,
    Duration,
    EngineSettings,
    NameList,
    ProviderName,
    RateLimit,
    ZoneUnitSettings,
)
from route53_controller.aws.session import Timeouts
from route53_controller.identity.acceptance import IdentityPolicy

_RATE = 5.0
_SPARE = 30
"""With the default burst, four fifths of the 50 requests in "Throttling for Amazon Route 53 API requests"."""


def _all_if_empty(values: tuple[str, ...]) -> tuple[str, ...]:
    """Treat an empty list as `*`, which allows everything."""
    return values or ("*",)


Patterns = Annotated[NameList, AfterValidator(_all_if_empty)]
"""Shell-style patterns, comma-separated on the command line; none means all."""


class Route53Settings(EngineSettings):
    """Run the Route 53 controller. Write durations as 90s or 1h30m, and lists with commas."""

    model_config = SettingsConfigDict(env_prefix="DNSAPI_ROUTE53_", cli_prog_name="python -m route53_controller")
    title = "Route 53"

    controller_name: ControllerName = ROUTE53_CONTROLLER
    provider_name: ProviderName = ROUTE53_GROUP

    change_poll_initial: Duration = Field(timedelta(seconds=2), ge=timedelta(milliseconds=100))
    """Delay before the first poll of a submitted change."""
    change_poll_max: Duration = Field(timedelta(seconds=15), ge=timedelta(milliseconds=100))
    """Maximum delay between two polls of a submitted change."""

    requests_per_second: float = Field(_RATE, gt=0, le=1000)
    """Route 53 requests per second for each AWS account. Lower it if several tools share the account."""
    request_burst: int = Field(10, ge=1, le=1000)
    """Burst of Route 53 requests for each AWS account. Changes may use 40, unless you set this or lower the rate."""
    changes_per_second: float = Field(90.0, gt=0, le=10000)
    """Record set changes per second for each AWS account. An edited record set counts twice."""
    change_burst: int = Field(1350, ge=100, le=100000)
    """Burst of record set changes for each AWS account."""
    aws_connect_timeout: Duration = Field(timedelta(seconds=3), gt=timedelta())
    """Timeout for connecting to AWS."""
    aws_read_timeout: Duration = Field(timedelta(seconds=15), gt=timedelta())
    """Timeout for each read of a response from AWS."""

    runtime_identity_namespaces: NameList = ("*",)
    """Namespaces whose identities may use the controller's own credentials (credentials.runtime)."""
    allowed_role_arns: Patterns = ("*",)
    """Role ARNs that identities may assume."""
    secret_namespaces: NameList = ()
    """Namespaces from which Secrets with access keys are read. The controller needs the right to read them."""

    @property
    def account_limits(self) -> AccountLimits:
        """The budgets of one account."""
        is_limited = "request_burst" in self.model_fields_set or self.requests_per_second < _RATE
        requests = RateLimit(self.requests_per_second, self.request_burst, spare=0 if is_limited else _SPARE)
        return AccountLimits(requests, RateLimit(self.changes_per_second, self.change_burst))

    @property
    def timeouts(self) -> Timeouts:
        """The timeouts of one call to AWS. The total is twice the read timeout."""
        return Timeouts(self.aws_connect_timeout, self.aws_read_timeout, 2 * self.aws_read_timeout)

    @property
    def identity_policy(self) -> IdentityPolicy:
        """Which identities the platform allows."""
        return IdentityPolicy(self.runtime_identity_namespaces, self.allowed_role_arns)

    @property
    def zone_units(self) -> ZoneUnitSettings:
        """The settings of the zone controller."""
        first, limit = self.change_poll_initial, self.change_poll_max
        return replace(super().zone_units, change_poll_first=first, change_poll_limit=limit)
