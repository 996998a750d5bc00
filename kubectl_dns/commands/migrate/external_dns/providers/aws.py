"""Route 53: the account, the credentials, and the actions that ExternalDNS's policy lacks. Pure."""

import re
from collections.abc import Mapping

from kubectl_dns.commands.migrate.external_dns import zone_types
from kubectl_dns.commands.migrate.external_dns.domains import listed
from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.flags import Given
from kubectl_dns.commands.migrate.external_dns.installation import Installation, missing_variables, unresolved
from kubectl_dns.commands.migrate.external_dns.notes import Option, SettingOutcome, variable
from kubectl_dns.commands.migrate.external_dns.providers import secrets
from kubectl_dns.commands.migrate.external_dns.providers.ttls import seconds
from kubectl_dns.shared.accounts.providers.route53 import ASSUMING_ACTIONS, RUNTIME_NAMESPACES, actions_without, policy
from kubectl_dns.terminal import manual
from kubectl_dns.terminal.steps import Step

TTL = 300
"""ExternalDNS's default at Route 53."""
MISSING_ACTIONS = actions_without(
    "ChangeResourceRecordSets", "ListResourceRecordSets", "ListHostedZones", "CreateHostedZone", "DeleteHostedZone"
)
"""By resource: what dnsapi calls, and the policy in ExternalDNS's documentation does not allow."""
IRSA = "eks.amazonaws.com/role-arn"
KUBE2IAM = "iam.amazonaws.com/role"
MATCH_PARENT = "aws-zone-match-parent"
_KEYS = {
    "aws_access_key_id": ("AWS_ACCESS_KEY_ID", "AWS_ACCESS_KEY"),
    "aws_secret_access_key": ("AWS_SECRET_ACCESS_KEY", "AWS_SECRET_KEY"),
}
_ROLE = re.compile(r"arn:(?P<partition>aws[a-z-]*):iam::(?P<account>[0-9]{12}):role/[\w+=,.@/-]+")


def translate(draft: Draft, given: Mapping[str, Given]) -> None:
    """Set the pipeline's Route 53 config and default TTL. Without --zone, also set its account and credentials."""
    del given
    draft.put("spec.defaults.ttl", seconds(draft, "min-ttl") or TTL)
    for flag in ("aws-evaluate-target-health", "aws-prefer-cname"):
        draft.put(f"spec.config.{flag}", draft.get_value(flag))
    zone_types.translate(draft)
    _parents(draft)
    if not draft.request.zones:
        _set_identity(draft)


def _parents(draft: Draft) -> None:
    """Translate the ExternalDNS flag that also selects parent hosted zones, and warn where dnsapi selects more.

    ExternalDNS skips them for a domain that begins with a dot, but the pipeline does not.
    """
    if not draft.get_value(MATCH_PARENT):
        return
    dotted = {domain.startswith(".") for domain in listed(draft, "domain-filter")}
    if dotted == {True}:
        draft.revise(MATCH_PARENT, SettingOutcome.NOT_NEEDED, "no effect on domains that begin with a dot")
        return
    draft.put(f"spec.config.{MATCH_PARENT}", "true")
    if True in dotted and not draft.get_values("zone-id-filter"):
        words = "dnsapi also uses the hosted zones above the domains that begin with a dot. Add --set zone-id-filter=ID"
        draft.revise(MATCH_PARENT, SettingOutcome.WIDER, words)


def _set_identity(draft: Draft) -> None:
    """Set the account, the region and the credentials, and name the rights that these need."""
    keys = _keys(draft)
    assumed = draft.get_value("aws-assume-role")
    own = "" if keys else _find_own_role(draft.installation)
    _check_role(draft, "--aws-assume-role", assumed)
    _check_role(draft, "the role of the service account", own)

    acting = assumed or own
    role = _ROLE.fullmatch(acting or draft.installation.annotations.get(KUBE2IAM, ""))
    partition = role["partition"] if role else "aws"
    # A role that is not usable yet will name the account, so the user is not asked for it.
    expects_role = bool(acting) or "aws-assume-role" in draft.refused
    if role:
        _account(draft, role["account"])
    elif not expects_role:
        _account(draft, "")
    _region(draft, is_needed=partition != "aws" and not assumed)

    draft.put("spec.config.aws-assume-role", assumed)
    if assumed:
        draft.put("spec.config.aws-assume-role-external-id", draft.get_value("aws-assume-role-external-id"))
    elif draft.get_value("aws-assume-role-external-id"):
        draft.revise("aws-assume-role-external-id", SettingOutcome.NOT_NEEDED, "no effect without --aws-assume-role")
    draft.put("route53.aws.roleARN", own)

    holder = f"the role {acting}" if acting else "the role or user of ExternalDNS"
    draft.rights.append(Step(f"Add these statements to the policy of {holder}:", policy(MISSING_ACTIONS, partition)))
    if keys:
        secrets.require(draft, keys, "the access key")
    else:
        draft.rights.append(_trust(draft, own))
        draft.put(RUNTIME_NAMESPACES, [draft.home])


