"""Stored RecordSets for `set`, and the marks of those that a pipeline made."""

from kubectl_dns.client.cluster import Document
from tests.kubectl_dns.memory_cluster import claim

SOURCES = {"app.kubernetes.io/managed-by": "dnsapi-sources"}
CONTRIBUTORS = {"sources.dns.appthrust.io/contributors": "Ingress/team-a/shop"}


def of_type(type_: str, **spec: object) -> Document:
    made = claim("www", spec__type=type_)
    return made | {"spec": {name: one for name, one in made["spec"].items() if name != "a"} | spec}
