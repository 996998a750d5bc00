"""The pods and webhook configurations of an installation, and a cluster that lists them."""

import base64
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

from kubectl_dns.client.cluster import Document
from kubectl_dns.terminal.errors import FORBIDDEN, RequestError
from libdnsapi import __version__
from webhook.tls.authority import AUTHORITY_LIFE, new_authority


@dataclass
class Listed:
    """A cluster with these objects; a kind that is missing may not be read."""

    objects: dict[str, list[Document]]

    def list(self, resource: str, *_namespace: str, **_: object) -> Sequence[Document]:
        """Return the objects of a kind."""
        if resource not in self.objects:
            raise RequestError("no", FORBIDDEN)
        return self.objects[resource]

    def now(self) -> datetime:
        """Return the server's time."""
        return datetime.now(UTC)


def hook(days: int) -> Document:
    """Return a configuration whose authority is valid for so many days; for 0 it has none."""
    bundle = new_authority(datetime.now(UTC) - AUTHORITY_LIFE + timedelta(days=days, hours=1)).certificate
    config = {"caBundle": base64.b64encode(bundle).decode()} if days else {}
    return {"webhooks": [{"name": "zone.validate.dns.appthrust.io", "clientConfig": config}]}


def pod(component: str, version: str = __version__) -> Document:
    labels = {"app.kubernetes.io/component": component, "app.kubernetes.io/version": version}
    metadata = {"namespace": "dns-system", "name": component, "labels": labels}
    return {"metadata": metadata}
