"""One Zone with its RecordSets at one provider, as an earlier version settles it: all types, adopted and refused."""

from collections.abc import Iterator, Sequence
from contextlib import ExitStack, closing, contextmanager
from dataclasses import dataclass, field
from pathlib import Path

from e2e import releases
from e2e.claims import DNS
from e2e.kube import Document, Kube
from e2e.stack import services
from e2e.stack.stack import Stack
from e2e.toolchain import daemons
from libdnsapi.api.names import RECONCILE_REQUEST_ANNOTATION
from tests.golden import record
from tests.golden.backends import Backend, Cloudflare, DnsServer, PrivateRoute53, Route53, SharedRoute53, with_options
from tests.golden.clouds import Azure, Bridge, Google, PrivateAzure, PrivateGoogle
from tests.golden.cluster import NAMESPACES, SMALL, await_word, claim, made, zone
from tests.golden.scenes import LACKING

PLAIN = tuple(one for one in record.PROGRAMMED if "adoption" not in one["spec"])
MANY = claim("many", a={"addresses": [f"198.51.100.{number}" for number in range(1, 13)]})
GENERIC = claim("sip", "SRV", at="_sip._tcp", rdata={"values": ["10 5 5060 sip.example.net."]})
_SINCE_THIRD = (Route53, Cloudflare, DnsServer, Google, Azure, Bridge, SharedRoute53, PrivateRoute53)
BACKENDS = dict.fromkeys(releases.BY_VERSION.values(), _SINCE_THIRD) | {
    releases.FIRST: (Route53,),
    releases.SECOND: (Route53, Cloudflare, DnsServer),
}
"""What runs side by side in a cluster of each release."""
ALONE = (PrivateGoogle, PrivateAzure)
"""Each has its own emulator, and a controller reaches only one."""


