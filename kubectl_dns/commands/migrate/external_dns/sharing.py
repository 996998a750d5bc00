"""Lets two deployments that publish into the same zones share their Zones. Pure."""

from collections.abc import Sequence

from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.notes import Fate
from kubectl_dns.commands.migrate.external_dns.providers.aws import IRSA
from kubectl_dns.commands.migrate.external_dns.reading.shapes import at, mapping, texts
from kubectl_dns.commands.migrate.external_dns.table.lookup import VARIABLES
from kubectl_dns.commands.migrate.external_dns.zone_types import types_of
from kubectl_dns.commands.migrate.external_dns.zones import (
    ACCOUNT,
    ANYWAY,
    domains_of,
    finds_parents,
    is_in_any,
    label_of,
    reach_of,
    use,
)
from libdnsapi.api._providers import PIPELINE_PROVIDERS
from libdnsapi.api.externaldns.names import PIPELINE_LABEL
from libdnsapi.api.externaldns.rfc2136 import zones_of
from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION
from libdnsapi.dns.names import is_subdomain


def share(draft: Draft, earlier: Sequence[Draft]) -> None:
    """Let a pipeline use the Zones of an earlier one that finds the same zones."""
    first = next((one for one in earlier if "zones" not in one.spec and _overlap(one, draft)), None)
    if first is None:
        return
    if not (types_of(first) >= types_of(draft) and _covers(first, draft)):
        words = f"may share some with the pipeline {first.name}. Apply that one, then translate this one with --zone"
        draft.note(Fate.REFUSED, "Zones", f"this deployment {words}. {ANYWAY}")
        return
    types = [*first.spec["allowedRecords"]["types"], *draft.spec["allowedRecords"]["types"]]
    first.put("spec.allowedRecords.types", list(dict.fromkeys(types)))
    (admitted,) = first.spec["allowedNamespaces"]["selector"]["matchExpressions"]
    if "values" in admitted and "namespaces" in draft.spec:
        admitted["values"] = list(dict.fromkeys((*admitted["values"], *draft.spec["namespaces"])))
    elif "values" in admitted:
        first.put("spec.allowedNamespaces", draft.spec["allowedNamespaces"])
    use(draft, {"selector": {"matchLabels": {PIPELINE_LABEL: label_of(first)}}})
    draft.steps, draft.rights = [], []
    draft.values.pop(PIPELINE_PROVIDERS[draft.spec["type"]].name)
    words = (
        f"this pipeline uses those of {first.name}, so switch that one first, and keep its takeOver: it gives them "
        f"{ALLOW_ADOPTION_ANNOTATION}. If teams may create Zones, replace spec.zones.selector by refs"
    )
    draft.note(Fate.REMARK, "Zones", words)
    peers = (one for one in earlier if one is first or one.spec.get("zones") == draft.spec["zones"])
    if names := [one.name for one in peers if _may_select_the_same(one, draft)]:
        words = "neither pipeline publishes them. Give each the annotation external-dns.kubernetes.io/cluster-provider"
        draft.note(Fate.NARROWER, f"objects that {' or '.join(names)} selects too", f"{words} with one pipeline's name")


def _may_select_the_same(one: Draft, other: Draft) -> bool:
    def are_apart(key: str) -> bool:
        first, second = (set(texts(each.spec, key)) for each in (one, other))
        return bool(first and second) and first.isdisjoint(second)

    kinds = set(texts(one.spec, "sources")) & set(texts(other.spec, "sources"))
    return bool(kinds - {"ingress"} if are_apart("ingressClassNames") else kinds) and not are_apart("namespaces")


def _overlap(one: Draft, other: Draft) -> bool:
    """Return True if two managed pipelines may find the same zone."""
    accounts = {(each.spec["type"], *(at(each.spec, f"config.{key}") for key in ACCOUNT)) for each in (one, other)}
    ids = [{id_.rpartition("/")[2] for id_ in texts(each.spec, "zoneIDFilter")} for each in (one, other)]
    ids_meet = any(first.endswith(second) or second.endswith(first) for first in ids[0] for second in ids[1])
    if len(accounts) > 1 or (all(ids) and not ids_meet) or types_of(one).isdisjoint(types_of(other)):
        return False
    if zones_of(one.spec.get("config", {})):
        return not set(domains_of(one)).isdisjoint(domains_of(other))
    if finds_parents(one) and finds_parents(other) and not set(reach_of(one)).isdisjoint(reach_of(other)):
        return True
    return any(_finds(first, domain) for first, second in ((one, other), (other, one)) for domain in domains_of(second))


def _finds(draft: Draft, domain: str) -> bool:
    return is_in_any(domain, domains_of(draft)) and not is_in_any(domain, texts(draft.spec, "domainFilter.exclude"))


def _covers(first: Draft, second: Draft) -> bool:
    """Return True if the first pipeline finds all zones of the second, and the second would use no further one."""
    filters = mapping(first.spec, "domainFilter")
    is_same = all(first.spec.get(key) == second.spec.get(key) for key in ("domainFilter", "zoneIDFilter"))
    if named := zones_of(first.spec.get("config", {})):
        include = filters.get("include", named)
        has_all = all(is_in_any(zone, include) or any(is_subdomain(one, zone) for one in include) for zone in named)
        return named == domains_of(second) and (is_same or (has_all and "exclude" not in filters))
    if domains_of(second) == [""] and "zoneIDFilter" not in second.spec and _credentials(first) != _credentials(second):
        return False  # only its credentials decide which zones it has
    if "zoneIDFilter" not in second.spec and mapping(second.spec, "domainFilter").keys() - {"include", "exclude"}:
        # Expressions choose among the zones that a pipeline finds, but not among those of spec.zones.
        return is_same and finds_parents(first) == finds_parents(second)
    is_plain = "zoneIDFilter" not in first.spec and filters.keys() <= {"include"}
    if finds_parents(second) and not finds_parents(first):
        return is_plain and all(is_in_any(domain, domains_of(first)) for domain in reach_of(second))
    return is_same or (is_plain and all(is_in_any(domain, domains_of(first)) for domain in domains_of(second)))


def _credentials(draft: Draft) -> object:
    found = draft.installation
    variables = {name: value for name, value in found.variables.items() if name in VARIABLES}
    secrets = [(found.namespace, one) for one in (*found.secrets.values(), *found.unread_secrets)]
    return variables, secrets, draft.one("aws-assume-role"), found.annotations.get(IRSA)


def narrowness(draft: Draft) -> tuple[bool, int, int, int, bool]:
    """Return a sort key that puts first the pipeline whose Zones others can use."""
    domains = domains_of(draft)
    return (
        "zoneIDFilter" in draft.spec,
        min(map(len, domains)),
        -len(domains),
        -len(types_of(draft)),
        not finds_parents(draft),
    )
