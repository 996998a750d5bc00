"""One Zone with its RecordSets at one provider, as an earlier version settles it: all types, adopted and refused."""

from collections.abc import Sequence
from dataclasses import dataclass

from e2e import releases
from e2e.claims import DNS
from e2e.kube import Document, Kube
from e2e.stack import services
from e2e.stack.stack import Stack
from e2e.toolchain import daemons
from libdnsapi.api.names import RECONCILE_REQUEST_ANNOTATION
from tests.golden import record
from tests.golden.backends import Backend, with_options
from tests.golden.cluster import NAMESPACES, SMALL, await_word, claim, made, zone

PLAIN = tuple(one for one in record.PROGRAMMED if "adoption" not in one["spec"])
MANY = claim("many", a={"addresses": [f"198.51.100.{number}" for number in range(1, 13)]})


@dataclass(frozen=True)
class Site:
    """The controller reaches the provider at `port`. `prefix` keeps the RecordSets of several sites apart."""

    backend: Backend
    port: int
    prefix: str = ""

    @property
    def name(self) -> str:
        """The provider's short name, and the name of its Secret, identity and class."""
        return self.backend.service.component

    @property
    def provider(self) -> Document:
        return {"name": f"{self.name}.dns.appthrust.io", "version": "v1alpha1"}

    @property
    def identity_kind(self) -> tuple[str, str]:
        return f"{self.name}.dns.appthrust.io/v1alpha1", self.backend.identity_kind

    @property
    def zone(self) -> Document:
        found = zone(self.backend.domain.replace(".", "-"), self.backend.domain)
        found["spec"] |= {"provider": self.provider, "zoneClassRef": {"namespace": "platform", "name": self.name}}
        return found

    def platform(self) -> list[Document]:
        """Return Secret, identity and class."""
        metadata = {"namespace": "platform", "name": self.name}
        zone_class = {
            "provider": self.provider,
            "controllerName": f"{self.provider['name']}/controller",
            "identityRef": {"name": self.name},
            "parameters": self.backend.parameters,
            "allowedZones": {"namespaces": {"from": "All"}},
        }
        return [
            {"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "stringData": {"secret": self.backend.secret}},
            made(*self.identity_kind, "platform", self.name, self.backend.identity(self.port)),
            made(DNS, "ZoneClass", "platform", self.name, zone_class),
        ]

    def own(self, claim_: Document) -> Document:
        """Return a RecordSet for this site's Zone."""
        metadata = claim_["metadata"] | {"name": self.prefix + claim_["metadata"]["name"]}
        spec = claim_["spec"] | {"provider": self.provider, "zoneRef": self.zone["metadata"]}
        return claim_ | {"metadata": metadata, "spec": spec}

    def wanted(self) -> list[Document]:
        """Create a stranger's two records, and return the RecordSets that will be programmed. One adopts a record."""
        self.backend.put("taken", "203.0.113.1")
        adopted = claim("adopted", adoption=self.backend.put("adopted", "192.0.2.77"), a={"addresses": ["192.0.2.77"]})
        return [self.own(one) for one in (*PLAIN, MANY, adopted, *self.backend.specials)]


def serving(stack: Stack, kube: Kube, sites: Sequence[Site]) -> Stack:
    """Start the missing controllers of these sites, and core again with small ledger objects; return the stack."""
    daemons.stop_recorded(services.CORE.name, stack.layout.pids)
    kube.apply_all(NAMESPACES)
    stack = releases.with_providers(stack, [site.backend.service for site in sites], "platform")
    stack = with_options(stack, services.CORE, *SMALL)
    for site in sites:
        stack = site.backend.connect(stack, site.port)
    releases.start_services(stack)
    return stack


def settle(kube: Kube, sites: Sequence[Site]) -> None:
    """Have everything decided and, where it can be, programmed."""
    kube.apply_all(one for site in sites for one in (*site.platform(), site.zone))
    for site in sites:
        await_word(kube, site.zone, "True/Programmed")
    wanted = [(one, "True/Programmed") for site in sites for one in site.wanted()]
    _request(kube, sites, "1")  # else a release may refuse the adoption from an old list, until the next comparison
    refused = [(site.own(one), word) for site in sites for one, word in record.REFUSED]
    for claims in (wanted, refused):
        kube.apply_all(one for one, _ in claims)
        for one, word in claims:
            await_word(kube, one, word)
    _request(kube, sites, None)


def _request(kube: Kube, sites: Sequence[Site], value: str | None) -> None:
    """Set or remove the request to compare each Zone with its provider."""
    patch = {"metadata": {"annotations": {RECONCILE_REQUEST_ANNOTATION: value}}}
    for site in sites:
        kube.merge_patch(DNS, "Zone", "dns", site.zone["metadata"]["name"], patch)
