"""The types of pipeline for Azure, and their keys of `spec.config`."""

from collections.abc import Iterator, Mapping

from libdnsapi.api.externaldns.pipeline_types.settings import PipelineType, Setting
from libdnsapi.api.providers.azure.resources import GROUP_PATTERN, GROUP_WORDS, GUID_PATTERN, GUID_WORDS

SUBSCRIPTION, GROUP, TENANT = "azure-subscription-id", "azure-resource-group", "azure-tenant-id"
CLIENT, CLOUD, MANAGED_IDENTITY = "azure-client-id", "azure-cloud", "azure-use-managed-identity"
SECRET_KEY = "clientSecret"  # noqa: S105 — the name of a key
_GUID = GUID_PATTERN[1:-1]
SETTINGS = {
    SUBSCRIPTION: Setting(_GUID, GUID_WORDS, is_required=True, names_account=True),
    GROUP: Setting(GROUP_PATTERN[1:-1], GROUP_WORDS, is_required=True, names_account=True),
    TENANT: Setting(_GUID, GUID_WORDS),
    CLIENT: Setting(_GUID, GUID_WORDS),
    CLOUD: Setting("Public|USGovernment|China", "must be Public, USGovernment or China"),
    MANAGED_IDENTITY: Setting("true|false", "must be true or false"),
}


def _problems(config: Mapping[str, str], has_secret: bool) -> Iterator[tuple[str, str]]:
    if config.get(MANAGED_IDENTITY) != "true":
        yield from ((key, f"is required without {MANAGED_IDENTITY}") for key in (TENANT, CLIENT) if key not in config)
    elif has_secret:
        yield MANAGED_IDENTITY, "must not be true beside spec.credentialsRef"


TYPES = {
    name: PipelineType(
        SETTINGS, SECRET_KEY, has_runtime=True, visibility=visibility, zone_ids=(("resourceID",),), problems=_problems
    )
    for name, visibility in (("azure", "public"), ("azure-private-dns", "private"))
}
