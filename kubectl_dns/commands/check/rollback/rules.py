"""Finds the hazards of stored objects. Pure.

The rules prefer specs to statuses, because the release that should write the statuses may be broken.
"""

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence

from kubectl_dns.commands.check.rollback.hazards import Hazard
from kubectl_dns.objects import claims, origins, reading, zone_facts
from kubectl_dns.objects.ledgers import Ledger
from kubectl_dns.objects.models import Namespace, RecordSet, Stored, Zone, ZoneClass
from kubectl_dns.objects.pipelines import Pipeline
from kubectl_dns.shared.installation.kinds import Provider
from libdnsapi.api import names
from libdnsapi.api._acme import KEEP_WILDCARDS_ANNOTATION, is_wildcard_copy
from libdnsapi.api._active_passive import Role
from libdnsapi.api._domains import is_below
from libdnsapi.api._followers import TOGETHER, FollowerState
from libdnsapi.api._lifecycle import delay_in
from libdnsapi.api._marker_adoption import ALLOW_MARKER_ADOPTION_ANNOTATION
from libdnsapi.api._providers import BUILT_IN, PIPELINE_PROVIDERS
from libdnsapi.api.dns.annotations import is_true
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.externaldns import names as sources
from libdnsapi.api.externaldns._kept_addresses import KEPT_WITHOUT_ADDRESS_ANNOTATION
from libdnsapi.api.externaldns._labels import hashed, pipeline_name
from libdnsapi.contract._specs.zones import list_patterns
from libdnsapi.dns._placeholders import parse_pattern
from libdnsapi.dns.policy import policy_refusal

Hazards = Mapping[Hazard, object]
"""A hazard applies if its value is true."""

_ALIAS_TARGET = re.compile(r"([a-z0-9]([a-z0-9-]*[a-z0-9])?\.)+")
_LONGEST_ZONE_ID = 63
_MOST_RULES = 100
_HIGHEST_LEVEL_OF_0_6 = 2


def of_provider(provider: Provider) -> Hazards:
    """Return the rollback hazards of a Provider. Built-in Providers have none, because the rollback replaces them."""
    is_outside = all(row.group != provider.metadata.name for row in BUILT_IN)
    has_alias_types = any(version.record_set and version.record_set.alias_types for version in provider.spec.versions)
    return {Hazard.ALIAS_TYPES: is_outside and has_alias_types}


def of_class(zone_class: ZoneClass) -> Hazards:
    """Return the rollback hazards of a ZoneClass."""
    spec = zone_class.spec
    return {Hazard.SIGNING_KEY: spec.provider.name == names.ROUTE53_GROUP and "dnssec" in spec.parameters}


def of_zone(zone: Zone) -> Hazards:
    """Return the rollback hazards of a Zone."""
    spec = zone.spec
    annotations = zone.metadata.annotations
    return {
        Hazard.MARKER_ADOPTION: ALLOW_MARKER_ADOPTION_ANNOTATION in annotations,
        Hazard.ACTIVATION: spec.active_passive is not None and spec.active_passive.is_automatic,
        Hazard.PASSIVE: _may_be_passive(zone) and not is_true(annotations.get(names.PAUSED_ANNOTATION)),
        Hazard.ROLES: spec.active_passive is not None,
        Hazard.MANY_RULES: len(spec.allowed_record_sets or ()) > _MOST_RULES,
        Hazard.QUOTAS: spec.quotas,
        Hazard.FOLLOWER: spec.follows is not None,
        Hazard.ALIAS_COPIES: spec.follows is not None and spec.follows.aliases == "CNAME",
        Hazard.RETIRED_KEYS: spec.dnssec is not None and spec.dnssec.retired_keys,
        Hazard.TOGETHER: _serves_together(zone),
        Hazard.DELETION: zone.metadata.deleting,
        Hazard.PROTECTION: zone_facts.is_protected(zone),
        Hazard.DNSSEC: spec.dnssec is not None,
        Hazard.WILDCARD_ANSWERS: is_true(annotations.get(KEEP_WILDCARDS_ANNOTATION)),
    }


def _may_be_passive(zone: Zone) -> bool:
    if zone.spec.active_passive is None:
        return False
    return zone.status.active_passive is None or zone.status.active_passive.role != Role.ACTIVE


def _serves_together(zone: Zone) -> bool:
    """Return True if a follower is to serve together with its leader, or still does."""
    if zone.spec.follows is not None and zone.spec.follows.serve == TOGETHER:
        return True
    following = zone.status.following
    return following is not None and (bool(following.name_servers) or following.state == FollowerState.LEAVING)


