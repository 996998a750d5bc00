"""What the source objects and pipelines ask for, read as docs/how-to/sources.md describes it."""

from collections import defaultdict
from collections.abc import Callable, Iterator
from math import inf
from typing import NamedTuple

from tests.simulation.judge.objects import Document
from tests.simulation.judge.resolver import EVERYWHERE, FAMILIES, is_within
from tests.simulation.sources.manifests import MISTYPED, NOWHERE, PROXIED, PRYING, RESOURCES, type_of
from tests.simulation.sources.views import View
from tests.simulation.world.records import Routing

GRACE = 300
_WEB_PORTS = {80, 443, 8080, 8443}
"""Of the ports that Cloudflare proxies, those that stories use."""
_ALIASES = {"elb.amazonaws.com": ("A",), "cloudfront.net": FAMILIES}
_OPTIONS = {
    "aws-failover": ("failover", str.capitalize),
    "aws-geolocation-country-code": ("geolocation", "/{}/".format),
    "aws-health-check-id": ("healthCheckID", str),
    "aws-weight": ("weight", int),
}


class Wish(NamedTuple):
    """One name of one object. It has no targets while it is withheld or has a mistake."""

    kind: str
    namespace: str
    name: str
    host: str
    targets: tuple[str, ...]
    member: str
    routing: Routing
    mistyped: bool
    selected: bool
    lacks_address: bool = False
    """Nothing but the address of its load balancer is missing."""
    has_aliases: bool = True
    """Whether the provider has aliases for the hosts of AWS."""
    proxied: bool | None = None
    ttl: int | None = None
    """These two are what the object says, or else its Gateway."""
    is_web: bool = True
    """Whether its clients speak HTTP, as far as the object shows."""

    @property
    def source(self) -> str:
        return f"{self.kind}/{self.namespace}/{self.name}"

    @property
    def records(self) -> set[tuple[str, str]]:
        """Type and target of each record."""
        if not self.has_aliases:
            return {(type_of(target), target) for target in self.targets}
        return {(type_, target) for target in self.targets for type_ in _types(target)}

    @property
    def serves_all(self) -> bool:
        """Whether it has targets, and not only for the clients of one place."""
        return bool(self.targets) and dict(self.routing).get("geolocation", EVERYWHERE) == EVERYWHERE

    def has(self, family: str) -> bool:
        return any(type_ in {family, "CNAME"} and target != NOWHERE for type_, target in self.records)


class Moment(NamedTuple):
    """What is asked for from a time on. `kept` are earlier wishes, each with the time until which its records stay."""

    since: float
    wishes: list[Wish]
    kept: dict[Wish, float]
    pipelines: list[Document]
    is_protected: bool = False
    removed_kinds: frozenset[str] = frozenset()
    cut_off: frozenset[str] = frozenset()
    """The domains whose Zones are deleted, or have left the pipeline."""
    domains: frozenset[str] = frozenset()
    """Those of all Zones that there were."""

    def is_cut_off(self, host: str) -> bool:
        """Whether no pipeline has a Zone for a name, although there was one."""
        above = {domain for domain in self.domains if is_within(host, domain)}
        return bool(above) and above <= self.cut_off

    def keeps(self, source: str, namespace: str, host: str) -> bool:
        """Whether an object's record stays without an end: it lacks only its address, and no other object has one."""
        asking = self.at(namespace, host)
        is_waiting = any(each.lacks_address and each.source == source for each in asking)
        return self.is_protected and is_waiting and not any(each.serves_all for each in asking)

    @property
    def hands_over(self) -> bool:
        """Whether a name whose record is kept may pass to another namespace."""
        specs = (each["spec"] for each in self.pipelines)
        return any(each["policy"] == "upsert-only" and each.get("namespaceHandover") for each in specs)

    def at(self, namespace: str, host: str) -> list[Wish]:
        return [each for each in self.wishes if (each.namespace, each.host) == (namespace, host)]

    def selects(self, namespace: str) -> bool:
        """Return True if `spec.namespaces` of a pipeline admits a namespace."""
        return any(namespace in each["spec"].get("namespaces", [namespace]) for each in self.pipelines)

    def policies(self, namespace: str, host: str) -> list[str]:
        """Return the policy of each pipeline that covers a name."""
        if self.is_cut_off(host):
            return []
        specs = (each["spec"] for each in self.pipelines if each["metadata"].get("namespace", namespace) == namespace)
        return [one["policy"] for one in specs if not any(is_within(host, x) for x in one["domainFilter"]["exclude"])]


