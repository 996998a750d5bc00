"""Rules for `spec.config` of a pipeline. Its settings correspond to command-line flags."""

import re
from collections.abc import Iterator, Mapping

from libdnsapi.api.externaldns.dnsprovider import CONFIG_KEYS, UNSUPPORTED_CONFIG, PipelineSpec
from libdnsapi.api.externaldns.pipeline_types import rfc2136
from libdnsapi.api.externaldns.pipeline_types.table import DESCRIBED, SETTINGS
from libdnsapi.api.providers.cloudflare.identity import ACCOUNT_ID_WORDS
from libdnsapi.api.providers.cloudflare.payloads import ID_PATTERN
from libdnsapi.api.providers.rfc2136.identity import (
    KEY_NAME_PATTERN,
    PORT_PATTERN,
    SERVER_PATTERN,
    labels_problem,
    server_problem,
)
from libdnsapi.api.providers.route53.identity import REGION_PATTERN, ROLE_ARN_PATTERN
from libdnsapi.dns.names import domain_name_problem
from libdnsapi.dns.problems import Problem

PATH = "spec.config"
_ROLE, _ACCOUNT, _EXTERNAL_ID = "aws-assume-role", "aws-account-id", "aws-assume-role-external-id"
_ANY = (r"(?s).+", "must not be empty")
_SHAPES: Mapping[str, tuple[str, str]] = {
    _ACCOUNT: (r"[0-9]{12}", "must be an AWS account id: twelve digits"),
    _ROLE: (ROLE_ARN_PATTERN, "must be the ARN of an IAM role such as arn:aws:iam::111122223333:role/dns"),
    _EXTERNAL_ID: (r"(?s).{2,1224}", "must have 2 to 1224 characters"),
    "aws-evaluate-target-health": ("true|false", 'must be "true" or "false"'),
    "aws-prefer-cname": ("true|false", 'must be "true" or "false"'),
    "aws-region": (REGION_PATTERN, "must be an AWS region such as eu-central-1"),
    "aws-routing-policies": ("true|false", 'must be "true" or "false"'),
    "aws-zone-match-parent": ("true|false", 'must be "true" or "false"'),
    "aws-zone-type": ("public|private|any", "must be public, private or any"),
    "cloudflare-account-id": (ID_PATTERN, ACCOUNT_ID_WORDS),
    "cloudflare-proxied": ("true|false", 'must be "true" or "false"'),
    # The sources remove white space around the comment, such as the line break after a block of YAML.
    "cloudflare-record-comment": (r"\s+|\s*\S(?:[^\r\n]{0,498}\S)?\s*", "must be one line of 1 to 500 characters"),
    "rfc2136-host": _ANY,
    "rfc2136-port": (PORT_PATTERN, "must be a port such as 53"),
    "rfc2136-tsig-keyname": (KEY_NAME_PATTERN.replace("$", r"\.?"), "must be the name of the key at the server"),
    "rfc2136-tsig-secret-alg": ("hmac-sha(256|384|512)", "must be hmac-sha256, hmac-sha384 or hmac-sha512"),
    "rfc2136-zone": (r"(?s)[\s,]*[^\s,].*", "must name one zone, or several with commas"),
    **{key: (setting.pattern, setting.words) for key, setting in SETTINGS.items()},
}
_OF_IDENTITY = (
    *(_ACCOUNT, _ROLE, _EXTERNAL_ID, "aws-region", "cloudflare-account-id"),
    *("rfc2136-host", "rfc2136-port", "rfc2136-tsig-keyname", "rfc2136-tsig-secret-alg"),
    *(key for key, setting in SETTINGS.items() if setting.is_of_identity),
)
"""Settings for the identity of a managed pipeline. Existing Zones have their own identity."""


def config_problems(spec: PipelineSpec) -> Iterator[Problem]:
    """Yield unknown settings, wrong values, and missing settings for a managed pipeline's identity."""
    config = spec.config or {}
    for key, value in config.items():
        if key in UNSUPPORTED_CONFIG:
            yield Problem(f"{PATH}.{key}", UNSUPPORTED_CONFIG[key])
        elif key not in _SHAPES:
            yield Problem(PATH, f'unknown setting "{key[:253]}"; known settings: {", ".join(CONFIG_KEYS)}')
        elif not re.fullmatch(_SHAPES[key][0], value):
            yield Problem(f"{PATH}.{key}", _SHAPES[key][1])
    yield from _combination_problems(spec, config)
    yield from _type_problems(spec, config)


