"""Decides which records of other types a confirmation may remove. The engine does not know a Zone's policy."""

from collections.abc import Callable, Mapping, Sequence
from functools import cache, partial

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import claims, ledgers
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.objects.ledgers import Ledger
from kubectl_dns.shared.takeovers.takeovers import find_offers
from kubectl_dns.terminal.errors import RequestError


def sort_other_types(
    cluster: Cluster, zones: Mapping[ZoneKey, Document], found: Sequence[Ledger], *, replaces: bool
) -> tuple[set[ZoneKey], dict[ZoneKey, list[str]]]:
    """Return the RecordSets that may remove their other types, and for each Zone the lines about those that stay."""
    replacing, staying = set[ZoneKey](), dict[ZoneKey, list[str]]()
    read_namespace = cache(partial(cluster.get, "namespaces", group="v1"))
    for ledger, item, offer in find_offers(found):
        if not (others := offer.get("otherTypes")):
            continue
        owner, why = ledgers.owner(item), "" if replaces else "To remove it, add --replace-other-types."
        if owner[0] != ledger.key[0]:
            why = _check_grant(zones[ledger.key], item, others, read_namespace) or why
        if why:
            name, values = claims.record(ledger.as_claim(item), ledger.domains).name, (one["found"] for one in others)
            staying.setdefault(ledger.key, []).append(f"{name}  {', '.join(values)}  {'/'.join(owner)}: {why}")
        else:
            replacing.add(owner)
    return replacing, staying


def _check_grant(zone: Document, item: Document, others: Sequence[Document], read: Callable[[str], Document]) -> str:
    """Return why the item's namespace may not remove these records, or ""."""
    from libdnsapi.api.dns.bodies import RecordType  # noqa: PLC0415 — commands start without pydantic
    from libdnsapi.api.dns.zone import ZoneSpec  # noqa: PLC0415 — the same
    from libdnsapi.dns.policy import policy_refusal  # noqa: PLC0415 — the same

    namespace, rules = ledgers.owner(item)[0], ZoneSpec.model_validate(zone["spec"]).allowed_record_sets or ()
    try:
        labels = read(namespace)["metadata"].get("labels") or {}
    except RequestError as error:
        return f"The Zone's policy cannot be checked without the labels of the namespace {namespace}: {error}"
    for other in others:
        if policy_refusal(rules, labels, item["name"], RecordType(other["type"]), namespace):
            return f"The Zone's spec.allowedRecordSets does not grant {namespace} the type {other['type']} here."
    return ""
