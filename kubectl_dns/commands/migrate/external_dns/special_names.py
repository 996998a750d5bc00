"""Adds to a managed pipeline's pattern the special names that ExternalDNS publishes today. Pure.

The apex, wildcards and names such as `_dmarc` decide about certificates and mail. A pipeline has one rule for all its
namespaces and Zones, so it admits only those of them that would otherwise stop following their objects.
"""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace

from kubectl_dns.commands.migrate.external_dns import zones
from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.notes import SettingOutcome
from kubectl_dns.commands.migrate.external_dns.target import Target
from kubectl_dns.commands.migrate.external_dns.translation import manifest
from kubectl_dns.objects.zone_rules import escape_name
from libdnsapi.api.dns.references import ProviderRef
from libdnsapi.api.dns.zone import MAX_PATTERN_LENGTH
from libdnsapi.api.domains import relative_name
from libdnsapi.api.externaldns.dnsprovider import ClusterDNSProvider
from libdnsapi.api.names import VERSION
from libdnsapi.api.provider_table import PIPELINE_PROVIDERS
from libdnsapi.api.source_metadata.names import ORDINARY_NAMES
from libdnsapi.dns.names import is_subdomain
from libdnsapi.rules.access.patterns import matches_fully
from libdnsapi.rules.access.policy import is_reserved
from libdnsapi.sources.objects.endpoints import SourceEndpoint
from libdnsapi.sources.pipelines.building import pipeline_of
from libdnsapi.sources.pipelines.model import TargetZone

SUBJECT = "the apex, wildcards and names with an underscore"
_MOST_SHOWN = 20


@dataclass(frozen=True, slots=True)
class SourceRequests:
    """What the source objects ask for, as far as they could be read."""

    endpoints: Sequence[SourceEndpoint]
    kinds: Mapping[str, frozenset[str]]
    """The kinds of objects, by their names in the pipeline's `spec.sources`."""
    unread_kinds: Collection[str]
    kinds_from_files: Collection[str]
    """The kinds that were not listed in the cluster, and whose objects the user has passed instead."""


@dataclass(slots=True)
class _Published:
    """The names that the Zones of one managed pipeline must admit."""

    record_names: dict[str, str] = field(default_factory=dict)
    """For each full name, the name without its zone's domain."""
    assumed_zones: set[str] = field(default_factory=set)
    unread_kinds: set[str] = field(default_factory=set)
    kinds_from_files: set[str] = field(default_factory=set)


def admit_published(drafts: Sequence[Draft], target: Target, find_requests: Callable[[Draft], SourceRequests]) -> None:
    """Extend the pattern of each managed pipeline, also for the pipelines that share its Zones."""
    for owner in drafts:
        if "zones" in owner.spec:
            continue
        published = _Published()
        for user in drafts:
            if user is owner or user.spec.get("zones") == zones.select_zones_of(owner):
                _collect_names(published, owner, user, target, find_requests(user))

        admitted = _choose_fitting(published.record_names)
        owner.put(
            "spec.allowedRecords.name.pattern", _spell_pattern({published.record_names[name] for name in admitted})
        )
        _report(owner, published, admitted)


def _collect_names(published: _Published, owner: Draft, user: Draft, target: Target, requests: SourceRequests) -> None:
    """Add the names that the pipeline `user` publishes into the Zones of `owner`."""
    published.unread_kinds.update(requests.unread_kinds)
    published.kinds_from_files.update(requests.kinds_from_files)
    pipeline = pipeline_of(ClusterDNSProvider.model_validate(manifest(user)), (), {}, user.home, requests.kinds)
    provider = ProviderRef(name=PIPELINE_PROVIDERS[owner.spec["type"]].group, version=VERSION)
    known_domains = zones.list_known_domains(owner, target)

    for endpoint in requests.endpoints:
        # No rule gives a team an address at such a name.
        if is_reserved(endpoint.name, endpoint.type):
            continue
        containing = [domain for domain in known_domains if is_subdomain(endpoint.name, domain)]
        domain = max(containing, key=len) if containing else _assume_zone(owner, endpoint.name)
        if domain is None:
            continue

        with_zone = replace(pipeline, zones=(TargetZone(owner.key, domain, provider),))
        is_selected = with_zone.selection.taken(endpoint) is not None and with_zone.takes_type(endpoint)
        if not (is_selected and with_zone.covers(endpoint.name)):
            continue
        record_name = relative_name(endpoint.name, domain)
        if not matches_fully(ORDINARY_NAMES, record_name):
            published.record_names[endpoint.name] = record_name
        if not containing:
            published.assumed_zones.add(domain)