@dataclass(frozen=True)
class Site:
    """The controller reaches the provider at `port`. `prefix` keeps the RecordSets of several sites apart."""

    backend: Backend
    port: int
    release: str
    prefix: str = ""

    @property
    def name(self) -> str:
        """The name of its Secret, identity and class."""
        return self.backend.name()

    @property
    def since_third(self) -> bool:
        return self.release not in {releases.FIRST, releases.SECOND}

    @property
    def since_ninth(self) -> bool:
        commits = list(releases.BY_VERSION.values())
        return commits.index(self.release) >= commits.index(releases.NINTH)

    @property
    def provider(self) -> Document:
        return {"name": f"{self.backend.service.component}.dns.appthrust.io", "version": "v1alpha1"}

    @property
    def identity_kind(self) -> tuple[str, str]:
        return f"{self.provider['name']}/v1alpha1", self.backend.identity_kind

    @property
    def zone(self) -> Document:
        found = zone(self.backend.domain.replace(".", "-"), self.backend.domain, ("SRV",) if self.since_third else ())
        found["spec"] |= {"provider": self.provider, "zoneClassRef": {"namespace": "platform", "name": self.name}}
        if self.backend.zone_adoption:
            found["spec"]["adoption"] = self.backend.zone_adoption
        if self.backend.variant == "shared" or self.since_ninth:  # else a team cannot adopt
            found["metadata"]["annotations"] = {"dns.appthrust.io/allow-adoption": "true"}
        return found

    @property
    def zone_ref(self) -> Document:
        return {key: self.zone["metadata"][key] for key in ("namespace", "name")}

    def platform(self) -> list[Document]:
        """Return Secret, identity and class."""
        metadata = {"namespace": "platform", "name": self.name}
        zone_class = {
            "provider": self.provider,
            "controllerName": f"{self.provider['name']}/{self.backend.instance}",
            "identityRef": {"name": self.name},
            "parameters": self.backend.parameters,
            "allowedZones": {"namespaces": {"from": "All"}},
        }
        if self.backend.variant == "private":
            zone_class["allowedZones"]["domainNames"] = [self.backend.domain]
        return [
            {"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "stringData": {"secret": self.backend.secret}},
            made(*self.identity_kind, "platform", self.name, self.backend.identity(self.port)),
            made(DNS, "ZoneClass", "platform", self.name, zone_class),
        ]

    def own(self, claim_: Document) -> Document:
        """Return a RecordSet for this site's Zone."""
        metadata = claim_["metadata"] | {"name": self.prefix + claim_["metadata"]["name"]}
        spec = claim_["spec"] | {"provider": self.provider, "zoneRef": self.zone_ref}
        return claim_ | {"metadata": metadata, "spec": spec}

    def wanted(self) -> list[Document]:
        """Create a stranger's two records, and return the RecordSets that will be programmed. One adopts a record."""
        self.backend.put("taken", "203.0.113.1")
        adopted = claim("adopted", adoption=self.backend.put("adopted", "192.0.2.77"), a={"addresses": ["192.0.2.77"]})
        plain = (one for one in PLAIN if one["metadata"]["name"] not in LACKING.get(self.name, ()))
        later = (GENERIC, *self.backend.since_third) if self.since_third else ()
        return [self.own(one) for one in (*plain, MANY, adopted, *self.backend.specials, *later)]


@dataclass(frozen=True)
class NamedSite(Site):
    """Its Zone is named after the site, because several can have one domain. `spec` has more fields for the Zone."""

    spec: Document = field(default_factory=dict)

    @property
    def zone(self) -> Document:
        found = super().zone
        metadata = {"namespace": "dns", "name": self.name}  # without a permission to adopt
        return found | {"metadata": metadata, "spec": found["spec"] | self.spec}


def serving(stack: Stack, kube: Kube, sites: Sequence[Site]) -> Stack:
    """Start the missing controllers of these sites, and core again with small ledger objects; return the stack."""
    daemons.stop_recorded(services.CORE.name, stack.layout.pids)
    kube.apply_all(NAMESPACES)
    stack = releases.with_services(stack, {site.backend.service: site.backend.values for site in sites})
    stack = with_options(stack, services.CORE, *SMALL)
    for site in sites:
        stack = site.backend.connect(stack, site.port)
    releases.start_services(stack)
    return stack


@contextmanager
def side_by_side(release: str, folder: Path) -> Iterator[tuple[Stack, Kube, list[Site]]]:
    """Run a release with the controllers of all its providers. The sites have no objects yet."""
    with releases.stack_of(release, folder) as stack, closing(stack.kube()) as kube, ExitStack() as running:
        backends = [
            running.enter_context(kind(stack, f"{kind.name()}.example").running()) for kind in BACKENDS[release]
        ]
        sites = [Site(one, one.port, release, prefix=f"{one.name()}-") for one in backends]
        yield serving(stack, kube, sites), kube, sites


def create_zones(kube: Kube, sites: Sequence[Site]) -> None:
    kube.apply_all(one for site in sites for one in (*site.platform(), site.zone))
    for site in sites:
        await_word(kube, site.zone, "True/Programmed")


def settle(kube: Kube, sites: Sequence[Site]) -> None:
    """Have everything decided and, where it can be, programmed."""
    create_zones(kube, sites)
    wanted = [(one, "True/Programmed") for site in sites for one in site.wanted()]
    # Else a release may refuse the adoption from an old list, until the next comparison.
    request_comparison(kube, sites, "1")
    refused = [(site.own(one), word) for site in sites for one, word in record.REFUSED]
    for claims in (wanted, refused):
        kube.apply_all(one for one, _ in claims)
        for one, word in claims:
            await_word(kube, one, word)
    request_comparison(kube, sites, None)


def request_comparison(kube: Kube, sites: Sequence[Site], value: str | None) -> None:
    """Set or remove the request to compare each Zone with its provider."""
    patch = {"metadata": {"annotations": {RECONCILE_REQUEST_ANNOTATION: value}}}
    for site in sites:
        kube.merge_patch(DNS, "Zone", "dns", site.zone["metadata"]["name"], patch)
