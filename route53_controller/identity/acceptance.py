"""Checks whether an identity's spec can be accepted, without calling AWS. The first failed check decides. Pure."""

import re
from collections.abc import Callable
from dataclasses import dataclass
from fnmatch import fnmatchcase

from libdnsapi.api.providers.route53.identity import REGION_PATTERN, ROLE_ARN_PATTERN, AssumeRole, Route53IdentitySpec
from libdnsapi.provider import Reason, Verdict, refused


@dataclass(frozen=True, slots=True)
class IdentityPolicy:
    """Which identities the platform allows: shell-style patterns; `*` allows all."""

    runtime_namespaces: tuple[str, ...] = ("*",)
    role_arns: tuple[str, ...] = ("*",)


@dataclass(frozen=True, slots=True)
class Claimed:
    """The input of the checks. `partition` is the AWS partition of the identity's region, or None if it is unknown."""

    namespace: str
    spec: Route53IdentitySpec
    partition: str | None
    policy: IdentityPolicy


def refusal(claimed: Claimed) -> Verdict | None:
    """Return the result of the first check that fails, or None."""
    return next((objection for check in _CHECKS if (objection := check(claimed)) is not None), None)


def _region(claimed: Claimed) -> Verdict | None:
    region = claimed.spec.region
    if not re.fullmatch(REGION_PATTERN, region):
        return refused(Reason.INVALID_REGION, f"spec.region: {region!r} is not a region name such as eu-central-1")
    if claimed.partition is None:
        return refused(Reason.INVALID_REGION, f"spec.region: AWS has no region like {region}")
    return None


def _credential_source(claimed: Claimed) -> Verdict | None:
    credentials = claimed.spec.credentials
    if (credentials.runtime is None) == (credentials.secret_ref is None):
        return refused(
            Reason.INVALID_CREDENTIAL_SOURCE, "spec.credentials: exactly one of runtime and secretRef must be set"
        )
    return None


def _chain(claimed: Claimed) -> Verdict | None:
    for index, step in enumerate(claimed.spec.assume_role_chain or ()):
        problem = _step_problem(step, claimed.partition or "")
        if problem:
            return refused(Reason.INVALID_ASSUME_ROLE_CHAIN, f"spec.assumeRoleChain[{index}]: {problem}")
    return None


def _step_problem(step: AssumeRole, partition: str) -> str:
    if not re.fullmatch(ROLE_ARN_PATTERN, step.role_arn):
        return "roleARN is not the ARN of an IAM role"
    if step.role_arn.split(":")[1] != partition:
        return "roleARN is in another AWS partition than spec.region"
    return ""


def _runtime_policy(claimed: Claimed) -> Verdict | None:
    runtime = claimed.spec.credentials.runtime is not None
    if runtime and not _matches(claimed.namespace, claimed.policy.runtime_namespaces):
        return refused(
            Reason.DENIED_BY_POLICY,
            "spec.credentials.runtime: identities of this namespace may not use the controller's own credentials. "
            "Use secretRef, or ask the operator to add the namespace to the chart value "
            "route53.settings.runtimeIdentityNamespaces (--runtime-identity-namespaces).",
        )
    return None


def _role_policy(claimed: Claimed) -> Verdict | None:
    for index, step in enumerate(claimed.spec.assume_role_chain or ()):
        if not _matches(step.role_arn, claimed.policy.role_arns):
            return refused(
                Reason.DENIED_BY_POLICY,
                f"spec.assumeRoleChain[{index}]: the platform does not allow this role (--allowed-role-arns)",
            )
    return None


def _matches(text: str, patterns: tuple[str, ...]) -> bool:
    return any(fnmatchcase(text, pattern) for pattern in patterns)


_CHECKS: tuple[Callable[[Claimed], Verdict | None], ...] = (
    _region,
    _credential_source,
    _chain,
    _runtime_policy,
    _role_policy,
)
