"""The pods and webhook configurations of an installation, and a cluster that lists them."""

import base64
from datetime import UTC, datetime, timedelta

from kubectl_dns.client.cluster import Document
from libdnsapi import __version__
from tests.kubectl_dns.connection.connection import Connection
from tests.kubectl_dns.connection.rights import Right
from tests.kubectl_dns.connection.stores import DictionaryStore
from webhook.tls.authority import AUTHORITY_LIFE, new_authority


class Listed(Connection):
    """A cluster with these objects; a kind that is missing may not be read."""

    def __init__(self, objects: dict[str, list[Document]]) -> None:
        store = DictionaryStore()
        for resource, documents in objects.items():
            for number, document in enumerate(documents):
                namespace = document.get("metadata", {}).get("namespace", "")
                store.objects[resource, namespace, f"{resource}-{number}"] = document
        super().__init__(store, rights=[Right(resources=[resource]) for resource in objects], writable=())


def hook(days: int) -> Document:
    """Return a configuration whose authority is valid for so many days; for 0 it has none."""
    bundle = new_authority(datetime.now(UTC) - AUTHORITY_LIFE + timedelta(days=days, hours=1)).certificate
    config = {"caBundle": base64.b64encode(bundle).decode()} if days else {}
    return {"webhooks": [{"name": "zone.validate.dns.appthrust.io", "clientConfig": config}]}


def pod(component: str, version: str = __version__) -> Document:
    labels = {"app.kubernetes.io/component": component, "app.kubernetes.io/version": version}
    labels["app.kubernetes.io/name"] = "dnsapi"
    metadata = {"namespace": "dns-system", "name": component, "labels": labels}
    return {"metadata": metadata}
