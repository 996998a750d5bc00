"""Route 53: the options for an AWS account, and the IAM policy."""

import json
import re
from collections.abc import Iterator, Mapping, Sequence

from kubectl_dns.shared.accounts.model import ProviderOption, ProviderSetup, ZoneIds, ZoneRequest
from kubectl_dns.shared.accounts.secrets import store_step
from kubectl_dns.terminal import manual
from kubectl_dns.terminal.steps import Step
from libdnsapi.api.externaldns.accounts.route53 import REGIONS, ROLE_ACCOUNT, account_id, identity_spec, region
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.providers.route53.identity import Route53Identity
from libdnsapi.api.providers.route53.payloads import HOSTED_ZONE_ID_PATTERN, ZoneClassParameters
from libdnsapi.api.status.dnssec import SIGNED

ROLE = "aws-assume-role"
REGION = "aws-region"
ASSUMING_ACTIONS = "sts:AssumeRole and sts:TagSession"
"""What the controller's role needs for a further role. EKS Pod Identity passes its session's tags on."""
RUNTIME_NAMESPACES = "route53.settings.runtimeIdentityNamespaces"
"""The chart value with the namespaces whose identities may use the controller's own role."""
PLATFORM_NAMESPACE = "dns-platform"
"""While that value is empty, the chart admits this namespace, dnsapi's own, and that of managed pipelines."""
_ACTIONS = {
    "*": ("ListHostedZones", "ListHostedZonesByName", "CreateHostedZone"),
    "hostedzone/*": (
        *("GetHostedZone", "DeleteHostedZone", "ListTagsForResource", "ChangeTagsForResource"),
        *("ListResourceRecordSets", "ChangeResourceRecordSets"),
    ),
    "change/*": ("GetChange",),
}
_FOR_SIGNING = (
    *("GetDNSSEC", "EnableHostedZoneDNSSEC", "DisableHostedZoneDNSSEC"),
    *(f"{verb}KeySigningKey" for verb in ("Create", "Activate", "Deactivate", "Delete")),
)
_KEY_USES = ("kms:DescribeKey", "kms:GetPublicKey", "kms:Sign")
_KEY_GRANT = "kms:CreateGrant"
_KEYS = ("aws_access_key_id", "aws_secret_access_key")


def actions_without(*omitted: str) -> dict[str, list[str]]:
    """Return the IAM actions that the controller uses for public zones, by resource, except the omitted ones."""
    return {part: [f"route53:{name}" for name in names if name not in omitted] for part, names in _ACTIONS.items()}


def policy(actions: Mapping[str, Sequence[str]], partition: str) -> tuple[str, ...]:
    """Return the lines of an IAM policy that allows these actions on their resources."""
    resources = {
        part: part if part.startswith(("*", "arn:")) else f"arn:{partition}:route53:::{part}" for part in actions
    }
    *first, last = (
        json.dumps({"Effect": "Allow", "Action": actions[part], "Resource": resources[part]}) for part in actions
    )
    return ('{"Version": "2012-10-17", "Statement": [', *(f"  {statement}," for statement in first), f"  {last}", "]}")


def _key_statements(request: ZoneRequest) -> tuple[str, ...]:
    """Let Route 53 use the key for this account's zones. Source: its guide, "customer managed key permissions"."""
    allow = {"Effect": "Allow", "Principal": {"Service": "dnssec-route53.amazonaws.com"}, "Resource": "*"}
    account = {"aws:SourceAccount": account_id(dict(request.config))}
    uses = {**allow, "Action": _KEY_USES, "Condition": {"StringEquals": account}}
    grant = {**allow, "Action": _KEY_GRANT, "Condition": {"Bool": {"kms:GrantIsForAWSResource": True}}}
    return f"{json.dumps(uses)},", json.dumps(grant)


def _partition(request: ZoneRequest) -> str:
    """Return the partition of the region. Regions of one partition share their start, such as `us-gov`."""
    start = region(dict(request.config)).rsplit("-", 2)[0]
    return next((name for name, default in REGIONS.items() if default.rsplit("-", 2)[0] == start), "aws")


def _problems(request: ZoneRequest) -> Iterator[tuple[str, str]]:
    role = ROLE_ACCOUNT.fullmatch(request.config.get(ROLE, ""))
    if role and REGION in request.config and role["partition"] != _partition(request):
        yield REGION, f"must be a region in the partition of {ROLE}"