def of_record_set(claim: RecordSet) -> Hazards:
    """Return the rollback hazards of a RecordSet."""
    spec = claim.spec
    annotations = claim.metadata.annotations
    is_never_deleted = sources.POLICY_ANNOTATION in annotations
    return {
        Hazard.WAITS_FOR_QUOTA: claims.read_quota_refusal(claim),
        Hazard.CERTIFICATES: names.ACME_CHALLENGE_LABEL in claim.metadata.labels,
        Hazard.DELETION: claim.metadata.deleting,
        Hazard.WILDCARD_COPY: is_wildcard_copy(claim.metadata.labels),
        Hazard.KEPT_ADDRESS: KEPT_WITHOUT_ADDRESS_ANNOTATION in annotations and not is_never_deleted,
        Hazard.ALIAS: _is_newer_alias(claim),
        Hazard.FOLLOWING_DS: spec.rdata is not None and spec.rdata.from_zone is not None,
        Hazard.KEEP_TTL: "keepTTL" in (spec.adoption or {}),
        Hazard.IMMEDIATE: annotations.get(names.DELETION_POLICY_ANNOTATION) == "Immediate",
        Hazard.MOVE: names.MOVE_TO_ANNOTATION in annotations,
    }


def _is_newer_alias(claim: RecordSet) -> bool:
    options = claim.spec.options or {}
    alias = options.get("alias")
    if claim.spec.provider.name != names.ROUTE53_GROUP or not isinstance(alias, dict):
        return False
    if claim.spec.type not in {RecordType.A, RecordType.AAAA}:
        return True
    if not _ALIAS_TARGET.fullmatch(str(alias.get("dnsName"))):
        return True
    return "failover" in options and not alias.get("evaluateTargetHealth")


def of_pipeline(pipeline: Pipeline) -> Hazards:
    """Return the rollback hazards of a DNSProvider or ClusterDNSProvider."""
    spec = pipeline.spec
    level = spec.compatibility.level if spec.compatibility else 1
    return {
        Hazard.ACTIVATION: spec.active_passive is not None and spec.active_passive.is_automatic,
        Hazard.DEFAULT_TARGETS: spec.defaults is not None and spec.defaults.targets,
        Hazard.LEVEL: level > 1,
        Hazard.LEVEL_3: level > _HIGHEST_LEVEL_OF_0_6,
        Hazard.COMPATIBILITY: spec.compatibility is not None,
        Hazard.GATEWAYS: _has_newer_gateway_selection(pipeline),
        Hazard.ZONE_ID_FILTER: any(len(zone_id) > _LONGEST_ZONE_ID for zone_id in spec.zone_id_filter or ()),
        Hazard.PROTECTION: spec.protection is not None,
        Hazard.POLICY: spec.policy not in (None, "sync"),
        Hazard.HANDOVER: spec.namespace_handover,
    }


def _has_newer_gateway_selection(pipeline: Pipeline) -> bool:
    gateways = pipeline.spec.gateways
    if gateways is None:
        return False
    if gateways.match_all or gateways.namespaces:
        return True
    is_cluster_wide = not pipeline.metadata.namespace
    return is_cluster_wide and any(reference.namespace is None for reference in gateways.refs or ())


def would_take(pipeline: Pipeline, follower: Zone) -> bool:
    """Return True if 0.4.0 may add a follower to a pipeline's Zones, or cannot choose between it and its leader."""
    row = PIPELINE_PROVIDERS.get(pipeline.spec.type)
    if row is not None and row.group != follower.spec.provider.name:
        return False
    selection = pipeline.spec.zones
    if selection is None:
        return False
    named = {reference.key(pipeline.metadata.namespace) for reference in selection.refs or ()}
    if follower.key in named:
        return follower.leader_key in named and not zone_facts.is_private(follower)
    return selection.selector is not None and selection.selector.matches(follower.metadata.labels)


def of_ledger(ledger: Ledger) -> Hazards:
    """Return the rollback hazards of a Zone's ledger as a whole."""
    provider = ledger.unit.status.provider
    state = (provider.state if provider else None) or {}
    return {
        Hazard.RESTORE: ledger.is_unfinished,
        Hazard.REPLACED_RECORDS: state.get("replacedRecords"),
        Hazard.HELD_DELETIONS: ledger.holds_deletions,
    }


