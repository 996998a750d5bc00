"""Chooses the Zone of a new name, from the command line and from what the caller may read."""

from collections.abc import Sequence
from dataclasses import dataclass

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import claims, grants
from kubectl_dns.objects.availability import SHOWN, Place, places, places_of
from kubectl_dns.objects.claims import Document
from kubectl_dns.readers.target import given_provider
from kubectl_dns.terminal.errors import FORBIDDEN, CommandError, RequestError
from libdnsapi.api._domains import is_subdomain
from libdnsapi.api.dns.references import is_object_name

_ASK = (
    "If the installation has no ZoneGrants, run create with: --zone NAMESPACE/ZONE --domain DOMAIN --provider PROVIDER"
)


@dataclass(frozen=True, slots=True)
class ZoneOptions:
    """The command-line options that describe the Zone. A missing option is ""."""

    namespace: str
    """The namespace of the new RecordSet."""
    zone: str = ""
    domain: str = ""
    provider: str = ""

    @property
    def complete(self) -> bool:
        """True if the options give the Zone, its domain and its provider, so no lookup in the cluster is needed."""
        return bool(self.zone and self.domain and self.provider)


def find(cluster: Cluster, name: str, given: ZoneOptions) -> tuple[Place, list[Document]]:
    """Return the Zone of a name, and the namespace's RecordSets. A missing right to list them is added to errors."""
    own, hints = list[Document](), list[str]()
    try:
        own = cluster.list("recordsets", given.namespace)
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
        hints.append(f"You may not list RecordSets in namespace {given.namespace}. Check --namespace and your roles.")
    known = known_places(cluster, given, own)
    try:
        return choose(name, given, known), own
    except CommandError as error:
        raise CommandError(error.message, *error.hints, *hints, code=error.code) from error


def known_places(cluster: Cluster, given: ZoneOptions, own: Sequence[Document]) -> list[Place]:
    """Return the Zones that may be read, that give the namespace a grant, or that have accepted a RecordSet of it."""
    zones, _ = claims.widest(cluster, "zones", given.namespace)
    if "/" in given.zone and (key := _key(given)) not in map(claims.key_of, zones):
        try:
            zones.append(cluster.get("zones", key[1], key[0]))
        except RequestError as error:
            if error.status != FORBIDDEN:
                raise
    return places(zones, [one for one in own if claims.has_name(one)], grants.granted(cluster, given.namespace))


def choose(name: str, given: ZoneOptions, known: Sequence[Place]) -> Place:
    """Return the Zone of a name. Raises CommandError if there is none or several, or if the options contradict it."""
    place = _named(given, known) if given.zone else _closest(name, given, known)
    if given.domain not in {"", place.domain}:
        raise CommandError(f"--domain {given.domain}: {place} has the domain {place.domain}")
    provider = _provider(given.provider) if given.provider else place.provider
    if provider["name"] != place.provider["name"]:
        raise CommandError(f"--provider {given.provider}: {place} has the provider {place.provider['name']}")
    if not is_subdomain(name, place.domain):
        raise CommandError(f"{name} is not in {place.domain}, the domain of {place}", "Write the full name.")
    return place._replace(provider=provider)


def _closest(name: str, given: ZoneOptions, known: Sequence[Place]) -> Place:
    fitting = places_of(name, [one for one in known if given.domain in {"", one.domain}])
    if not fitting:
        domains = sorted({one.domain for one in known})
        seen = f"You can see {', '.join(domains[:SHOWN])}{' and others' * (len(domains) > SHOWN)}."
        message, hints = f"{name} is in no Zone that you can see", [seen] if domains else []
        if "." not in name:
            raise CommandError(
                message, f"Write the full name, such as {name}.{next(iter(domains), 'example.com')}.", *hints
            )
        if not domains:
            raise CommandError(message, *_next_steps(given.namespace, known))
        full = f"NAME is a full name, so it ends with its Zone's domain. {seen}"
        raise CommandError(message, full, *_next_steps(given.namespace, known, "For another domain, check"))
    if leader := fitting[0].leader:
        alone = f"For a record in the follower alone, add --zone {'/'.join(fitting[0].zone)}."
        message = f"{name} is in {fitting[0]}, which copies the records of Zone {'/'.join(leader)}"
        raise CommandError(message, f"Create the record there. {alone}")
    return _only(name, fitting)


def _named(given: ZoneOptions, known: Sequence[Place]) -> Place:
    """Return the Zone of --zone. Without a namespace, it is the caller's own Zone, or the only one of that name."""
    key = _key(given)
    fitting = [one for one in known if one.zone == key] or [one for one in known if one.zone[1] == given.zone]
    if fitting:
        return _only(f"--zone {given.zone}", fitting)
    if not given.complete:
        steps = _next_steps(given.namespace, known)
        raise CommandError(f"you cannot see a Zone {'/'.join(key)}, so its domain and provider are unknown", *steps)
    return Place(given.domain, key, _provider(given.provider))


def _next_steps(namespace: str, known: Sequence[Place], check: str = "Check") -> list[str]:
    """Say what to do about an unknown Zone. Where ZoneGrants work, no option helps: the Zone admits no such name."""
    granted = [one for one in known if one.grant]
    admit = f"{check} --namespace, or ask the Zone's owner to admit namespace {namespace}."
    return [*(permitted(namespace, one) for one in granted[:SHOWN]), admit] if granted else [admit, _ASK]


def permitted(namespace: str, place: Place) -> str:
    """Say which names and types a namespace may use in a Zone that gives it a grant."""
    return f"In {place.domain} ({place}), namespace {namespace} may use: {grants.allowed(place.grant or {})}"


def _only(subject: str, fitting: Sequence[Place]) -> Place:
    if len(fitting) > 1:
        choices = (f"  --zone {'/'.join(one.zone)}  ({one.domain}{', private' * one.private})" for one in fitting)
        raise CommandError(f"{subject} matches {len(fitting)} Zones; choose one:", *choices)
    return fitting[0]


def _key(given: ZoneOptions) -> claims.ZoneKey:
    key = claims.named(given.zone, given.namespace)
    if not all(map(is_object_name, key)):
        raise CommandError(f"--zone {given.zone}: write NAMESPACE/ZONE")
    return key


def _provider(text: str) -> Document:
    name, version = given_provider(text)
    return {"name": name, "version": version}
