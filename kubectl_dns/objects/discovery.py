"""Reads which groups and kinds the API server serves. A group whose server is down may have null for its lists."""

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects.fitting import fit_model
from libdnsapi.api.meta import WireModel


class ApiResource(WireModel):
    """A kind or a subresource."""

    name: str = ""
    kind: str = ""


class _ResourceList(WireModel):
    resources: tuple[ApiResource, ...] = ()


class _GroupVersion(WireModel):
    group_version: str = ""


class _Group(WireModel):
    name: str = ""
    versions: tuple[_GroupVersion, ...] = ()


class _GroupList(WireModel):
    groups: tuple[_Group, ...] = ()


def index_groups(answer: Document) -> dict[str, list[str]]:
    """Return the apiVersions of each group in the answer to `/apis`."""
    return {group.name: _list_api_versions(group) for group in fit_model(_GroupList, answer, set()).groups}


def list_versions(answer: Document) -> list[str]:
    """Return the apiVersions in the answer to `/apis/GROUP`."""
    return _list_api_versions(fit_model(_Group, answer, set()))


def list_resources(answer: Document) -> tuple[ApiResource, ...]:
    """Return the resources in the answer to `/apis/GROUP/VERSION`."""
    return fit_model(_ResourceList, answer, set()).resources


def _list_api_versions(group: _Group) -> list[str]:
    return [version.group_version for version in group.versions]