def _has_underscore_label(name: str) -> bool:
    return any(label.startswith("_") for label in name.split("."))


def _assume_zone(draft: Draft, name: str) -> str | None:
    """Return the highest domain at which the pipeline may find a name's zone, or None if it finds none.

    A guess that is too high admits too little, which the preview shows. One that is too low would turn
    `_acme-challenge.shop` into `_acme-challenge`, and so give away the certificates of the whole domain.
    """
    if zones.list_named_domains(draft):
        return None
    below_top_level = ".".join(name.split(".")[-2:])
    possible = [domain or below_top_level for domain in zones.reach_of(draft)]
    containing = [domain for domain in possible if is_subdomain(name, domain) and not _has_underscore_label(domain)]
    return min(containing, key=len, default=None)


def _choose_fitting(record_names: Mapping[str, str]) -> list[str]:
    """Return the full names for which the pattern has room."""
    admitted = []
    spelled: set[str] = set()
    for name, record_name in sorted(record_names.items()):
        if len(_spell_pattern(spelled | {record_name})) <= MAX_PATTERN_LENGTH:
            admitted.append(name)
            spelled.add(record_name)
    return admitted


def _spell_pattern(record_names: Collection[str]) -> str:
    """Return a pattern for the ordinary host names, and for exactly these further names."""
    return "|".join((ORDINARY_NAMES, *_spell_alternatives(record_names)))


def _spell_alternatives(record_names: Collection[str]) -> Iterator[str]:
    r"""Write what names share only once, to save room: `_acme-challenge\.(a|b)` and `(k1|k2)\._domainkey`."""
    groups: dict[tuple[str, str], list[str]] = {}
    for name in sorted(record_names):
        first, dot, rest = name.partition(".")
        if not dot:
            groups[name, ""] = [""]
        elif first.startswith(("_", "*")):
            groups.setdefault((f"{first}.", ""), []).append(rest)
        else:
            groups.setdefault(("", f".{rest}"), []).append(first)

    for (start, end), middles in groups.items():
        choice = "|".join(map(escape_name, middles))
        middle = f"({choice})" if len(middles) > 1 else choice
        yield f"{escape_name(start)}{middle}{escape_name(end)}"


def _report(draft: Draft, published: _Published, admitted: Sequence[str]) -> None:
    words = "spec.allowedRecords leaves them out, because they decide about certificates and mail"
    if admitted:
        words += (
            f". It spells out those that are published today: {_list_names(admitted)}. Every admitted namespace may "
            "ask for these, in each Zone of the pipeline"
        )
    draft.note(SettingOutcome.REMARK, SUBJECT, words)

    if published.assumed_zones:
        words = (
            f"it assumes the zones {_list_names(published.assumed_zones)}. If `migrate status` shows such a name as "
            "blocked, run this command again while the preview exists"
        )
        draft.note(SettingOutcome.REMARK, "spec.allowedRecords", words)

    if left_out := published.record_names.keys() - admitted:
        words = (
            f"the pattern has no room for {_list_names(left_out)}. Their records would stay, and get no updates. "
            "Write Zones with a rule for each team, and add --zone"
        )
        draft.note(SettingOutcome.NARROWER, SUBJECT, words)

    if published.kinds_from_files:
        words = "were read only from your files. `migrate status` shows such a name of any other object as blocked"
        draft.note(SettingOutcome.REMARK, f"the {', '.join(sorted(published.kinds_from_files))} objects", words)

    if published.unread_kinds:
        words = (
            f"the {', '.join(sorted(published.unread_kinds))} objects in the cluster are not known here. If one has "
            "such a name, its record stays, but gets no updates. Run this command where it may list these objects, or "
            "pass them with --filename, with their status"
        )
        draft.note(SettingOutcome.NARROWER, SUBJECT, words)


def _list_names(names: Collection[str]) -> str:
    shown = ", ".join(sorted(names)[:_MOST_SHOWN])
    return shown if len(names) <= _MOST_SHOWN else f"{shown} and {len(names) - _MOST_SHOWN} more"