def _find_own_role(installation: Installation) -> str:
    """Return the role of ExternalDNS's service account, or ""."""
    return installation.variables.get("AWS_ROLE_ARN") or installation.annotations.get(IRSA, "")


def _check_role(draft: Draft, subject: str, arn: str) -> None:
    if arn and not _ROLE.fullmatch(arn):
        problem = unresolved(arn) or "is not the ARN of an IAM role"
        draft.note(SettingOutcome.REFUSED, subject, problem, *missing_variables(arn))


def _keys(draft: Draft) -> dict[str, str]:
    """Map each key of the AWS Secret to its environment variable, "" for keys in a file. Empty if a role is used."""
    found = draft.installation
    named = {key: next(filter(found.variables.get, names), "") for key, names in _KEYS.items()}
    has_file = found.variables.get("AWS_SHARED_CREDENTIALS_FILE") or any(".aws" in mount for mount in found.mounts)
    if any(named.values()) or has_file:
        return named
    has_role = IRSA in found.annotations or KUBE2IAM in found.annotations or "AWS_ROLE_ARN" in found.variables
    return {key: names[0] for key, names in _KEYS.items()} if found.unread_secrets and not has_role else {}


def _account(draft: Draft, of_role: str) -> None:
    chosen = "".join(draft.request.aws_account_ids[-1:])
    if not re.fullmatch(r"[0-9]{12}", of_role or chosen):
        words = "no role ARN contains it. Add --aws-account-id with its twelve digits"
        draft.note(SettingOutcome.REFUSED, "the AWS account", words, Option("--aws-account-id", "<AWS_ACCOUNT_ID>"))
    elif of_role and chosen and chosen != of_role:
        draft.note(
            SettingOutcome.REMARK, "--aws-account-id", "is not used here, because the role names another account"
        )
    draft.put("spec.config.aws-account-id", of_role or chosen)


def _region(draft: Draft, *, is_needed: bool) -> None:
    names = ("AWS_REGION", "AWS_DEFAULT_REGION")
    variables = draft.installation.variables
    region = draft.request.variable(names[0]) or next(filter(None, map(variables.get, names)), "")
    if re.fullmatch(r"[a-z]+(-[a-z]+)+-[0-9]", region):
        draft.put("spec.config.aws-region", region)
    elif is_needed:
        draft.note(
            SettingOutcome.REFUSED,
            "the AWS region",
            "this partition needs one. Add --var AWS_REGION=REGION",
            variable(names[0]),
        )
    elif region:
        draft.notes = [note for note in draft.notes if note.subject not in names]
        subject = ", ".join(filter(variables.get, names))
        draft.note(SettingOutcome.NOT_NEEDED, subject, "its value is not known here, and Route 53 is a global service")


def _trust(draft: Draft, own: str) -> Step:
    if own:
        words = f"The role {own} must also trust dnsapi's service account. Add it to the condition on `sub`:"
        return Step(words, (f"system:serviceaccount:{draft.release_namespace}:dnsapi-route53",))
    account = f"the service account {draft.release_namespace}/dnsapi-route53"
    link = manual.link_provider("route53")
    words = f"Give {account} the role that ExternalDNS runs with, as the manual's page on Route 53 shows{link}."
    if draft.get_value("aws-assume-role"):
        words += f" If it gets another role, that one needs {ASSUMING_ACTIONS}, also in the trust policy."
    return Step(words)
