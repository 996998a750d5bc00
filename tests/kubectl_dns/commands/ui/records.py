"""The Zone and the records that the console's pages show."""

from kubectl_dns.client.cluster import Document
from tests.kubectl_dns.memory_cluster import claim

ZONE = "dns/public"


def record(name: str, address: str = "192.0.2.1", **changes: object) -> Document:
    return claim(name, address=address, **{"spec__name": name, "status__fqdn": f"{name}.example.com", **changes})


def refusal(reason: str, message: str = "No.") -> list[Document]:
    return [{"type": "Accepted", "status": "False", "reason": reason, "message": message, "observedGeneration": 1}]
