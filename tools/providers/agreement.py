"""A provider's kind of identity is named in its code, its Provider object and its row. All must agree."""

from libdnsapi.api.dns.provider import Provider
from libdnsapi.api.meta import ResourceType
from libdnsapi.api.provider_table import ProviderRow


def check_provider_object(provider: Provider, identities: ResourceType, finalizer_group: str) -> None:
    """Raise ValueError unless the Provider object describes the controller."""
    name = provider.metadata.name
    for version in provider.spec.versions:
        named = version.identity.resource if version.identity is not None else None
        if named is not None and (named.kind, named.group) != (identities.kind, identities.group):
            raise ValueError(
                f"version {version.name} of Provider {name} has the identity {named.kind}.{named.group}, "
                f"but the code has {identities.kind}.{identities.group}"
            )
    if finalizer_group not in (name, identities.group):
        raise ValueError(
            f"the group in ControllerNames must be {name} or the group of the identity, but is {finalizer_group}"
        )


def check_row(row: ProviderRow, identities: ResourceType, process: str) -> None:
    """Raise ValueError unless the row of a built-in provider describes its controller."""
    for what, in_row, in_code in (
        ("identity kind", row.identity_kind, identities.kind),
        ("API group", row.group, identities.group),
        ("plural of the identity kind", row.identity_plural, identities.plural),
        ("process name", row.process, process),
    ):
        if in_row != in_code:
            raise ValueError(f"the row {row.name} gives the {what} {in_row}, but {row.folder} has {in_code}")
