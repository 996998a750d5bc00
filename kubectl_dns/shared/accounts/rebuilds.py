"""What `--rebuildable` writes and says, in `init` and in `migrate`. Pure."""

from kubectl_dns.client.cluster import Document
from kubectl_dns.terminal.commands import spell_dns
from libdnsapi.api.provider_table import ProviderRow

HELP = (
    "Let a rebuilt cluster take its names back without a command. Any new cluster with the same Zone, credentials "
    "and cluster name then takes them."
)
CHOOSE_NAME = "Choose a NAME that no other cluster has, and keep it at each rebuild"


def build_active_passive(group: str) -> Document:
    """Return the `spec.activePassive` of a Zone or a managed pipeline."""
    return {"group": group, "activation": "Automatic"}


def advise_takeover() -> str:
    """Return the step for a Zone that cannot have the option."""
    return f"After a rebuild, run `{spell_dns('take-over')}` instead"


def describe_unsupported(provider: ProviderRow) -> str:
    """Return why the option is refused for a provider without `can_be_passive`. The text follows the option's name."""
    return f"is not for the provider {provider.name}, which does not support spec.activePassive. {advise_takeover()}"
