"""The Route 53 controller's process."""

import logging
from collections.abc import Sequence

from libdnsapi.api.providers.route53.identity import ROUTE53_GROUP, ROUTE53_IDENTITY_KIND
from libdnsapi.provider import AdapterContext, ControllerNames, ProviderController, run, run_with
from route53_controller.accounts import ACCESS_KEY_ID, SECRET_ACCESS_KEY, SESSION_TOKEN, AwsAccounts
from route53_controller.aws.dates import use_date
from route53_controller.dialect import ROUTE53
from route53_controller.settings import Route53Settings
from route53_controller.tags import tags_refusal


def connect(settings: Route53Settings, context: AdapterContext) -> AwsAccounts:
    """Return the adapter for all identities. The SDK's own logging is turned off, because it names roles and keys."""
    for name in ("botocore", "aiobotocore"):
        logging.getLogger(name).setLevel(logging.CRITICAL + 1)
    return AwsAccounts(context, settings.timeouts, settings.account_limits, settings.identity_policy)


NAME = "dnsapi-route53"
NAMES = ControllerNames(NAME, ROUTE53_GROUP, "route53")
CONTROLLER = ProviderController(
    NAMES,
    ROUTE53_IDENTITY_KIND,
    ROUTE53,
    connect,
    secret_keys=(ACCESS_KEY_ID, SECRET_ACCESS_KEY, SESSION_TOKEN),
    class_rule=tags_refusal,
    use_date=use_date,
)


def main(arguments: Sequence[str]) -> int:
    """Reconcile until a signal and return the exit status; exits with a usage message for a wrong option."""
    return run_with(Route53Settings, arguments, lambda settings: run(CONTROLLER, settings))
