"""All that the author of a provider imports. `docs/providers/write-one.md` has the steps.

Three modules stay apart: `libdnsapi.dns.presentation` converts the values of records, and
`libdnsapi.testing.conformance` has the tests. `libdnsapi.runtime.imports` is optional, and makes a start faster if it
comes before this module.

The built-in providers get nothing else, except the models of their own kinds. Each name here is promised to later
releases, so add one only if a provider cannot do without it.
"""

from libdnsapi.api.conditions import Verdict
from libdnsapi.api.dns.bodies import RDATA_TYPES, RecordContent, RecordType
from libdnsapi.api.dns.identity import MAX_DISCOVERED, Identity, IdentityKind, IdentityStatus, ZoneDiscovery
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import ClosedModel, JsonObject, ObjectKey, ResourceType, WireModel, unfit_fields
from libdnsapi.api.names import RESERVED_TAG_KEYS
from libdnsapi.api.printable import printable
from libdnsapi.api.reasons import Reason
from libdnsapi.api.verdicts import ready, refused, unready
from libdnsapi.dns.exclusions import dns_excludes
from libdnsapi.dns.names import fqdn, is_subdomain, relative_name
from libdnsapi.engine.adapter import (
    Adoption,
    Advising,
    Allowance,
    Annotating,
    Authorizing,
    Clashing,
    Completed,
    CreatedZone,
    Dialect,
    Guard,
    HasStandbys,
    InvalidPayloadError,
    NameChange,
    Network,
    NetworkAction,
    Page,
    Priority,
    ProviderZone,
    Proxying,
    RecordKey,
    RecordSet,
    Service,
    ServiceSource,
    Terms,
    Traits,
    UnwritableError,
    ZonePolicy,
)
from libdnsapi.engine.answers import (
    HIDDEN_TEXT,
    UnexpectedAnswerError,
    decode_answer,
    explain_unreadable,
    plain_words,
    point_to_log,
)
from libdnsapi.engine.assembly import run
from libdnsapi.engine.budget.account import AccountLimits, Budgets
from libdnsapi.engine.budget.bucket import RateLimit
from libdnsapi.engine.budget.metrics import AccountMetrics, BudgetGauges
from libdnsapi.engine.budget.requests import RequestBudget
from libdnsapi.engine.calls import CallMetrics, CountedCall, log_unexpected
from libdnsapi.engine.cluster.secrets import IdentitySecrets
from libdnsapi.engine.context import AdapterContext
from libdnsapi.engine.controller import ProviderController
from libdnsapi.engine.dialect import ZoneFileDialect, compact_digest, parsed
from libdnsapi.engine.dnssec import Signing, Switch
from libdnsapi.engine.errors import Cause, Failure, Refusal, ServiceError
from libdnsapi.engine.failures import consequence_of
from libdnsapi.engine.identity.adapter import CheckedCredentials, IdentityAdapter
from libdnsapi.engine.names import ControllerNames
from libdnsapi.engine.records import (
    RecordChange,
    RecordOperation,
    Records,
    by_name,
    in_calls,
    record_changes,
    send_in_order,
)
from libdnsapi.engine.rest.budget import RATE_LIMIT_SHARE, TokenBudget
from libdnsapi.engine.rest.client import ApiRequest, RestClient
from libdnsapi.engine.rest.identities import RestIdentities
from libdnsapi.engine.rest.runtime_credentials import CloudSettings
from libdnsapi.engine.rest.service import RestService
from libdnsapi.engine.rest.sessions import open_session
from libdnsapi.engine.rest.settings import ApiUrl, RestSettings
from libdnsapi.engine.rest.tokens import AccessToken
from libdnsapi.engine.settings import ControllerName, EngineSettings, NameList, ProviderName
from libdnsapi.engine.unlisted import UnlistedZoneError
from libdnsapi.engine.zone.settings import ZoneUnitSettings
from libdnsapi.runtime.backoff import Backoff, Random
from libdnsapi.runtime.clock import Clock
from libdnsapi.runtime.options import duration_text, run_with
from libdnsapi.runtime.proxies import describe_proxy, is_exempt_from_proxy, proxy_for
from libdnsapi.runtime.settings import Duration
from libdnsapi.runtime.trust import add_private_cas, verify_as_go
from libdnsapi.runtime.workers import worker_released

__all__ = [  # noqa: RUF022 — sorted by subject
    # The process
    "ProviderController",
    "ControllerNames",
    "AdapterContext",
    "Clock",
    "run",
    "run_with",
    # Its settings
    "EngineSettings",
    "ZoneUnitSettings",
    "ControllerName",
    "ProviderName",
    "Duration",
    "NameList",
    "duration_text",
    # Models of identities and payloads
    "WireModel",
    "ClosedModel",
    "JsonObject",
    "ObjectKey",
    "ResourceType",
    "unfit_fields",
    # Identities
    "Identity",
    "IdentityKind",
    "IdentityStatus",
    "IdentityAdapter",
    "ServiceSource",
    "IdentitySecrets",
    "CheckedCredentials",
    "ZoneDiscovery",
    "MAX_DISCOVERED",
    "Verdict",
    "Reason",
    "ready",
    "refused",
    "unready",
    # The dialect, and its optional features
    "Dialect",
    "ZoneFileDialect",
    "Terms",
    "Traits",
    "Guard",
    "Adoption",
    "ZonePolicy",
    "RESERVED_TAG_KEYS",
    "InvalidPayloadError",
    "UnwritableError",
    "compact_digest",
    "parsed",
    "Advising",
    "Annotating",
    "Authorizing",
    "Clashing",
    "HasStandbys",
    "Proxying",
    # Names and records
    "RecordSetItem",
    "RecordContent",
    "RecordType",
    "RDATA_TYPES",
    "RecordKey",
    "RecordSet",
    "dns_excludes",
    "fqdn",
    "is_subdomain",
    "relative_name",
    # The service
    "Service",
    "ProviderZone",
    "CreatedZone",
    "Page",
    "NameChange",
    "Completed",
    "Priority",
    "Allowance",
    "Network",
    "NetworkAction",
    "Signing",
    "Switch",
    # Changes of single records, where each has an id
    "Records",
    "RecordChange",
    "RecordOperation",
    "by_name",
    "in_calls",
    "record_changes",
    "send_in_order",
    # Failures, and messages that are safe to show
    "ServiceError",
    "Failure",
    "Refusal",
    "Cause",
    "UnlistedZoneError",
    "UnexpectedAnswerError",
    "HIDDEN_TEXT",
    "consequence_of",
    "decode_answer",
    "explain_unreadable",
    "log_unexpected",
    "plain_words",
    "point_to_log",
    "printable",
    # A JSON API with bearer tokens
    "RestSettings",
    "CloudSettings",
    "ApiUrl",
    "RestIdentities",
    "RestService",
    "RestClient",
    "ApiRequest",
    "AccessToken",
    "TokenBudget",
    "RATE_LIMIT_SHARE",
    # Rate limits, retries and metrics of any other API
    "RequestBudget",
    "Budgets",
    "AccountLimits",
    "RateLimit",
    "Backoff",
    "Random",
    "CallMetrics",
    "CountedCall",
    "AccountMetrics",
    "BudgetGauges",
    # Connections
    "open_session",
    "add_private_cas",
    "verify_as_go",
    "proxy_for",
    "is_exempt_from_proxy",
    "describe_proxy",
    "worker_released",
]