def _type_problems(spec: PipelineSpec, config: Mapping[str, str]) -> Iterator[Problem]:
    """Yield problems for visibility keys that the pipeline's type ignores, and for missing identity settings."""
    described = DESCRIBED.get(spec.type)
    choices = {type_.visibility_key for type_ in DESCRIBED.values()} | ({"aws-zone-type"} if described else set())
    for key in sorted(config.keys() & choices - {described.visibility_key if described else ""}):
        yield Problem(f"{PATH}.{key}", f"has no meaning with the type {spec.type}")
    if described is not None and spec.is_managed:
        wrong = described.managed_problems(config, has_secret=spec.credentials_ref is not None)
        yield from (Problem(f"{PATH}.{key}", words) for key, words in wrong)


def _combination_problems(spec: PipelineSpec, config: Mapping[str, str]) -> Iterator[Problem]:
    if _EXTERNAL_ID in config and _ROLE not in config:
        yield Problem(f"{PATH}.{_EXTERNAL_ID}", f"has an effect only together with {_ROLE}")
    if config.get("aws-zone-type") == "private" and spec.type not in {"aws", "dns-api", *DESCRIBED}:
        yield Problem(f"{PATH}.aws-zone-type", f"must not be private: the type {spec.type} has no private Zones")
    if spec.type == "aws" and spec.is_managed:
        yield from _account_problems(config)
    if spec.type == "rfc2136" and spec.is_managed:
        yield from _server_problems(config)


def idle_settings(spec: PipelineSpec) -> Iterator[str]:
    """Yield warnings about settings without effect."""
    if spec.is_managed:
        return
    for key in _OF_IDENTITY:
        if key in (spec.config or {}):
            yield f"{PATH}.{key} has no effect beside spec.zones: those Zones have an identity of their own"
    for key in ("aws-zone-match-parent", "rfc2136-zone"):
        if key in (spec.config or {}):
            yield f"{PATH}.{key} has no effect: spec.zones says which Zones are used"
    if spec.credentials_ref is not None:
        yield "spec.credentialsRef has no effect beside spec.zones: those Zones have an identity of their own"


def _account_problems(config: Mapping[str, str]) -> Iterator[Problem]:
    role, account = config.get(_ROLE), config.get(_ACCOUNT)
    if role is None and account is None:
        yield Problem(f"{PATH}.{_ACCOUNT}", f"is required where no {_ROLE} names the account")
    if role is not None and account is not None and f"::{account}:" not in role:
        yield Problem(f"{PATH}.{_ACCOUNT}", f"must be the account of {_ROLE}")


def _server_problems(config: Mapping[str, str]) -> Iterator[Problem]:
    for key in rfc2136.missing_settings(config):
        yield Problem(f"{PATH}.{key}", "is required without spec.zones")
    # With a valid port, so that a wrong one is reported only once.
    if config.get(rfc2136.HOST) and not re.fullmatch(SERVER_PATTERN, rfc2136.server_of({**config, rfc2136.PORT: "53"})):
        yield Problem(f"{PATH}.{rfc2136.HOST}", f"must be one host name or address; the port goes into {rfc2136.PORT}")
    elif config.get(rfc2136.HOST) and (wrong := server_problem(rfc2136.server_of({**config, rfc2136.PORT: "53"}))):
        yield Problem(f"{PATH}.{rfc2136.HOST}", wrong)
    key_name = config.get(rfc2136.KEY_NAME, "")
    if re.fullmatch(_SHAPES[rfc2136.KEY_NAME][0], key_name) and (wrong := labels_problem(key_name.removesuffix("."))):
        yield Problem(f"{PATH}.{rfc2136.KEY_NAME}", wrong)
    for domain in rfc2136.zones_of(config):
        if wrong := domain_name_problem(domain):
            yield Problem(f"{PATH}.{rfc2136.ZONE}", f'"{domain[:253]}" {wrong}')
