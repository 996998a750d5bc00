"""The Cloudflare controller's process: the engine with Cloudflare's dialect and identities."""

from collections.abc import Sequence
from functools import partial

from cloudflare_controller.dialect import DIALECT
from cloudflare_controller.identity import CloudflareIdentities
from cloudflare_controller.settings import CloudflareSettings
from libdnsapi.api.providers.cloudflare.identity import CLOUDFLARE_GROUP, CLOUDFLARE_IDENTITY_KIND
from libdnsapi.provider import ControllerNames, ProviderController, run, run_with

CONTROLLER = ProviderController(
    ControllerNames("dnsapi-cloudflare", CLOUDFLARE_GROUP, "cloudflare"),
    CLOUDFLARE_IDENTITY_KIND,
    DIALECT,
    CloudflareIdentities,
)


def main(arguments: Sequence[str]) -> int:
    """Reconcile until a signal and return the exit status; exits with a usage message for a wrong option."""
    return run_with(CloudflareSettings, arguments, partial(run, CONTROLLER))
