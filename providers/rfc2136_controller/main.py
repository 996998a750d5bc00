"""The process of the controller for DNS servers: the engine with the RFC 2136 dialect and identities."""

from collections.abc import Sequence
from functools import partial

from libdnsapi.api.providers.rfc2136.identity import RFC2136_GROUP, RFC2136_IDENTITY_KIND
from libdnsapi.provider import ControllerNames, ProviderController, run, run_with
from rfc2136_controller.dates import use_date
from rfc2136_controller.dialect import Rfc2136Dialect
from rfc2136_controller.identity import Accounts
from rfc2136_controller.settings import Rfc2136Settings

NAMES = ControllerNames("dnsapi-rfc2136", RFC2136_GROUP, "rfc2136")
CONTROLLER = ProviderController(NAMES, RFC2136_IDENTITY_KIND, Rfc2136Dialect(), Accounts, use_date=use_date)


def main(arguments: Sequence[str]) -> int:
    """Reconcile until a signal and return the exit status; exits with a usage message for a wrong option."""
    return run_with(Rfc2136Settings, arguments, partial(run, CONTROLLER))
