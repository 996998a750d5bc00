"""One scenario's domain, namespaces and DNS servers, and the steps that scenarios share."""

import time
from collections.abc import Callable, Iterable, Sequence
from contextlib import AbstractContextManager, ExitStack, closing
from dataclasses import dataclass
from functools import cached_property, partial
from pathlib import Path

from e2e.claims import DNS, is_true
from e2e.dnssec.judges import zone_text
from e2e.followers.addresses import Address
from e2e.followers.internet import HOUR, Internet, lookup, no_missed_answer, start
from e2e.kube import Document, Kube
from e2e.nameservers.bind import Bind
from e2e.nameservers.knot import Knot
from e2e.nameservers.server import NameServer
from e2e.polling import eventually
from e2e.stack import Stack
from e2e.stack.providers import rfc2136
from e2e.suite import manifests
from libdnsapi.api.names import RECONCILE_REQUEST_ANNOTATION

TTL = 1
"""Of the records, so that no cache hides an outage."""
NS_TTL = 3
"""Of name servers, where a scenario waits for resolvers to forget them."""
PAUSE = 0.5
HOSTS = {name: f"192.0.2.{number}" for number, name in enumerate(("www", "api", "shop", "mail", "docs", "vpn"), 1)}
"""Enough records that the guard of a protected Zone would hold their deletion."""


def key_of(document: Document) -> tuple[str, str, str, str]:
    """Return the arguments by which `Kube` finds an object."""
    return DNS, document["kind"], document["metadata"]["namespace"], document["metadata"]["name"]


def with_spec(document: Document, **fields: object) -> Document:
    """Return a manifest with other fields in its spec. None removes one."""
    return document | {"spec": {key: one for key, one in (document["spec"] | fields).items() if one is not None}}


def outlast(seconds: float) -> None:
    """Let a TTL or a delay pass. Caches count whole seconds, so this takes one more."""
    end = time.monotonic() + seconds + 1
    eventually(lambda: time.monotonic() > end, what="the end of a TTL")


@dataclass
class Hosted:
    """A Zone's manifest, and the server that has the zone."""

    zone: Document
    server: NameServer


