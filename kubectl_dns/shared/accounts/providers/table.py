"""The providers that `init` knows, and their options."""

from typing import NamedTuple

from kubectl_dns.shared.accounts.model import ProviderOption, ProviderSetup
from libdnsapi.api.provider_table import PIPELINE_PROVIDERS, ProviderRow, import_modules


class OwnedOption(NamedTuple):
    """An option, and the provider that it is for."""

    provider: ProviderRow
    option: ProviderOption


def _index_options(setups: dict[ProviderRow, ProviderSetup]) -> dict[str, OwnedOption]:
    options = {}
    for row, setup in setups.items():
        for option in setup.options:
            options[option.key] = OwnedOption(row, option)
    return options


_MODULES = import_modules(f"{__package__}.{{}}", PIPELINE_PROVIDERS.values())
SETUPS: dict[ProviderRow, ProviderSetup] = {row: module.SETUP for row, module in _MODULES.items()}
OPTIONS = _index_options(SETUPS)
NAMES = ", ".join(row.name for row in SETUPS)