class Wishes:
    """Follows the objects. `is_published` tells whether a RecordSet comes from a wish."""

    def __init__(self, is_published: Callable[[Wish], bool], view: View) -> None:
        self._view = view
        self.moments = [Moment(-inf, [], {}, [])]
        self.removed_kinds: set[str] = set()
        self._objects: dict[str, dict[tuple[str, str], Document]] = defaultdict(dict)
        self._is_published = is_published
        self._is_protected = False
        self._is_selected: dict[str, bool] = {}
        """By domain: whether a pipeline that selects Zones can use its Zone."""

    def find(self, kind: str, namespace: str, name: str) -> Document:
        return self._objects[kind][namespace, name]

    def list_unfiltered(self) -> list[Wish]:
        """Return the wishes as if there were no pipeline, without those for the other view."""
        documents = (document for kind in RESOURCES for document in self._objects[kind].values())
        wishes = (wish for document in documents for wish in self._read(document, []))
        return [wish for wish in wishes if wish.selected]

    def since(self, time: float) -> list[Moment]:
        return self.moments[sum(each.since <= time for each in self.moments) - 1 :]

    def object_changed(self, kind: str, document: Document, now: float, *, gone: bool) -> None:
        metadata = document["metadata"]
        if kind == "Zone":
            self._is_protected = "protection" in document["spec"]
            self._note_zone(document, now)
            return
        if kind == "Namespace" and "deletionTimestamp" in metadata:  # the objects of a removed kind cannot come back
            last = self.moments[-1]
            ended = {
                wish for wish in last.kept if wish.namespace == metadata["name"] and wish.kind in self.removed_kinds
            }
            kept = {wish: until for wish, until in last.kept.items() if wish not in ended}
            self._add(Moment(now, last.wishes, kept, last.pipelines, self._is_protected))
        if kind == "CustomResourceDefinition":
            note = self.removed_kinds.add if "deletionTimestamp" in metadata else self.removed_kinds.discard
            note(document["spec"]["names"]["kind"])
        elif kind in {*RESOURCES, "Gateway", "DNSProvider", "ClusterDNSProvider"}:
            key = metadata.get("namespace", ""), metadata["name"]
            self._objects[kind][key] = document
            if gone:
                del self._objects[kind][key]
        else:
            return
        pipelines = [*self._objects["DNSProvider"].values(), *self._objects["ClusterDNSProvider"].values()]
        wishes = [one for of in RESOURCES for each in self._objects[of].values() for one in self._read(each, pipelines)]
        kept = dict(self._kept(wishes, now))
        self._add(Moment(now, wishes, kept, pipelines, self._is_protected, frozenset(self.removed_kinds)))

    def _note_zone(self, zone: Document, now: float) -> None:
        """A managed pipeline's own Zones have no such label."""
        metadata = zone["metadata"]
        if "dns" not in metadata.get("labels", {}):
            return
        domain = zone["spec"]["domainName"]
        was_selected = self._is_selected.get(domain)
        self._is_selected[domain] = metadata["labels"]["dns"] == "yes" and "deletionTimestamp" not in metadata
        if was_selected != self._is_selected[domain]:
            self._add(self.moments[-1]._replace(since=now))

    def _add(self, moment: Moment) -> None:
        cut_off = frozenset(domain for domain, is_selected in self._is_selected.items() if not is_selected)
        self.moments.append(moment._replace(cut_off=cut_off, domains=frozenset(self._is_selected)))

    def _kept(self, wishes: list[Wish], now: float) -> Iterator[tuple[Wish, float]]:
        last = self.moments[-1]
        lost = (each for each in last.wishes if each.targets and each not in wishes and self._is_published(each))
        grace_ends = now + GRACE - 1  # the API server's times have whole seconds
        for old, until in (dict.fromkeys(lost, inf) | last.kept).items():
            asking = [each for each in wishes if (each.namespace, each.host) == (old.namespace, old.host)]
            own = next((each for each in asking if each.source == old.source), None)
            if old.kind in self.removed_kinds or (own and own.mistyped):
                yield old, until
            elif not own.targets if own else self._has_grace(old, asking):
                yield old, min(until, grace_ends)

    def _has_grace(self, gone: Wish, asking: list[Wish]) -> bool:
        """Return True if a new object waits for its address, or the kind is back and its objects are not."""
        if not asking:
            is_back = (gone.namespace, gone.name) in self._objects[gone.kind]
            return not (is_back or self.moments[-1].at(gone.namespace, gone.host))
        are_new = not any(each.targets or self._is_published(each) for each in asking)
        return are_new and any(each.selected for each in asking)

    def _read(self, document: Document, pipelines: list[Document]) -> Iterator[Wish]:
        metadata = document["metadata"]
        notes = _read_notes(document)
        routing = tuple((option, read(notes[name])) for name, (option, read) in _OPTIONS.items() if name in notes)
        is_selected = all(_selects(each["spec"], metadata) for each in pipelines)
        is_mistyped = notes.get("target") == MISTYPED or notes.get("target-from") == PRYING
        member = notes.get("set-identifier", "")
        source = document["kind"], metadata["namespace"], metadata["name"]
        hosts, targets = self._names(document, notes)
        if targets:
            targets = [target for target in targets if self._view.takes(target)]
            is_selected = is_selected and (bool(targets) or is_mistyped)
        settings = self._read_settings(document)
        for host in dict.fromkeys(hosts):
            is_read = is_selected and not is_mistyped
            given = tuple(dict.fromkeys(targets or ())) if is_read else ()
            lacks_address = is_read and targets == [] and document["kind"] != "DNSEndpoint"
            yield Wish(*source, host, given, member, routing, is_mistyped, is_selected, lacks_address, **settings)

    def _read_settings(self, document: Document) -> dict[str, object]:
        """Return the fields of a wish that depend on the provider."""
        if not self._view.has_proxy:
            return {"has_aliases": self._view.has_aliases}
        spec, notes = document["spec"], _read_notes(document)
        if "parentRefs" in spec and (gateway := self._find_gateway(document)):
            notes = _read_notes(gateway) | notes
        for entry in spec.get("endpoints", ()):
            notes |= {found["name"].partition("/")[2]: found["value"] for found in entry.get("providerSpecific", ())}
        has_web_port = any(port["port"] in _WEB_PORTS for port in spec.get("ports", ()))
        return {
            "has_aliases": False,
            "proxied": notes[PROXIED] == "true" if PROXIED in notes else None,
            "ttl": int(notes["ttl"]) if "ttl" in notes else None,
            "is_web": has_web_port if document["kind"] == "Service" else document["kind"] != "TCPRoute",
        }

    def _find_gateway(self, route: Document) -> Document | None:
        return self._objects["Gateway"].get(("infra", route["spec"]["parentRefs"][0]["name"]))

    def _names(self, document: Document, notes: dict[str, str]) -> tuple[list[str], list[str] | None]:
        """Return an object's hosts and targets. A route that is not attached has None."""
        spec, status = document["spec"], document.get("status")
        match document["kind"]:
            case "DNSEndpoint":
                entries = [entry for entry in spec["endpoints"] if entry["recordType"] != "TXT"]  # leads no client
                return [each["dnsName"] for each in entries], [one for each in entries for one in each["targets"]]
            case "HTTPRoute" | "TCPRoute":
                gateway = self._find_gateway(document)
                is_open = gateway and gateway["spec"]["listeners"][0]["allowedRoutes"]["namespaces"]["from"] == "All"
                is_attached = is_open and status["parents"][0]["conditions"][0]["status"] == "True"
                hosts = spec.get("hostnames") or notes["hostname"].split(",")
                return hosts, [each["value"] for each in gateway["status"]["addresses"]] if is_attached else None
        hosts = [each["host"] for each in spec["rules"]] if "rules" in spec else notes["hostname"].split(",")
        return hosts, [one for each in status["loadBalancer"]["ingress"] for one in each.values()]


def _read_notes(document: Document) -> dict[str, str]:
    """Return the annotations without their prefixes."""
    return {name.partition("/")[2]: value for name, value in document["metadata"]["annotations"].items()}


def _selects(spec: Document, metadata: Document) -> bool:
    label, namespace = f"tier={metadata['labels']['tier']}", metadata["namespace"]
    return spec.get("labelFilter", label) == label and namespace in spec.get("namespaces", [namespace])


def _types(target: str) -> tuple[str, ...]:
    return next((types for domain, types in _ALIASES.items() if is_within(target, domain)), (type_of(target),))
