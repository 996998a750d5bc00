"""Finds the Zone or RecordSet that a person means: [KIND/][NAMESPACE/]NAME, a domain or a full DNS name.

An object's own name comes first, so a script keeps its meaning. A name that fits several objects raises CommandError
with the choice. A name that fits none is returned as an object's name, and the caller's request reports it.
"""

from collections.abc import Sequence
from contextlib import suppress

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.inputs.options import ConnectionOptions, namespace_of
from kubectl_dns.objects import claims, grants, reading, zone_facts
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.objects.names import canonical
from kubectl_dns.objects.record_set_reader import RecordSetReader
from kubectl_dns.terminal.errors import FORBIDDEN, CommandError, RequestError
from libdnsapi.api.meta import ObjectKey

KINDS = {"zones": ("zone", "zones", "dnszone"), "recordsets": ("recordset", "recordsets", "rset")}
"""The kind names that kubectl accepts before the slash."""


def zone(cluster: Cluster, text: str, connection: ConnectionOptions) -> ObjectKey:
    """Return the Zone of a name or domain. A domain is looked for in all namespaces, unless one is given."""
    namespace = "" if "/" in without_kind("zones", text) else namespace_of(connection)
    return find_zone(cluster, text, namespace, within=connection.namespace)


def find_zone(
    cluster: Cluster, text: str, namespace: str, *, within: str = "", listed: Sequence[RecordSet] = ()
) -> ObjectKey:
    """Return the Zone of a name in `namespace`, or of a domain in `within` ("" for all namespaces).

    RecordSets in `listed` tell the domains of Zones that may not be read. The namespace's ZoneGrants come last.
    """
    if found := _existing(cluster, "zones", text, namespace):
        return found
    rest = without_kind("zones", text)
    key = _key(rest, namespace)
    zones = reading.list_readable(cluster, Zone, [""]) or reading.list_readable(cluster, Zone, [key.namespace])
    domains = claims.index_domains(zones, listed)
    if key in domains:
        return key

    # The text is no name of a Zone, so read it as a domain.
    wanted = dns_name(key.name)
    if namespace and wanted not in domains.values():
        domains = grants.read_domains(cluster, [namespace])
    are_all_readable = domains.keys() <= {zone.key for zone in zones}
    team = "" if are_all_readable else namespace
    leaders = claims.read_leaders(cluster, zones, team)
    if leaders and team:
        for granted, domain in grants.read_domains(cluster, [team]).items():
            if granted in leaders.values():
                domains[granted] = domain

    within = claims.parse_key(rest, within).namespace
    fitting = [zone for zone, domain in domains.items() if domain == wanted and within in ("", zone.namespace)]
    fitting = [zone for zone in fitting if zone not in leaders] or fitting
    if not fitting:
        return key
    if len(fitting) > 1:
        raise _ask_for_zone(wanted, fitting, zones)

    # A domain means a follower only if the leader is known to have another one.
    chosen = fitting[0]
    leader = leaders.get(chosen)
    if leader is not None and leader not in domains:
        raise CommandError(
            f"Zone {chosen} has the domain {wanted}, but follows {leader}", "Name the one that you mean."
        )
    return chosen


def _ask_for_zone(domain: str, fitting: Sequence[ObjectKey], zones: Sequence[Zone]) -> CommandError:
    visibility = {zone.key: zone_facts.visibility(zone) for zone in zones}
    lines = [f"  {key}  {visibility.get(key, '')}".rstrip() for key in fitting]
    return CommandError(f"{len(fitting)} Zones have the domain {domain}", "Name the one that you mean:", *lines)


def record_set(cluster: Cluster, text: str, namespace: str) -> ObjectKey:
    """Return the one RecordSet of a name or full DNS name."""
    key, fitting = record_sets(cluster, text, namespace)
    fitting = outside_followers(cluster, fitting)
    if len(fitting) > 1:
        lines = (f"  {record.owner}  {record.title}  in Zone {record.zone}" for record in fitting)
        message = f"{len(fitting)} RecordSets have the DNS name {fitting[0].name}"
        raise CommandError(message, "Name the one that you mean:", *lines)
    return fitting[0].owner if fitting else key


