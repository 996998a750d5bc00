"""The API requests for history pages. Writes are safe to retry: a duplicate is refused and adds nothing twice."""

from collections import defaultdict
from contextlib import suppress
from datetime import datetime
from hashlib import sha256
from typing import NamedTuple

from pydantic import ValidationError

from libdnsapi.api.dns.history_pages import HISTORY_LABEL, history_label, history_selector
from libdnsapi.api.dns.zonehistory import ZONE_HISTORIES
from libdnsapi.api.meta import JsonObject, ObjectKey, PartialObject
from libdnsapi.api.names import GROUP
from libdnsapi.engine.zone.history.pages import Addition, Page
from libdnsapi.runtime.absence import unless_gone
from libdnsapi.runtime.clock import micro_time
from libdnsapi.runtime.kubernetes import Kubernetes

WRITER_LABEL = f"{GROUP}/history-writer"
"""The hash of the name of the controller that writes and deletes the page."""
PAGE_ANNOTATION = f"{GROUP}/history-page"
_PAGES_PER_LIST = 50
"""How many history pages one list request returns. The API server reads whole objects even to list metadata."""
_NAME_ROOM = 200


class StoredPage(NamedTuple):
    """A history page that is stored in the API server."""

    name: str
    version: str
    page: Page


class PageRequests:
    """Lists, writes and deletes the pages of one controller. Every method raises KubernetesError."""

    def __init__(self, kubernetes: Kubernetes, controller_name: str) -> None:
        """Create a client for the history pages that the controller `controller_name` writes."""
        self._kubernetes = kubernetes
        self._writer = _hash(controller_name)

    async def find(self, zone: ObjectKey | None = None) -> dict[ObjectKey, list[StoredPage]]:
        """Return the history pages of one Zone or of all Zones, oldest first."""
        selector = f"{WRITER_LABEL}={self._writer}" + (f",{history_selector(zone.name)}" if zone else "")
        found: dict[ObjectKey, list[StoredPage]] = defaultdict(list)
        token = None
        while token != "":
            listed = await self._kubernetes.list_page(
                ZONE_HISTORIES,
                namespace=zone.namespace if zone else "",
                label_selector=selector,
                limit=_PAGES_PER_LIST,
                continue_token=token or "",
                metadata_only=True,
            )
            token = listed.continue_token
            for item in listed.items:
                with suppress(ValidationError):
                    stored = _stored(item.raw)
                    found[ObjectKey(item.key.namespace, stored.page.zone)].append(stored)
        return {key: sorted(pages, key=lambda stored: stored.page.sequence) for key, pages in found.items()}

    async def create(self, zone: ObjectKey, page: Page, added: Addition, since: datetime) -> StoredPage:
        """Create a history page. Its name includes a hash of its summary, to avoid name conflicts."""
        summary = page.model_dump_json(by_alias=True)
        name = f"{zone.name[:_NAME_ROOM].rstrip('.-')}-{page.sequence}-{_hash(self._writer + summary)[:8]}"
        body: JsonObject = {
            "apiVersion": ZONE_HISTORIES.api_version,
            "kind": ZONE_HISTORIES.kind,
            "metadata": {
                "name": name,
                "namespace": zone.namespace,
                "labels": {HISTORY_LABEL: history_label(zone.name), WRITER_LABEL: self._writer},
                "annotations": {PAGE_ANNOTATION: summary},
            },
            "spec": {
                "zoneRef": {"name": zone.name},
                "domainName": added.ledger.domain,
                "provider": added.ledger.provider.to_json(),
                "sequence": page.sequence,
                "since": micro_time(since),
                "until": micro_time(page.until),
                "entries": [*added.entries],
                "gaps": [*added.gaps],
            },
        }
        return _stored(await self._kubernetes.create(ZONE_HISTORIES, zone.namespace, body))

    async def extend(self, zone: ObjectKey, stored: StoredPage, page: Page, added: Addition) -> StoredPage:
        """Append entries and gaps to a history page, if its resourceVersion is unchanged."""
        annotation = f"/metadata/annotations/{PAGE_ANNOTATION.replace('/', '~1')}"
        patch: list[JsonObject] = [
            {"op": "test", "path": "/metadata/resourceVersion", "value": stored.version},
            {"op": "add", "path": annotation, "value": page.model_dump_json(by_alias=True)},
            {"op": "add", "path": "/spec/until", "value": micro_time(page.until)},
        ]
        for name, values in (("entries", added.entries), ("gaps", added.gaps)):
            patch.extend({"op": "add", "path": f"/spec/{name}/-", "value": value} for value in values)
        key = ObjectKey(zone.namespace, stored.name)
        return _stored(await self._kubernetes.json_patch(ZONE_HISTORIES, key, patch))

    async def delete(self, zone: ObjectKey, stored: StoredPage) -> None:
        """Delete a page, unless it is gone."""
        key = ObjectKey(zone.namespace, stored.name)
        async with unless_gone(self._kubernetes, ZONE_HISTORIES, key):
            await self._kubernetes.delete(ZONE_HISTORIES, key)


def _stored(raw: bytes) -> StoredPage:
    metadata = PartialObject.model_validate_json(raw).metadata
    page = Page.model_validate_json(metadata.annotations.get(PAGE_ANNOTATION, ""))
    return StoredPage(metadata.name, metadata.resource_version, page)


def _hash(text: str) -> str:
    return sha256(text.encode()).hexdigest()[:16]
