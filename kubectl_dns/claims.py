"""Zones and RecordSets as people see them: full names, values in one line, owners and states."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from kubectl_dns.errors import FORBIDDEN, RequestError
from libdnsapi.api.condition_types import ConditionStatus, ConditionType
from libdnsapi.api.names import RECORDSET_FINALIZER
from libdnsapi.api.states import CONDITIONS, Summary, summarise
from libdnsapi.dns import _quoting, _rdata

if TYPE_CHECKING:
    from kubectl_dns.cluster import Cluster

Document = dict[str, Any]
ZoneKey = tuple[str, str]
ALIAS = "ALIAS "
"""How the value of an alias begins."""
_WRITER = _rdata.writer(string=_quoting.display, strings=_quoting.display)


@dataclass(frozen=True, slots=True)
class ClaimedRecord:
    """One RecordSet."""

    name: str
    """The full name; relative to a Zone in brackets where its domain is not known."""
    type: str
    ttl: int | None
    values: tuple[str, ...]
    zone: ZoneKey
    owner: ZoneKey
    summary: Summary

    @property
    def alias(self) -> bool:
        """Whether it has no TTL of its own."""
        return self.ttl is None

    @property
    def has_full_name(self) -> bool:
        """Whether its domain is known."""
        return not self.name.endswith("]")

    def as_json(self) -> Document:
        """Return the fields that scripts read."""
        return {
            "name": self.name,
            "type": self.type,
            "ttl": self.ttl,
            "values": self.values,
            "alias": self.alias,
            "zone": _reference(self.zone),
            "owner": _reference(self.owner),
            "state": self.summary.state.value,
            "reason": self.summary.reason,
            "message": self.summary.message,
        }


def records(found: Iterable[Document], domains: Mapping[ZoneKey, str]) -> list[ClaimedRecord]:
    """Return RecordSets as records, sorted by name from the right, as zones are read."""
    listed = [record(one, domains) for one in found]
    return sorted(listed, key=lambda one: (one.name.split(".")[::-1], one.type, one.owner))


def record(claim: Document, domains: Mapping[ZoneKey, str]) -> ClaimedRecord:
    """Return a RecordSet as a record."""
    spec, metadata, zone = claim["spec"], claim["metadata"], zone_of(claim)
    name = (claim.get("status") or {}).get("fqdn") or _full(spec.get("name", ""), domains.get(zone), zone)
    return ClaimedRecord(
        name=name,
        type=spec.get("type", ""),
        ttl=spec.get("ttl"),
        values=values(spec),
        zone=zone,
        owner=(metadata["namespace"], metadata["name"]),
        summary=summarise(claim, CONDITIONS["RecordSet"]),
    )


def zone_of(claim: Document) -> ZoneKey:
    """Return the key of the Zone that a RecordSet refers to."""
    reference = claim["spec"].get("zoneRef") or {}
    return reference.get("namespace") or claim["metadata"]["namespace"], reference.get("name", "")


def accepted(claim: Document) -> bool:
    """Return whether the Zone has accepted any generation of a RecordSet."""
    conditions = (claim.get("status") or {}).get("conditions") or ()
    return any(one["type"] == ConditionType.ACCEPTED and one["status"] == ConditionStatus.TRUE for one in conditions)


def is_preview(claim: Document) -> bool:
    """Return True if a RecordSet is only compared with the provider. It owns nothing."""
    return (claim["spec"].get("adoption") or {}).get("preview") is True


def has_name(claim: Document) -> bool:
    """Return True if a RecordSet owns its name. It keeps it when an edit or a stricter policy makes it refused."""
    if is_preview(claim):
        return False
    return RECORDSET_FINALIZER in (claim["metadata"].get("finalizers") or ()) or accepted(claim)


def values(spec: Mapping[str, Any]) -> tuple[str, ...]:
    """Return what a RecordSet publishes, as a zone file writes it; an alias as `ALIAS target`."""
    alias = (spec.get("options") or {}).get("alias")
    if isinstance(alias, dict) and "dnsName" in alias:
        return (f"{ALIAS}{str(alias['dnsName']).rstrip('.')}",)
    type_ = str(spec.get("type", ""))
    row, body = _rdata.TYPES.get(type_), spec.get(_rdata.body_field(type_))
    return row.texts(body, _WRITER) if row and body else ()


def key_of(obj: Document) -> ZoneKey:
    """Return namespace and name of an object."""
    return obj["metadata"]["namespace"], obj["metadata"]["name"]


def named(text: str, namespace: str) -> ZoneKey:
    """Read [NAMESPACE/]NAME, as people write it behind a command."""
    before, slash, after = text.partition("/")
    return (before, after) if slash else (namespace, text)


def domains(zones: Iterable[Document], listed: Iterable[Document] = ()) -> dict[ZoneKey, str]:
    """Return the domain of each Zone; of one that may not be read, from the full names of RecordSets in it."""
    found = {}
    for claim in listed:
        if full := (claim.get("status") or {}).get("fqdn"):
            found[zone_of(claim)] = full.removeprefix(f"{claim['spec']['name']}.")
    return found | {key_of(one): one["spec"]["domainName"] for one in zones}


def widest(cluster: "Cluster", resource: str, namespace: str, *, exact: bool = True) -> tuple[list[Document], bool]:
    """Return the objects of all namespaces and True; where that is forbidden, those of one namespace and False."""
    try:
        return cluster.list(resource, exact=exact), True
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
    return readable(cluster, resource, [namespace]), False


def readable(cluster: "Cluster", resource: str, namespaces: Sequence[str]) -> list[Document]:
    """Return the objects of a kind that may be read in these namespaces ("" for all): none where that is forbidden."""
    found: list[Document] = []
    for namespace in namespaces:
        try:
            found += cluster.list(resource, namespace)
        except RequestError as error:
            if error.status != FORBIDDEN:
                raise
    return found


def _full(name: str, domain: str | None, zone: ZoneKey) -> str:
    if domain is None:
        return f"{name}.[{'/'.join(zone)}]"
    return domain if name == "@" else f"{name}.{domain}"


def _reference(key: ZoneKey) -> Document:
    return {"namespace": key[0], "name": key[1]}