def record_sets(
    cluster: Cluster, text: str, namespace: str, finder: RecordFinder | None = None
) -> tuple[ObjectKey, list[ClaimedRecord]]:
    """Parse an argument as a RecordSet's key. If none has that key, also return the RecordSets with that DNS name.

    Only one namespace is searched. Several names can share a `finder`.
    """
    if found := _existing(cluster, "recordsets", text, namespace):
        return found, []
    rest = without_kind("recordsets", text)
    key = _key(rest, namespace)
    if rest != text or "." not in key.name:
        return key, []
    return key, (finder or RecordFinder(cluster)).find(key.namespace, key.name)


class RecordFinder:
    """Finds the RecordSets of a namespace by their full DNS name."""

    def __init__(self, cluster: Cluster) -> None:
        """Read nothing yet."""
        self._cluster = cluster
        self._readers: dict[str, RecordSetReader] = {}
        self._records: dict[str, list[ClaimedRecord]] = {}
        self.record_sets: dict[ObjectKey, RecordSet] = {}
        """The RecordSets that were read on the way."""

    def find(self, namespace: str, text: str) -> list[ClaimedRecord]:
        """Return the RecordSets with a name, none if they may not be listed. Copies count only without others."""
        wanted = dns_name(text)
        fitting = [record for record in self._list_records(namespace, wanted) if record.name == wanted]
        return [record for record in fitting if not record.is_copy] or fitting

    def _list_records(self, namespace: str, name: str) -> list[ClaimedRecord]:
        """Return the records of a namespace that were fetched, including all of this name."""
        if namespace not in self._readers:
            self._readers[namespace] = self._open(namespace)
        reader = self._readers[namespace]
        reader.fetch_at([name])
        if len(self._records.setdefault(namespace, [])) != len(reader.documents):
            listed = [reading.read_listed(self._cluster, RecordSet, document) for document in reader.documents]
            self.record_sets |= reading.index_by_key(listed)
            zones = claims.read_zones_of(self._cluster, (claim for claim in listed if claim.status.fqdn is None))
            domains = claims.read_domains(self._cluster, zones.values(), listed)
            self._records[namespace] = claims.describe_records(listed, domains)
        return self._records[namespace]

    def _open(self, namespace: str) -> RecordSetReader:
        reader = RecordSetReader(self._cluster, namespace)
        try:
            reader.fetch_first_page()
        except RequestError as error:
            if error.status != FORBIDDEN:
                raise
            return RecordSetReader(self._cluster, namespace, complete=[])
        return reader


def outside_followers(cluster: Cluster, fitting: list[ClaimedRecord]) -> list[ClaimedRecord]:
    """Leave out the RecordSets of followers, unless there are no others. All are in one namespace."""
    keys = {record.zone for record in fitting}
    if len(keys) <= 1:
        return fitting
    zones = filter(None, (reading.find_readable(cluster, Zone, key) for key in keys))
    leaders = claims.read_leaders(cluster, zones, fitting[0].owner.namespace)
    return [record for record in fitting if record.zone not in leaders and not record.is_copy] or fitting


def without_kind(resource: str, text: str) -> str:
    """Remove a kind such as `rset/`, `Zone/` or `zones.dns.appthrust.io/` from the start of a text."""
    before, slash, after = text.partition("/")
    return after if slash and before.lower().partition(".")[0] in KINDS[resource] else text


def dns_name(text: str) -> str:
    """Return a name in lower case and ASCII, without a final dot. Raises CommandError."""
    try:
        return canonical(text)
    except ValueError as error:
        raise CommandError(f"{text} is not a domain name") from error


def guess_dns_names(text: str) -> list[str]:
    """Return the DNS name that an argument probably means, or none."""
    if "." in text and "/" not in text:
        with suppress(ValueError):
            return [canonical(text)]
    return []


def _key(text: str, namespace: str) -> ObjectKey:
    key = claims.parse_key(text, namespace)
    if not key.name.strip(".") or "/" in key.name or text.startswith("/"):
        raise CommandError(f'"{text}" is not a name', "Write NAME, NAMESPACE/NAME or a full DNS name.")
    return key


def _existing(cluster: Cluster, resource: str, text: str, namespace: str) -> ObjectKey | None:
    """Return the object that has exactly this name. A namespace called `zone` or `rset` has priority over the kind."""
    rest = without_kind(resource, text)
    own = _key(rest, namespace)
    is_namespace = rest != text and "/" not in rest and not text.startswith(("recordset/", "recordsets/"))
    for key in [claims.parse_key(text, namespace), own] if is_namespace else [own]:
        try:
            if key.namespace and cluster.find(resource, key):
                return key
        except RequestError as error:
            if error.status != FORBIDDEN:
                raise
    return None
