"""What the control API can set. Every field has the value of a fast, permissive account as default."""

from typing import Literal

from pydantic import BaseModel, ConfigDict, Field, JsonValue, NonNegativeFloat, PositiveFloat, PositiveInt
from pydantic.alias_generators import to_camel


class ControlModel(BaseModel):
    """Base of control documents: frozen, camelCase, unknown fields refused."""

    model_config = ConfigDict(frozen=True, extra="forbid", alias_generator=to_camel, populate_by_name=True)


class RateLimit(ControlModel):
    """A token bucket: `per_second` tokens a second up to `burst`."""

    per_second: PositiveFloat
    burst: PositiveInt


class Role(ControlModel):
    """How AssumeRole of one role ARN ends: `external_id`, where set, must be given; `deny` refuses always."""

    external_id: str = ""
    deny: bool = False


class VpcOwner(ControlModel):
    """Where a VPC is."""

    account_id: str
    region: str


class Settings(ControlModel):
    """The emulator's behaviour. Seconds are floats."""

    insync_delay_seconds: NonNegativeFloat = 0.2
    """From a change's submission to INSYNC. Lowering it also brings pending changes forward."""
    latency_seconds: NonNegativeFloat = 0.0
    """Added to every Route 53 and STS call."""
    rate_limit: RateLimit | None = None
    """Per account, Route 53 calls only; refused calls answer Throttling (HTTP 400)."""
    action_limits: dict[str, RateLimit] = Field(default_factory=dict)
    """The same for single actions, beside the account's own limit."""
    change_limit: RateLimit | None = None
    """Changes of record sets an account: an element of a batch is one, an UPSERT and a hosted zone are two."""
    prior_request_not_complete: bool = False
    """Whether a batch refuses another one on its zone while it is being worked on."""
    batch_seconds: NonNegativeFloat = 0.05
    """How long a batch is worked on where `prior_request_not_complete` is set."""
    change_batch_error_form: Literal["error-response", "messages"] = "error-response"
    change_batch_messages: Literal["all", "first", "vague"] = "all"
    """Which findings InvalidChangeBatch names; `vague` names none."""
    respell_values: bool = False
    """Whether values of SRV, PTR, DS, HTTPS, SVCB, TLSA, SSHFP and NAPTR are stored in another spelling."""
    accounts: dict[str, str] = Field(default_factory=dict)
    """Account id by access key id."""
    strict_credentials: bool = False
    """Whether unknown access keys are refused; else they act as the default account."""
    roles: dict[str, Role] = Field(default_factory=dict)
    strict_roles: bool = False
    """Whether a role that is not in `roles` is refused."""
    session_seconds: PositiveFloat | None = None
    """Lifetime of assumed credentials in place of the one asked for."""
    vpcs: dict[str, VpcOwner] = Field(default_factory=dict)
    """Account and region by VPC id."""
    strict_vpcs: bool = False
    """Whether a VPC that is not in `vpcs` is refused; else every account may use it."""
    max_vpcs_per_zone: int = 300
    max_vpc_authorizations: int = 1000
    """Both for one hosted zone (developer guide, Quotas)."""
    apex_ttl: PositiveInt | None = None
    """Replaces the TTLs of NS, SOA and DNSKEY in new hosted zones, so that a test need not wait for two days."""
    disabled_kms_keys: tuple[str, ...] = ()
    """ARNs. They are refused, and active keys with them are ACTION_NEEDED. Signatures do not expire here."""
    max_hosted_zones: int = 500
    max_record_sets_per_zone: int | None = None

    def patched(self, patch: dict[str, JsonValue]) -> Settings:
        """Return settings with some fields replaced. Raises pydantic.ValidationError."""
        return Settings.model_validate(self.model_dump(by_alias=True) | patch)
