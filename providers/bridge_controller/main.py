"""The process of one instance of the bridge: the engine with the bridge's dialect and identities."""

from collections.abc import Sequence
from functools import partial

from bridge_controller.dialect import DIALECT
from bridge_controller.identity import BridgeIdentities
from bridge_controller.settings import BridgeSettings
from libdnsapi.api.providers.bridge.identity import BRIDGE_IDENTITY_KIND
from libdnsapi.api.providers.bridge.names import BRIDGE_GROUP
from libdnsapi.provider import ControllerNames, ProviderController, run, run_with

CONTROLLER = ProviderController(
    ControllerNames("dnsapi-bridge", BRIDGE_GROUP, "bridge"), BRIDGE_IDENTITY_KIND, DIALECT, BridgeIdentities
)


def main(arguments: Sequence[str]) -> int:
    """Reconcile until a signal and return the exit status. A wrong option ends with a usage message."""
    return run_with(BridgeSettings, arguments, partial(run, CONTROLLER))
