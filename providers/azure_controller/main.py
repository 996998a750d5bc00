"""The Azure controller's process: the engine with Azure's dialect and identities."""

from collections.abc import Sequence
from functools import partial

from azure_controller.credentials import use_date
from azure_controller.dialect import DIALECT
from azure_controller.identity import AzureIdentities
from azure_controller.settings import AzureSettings
from libdnsapi.api.providers.azure.identity import AZURE_IDENTITY_KIND
from libdnsapi.api.providers.azure.resources import AZURE_GROUP
from libdnsapi.provider import ControllerNames, ProviderController, run, run_with

CONTROLLER = ProviderController(
    ControllerNames("dnsapi-azure", AZURE_GROUP, "azure"),
    AZURE_IDENTITY_KIND,
    DIALECT,
    AzureIdentities,
    use_date=use_date,
)


def main(arguments: Sequence[str]) -> int:
    """Reconcile until a signal, and return the exit status. A wrong option ends with a usage message."""
    return run_with(AzureSettings, arguments, partial(run, CONTROLLER))
