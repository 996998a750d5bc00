"""Describes a provider's controller. `assembly.run` starts a process from this description.

A provider's `main` is a `ProviderController` and one call:

    CONTROLLER = ProviderController(NAMES, IDENTITY_KIND, DIALECT, Accounts)


    def main(arguments: Sequence[str]) -> int:
        return run_with(ExampleSettings, arguments, partial(run, CONTROLLER))
"""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime

from libdnsapi.api.dns.identity import Identity, IdentityKind
from libdnsapi.engine.adapter import Dialect
from libdnsapi.engine.context import AdapterContext
from libdnsapi.engine.identity.adapter import IdentityAdapter
from libdnsapi.engine.names import ControllerNames
from libdnsapi.engine.settings import EngineSettings
from libdnsapi.engine.zoneclass.gather import ClassRule, no_rule


@dataclass(frozen=True, slots=True)
class ProviderController[IdentityT: Identity, SettingsT: EngineSettings]:
    """What differs between the controllers of two providers."""

    names: ControllerNames
    identities: IdentityKind[IdentityT]
    dialect: Dialect
    connect: Callable[[SettingsT, AdapterContext], IdentityAdapter[IdentityT]]
    """Creates the adapter. This makes no call to the provider."""
    secret_keys: tuple[str, ...] = ()
    """The keys that are read from Secrets. Empty if each identity names its own keys."""
    class_rule: ClassRule = no_rule
    """The provider's own checks of a ZoneClass, in addition to schema and rules."""
    use_date: Callable[[Callable[[], datetime]], None] | None = None
    """For an SDK that signs with the date. Called once at the start, with a better source than the node's clock."""
