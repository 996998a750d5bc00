"""Zones and RecordSets as people see them: full names, values in one line, owners and states."""

from collections.abc import Iterable, Mapping, Sequence
from typing import TYPE_CHECKING, Any

from kubectl_dns.objects import followers, grants, members, origins, problems
from kubectl_dns.objects.claimed_record import DUE_AT, UNCLAIMED, ClaimedRecord, as_reference
from kubectl_dns.terminal.errors import FORBIDDEN, CommandError, RequestError
from libdnsapi.api._acme import is_wildcard_copy
from libdnsapi.api._deletion_delay import is_token_set
from libdnsapi.api._waits import WaitCause
from libdnsapi.api.condition_types import ConditionStatus, ConditionType
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION, RECORDSET_FINALIZER
from libdnsapi.api.reasons import Reason
from libdnsapi.api.states import State, Summary
from libdnsapi.contract._same_values import hides_values
from libdnsapi.dns import _shown_values
from libdnsapi.dns._rdata import body_field

if TYPE_CHECKING:
    from kubectl_dns.client.cluster import Cluster

Document = dict[str, Any]
ZoneKey = tuple[str, str]
ALIAS, child_of, values = _shown_values.ALIAS, _shown_values.child_of, _shown_values.values


def records(
    found: Iterable[Document], domains: Mapping[ZoneKey, str], zones: Mapping[ZoneKey, Document] | None = None
) -> list[ClaimedRecord]:
    """Return RecordSets as records, sorted by name from the right, as zones are read."""
    listed = [record(one, domains, zones) for one in found]
    return sorted(listed, key=lambda one: (one.name.split(".")[::-1], one.type, one.set_identifier, one.owner))


def record(
    claim: Document, domains: Mapping[ZoneKey, str], zones: Mapping[ZoneKey, Document] | None = None
) -> ClaimedRecord:
    """Summarise a RecordSet for display. `zones` tell which deletions are held, and what resolvers reach."""
    spec, metadata, zone = claim["spec"], claim["metadata"], zone_of(claim)
    status, child = claim.get("status") or {}, child_of(spec, metadata["namespace"])
    name = status.get("fqdn") or _full(spec.get("name", ""), domains.get(zone), zone)
    resolved = tuple(status.get("ds" if spec["type"] == "DS" else "nameServers") or ()) if child else ()
    known = zones or {}
    summary = problems.summary_of(claim, known.get(zone))
    return ClaimedRecord(
        name=name,
        type=spec.get("type", ""),
        ttl=spec.get("ttl"),
        values=() if has_no_ds(claim) else resolved or values(spec, metadata["namespace"]),
        zone=zone,
        owner=(metadata["namespace"], metadata["name"]),
        summary=summary,
        set_identifier=members.identifier(spec),
        routing=members.routing(spec),
        from_zone=child,
        problem=problems.problem(claim, summary, known.get(zone), known.values()),
        deleted=bool(metadata.get("deletionTimestamp")),
        unclaimed=claim.get(UNCLAIMED, ""),
        due_at=claim.get(DUE_AT, ""),
        of_source=bool(metadata.get("deletionTimestamp")) and origins.is_of_source(claim),
        is_copy=followers.is_copy(claim, known.get(zone)),
        original=followers.original(claim),
        is_published=_is_published(claim, summary),
        is_flattened=spec.get("type") == "CNAME" and (spec.get("name") == "@" or hides_values(spec)),
    )


def _is_published(claim: Document, summary: Summary) -> bool:
    if summary.state is State.LIVE or claim.get(UNCLAIMED):
        return not has_no_ds(claim)
    if summary.reason == Reason.PASSIVE:
        return summary.waits_for == WaitCause.PASSIVE_EQUAL
    is_later = claim["metadata"].get("generation", 1) > 1 or summary.state is not State.PENDING
    return has_finalizer(claim) and is_later and summary.reason not in problems.NOT_AT_PROVIDER


def zone_of(claim: Document) -> ZoneKey:
    """Return the key of the Zone that a RecordSet refers to."""
    reference = claim["spec"].get("zoneRef") or {}
    return reference.get("namespace") or claim["metadata"]["namespace"], reference.get("name", "")


def movable(claim: Document) -> Document:
    """Return the spec of a RecordSet so that it follows the same child Zone in any namespace."""
    child = child_of(claim["spec"], claim["metadata"]["namespace"])
    return {
        **claim["spec"],
        **({body_field(claim["spec"]["type"]): {"fromZone": as_reference(child)}} if child else {}),
    }


def has_no_ds(claim: Document) -> bool:
    """Return True if a DS follows a child Zone that offers none. It is accepted, but has no item and no record."""
    return (claim.get("status") or {}).get("ds") == [] and child_of(claim["spec"], "") is not None


def accepted(claim: Document) -> bool:
    """Return whether the Zone has accepted any generation of a RecordSet."""
    conditions = (claim.get("status") or {}).get("conditions") or ()
    return any(one["type"] == ConditionType.ACCEPTED and one["status"] == ConditionStatus.TRUE for one in conditions)


