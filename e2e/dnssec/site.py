"""One scenario's domain below example.com: its manifests, and the steps that scenarios share."""

from collections.abc import Callable
from contextlib import ExitStack
from dataclasses import dataclass
from functools import partial
from uuid import uuid4

from e2e.claims import DNS, is_true
from e2e.dnssec.controllers import Controllers
from e2e.dnssec.judges import INSECURE, SECURE, TTL, Judges
from e2e.kube import Document, Kube
from e2e.nameservers.queries import ask
from e2e.nameservers.server import NameServer
from e2e.polling import WITHIN_SECONDS, eventually
from e2e.stack.layout import ACCOUNT_ID
from e2e.stack.providers import rfc2136
from e2e.suite import manifests
from libdnsapi.api.names import RECONCILE_REQUEST_ANNOTATION

NAMESPACE = "signed"
SIGNED, UNSIGNED = {"state": "Signed"}, {"state": "Unsigned"}


def zone_in(zone_class: Document, name: str, domain: str, dnssec: Document | None) -> Document:
    """Return a Zone of a class."""
    zone = manifests.zone(NAMESPACE, name, domain)
    reference = {key: zone_class["metadata"][key] for key in ("namespace", "name")}
    zone["spec"] |= {"provider": zone_class["spec"]["provider"], "zoneClassRef": reference}
    return with_dnssec(zone, dnssec)


def with_dnssec(zone: Document, dnssec: Document | None) -> Document:
    """Return a Zone with another `spec.dnssec`, or without it."""
    return zone | {"spec": {key: one for key, one in (zone["spec"] | {"dnssec": dnssec}).items() if one is not None}}


def record(zone: Document, name: str, type_: str, body: Document, ttl: int = TTL) -> Document:
    """Return a RecordSet."""
    field = type_.lower() if type_ in {"A", "AAAA", "TXT", "CNAME", "MX", "CAA", "NS"} else "rdata"
    spec = {"provider": zone["spec"]["provider"], "name": name, "type": type_, "ttl": ttl, field: body}
    owner = zone["metadata"]["name"]
    return manifests.record_set(NAMESPACE, f"{owner}-{name}-{type_}".lower().replace("_", ""), {"name": owner}, spec)


def www(zone: Document, address: str = "192.0.2.1", ttl: int = TTL) -> Document:
    """Return the RecordSet that the judges ask for."""
    return record(zone, "www", "A", {"addresses": [address]}, ttl)


def address_of(document: Document) -> tuple[str, str, str, str]:
    """Return the arguments by which `Kube` finds an object."""
    return DNS, document["kind"], NAMESPACE, document["metadata"]["name"]


