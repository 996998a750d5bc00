"""Reads a namespace's ZoneGrants: its permissions in the Zones of other namespaces, and its waiting deletions."""

import re
from collections.abc import Iterable

from kubectl_dns.client.cluster import Cluster, Document
from kubectl_dns.objects import reading
from kubectl_dns.objects.fitting import read_member
from kubectl_dns.objects.models import Zone, ZoneGrant
from kubectl_dns.objects.zone_rules import describe_records
from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, RequestError
from kubectl_dns.terminal.output import count
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.zone import AllowedNamespaces, AllowedRecordSetsRule
from libdnsapi.api.dns.zonegrant import ZoneGrantSpec
from libdnsapi.api.kubernetes.selectors import LabelSelector
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.status.active_passive import Role


class GrantReader:
    """Reads the ZoneGrants of any number of namespaces, each only once."""

    def __init__(self, cluster: Cluster) -> None:
        """Read nothing yet."""
        self._reader = reading.ModelReader(cluster, ZoneGrant)
        self._grants: dict[str, list[ZoneGrant] | None] = {}

    def read_grants(self, namespace: str) -> list[ZoneGrant] | None:
        """Return a namespace's ZoneGrants, or None if grants are disabled or the installation is too old."""
        if namespace not in self._grants:
            try:
                self._grants[namespace] = self._reader.list_namespace(namespace)
            except RequestError as error:
                if error.status not in {FORBIDDEN, NOT_FOUND}:
                    raise
                self._grants[namespace] = None
        return self._grants[namespace]

    def read_granted(self, namespace: str) -> list[ZoneGrantSpec]:
        """Return the specs of the ZoneGrants that allow a namespace something, by domain."""
        return [grant.spec for grant in select_allowing(self.read_grants(namespace) or ())]


def read_grants(cluster: Cluster, namespace: str) -> list[ZoneGrant] | None:
    """Return the ZoneGrants of a single namespace, as `GrantReader` does."""
    return GrantReader(cluster).read_grants(namespace)


def read_granted(cluster: Cluster, namespace: str) -> list[ZoneGrantSpec]:
    """Return what ZoneGrants allow a single namespace, as `GrantReader` does."""
    return GrantReader(cluster).read_granted(namespace)


def select_allowing(grants: Iterable[ZoneGrant]) -> list[ZoneGrant]:
    """Return the ZoneGrants that allow their namespace something, by domain. Others only list deletions."""
    return sorted((grant for grant in grants if grant.spec.records), key=lambda grant: grant.spec.domain_name)


def as_zone(grant: ZoneGrantSpec) -> Zone:
    """Return what a grant tells of its Zone's domain, name servers and role, in the form of that Zone.

    A grant does not name the ZoneClass, so that reference is empty.
    """
    spec: Document = {"domainName": grant.domain_name, "provider": grant.provider.to_json()}
    status: Document = {}
    if grant.follows is not None:
        spec["follows"] = grant.follows.to_json()
    if grant.name_servers is not None:
        status["nameServers"] = list(grant.name_servers)
    if grant.visibility == "Private":
        status["visibility"] = grant.visibility
    if grant.passive is not None:
        spec["activePassive"] = grant.passive.to_json()
        status["activePassive"] = {"role": Role.PASSIVE.value}
        if grant.displaced is not None:
            status["activePassive"]["displaced"] = grant.displaced.to_json()
    return Zone.read({"metadata": grant.zone_ref.to_json(), "spec": spec, "status": status})


def leader_of(grant: ZoneGrantSpec) -> ObjectKey | None:
    """Return the Zone that a grant's Zone follows, or None."""
    return None if grant.follows is None else ObjectKey(grant.zone_ref.namespace, grant.follows.name)


def read_domains(cluster: Cluster, namespaces: Iterable[str]) -> dict[ObjectKey, str]:
    """Return the domain of each Zone that gives one of these namespaces a grant."""
    reader = GrantReader(cluster)
    domains = {}
    for namespace in set(namespaces):
        for grant in reader.read_grants(namespace) or ():
            domains[grant.spec.zone_ref.key] = grant.spec.domain_name
    return domains


def find_refusal(grant: ZoneGrantSpec, name: str, type_: str) -> str | None:
    """Return why a grant does not cover a type at a name relative to its Zone, or None. Core's own rule decides."""
    from libdnsapi.rules.access.policy import policy_refusal  # noqa: PLC0415 — a slow import that other commands do not need

    labels = {"granted": "true"}  # a grant has only the entries that select its namespace
    namespaces = AllowedNamespaces(selector=LabelSelector(match_labels=labels))
    rules = [AllowedRecordSetsRule(namespaces=namespaces, records=(entry,)) for entry in grant.records]
    return policy_refusal(rules, labels, name, read_member(RecordType, type_))


def describe_allowed(grant: ZoneGrantSpec) -> str:
    """Return the patterns and types of a grant, for messages."""
    entries = [describe_records(entry) for entry in grant.records]
    return "; ".join([*entries, *describe_missing_labels(grant)])


def describe_missing_labels(grant: ZoneGrantSpec) -> list[str]:
    """Return a text for each placeholder that core found no value for."""
    patterns = " ".join(entry.name.pattern for entry in grant.records)
    return [
        f"{{label:{key}}} matches nothing until the namespace has that label, with a lower-case DNS label as its value"
        for key in sorted(set(re.findall(r"\{label:([\w./-]+)\}", patterns)))
    ]


def describe_kept_records(number: int) -> str:
    """Return the text about a grant's `keptRecordSets`. The team learns no names, which were another team's."""
    kept = count(number, "kept record")
    return f"{kept} among your names, without a RecordSet. The Zone's owner can list and delete them."
