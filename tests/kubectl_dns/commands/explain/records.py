"""Records for `explain`: members, a delegation, one that waits, and a resolver to ask about them."""

import dns.resolver

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects import claims
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.models import RecordSet
from libdnsapi.api.status.waits import WAITS, WaitCause
from tests.apiserver.manifests import ABSENT, changed
from tests.apiserver.program import condition
from tests.kubectl_dns.memory_cluster import claim, member
from tests.kubectl_dns.objects.claims import ACCEPTED

BLUE, GREEN = member("blue", weight=90, healthCheckID="0f1e"), member("green", "192.0.2.2", weight=10)
DELEGATION = claim(
    "delegation",
    spec__type="NS",
    spec__a=ABSENT,
    spec__ns={"fromZone": {"namespace": "dns", "name": "child"}},
    status__nameServers=["ns1.example.org"],
)


def describe(claim: Document) -> ClaimedRecord:
    return claims.describe_record(RecordSet.read(claim), {})


def resolver_at(server: str) -> dns.resolver.Resolver:
    resolver = dns.resolver.Resolver(configure=False)
    resolver.nameservers, resolver.port = ["127.0.0.1"], int(server.rpartition(":")[2])
    return resolver


def waiting(one: Document, cause: str, refusal: str = "") -> Document:
    text = WAITS[WaitCause(cause)]
    accepted = condition("Accepted", "False", refusal) if refusal else ACCEPTED
    return changed(
        one,
        status__conditions=[accepted, condition("Programmed", "False", text.reason)],
        status__waitsFor={"cause": cause, "needsPerson": text.needs_person},
    )