def read_quota_refusal(claim: Document) -> str:
    """Return the message with which a quota has refused any generation of a RecordSet, or ""."""
    conditions = (claim.get("status") or {}).get("conditions") or ()
    return next((one["message"] for one in conditions if one.get("reason") == Reason.QUOTA_EXCEEDED), "")


def is_preview(claim: Document) -> bool:
    """Return True if a RecordSet is only compared with the provider. It owns nothing."""
    return (claim["spec"].get("adoption") or {}).get("preview") is True


def has_tokens(claim: Document) -> bool:
    """Return True if a RecordSet of the cluster is made from cert-manager's Challenges: tokens or a wildcard's copy."""
    labels = claim["metadata"].get("labels") or {}
    return is_wildcard_copy(labels) or is_token_set(labels, (claim["spec"].get("txt") or {}).get("values") or ())


def has_name(claim: Document) -> bool:
    """Return True if a RecordSet owns its name. It stays the owner if an edit or a new policy gets it refused."""
    if is_preview(claim) or read_quota_refusal(claim):
        return False
    return has_finalizer(claim) or accepted(claim)


def has_finalizer(claim: Document) -> bool:
    """Return True if core must release a RecordSet before it can go."""
    return RECORDSET_FINALIZER in (claim["metadata"].get("finalizers") or ())


def deletion_policy(claim: Document) -> str:
    """Return a RecordSet's deletion policy. The value may be invalid."""
    return str((claim["metadata"].get("annotations") or {}).get(DELETION_POLICY_ANNOTATION, "Delete"))


def key_of(obj: Document) -> ZoneKey:
    """Return namespace and name of an object."""
    return obj["metadata"]["namespace"], obj["metadata"]["name"]


def named(text: str, namespace: str) -> ZoneKey:
    """Parse the argument [NAMESPACE/]NAME."""
    before, slash, after = text.partition("/")
    return (before, after) if slash else (namespace, text)


def domains(zones: Iterable[Document], listed: Iterable[Document] = ()) -> dict[ZoneKey, str]:
    """Return the domain of each Zone. If a Zone may not be read, derive it from the full names of its RecordSets."""
    found = {}
    for claim in listed:
        if full := (claim.get("status") or {}).get("fqdn"):
            found[zone_of(claim)] = full.removeprefix(f"{claim['spec']['name']}.")
    return found | {key_of(one): one["spec"]["domainName"] for one in zones}


def known_domains(cluster: "Cluster", zones: Iterable[Document], listed: Sequence[Document]) -> dict[ZoneKey, str]:
    """Return the domain of each Zone, from the Zone itself, from its RecordSets, or else from a ZoneGrant."""
    known = domains(zones, listed)
    return grants.domains(cluster, (key_of(one)[0] for one in listed if zone_of(one) not in known)) | known


def requested(
    cluster: "Cluster", resource: str, namespace: str, selector: str = "", *, exact: bool = True
) -> list[Document]:
    """List objects in the namespace that the user asked for ("" for all). A refusal of all namespaces gets a hint."""
    try:
        return cluster.list(resource, namespace, selector=selector, exact=exact)
    except RequestError as error:
        if namespace or error.status != FORBIDDEN:
            raise
        raise CommandError(error.message, "You may not list all namespaces. Name yours with --namespace.") from error


def widest(cluster: "Cluster", resource: str, namespace: str, *, exact: bool = True) -> tuple[list[Document], bool]:
    """List objects in all namespaces, or in one if that is forbidden. Also return whether the list is complete."""
    try:
        return cluster.list(resource, exact=exact), True
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
    return readable(cluster, resource, [namespace]), False


def readable(cluster: "Cluster", resource: str, namespaces: Sequence[str]) -> list[Document]:
    """List objects in these namespaces ("" for all). Skip namespaces where that is forbidden."""
    found: list[Document] = []
    for namespace in namespaces:
        try:
            found += cluster.list(resource, namespace)
        except RequestError as error:
            if error.status != FORBIDDEN:
                raise
    return found


def zones_of(cluster: "Cluster", listed: Iterable[Document]) -> dict[ZoneKey, Document]:
    """Return the Zones of these RecordSets, except those that may not be read."""
    keys = set(map(zone_of, listed))
    everywhere = readable(cluster, "zones", [""]) if keys else []
    found = everywhere or filter(None, (readable_zone(cluster, key) for key in keys))
    return {key_of(one): one for one in found}


def leaders(cluster: "Cluster", zones: Iterable[Document], namespace: str) -> dict[ZoneKey, ZoneKey]:
    """Return the leader of each follower among these Zones and those of a namespace's ZoneGrants."""
    granted = grants.granted(cluster, namespace) if namespace else []
    found = {grants.zone_of(one): grants.leader_of(one) for one in granted}
    found |= {key_of(one): followers.leader_of(one) for one in zones}
    return {key: leader for key, leader in found.items() if leader}


def readable_zone(cluster: "Cluster", key: ZoneKey) -> Document | None:
    """Return a Zone, or None if it does not exist or may not be read."""
    try:
        return cluster.find("zones", key)
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
    return None


def _full(name: str, domain: str | None, zone: ZoneKey) -> str:
    if domain is None:
        return f"{name}.[{'/'.join(zone)}]"
    return domain if name == "@" else f"{name}.{domain}"
