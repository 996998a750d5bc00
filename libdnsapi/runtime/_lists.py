"""Reads all objects of a kind: as a streaming list (KEP-3157) where the server offers one, and otherwise in pages."""

from collections.abc import Callable
from typing import Protocol, TypedDict, runtime_checkable

import structlog

from libdnsapi.api.meta import ResourceType
from libdnsapi.runtime.clock import in_batches
from libdnsapi.runtime.errors import GoneError, KubernetesError, describe
from libdnsapi.runtime.kubernetes import Kubernetes, ListPage
from libdnsapi.runtime.rest import RawObject, number

Lean = Callable[[RawObject], RawObject]
"""Trims an object as soon as it arrives."""

LARGEST_PAGES = {
    # One object can have a megabyte: a schema, a release of Helm, a dashboard.
    ("apiextensions.k8s.io", "customresourcedefinitions"): 10,
    ("", "secrets"): 10,
    ("", "configmaps"): 10,
    # With their managedFields, these often have tens of kilobytes.
    ("", "nodes"): 100,
    ("", "pods"): 100,
    ("discovery.k8s.io", "endpointslices"): 100,
}
"""The most objects in a page, for others' kinds with large objects. A page is in memory twice before it is trimmed."""
PAGE_OF_TEAMS = 20
"""The same for the kinds that ask for DNS names. Any team can fill each of these objects to a megabyte and a half."""
_KINDS_OF_TEAMS = frozenset(
    {
        *("ingresses", "services", "dnsendpoints", "gateways", "listenersets", "virtualservices", "routes"),
        *("httproutes", "grpcroutes", "tlsroutes", "tcproutes", "udproutes"),
        *("ingressroutes", "ingressroutetcps", "ingressrouteudps"),
    }
)

log = structlog.get_logger(__name__)


class Scope(TypedDict):
    """Which objects of a kind, and how much of each."""

    namespace: str
    label_selector: str
    metadata_only: bool


@runtime_checkable
class StreamingLists(Protocol):
    """A client that can ask for streaming lists. Fakes of `Kubernetes` need not."""

    async def stream_list(self, resource: ResourceType, lean: Lean, scope: Scope) -> ListPage:
        """Return a complete list, or raise KubernetesError."""
        ...


async def complete_list(client: Kubernetes, resource: ResourceType, lean: Lean, scope: Scope, limit: int) -> ListPage:
    """Return all objects as they were at one moment during this call.

    The first page is all of a small kind. For a large one, its version shows that the stream is not stale.
    """
    if not scope["metadata_only"]:
        usual = PAGE_OF_TEAMS if resource.plural in _KINDS_OF_TEAMS else limit
        limit = min(limit, LARGEST_PAGES.get((resource.group, resource.plural), usual))
    page = await client.list_page(resource, limit=limit, **scope)
    if page.continue_token and isinstance(client, StreamingLists):
        try:
            streamed = await client.stream_list(resource, lean, scope)
            if number(streamed.resource_version) >= number(page.resource_version):
                return streamed
        except KubernetesError as error:
            log.info("no streaming list, reading pages", resource=resource.plural, error=describe(error))
    objects: list[RawObject] = []
    while True:
        async for batch in in_batches(page.items):
            objects.extend(map(lean, batch))
        if not page.continue_token:
            return ListPage(objects, page.resource_version)
        try:
            page = await client.list_page(resource, limit=limit, continue_token=page.continue_token, **scope)
        except GoneError:  # the list has expired between two pages, which a single page cannot
            objects.clear()
            page = await client.list_page(resource, limit=0, **scope)
