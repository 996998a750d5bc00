"""Builds a Route53Identity from the settings that managed pipelines and `kubectl dns init` share."""

import re

from libdnsapi.api.externaldns.dnsprovider import PipelineSpec
from libdnsapi.api.meta import JsonObject

REGIONS = {
    "aws": "us-east-1",
    "aws-cn": "cn-northwest-1",
    "aws-eusc": "eusc-de-east-1",
    "aws-iso": "us-iso-east-1",
    "aws-iso-b": "us-isob-east-1",
    "aws-iso-e": "eu-isoe-west-1",
    "aws-iso-f": "us-isof-south-1",
    "aws-us-gov": "us-gov-west-1",
}
"""The default region of each AWS partition: the one that serves its global services."""
ROLE_ACCOUNT = re.compile(r"arn:(?P<partition>aws[a-z-]*):iam::(?P<account>[0-9]{12}):role/.+")


def account_id(config: dict[str, str]) -> str | None:
    """Return the AWS account: the one that is given, else that of the role."""
    if "aws-account-id" in config:
        return config["aws-account-id"]
    found = ROLE_ACCOUNT.fullmatch(config.get("aws-assume-role", ""))
    return found["account"] if found is not None else None


def region(config: dict[str, str]) -> str:
    """Return the AWS region: the one that is given, else one of the role's partition."""
    found = ROLE_ACCOUNT.fullmatch(config.get("aws-assume-role", ""))
    partition = found["partition"] if found is not None else "aws"
    return config.get("aws-region") or REGIONS.get(partition, REGIONS["aws"])


def identity_spec(spec: PipelineSpec) -> JsonObject:
    """Return the identity's spec. The caller leaves out the fields that are None."""
    config, secret = spec.config or {}, spec.credentials_ref
    role: JsonObject = {"roleARN": config.get("aws-assume-role")}
    if "aws-assume-role-external-id" in config:
        role["externalID"] = config["aws-assume-role-external-id"]
    return {
        "accountID": account_id(config),
        "region": region(config),
        "credentials": {"runtime": {}} if secret is None else {"secretRef": {"name": secret.name}},
        "assumeRoleChain": [role] if "aws-assume-role" in config else None,
    }
