"""The process of the controller for Google Cloud DNS: the engine with Google's dialect and identities."""

from collections.abc import Sequence
from functools import partial

from google_controller.dialect import DIALECT
from google_controller.identity import GoogleIdentities
from google_controller.settings import GoogleSettings
from google_controller.tokens import use_date
from libdnsapi.api.providers.google.identity import GOOGLE_GROUP, GOOGLE_IDENTITY_KIND
from libdnsapi.provider import ControllerNames, ProviderController, run, run_with

CONTROLLER = ProviderController(
    ControllerNames("dnsapi-google", GOOGLE_GROUP, "google"),
    GOOGLE_IDENTITY_KIND,
    DIALECT,
    GoogleIdentities,
    use_date=use_date,
)


def main(arguments: Sequence[str]) -> int:
    """Reconcile until a signal and return the exit status. A wrong option ends with a usage message."""
    return run_with(GoogleSettings, arguments, partial(run, CONTROLLER))
