"""The IAM policies to copy grant what the controller calls, each action on the kind of resource that it acts on."""

import ast

from e2e.emulators.route53.actions import OPERATIONS
from route53_controller.aws.api import VPC_ACTIONS, ChangeAction, DnssecAction
from tests.docs.pages import CONDITION, DNSSEC, KEY_POLICY, PERMISSIONS, PRIVATE, ROOT, TRUST, granted

FOR_SIGNING = {"GetDNSSEC", *DnssecAction}
CLIENT = ROOT / "route53_controller" / "aws" / "client.py"
ON_ANYTHING = {"ListHostedZones", "ListHostedZonesByName", "CreateHostedZone"}
"""Actions that know no resource (Service Authorization Reference, Amazon Route 53)."""


def called() -> set[str]:
    """Return the operations of Route 53 that the client sends."""
    calls = (node for node in ast.walk(ast.parse(CLIENT.read_text())) if isinstance(node, ast.Call))
    named = (call.args[0] for call in calls if isinstance(call.func, ast.Name) and call.func.id == "AwsCall")
    names = {first.value for first in named if isinstance(first, ast.Constant) and isinstance(first.value, str)}
    return {name for name in names if ":" not in name} | {*VPC_ACTIONS.values(), *DnssecAction}


def test_the_policy_grants_what_is_called_and_nothing_else() -> None:
    public = granted(PERMISSIONS)
    assert public.keys() == {action for action in called() if "VPC" not in action} - FOR_SIGNING
    assert {action for action, resource in public.items() if resource == "*"} == ON_ANYTHING
    assert public["GetChange"] == "arn:aws:route53:::change/*"


def test_the_policy_for_private_zones_adds_the_calls_for_vpcs() -> None:
    """Route 53 looks the VPC up with the caller's rights (API reference, CreateHostedZone)."""
    on_zones = {action: "arn:aws:route53:::hostedzone/*" for action in called() if "VPC" in action}
    assert granted(PRIVATE) == {**on_zones, "ec2:DescribeVpcs": "*"}


def test_the_policy_for_dnssec_adds_its_calls_and_the_rights_that_route_53_has_on_the_key() -> None:
    on_zones = dict.fromkeys(FOR_SIGNING, "arn:aws:route53:::hostedzone/*")
    on_key = dict.fromkeys(granted({"Statement": KEY_POLICY}), "arn:aws:kms:us-east-1:123456789012:key/KEY")
    assert granted(DNSSEC) == on_zones | on_key


def test_the_emulator_knows_every_call() -> None:
    assert called() <= {operation.action for operation in OPERATIONS}


def test_the_condition_allows_the_changes_that_are_made() -> None:
    (keys,) = CONDITION.values()

    assert set(keys["route53:ChangeResourceRecordSetsActions"]) == {action.value for action in ChangeAction}


def test_the_trust_policy_names_the_service_account_of_the_chart() -> None:
    (statement,) = TRUST["Statement"]

    assert statement["Condition"]["StringEquals"]["OIDC:sub"] == "system:serviceaccount:dns-system:dnsapi-route53"