def _preparations(request: ZoneRequest) -> Iterator[Step]:
    own = "the user of the access key" if request.secret else "the controller's role"
    role = request.config.get(ROLE)
    if not request.secret:
        yield Step(
            f"Give the service account {request.provider.process} an IAM role: set the chart value "
            "route53.aws.roleARN, or use EKS Pod Identity and restart its pods. For a key, add --secret NAME."
        )
        yield _namespace_step(request)
    if request.dnssec:
        yield Step(
            "The KMS key must be an ECC_NIST_P256 signing key in us-east-1. Add these statements to its key policy:",
            _key_statements(request),
        )
    yield _policy_step(request, role or own)
    if role:
        actions = "sts:AssumeRole" if request.secret else ASSUMING_ACTIONS
        yield Step(f"Allow {own} {actions} on {role}, in its own policy and in that role's trust policy.")


def _namespace_step(request: ZoneRequest) -> Step:
    """Return the instruction to let the Zone's namespace use the controller's role."""
    if request.namespace == PLATFORM_NAMESPACE:
        return Step(f"If you have set {RUNTIME_NAMESPACES}, add {PLATFORM_NAMESPACE}.")
    return Step(
        f"Whoever may write identities in {request.namespace} gets that role. The list below replaces the chart's "
        f"default, so add dnsapi's namespace if it is not {manual.NAMESPACE}, and any pipelineNamespace."
    )


def _runtime_values(request: ZoneRequest) -> dict[str, object]:
    """Return the values that admit the Zone's namespace. A list replaces the chart's default, so it repeats that."""
    if request.namespace == PLATFORM_NAMESPACE:
        return {}
    namespaces = dict.fromkeys((manual.NAMESPACE, PLATFORM_NAMESPACE, request.namespace))
    return {"settings": {"runtimeIdentityNamespaces": list(namespaces)}}


def _policy_step(request: ZoneRequest, holder: str) -> Step:
    """Return the instruction to grant the rights. It has the policy only if the manual's would not be enough."""
    partition = _partition(request)
    needs_own_policy = request.dnssec or request.follows or partition != "aws"
    if not needs_own_policy:
        link = manual.link_provider("route53")
        return Step(f'Give {holder} the policy under Permissions on the manual\'s page "Route 53"{link}.')

    unneeded = ["ListHostedZones", "DeleteHostedZone"]
    if request.zone_id:
        unneeded.append("CreateHostedZone")
    actions = actions_without(*unneeded)
    if request.dnssec:
        actions["hostedzone/*"] += (f"route53:{action}" for action in _FOR_SIGNING)
        actions[str(request.kms_key)] = [*_KEY_USES, _KEY_GRANT]
    elif request.follows:  # Together checks that the zone is not signed
        actions["hostedzone/*"].append("route53:GetDNSSEC")
    return Step(f"Give {holder} this policy:", policy(actions, partition))


def _adoption(_: ZoneRequest, text: str) -> JsonObject | None:
    bare = text.removeprefix("/hostedzone/")
    return {"hostedZoneId": bare} if re.fullmatch(HOSTED_ZONE_ID_PATTERN, bare) else None


def _key_parameters(arn: str) -> JsonObject | None:
    parameters: JsonObject = {"dnssec": {"kmsKeyARN": arn}}
    try:
        ZoneClassParameters.model_validate(parameters)
    except ValueError:
        return None
    return parameters


SETUP = ProviderSetup(
    options=(
        ProviderOption("aws-account-id", "ID", "The AWS account of the zone. Required unless a role names it."),
        ProviderOption(ROLE, "ARN", "A role to assume, such as one in another account."),
        ProviderOption("aws-assume-role-external-id", "ID", "The external id that the role's trust policy asks for."),
        ProviderOption(REGION, "REGION", "The region for STS. Default: us-east-1, or one in the role's partition."),
    ),
    model=Route53Identity,
    identity=identity_spec,
    preparations=_preparations,
    secret_step=lambda request: store_step("the access key", request.secret, request.namespace, _KEYS),
    runtime_values=_runtime_values,
    dnssec={"state": SIGNED},
    key_parameters=_key_parameters,
    zone_ids=ZoneIds(_adoption, "the id of the hosted zone, such as Z0123456789ABCDEFGHIJ"),
    parameters={"sameNameZonePolicy": "Deny"},
    problems=_problems,
)
