"""Judges manifests and deletions, first one by one and then together. `plan` and `undo` share it."""

from collections.abc import Iterator, Sequence
from functools import partial

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import claims, grants, zone_facts
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.shared.plans import (
    active_passive,
    children,
    delegations,
    dnssec,
    dry_run,
    followers,
    groups,
    manifests,
    other_kinds,
    owners,
    protection,
    quotas,
    rules,
    targets,
    texts,
)
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange
from kubectl_dns.shared.plans.manifests import Key, Manifests
from kubectl_dns.shared.plans.offline import compared, rechecked
from kubectl_dns.shared.plans.pairs import PairRules
from kubectl_dns.shared.plans.providers import ProviderContracts
from kubectl_dns.shared.plans.surroundings import NAME_LABEL, Surroundings

Planned = tuple[Sequence[PlannedChange], list[str], texts.Domains]
"""The changes, the notes about whole Zones, and the domains."""


def offline(new: Manifests, old: Manifests) -> Planned:
    """Judge manifests without a cluster."""
    providers, around = ProviderContracts(partial(_provider, new)), Surroundings(new, old)
    allowed = rules.judged(followers.judged(compared(new, old, providers), {}, around), around)
    domains = _domains(old) | _domains(new)
    found, notes = _together(allowed, PairRules(providers, _zones(new)), domains, around)
    others = [*other_kinds.refusals(new, old), *active_passive.warn_of_pipelines(new, around)]
    return [*followers.noted(found, {}, providers, around), *others], notes, domains


def _provider(found: Manifests, name: str) -> Document | None:
    """Return a valid Provider among manifests."""
    document = found.unplanned.get(("Provider", "", name))
    return None if document is None or other_kinds.problems(document) else document


def online(
    cluster: Cluster, new: Manifests, old: Manifests, gone: Sequence[Key], *, ask: bool = False, by_others: bool = False
) -> Planned:
    """Judge changes against a cluster, and with `ask` against DNS. With `by_others`, the user need not make them."""
    zones = claims.readable(cluster, "zones", [""])
    around, webhook = Surroundings(new, old, cluster), dry_run.has_webhook(cluster, new)
    providers = ProviderContracts(around.provider)
    tried = dry_run.online(cluster, new, gone, webhook=webhook)
    tried = [one.untried() if by_others and one.is_forbidden else one for one in tried]
    tried = rechecked(tried, new, providers, around, webhook=webhook)
    known = {claims.key_of(one): one for one in zones or _nearby_zones(cluster, tried)}
    tried = rules.judged(followers.judged(tried, known, around), around)
    pairs = PairRules(providers, {claims.key_of(one): one for one in zones} | _zones(new))
    stored = [one.stored for one in tried if one.stored and one.place]
    domains = claims.domains(zones, stored) | _domains(old) | _domains(new)
    unnamed = (one.key[1] for one in tried if one.place and one.place[0] not in domains)
    domains = grants.domains(cluster, unnamed) | domains
    tried, notes = _together(tried, pairs, domains, around)
    tried = followers.noted(tried, known, providers, around)
    if ask:
        from kubectl_dns.shared.plans import existing_records  # noqa: PLC0415 — slow imports that other plans do not need

        servers = {claims.key_of(one): zone_facts.name_servers(one) for one in zones}
        tried = existing_records.noted(tried, domains, servers, around)
    return [*tried, *active_passive.warn_of_pipelines(new, around)], notes, domains


def _nearby_zones(cluster: Cluster, changes: Sequence[PlannedChange]) -> Iterator[Document]:
    """Yield what a user who may not list all Zones can know of them. A readable Zone comes after its ZoneGrants."""
    made = [one for one in changes if one.action is not PlannedAction.NONE and not one.is_refused]
    for team in sorted({one.key[1] for one in made}):
        for grant in grants.granted(cluster, team):
            rule = {"namespaces": {"selector": {"matchLabels": {NAME_LABEL: team}}}, "records": grant["records"]}
            spec: Document = {name: grant[name] for name in ("domainName", "provider", "follows") if name in grant}
            spec |= {"zoneClassRef": {"name": "unknown"}, "allowedRecordSets": [rule]}
            yield {"metadata": grant["zoneRef"], "spec": spec}
    yield from claims.readable(cluster, "zones", sorted({one.place[0][0] if one.place else one.key[1] for one in made}))


def _together(
    found: Sequence[PlannedChange], pairs: PairRules, domains: texts.Domains, around: Surroundings
) -> tuple[list[PlannedChange], list[str]]:
    """Evaluate how the changes affect each other."""
    owned = owners.judged(children.judged(found, domains, around), pairs, around)
    owned = quotas.judge_changes(owned, pairs, around)
    noted = targets.noted(groups.noted(delegations.noted(owned, domains, around), around), domains, around)
    noted, notes = protection.noted([active_passive.note_role(change, around) for change in noted], pairs, around)
    return dnssec.noted(noted, domains, around), notes


def _zones(found: Manifests) -> dict[ZoneKey, Document]:
    return {key[1:]: one for key, one in found.objects.items() if key[0] == "Zone"}


def _domains(found: Manifests) -> dict[ZoneKey, str]:
    """Return the domains of Zones among manifests."""
    named = {key: manifests.spec_of(one).get("domainName") for key, one in _zones(found).items()}
    return {key: domain for key, domain in named.items() if isinstance(domain, str)}