def of_item(item: RecordSetItem) -> Hazards:
    """Return the rollback hazards of a ledger item. Its RecordSet may be gone."""
    is_delayed = delay_in(item) is not None
    is_claimed = not is_delayed and not item.kept
    is_confirmed_restore = item.restored is not None and not item.is_unconfirmed
    return {
        Hazard.WAITING_DELETION: is_delayed,
        Hazard.DELETION: not is_delayed and (item.deletion_requested or item.is_revoked),
        Hazard.UNPROVEN_RECORD: is_claimed and (item.returned or is_confirmed_restore),
        Hazard.KEPT_RECORD: item.kept,
    }


def without_orphans(objects: Sequence[reading.S], pipelines: Sequence[Pipeline]) -> list[reading.S]:
    """Leave out the objects of deleted pipelines. The sources of 0.3.0 neither rewrite nor delete those."""
    labels = {None, *(hashed(pipeline_name(pipeline.key)) for pipeline in pipelines)}
    return [stored for stored in objects if stored.metadata.labels.get(sources.PIPELINE_LABEL) in labels]


def is_inherited(stored: Stored) -> bool:
    """Return True for a Zone or RecordSet that its pipeline has inherited from another pipeline."""
    annotations = stored.metadata.annotations
    first_owner = annotations.get(sources.FIRST_OWNER_ANNOTATION)
    has_new_owner = first_owner is not None and first_owner != annotations.get(sources.OWNER_ANNOTATION)
    return has_new_owner or sources.FORMER_PIPELINES_ANNOTATION in annotations


def copies_in_parents(record_sets: Sequence[RecordSet], zones: Sequence[Zone]) -> Iterator[RecordSet]:
    """Yield the RecordSets whose pipeline also publishes their name in a public child Zone, and may delete them."""
    domains = claims.index_domains(zone for zone in zones if not zone_facts.is_private(zone))
    by_host = defaultdict[tuple[str, str], list[RecordSet]](list)
    for claim in record_sets:
        annotations = claim.metadata.annotations
        may_be_deleted = sources.PIPELINE_ANNOTATION in annotations and sources.POLICY_ANNOTATION not in annotations
        if may_be_deleted and claim.zone_key in domains:
            host = annotations.get(sources.HOSTNAME_ANNOTATION, "")
            by_host[annotations[sources.PIPELINE_ANNOTATION], host].append(claim)

    for of_host in by_host.values():
        for claim in of_host:
            if any(is_below(domains[other.zone_key], domains[claim.zone_key]) for other in of_host):
                yield claim


def find_beside_cnames(record_sets: Sequence[RecordSet]) -> Iterator[RecordSet]:
    """Yield the generated RecordSets that older sources delete, because their pipeline has a CNAME at their name."""
    generated = [claim for claim in record_sets if origins.is_generated(claim)]
    cname_places = {_locate_generated(claim) for claim in generated if claim.spec.type == RecordType.CNAME}
    for claim in generated:
        # No provider has an address beside a CNAME. Such a pair is a replacement on its way, which every release ends.
        can_coexist = claim.spec.type not in {RecordType.A, RecordType.AAAA, RecordType.CNAME}
        is_never_deleted = sources.POLICY_ANNOTATION in claim.metadata.annotations
        if can_coexist and not is_never_deleted and _locate_generated(claim) in cname_places:
            yield claim


def _locate_generated(claim: RecordSet) -> tuple[object, ...]:
    """Return what the RecordSets have in common that the sources plan together."""
    pipeline = claim.metadata.annotations.get(sources.PIPELINE_ANNOTATION)
    return pipeline, claim.metadata.namespace, claim.zone_key, claim.spec.name


def has_placeholders(zone: Zone) -> bool:
    """Return True if a rule of a Zone has a placeholder."""
    return any(parse_pattern(pattern).placeholders for pattern in list_patterns(zone.document))


def find_dependents(
    zone: Zone, record_sets: Sequence[RecordSet], namespaces: Sequence[Namespace]
) -> Iterator[RecordSet]:
    """Yield the RecordSets that a Zone allows only through a placeholder."""
    rules = zone.spec.allowed_record_sets or ()
    labels = {namespace.metadata.name: namespace.metadata.labels for namespace in namespaces}
    for claim in record_sets:
        team = claim.metadata.namespace
        if claim.zone_key != zone.key or team == zone.metadata.namespace:
            continue
        asked = rules, labels.get(team), claim.spec.name, claim.spec.type
        if policy_refusal(*asked) and not policy_refusal(*asked, namespace=team):
            yield claim
