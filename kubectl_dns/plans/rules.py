"""What a Zone's rules say of a RecordSet that the server cannot judge."""

from collections.abc import Mapping
from dataclasses import replace

from kubectl_dns.claims import Document, ZoneKey
from kubectl_dns.cluster import Cluster
from kubectl_dns.errors import FORBIDDEN, NOT_FOUND, RequestError
from kubectl_dns.plans.changes import PlannedChange, PlanVerdict
from kubectl_dns.plans.manifests import Manifests
from kubectl_dns.validation import checked
from libdnsapi.api.dns.zone import ZoneSpec
from libdnsapi.dns.policy import policy_refusal


def by_rules(cluster: Cluster, change: PlannedChange, new: Manifests, *, webhook: bool) -> PlannedChange:
    """Judge a RecordSet by its Zone's rules if the server cannot: Zone or namespace are new, or no webhook answers."""
    if change.place is None or change.verdict is PlanVerdict.REFUSED:
        return change
    zone_key = change.place[0]
    zone = new.objects.get(("Zone", *zone_key))
    tried = webhook and change.verdict is not PlanVerdict.UNKNOWN
    if tried and (zone is None or cluster.find("zones", zone_key) is not None):
        return change
    zone = zone or _readable(cluster, zone_key)
    if zone is None:
        notes = change.notes or ("No webhook answers, and you may not read the Zone.",)
        return replace(change, verdict=PlanVerdict.UNKNOWN, notes=notes)
    namespace = change.key[1]
    if namespace == zone_key[0]:
        return replace(change, verdict=PlanVerdict.ACCEPTED, notes=())
    try:
        labels = new.labels[namespace] if namespace in new.labels else _labels(cluster, namespace)
        rules = ZoneSpec.model_validate(zone["spec"]).allowed_record_sets or ()
        content = checked(change.after or {})
    except (RequestError, ValueError) as error:
        return replace(change, verdict=PlanVerdict.UNKNOWN, notes=(str(error),))
    refused = policy_refusal(rules, labels, content.name, content.type)
    return change.refused(refused) if refused else replace(change, verdict=PlanVerdict.ACCEPTED, notes=())


def _readable(cluster: Cluster, key: ZoneKey) -> Document | None:
    try:
        return cluster.find("zones", key)
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
        return None


def _labels(cluster: Cluster, namespace: str) -> Mapping[str, str] | None:
    """Return the labels of a namespace; None where it does not exist."""
    try:
        found: Mapping[str, str] = cluster.get("namespaces", namespace, group="v1")["metadata"].get("labels") or {}
    except RequestError as error:
        if error.status in {FORBIDDEN, NOT_FOUND}:
            raise RequestError(f"the labels of namespace {namespace} are not known", error.status) from error
        raise
    return found
