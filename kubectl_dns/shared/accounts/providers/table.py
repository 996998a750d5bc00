"""The providers that `init` knows, and their options."""

from kubectl_dns.shared.accounts.model import ProviderSetup
from libdnsapi.api._providers import ProviderRow, own_modules

SETUPS: dict[ProviderRow, ProviderSetup] = {
    row: module.SETUP for row, module in own_modules(f"{__package__}.{{}}").items()
}
OPTIONS = {option.key: (row, option) for row, setup in SETUPS.items() for option in setup.options}
NAMES = ", ".join(row.name for row in SETUPS)