@dataclass
class Site:
    """A scenario's own domain, judges and client. `parent` is the Zone that all share."""

    name: str
    parent: Document
    kube: Kube
    judges: Judges
    controllers: Controllers
    started: ExitStack
    kms_key: str = ""
    """The key of its last Zone at Route 53."""

    @property
    def domain(self) -> str:
        """The child's domain."""
        return self.judges.domain

    def server[ServerT: NameServer](self, kind: Callable[..., ServerT], role: str = "own", **fields: object) -> ServerT:
        """Start a server that signs the domain with new keys."""
        tree = self.judges.tree
        return tree.add(kind(tree.folder / f"{self.name}-{role}", zones=[self.domain], signed=True, **fields))

    def on_server(self, server: NameServer, dnssec: Document | None, name: str = "") -> Document:
        """Publish a Zone on a DNS server, once that offers a DS."""
        eventually(partial(ask, server, self.domain, "CDS"), pause=0.5, what="a CDS")
        *_, zone_class = self.apply(*rfc2136.platform(server, server.folder.name))
        return self.publish(zone_in(zone_class, name or self.name, self.domain, dnssec), server.port)

    def at_route53(self, dnssec: Document | None, deletion_policy: str = "Delete") -> Document:
        """Publish a Zone at Route 53, in a new class with a new KMS key."""
        key = uuid4()
        self.kms_key = f"arn:aws:kms:us-east-1:{ACCOUNT_ID}:key/{key}"
        zone_class = manifests.zone_class(f"key-{key}", deletion_policy)
        zone_class["spec"]["parameters"]["dnssec"] = {"kmsKeyARN": self.kms_key}
        self.apply(zone_class)
        zone = zone_in(zone_class, self.name, self.domain, dnssec)
        return self.publish(zone, self.controllers.stack.emulator.dns_port)

    def publish(self, zone: Document, port: int, ttl: int = TTL) -> Document:
        """Publish a Zone with one record. Its name servers answer at `port`."""
        self.apply(zone)
        servers = self.wait(zone, lambda status: "nameServers" in status)["nameServers"]
        self.judges.tree.ports.update({one.rstrip("."): port for one in servers})
        self.program(www(zone, ttl=ttl))
        return zone

    def following(self, type_: str, zone: Document, ttl: int = TTL) -> Document:
        """Return the parent's NS or DS RecordSet with `fromZone`."""
        return record(self.parent, self.name, type_, {"fromZone": {"name": zone["metadata"]["name"]}}, ttl)

    def pasted(self, values: list[str]) -> Document:
        """Return the parent's DS RecordSet with fixed values."""
        return record(self.parent, self.name, "DS", {"values": values})

    def delegate(self, zone: Document, ttl: int = TTL) -> None:
        """Delegate without a DS. From now on, the judges ask every second."""
        self.program(self.following("NS", zone, ttl))
        self.started.enter_context(self.judges.asking())
        self.judges.agree(INSECURE, rounds=1)

    def secure(self, zone: Document, ds_ttl: int = TTL) -> None:
        """Delegate with a DS that follows, and wait for secure answers."""
        self.delegate(zone)
        self.apply(self.following("DS", zone, ds_ttl))
        self.judges.agree(SECURE, rounds=1)

    def published(self, type_: str) -> list[str]:
        """Return the NS or DS that the parent's server has."""
        return list(ask(self.judges.tree.parent, self.domain, type_))

    def apply(self, *documents: Document) -> list[Document]:
        """Apply manifests."""
        return self.kube.apply_all(documents)

    def program(self, *documents: Document) -> None:
        """Apply manifests, and wait until they are Programmed."""
        for one in self.apply(*documents):
            eventually(partial(self.get, one), partial(is_true, kind="Programmed"), pause=0.5, what="Programmed")

    def delete(self, *documents: Document) -> None:
        """Delete objects, and wait until they are gone."""
        for one in documents:
            self.kube.delete(*address_of(one))
        for one in documents:
            eventually(partial(self.kube.find, *address_of(one)), lambda found: not found, pause=1, what="deletion")

    def delete_delegated(self, zone: Document) -> None:
        """Delete a delegated Zone with its record. The judges do not ask until its delegation has expired.

        A validator that still has the delegation gets an answer from the child, and NXDOMAIN for its DS. It then fails,
        and Unbound remembers that for a minute. No order of deletions avoids this, even for an unsigned child.
        """
        with self.judges.pause:
            self.delete(www(zone), zone)
            assert self.published("DS") == self.published("NS") == []
            eventually(lambda: not self.judges.tree.referrals.remembers(self.domain), what="an expired delegation")

    def get(self, document: Document) -> Document:
        """Read an object, without what would clutter a failure's message."""
        found = self.kube.get(*address_of(document))
        found["metadata"].pop("managedFields", None)
        return found

    def wait(self, document: Document, holds: Callable[[Document], bool]) -> Document:
        """Wait for a status, and return it."""
        status: Document = eventually(lambda: self.get(document)["status"], holds, pause=0.5)
        return status

    def reaches(self, zone: Document, state: str, cause: str = "") -> Document:
        """Wait until a Zone's signing has a state, and perhaps waits for something. Return `status.dnssec`."""
        signing: Document = eventually(
            lambda: self.get(zone)["status"]["dnssec"],
            lambda seen: seen["state"] == state and cause in {"", seen.get("waitsFor", {}).get("cause")},
            pause=1,
            within=2 * WITHIN_SECONDS,
            what=f"{state} {cause}",
        )
        return signing

    def compare(self, zone: Document) -> None:
        """Ask for the comparison that would otherwise come within ten minutes."""
        annotations = {RECONCILE_REQUEST_ANNOTATION: uuid4().hex}
        self.kube.merge_patch(*address_of(zone), {"metadata": {"annotations": annotations}})
