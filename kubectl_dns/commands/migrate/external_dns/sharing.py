"""Lets two deployments that publish into the same zones share their Zones. Pure."""

from collections.abc import Sequence
from itertools import product

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.notes import SettingOutcome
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
    list_id_ends,
    reach_of,
    select_zones_of,
    use,
)
from libdnsapi.api.externaldns.pipeline_types.rfc2136 import zones_of
from libdnsapi.api.provider_table import PIPELINE_PROVIDERS
from libdnsapi.dns.names import is_subdomain


def share_zones(draft: Draft, earlier: Sequence[Draft]) -> None:
    """Let a pipeline use the Zones of an earlier one that finds the same zones."""
    managed = [other for other in earlier if "zones" not in other.spec]
    first = next((other for other in managed if _may_overlap(other, draft)), None)
    if first is None:
        return
    if not (types_of(first) >= types_of(draft) and _has_zones_for(first, draft)):
        words = f"may share some with the pipeline {first.name}. Apply that one, then translate this one with --zone"
        draft.note(SettingOutcome.REFUSED, "Zones", f"this deployment {words}. {ANYWAY}")
        return

    # This comes first, because `use` removes the draft's own rules.
    _admit_records(first, draft)
    use(draft, select_zones_of(first))

    # The Zones have the first pipeline's identity, so this one needs no credentials.
    draft.steps = []
    draft.rights = []
    draft.values.pop(PIPELINE_PROVIDERS[draft.spec["type"]].name)
    words = (
        f"this pipeline uses those of {first.name}, so switch that one first, and keep its takeOver: only then do "
        "they permit this takeover. If teams may create Zones, replace spec.zones.selector by refs"
    )
    draft.note(SettingOutcome.REMARK, "Zones", words)

    peers = [other for other in earlier if other is first or other.spec.get("zones") == draft.spec["zones"]]
    if names := [peer.name for peer in peers if _may_select_the_same(peer, draft)]:
        words = "neither pipeline publishes them. Give each the annotation external-dns.kubernetes.io/cluster-provider"
        draft.note(
            SettingOutcome.NARROWER,
            f"objects that {' or '.join(names)} selects too",
            f"{words} with one pipeline's name",
        )


def _admit_records(first: Draft, second: Draft) -> None:
    """Let the Zones of the first pipeline also admit the types and namespaces of the second."""
    types = [*first.spec["allowedRecords"]["types"], *second.spec["allowedRecords"]["types"]]
    first.put("spec.allowedRecords.types", list(dict.fromkeys(types)))

    (admitted,) = first.spec["allowedNamespaces"]["selector"]["matchExpressions"]
    if "values" not in admitted:  # every namespace is admitted already
        return
    if "namespaces" in second.spec:
        admitted["values"] = list(dict.fromkeys((*admitted["values"], *second.spec["namespaces"])))
    else:
        first.put("spec.allowedNamespaces", second.spec["allowedNamespaces"])


def _may_select_the_same(first: Draft, second: Draft) -> bool:
    def are_apart(key: str) -> bool:
        of_first = set(texts(first.spec, key))
        of_second = set(texts(second.spec, key))
        return bool(of_first and of_second) and of_first.isdisjoint(of_second)

    kinds = set(texts(first.spec, "sources")) & set(texts(second.spec, "sources"))
    if are_apart("ingressClassNames"):
        kinds.discard("ingress")
    return bool(kinds) and not are_apart("namespaces")


def _may_overlap(first: Draft, second: Draft) -> bool:
    """Return True if two managed pipelines may find the same zone."""
    if _identify_account(first) != _identify_account(second):
        return False
    if _has_other_ids(first, second) or types_of(first).isdisjoint(types_of(second)):
        return False

    # At a DNS server, a pipeline has only the zones that it names.
    if zones_of(first.spec.get("config", {})):
        return not set(domains_of(first)).isdisjoint(domains_of(second))

    both_find_parents = finds_parents(first) and finds_parents(second)
    if both_find_parents and not set(reach_of(first)).isdisjoint(reach_of(second)):
        return True
    if any(_finds(first, domain) for domain in domains_of(second)):
        return True
    return any(_finds(second, domain) for domain in domains_of(first))


def _identify_account(draft: Draft) -> list[object]:
    return [draft.spec["type"], *(at(draft.spec, f"config.{key}") for key in ACCOUNT)]


def _has_other_ids(first: Draft, second: Draft) -> bool:
    """Return True if both pipelines choose zones by the ends of their ids, and no id can fit both."""
    first_ends = list_id_ends(first)
    second_ends = list_id_ends(second)
    if not first_ends or not second_ends:
        return False
    return not any(end.endswith(other) or other.endswith(end) for end, other in product(first_ends, second_ends))


def _finds(draft: Draft, domain: str) -> bool:
    return is_in_any(domain, domains_of(draft)) and not is_in_any(domain, texts(draft.spec, "domainFilter.exclude"))


def _has_zones_for(first: Draft, second: Draft) -> bool:
    """Return True if the first pipeline finds all zones of the second, and the second would use no further one."""
    filters = mapping(first.spec, "domainFilter")
    has_same_filters = all(first.spec.get(key) == second.spec.get(key) for key in ("domainFilter", "zoneIDFilter"))

    if named := zones_of(first.spec.get("config", {})):
        if named != domains_of(second):
            return False
        return has_same_filters or _passes_all_zones(filters, named)

    if "zoneIDFilter" not in second.spec:
        if domains_of(second) == [""] and _credentials(first) != _credentials(second):
            return False  # only its credentials decide which zones it has
        if mapping(second.spec, "domainFilter").keys() - {"include", "exclude"}:
            # Expressions choose among the zones that a pipeline finds, but not among those of spec.zones.
            return has_same_filters and finds_parents(first) == finds_parents(second)

    if finds_parents(second) and not finds_parents(first):
        return _finds_all_below(first, reach_of(second))
    return has_same_filters or _finds_all_below(first, domains_of(second))


def _passes_all_zones(filters: Document, zones: Sequence[str]) -> bool:
    """Return True if a domain filter has no `exclude`, and its `include` has a domain above or in each zone."""
    if "exclude" in filters:
        return False
    included = filters.get("include", zones)
    for zone in zones:
        has_included_domain = any(is_subdomain(domain, zone) for domain in included)
        if not has_included_domain and not is_in_any(zone, included):
            return False
    return True


def _finds_all_below(draft: Draft, domains: Sequence[str]) -> bool:
    """Return True if a pipeline certainly finds every zone at and below these domains."""
    has_further_filter = "zoneIDFilter" in draft.spec or mapping(draft.spec, "domainFilter").keys() - {"include"}
    if has_further_filter:
        return False
    return all(is_in_any(domain, domains_of(draft)) for domain in domains)


def _credentials(draft: Draft) -> object:
    found = draft.installation
    variables = {name: value for name, value in found.variables.items() if name in VARIABLES}
    secrets = [(found.namespace, secret) for secret in (*found.secrets.values(), *found.unread_secrets)]
    return variables, secrets, draft.get_value("aws-assume-role"), found.annotations.get(IRSA)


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
