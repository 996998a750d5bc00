"""The Zone and the records that the console's pages show."""

from kubectl_dns.client.cluster import Document
from libdnsapi.api.source_metadata.names import CONTRIBUTORS_ANNOTATION
from tests.kubectl_dns.memory_cluster import claim

ZONE = "dns/public"


def record(name: str, address: str = "192.0.2.1", **changes: object) -> Document:
    return claim(name, address=address, **{"spec__name": name, "status__fqdn": f"{name}.example.com", **changes})


def refusal(reason: str, message: str = "No.") -> list[Document]:
    return [{"type": "Accepted", "status": "False", "reason": reason, "message": message, "observedGeneration": 1}]


def made_for(name: str, source: str) -> Document:
    namespace = source.split("/")[1]
    return record(name, metadata__namespace=namespace, metadata__annotations={CONTRIBUTORS_ANNOTATION: source})
