"""A signed Zone at Route 53 with a signed child at each provider that signs. The parent has their NS and DS.

All TTLs are short, so that Zones settle in about a minute. Cloudflare's own TTLs cannot be, so its Zone needs a day.
The DNS server's zone is older than its Zone, and needs two.
"""

from collections.abc import Iterator, Sequence
from contextlib import closing, contextmanager
from typing import ClassVar, Self
from urllib.parse import urlsplit

from dns.dnssec import make_ds
from dns.rdata import from_text

from e2e.claims import DNS
from e2e.emulators.cloudflare import app as cloudflare_app
from e2e.emulators.cloudflare import world as cloudflare
from e2e.emulators.cloudflare.remote import Remote
from e2e.emulators.route53.edits import RecordDocument, RecordEdits
from e2e.kube import Document, Kube
from e2e.nameservers.bind import Bind
from e2e.nameservers.queries import ask
from e2e.nameservers.server import ZONE
from e2e.polling import WITHIN_SECONDS, eventually
from e2e.stack.layout import ACCOUNT_ID
from libdnsapi.api.names import RECONCILE_REQUEST_ANNOTATION
from tests.golden.backends import TOKEN, Cloudflare, DnsServer, Route53, route53_client
from tests.golden.clouds import Google, in_a_thread
from tests.golden.cluster import await_word, claim
from tests.golden.sites import NamedSite, create_zones

TTL = 5
KMS_KEY = f"arn:aws:kms:us-east-1:{ACCOUNT_ID}:key/1234abcd-12ab-34cd-56ef-1234567890ab"
SIGNED: Document = {"dnssec": {"state": "Signed"}}


class SignedRoute53(Route53):
    parameters: ClassVar[Document] = {"dnssec": {"kmsKeyARN": KMS_KEY}}

    @contextmanager
    def running(self) -> Iterator[Self]:
        self.stack.emulator.settings(apexTtl=TTL)
        with super().running():
            yield self

    def recorded(self) -> Document:
        found = super().recorded()
        with closing(route53_client(self.stack)) as client:
            answer = client.get_dnssec(HostedZoneId=found["id"])
        return found | {"dnssec": {key: answer[key] for key in ("Status", "KeySigningKeys")}}


class Parent(SignedRoute53):
    variant = "parent"


class SignedCloudflare(Cloudflare):
    """Its emulator runs in a thread, because the control API does not show signing."""

    @contextmanager
    def running(self) -> Iterator[Self]:
        self.world = cloudflare.World()
        self.world.add_token(TOKEN, "a" * 32)
        with in_a_thread(cloudflare_app.serving(self.world)) as url:
            self.remote, self.port = Remote(url), urlsplit(url).port
            yield self

    def recorded(self) -> Document:
        (zone,) = self.world.zones.values()
        return self.zone() | {"dnssec": zone.dnssec}


class SignedGoogle(Google):
    @contextmanager
    def running(self) -> Iterator[Self]:
        with super().running():
            self.world.apex_ttl = TTL
            yield self

    def recorded(self) -> Document:
        (zone,) = self.world.zones.values()
        return self.zone() | {"keyGeneration": zone.key_generation}


class SigningDnsServer(DnsServer):
    def configured(self) -> Bind:
        server = super().configured()
        server.signed, server.inline, server.policy = True, False, "quick"
        server.first_version = ZONE.replace("300", str(TTL))
        return server

    @contextmanager
    def running(self) -> Iterator[Self]:
        with super().running():
            eventually(lambda: ask(self.server, self.domain, "CDS"), what="a CDS")
            yield self


CHILDREN = (SignedRoute53, SignedCloudflare, SignedGoogle, SigningDnsServer)
DOMAINS = {Parent: "example.com", **{kind: f"{kind.name()}.example.com" for kind in CHILDREN}}
SPECS = {kind.name(): {"dnssec": {}} if kind is SigningDnsServer else SIGNED for kind in DOMAINS}


def moments(kube: Kube, sites: Sequence[NamedSite]) -> Iterator[str]:
    """Bring about each of `SIGNED_MOMENTS`, and yield its name."""
    parent, route53, slow, google, server = sites
    create_zones(kube, sites)
    published = [site.own(claim("www", ttl=60 if site is slow else TTL)) for site in sites]
    for one in kube.apply_all([*published, *(_following(parent, site, "NS") for site in sites[1:])]):
        await_word(kube, one, "True/Programmed")
    for one in kube.apply_all(_following(parent, site, "DS") for site in (route53, google)):
        _await_state(kube, one["spec"]["name"], "Ready")
        await_word(kube, one, "True/Programmed")
    _await_state(kube, server.name, "Settling", "CachedAnswers")
    _take_over_ds(kube, parent, server, _following(parent, server, "DS"))
    _await_state(kube, parent.name, "Ready")
    waiting = _following(parent, slow, "DS")
    await_word(kube, kube.apply(waiting), "True/Accepted")
    _await_state(kube, slow.name, "Settling", "CachedAnswers")
    yield "settling"

    _take_over_ds(kube, parent, slow, waiting)
    yield "secure"

    for site in (parent, route53, slow, google):
        kube.merge_patch(DNS, "Zone", "dns", site.name, {"spec": {"dnssec": {"state": "Unsigned"}}})
    for site in (parent, route53, slow, google):
        _await_state(kube, site.name, "Leaving", "Registrar" if site is parent else "CachedDS")
    yield "leaving"


def _following(parent: NamedSite, child: NamedSite, type_: str) -> Document:
    body = {"ns" if type_ == "NS" else "rdata": {"fromZone": {"name": child.name}}}
    return parent.own(claim(f"{child.name}-{type_.lower()}", type_, namespace="dns", ttl=TTL, at=child.name, **body))


def _take_over_ds(kube: Kube, parent: NamedSite, child: NamedSite, waiting: Document) -> None:
    """A DS that the parent already has ends the child's wait. Its RecordSet then adopts it."""
    (key,) = kube.get(DNS, "Zone", "dns", child.name)["status"]["dnssec"]["keys"]
    ds = make_ds(f"{child.backend.domain}.", from_text("IN", "DNSKEY", key), "SHA256").to_text()
    kube.apply(waiting | {"spec": waiting["spec"] | {"adoption": {"enabled": True}}})
    record = RecordDocument(name=child.backend.domain, type="DS", ttl=TTL, values=(ds,))
    parent.backend.stack.emulator.edit(RecordEdits(hosted_zone_id=parent.backend.zone()["id"], put=(record,)))
    kube.merge_patch(
        DNS, "Zone", "dns", parent.name, {"metadata": {"annotations": {RECONCILE_REQUEST_ANNOTATION: child.name}}}
    )
    _await_state(kube, child.name, "Ready")
    await_word(kube, waiting, "True/Programmed")


def _await_state(kube: Kube, name: str, state: str, cause: str | None = None) -> None:
    eventually(
        lambda: kube.get(DNS, "Zone", "dns", name)["status"]["dnssec"],
        lambda seen: (seen["state"], seen.get("waitsFor", {}).get("cause")) == (state, cause),
        within=3 * WITHIN_SECONDS,
        pause=1,
        what=f"{state} of {name}",
    )