@dataclass
class Site:
    """`name` is also the namespace of its Zones. Everything that it starts ends with `started`."""

    name: str
    stack: Stack
    folder: Path
    started: ExitStack
    with_unbound: bool = True

    @property
    def domain(self) -> str:
        """The domain of its Zones."""
        return f"{self.name}.example"

    @property
    def team(self) -> str:
        """The namespace of its RecordSets."""
        return f"{self.name}-team"

    @cached_property
    def kube(self) -> Kube:
        """An administrator's client. The first use creates the namespaces."""
        kube = self.started.enter_context(closing(self.stack.kube()))
        kube.apply_all([manifests.namespace(self.name), manifests.namespace(self.team, manifests.TEAM_LABEL)])
        return kube

    @cached_property
    def internet(self) -> Internet:
        """Its root and resolvers."""
        return Internet(self.folder, self.started, with_unbound=self.with_unbound)

    def names(self, hosts: Iterable[str] = HOSTS) -> list[str]:
        """Return full names."""
        return [f"{host}.{self.domain}" for host in hosts]

    def zone(self, name: str, zone_class: Document, **fields: object) -> Document:
        """Return a protected Zone that admits the team."""
        reference = {key: zone_class["metadata"][key] for key in ("namespace", "name")}
        zone = manifests.zone(self.name, name, self.domain, shared=True)
        zone = with_spec(zone, provider=zone_class["spec"]["provider"], zoneClassRef=reference, protection={})
        return with_spec(zone, **fields)

    def record(self, zone: Document, name: str, type_: str, body: Document, ttl: int = TTL) -> Document:
        """Return a RecordSet of the team."""
        spec = {"provider": zone["spec"]["provider"], "name": name, "type": type_, "ttl": ttl, type_.lower(): body}
        reference = {"namespace": self.name, "name": zone["metadata"]["name"]}
        object_name = f"{reference['name']}-{name}-{type_}".lower().replace("@", "apex").replace("*", "any")
        return manifests.record_set(self.team, object_name, reference, spec)

    def host(self, zone: Document, name: str, address: str, ttl: int = TTL) -> Document:
        """Return an A RecordSet of the team."""
        return self.record(zone, name, "A", {"addresses": [address]}, ttl)

    def hosts(self, zone: Document) -> list[Document]:
        """Return the RecordSets of `HOSTS`."""
        return [self.host(zone, *one) for one in HOSTS.items()]

    def hosted(self, name: str, kind: type[NameServer], ns_ttl: int = HOUR, **fields: object) -> Hosted:
        """Start a server and apply its class. The Zone, with these fields in its spec, is not applied."""
        domain = str(fields.get("domainName", self.domain))
        text = zone_text(f"{name}.servers.example", ns_ttl)
        server = start(kind(self.folder / name, zones=[domain], first_version=text), self.started)
        *_, zone_class = self.apply(*rfc2136.platform(server, f"{self.name}-{name}"))
        return Hosted(self.zone(name, zone_class, **fields), server)

    def leader(self, ns_ttl: int = HOUR, **fields: object) -> Hosted:
        """Publish `HOSTS` on a BIND."""
        leader = self.hosted("bind", Bind, ns_ttl, **fields)
        self.program(leader.zone, *self.hosts(leader.zone))
        return leader

    def follower(self, leader: Document, serve: str = "Standby", ns_ttl: int = HOUR, **fields: object) -> Hosted:
        """Let a Zone on a Knot follow."""
        follows = {"name": leader["metadata"]["name"], "serve": serve}
        follower = self.hosted("knot", Knot, ns_ttl, follows=follows, **fields)
        self.program(follower.zone)
        return follower

    def connect(self, hosted: Hosted) -> Address:
        """Make a server reachable for the resolvers."""
        return self.internet.connect(hosted.server.port, self.name_servers(hosted.zone))

    def delegate(self, *hosted: Hosted, ttl: int = HOUR) -> None:
        """Enter the name servers of these Zones at the registry."""
        self.internet.delegate(self.domain, [name for one in hosted for name in self.name_servers(one.zone)], ttl)

    def judged(self, *hosted: Hosted) -> AbstractContextManager[None]:
        """Delegate to these servers. The block fails if one of them, or a resolver, misses an answer for `HOSTS`."""
        for one in hosted:
            self.connect(one)
        self.delegate(*hosted)
        return no_missed_answer([*self.internet.ports, *(one.server.port for one in hosted)], self.names())

    def name_servers(self, zone: Document) -> Sequence[str]:
        """Return the provider's own name servers."""
        return list(self.wait(zone, lambda status: "nameServers" in status)["nameServers"])

    def answers(self, port: int, hosts: Iterable[str] = HOSTS) -> dict[str, str]:
        """Ask a server or resolver once for the address of each host."""
        return {host: " ".join(lookup(port, f"{host}.{self.domain}")) for host in hosts}

    def await_answers(self, port: int, wanted: dict[str, str]) -> None:
        """Wait for these addresses. An empty one stands for no answer."""
        eventually(partial(self.answers, port, wanted), lambda seen: seen == wanted, pause=PAUSE, what=str(wanted))

    def apply(self, *documents: Document) -> list[Document]:
        """Apply manifests."""
        return self.kube.apply_all(documents)

    def program(self, *documents: Document) -> None:
        """Apply manifests, and wait until they are Programmed."""
        for one in self.apply(*documents):
            eventually(partial(self.get, one), partial(is_true, kind="Programmed"), pause=PAUSE, what="Programmed")

    def annotate(self, document: Document, name: str, value: str) -> None:
        """Set an annotation."""
        self.kube.merge_patch(*key_of(document), {"metadata": {"annotations": {name: value}}})

    def compare(self, zone: Document) -> None:
        """Ask for the comparison that would otherwise come within ten minutes."""
        self.annotate(zone, RECONCILE_REQUEST_ANNOTATION, str(time.time()))

    def delete(self, *documents: Document) -> None:
        """Delete objects, and wait until they are gone."""
        for one in documents:
            self.kube.delete(*key_of(one))
        for one in documents:
            eventually(partial(self.kube.find, *key_of(one)), lambda found: not found, pause=PAUSE, what="deletion")

    def get(self, document: Document) -> Document:
        """Read an object, without what would clutter a failure's message."""
        found = self.kube.get(*key_of(document))
        found["metadata"].pop("managedFields", None)
        return found

    def wait(self, document: Document, holds: Callable[[Document], bool]) -> Document:
        """Wait for a status, and return it."""
        status: Document = eventually(lambda: self.get(document)["status"], holds, pause=PAUSE)
        return status

    def reaches(self, zone: Document, state: str, **fields: object) -> Document:
        """Wait until `status.following` has a state and these fields, and return it."""
        wanted = {"state": state, **fields}
        return dict(self.wait(zone, lambda one: wanted.items() <= one.get("following", {}).items())["following"])

    def copies(self) -> list[str]:
        """Return the record names of the RecordSets in the Zones' namespace, where only dnsapi writes."""
        return sorted(one["spec"]["name"] for one in self.kube.list(DNS, "RecordSet", self.name))
