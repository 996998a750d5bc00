"""Finds the hazards of stored objects. Pure.

The rules prefer specs to statuses, because the release that should write the statuses may be broken.
"""

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence

from kubectl_dns.commands.check.rollback.hazards import Hazard
from kubectl_dns.objects import active_passive, claims, followers, zone_facts
from kubectl_dns.objects.claims import Document
from kubectl_dns.objects.ledgers import Ledger, annotations
from libdnsapi.api import names
from libdnsapi.api._acme import KEEP_WILDCARDS_ANNOTATION, is_wildcard_copy
from libdnsapi.api._active_passive import Role
from libdnsapi.api._domains import is_below
from libdnsapi.api._followers import TOGETHER, FollowerState
from libdnsapi.api._lifecycle import delay_in, fields_of
from libdnsapi.api._providers import BUILT_IN, PIPELINE_PROVIDERS
from libdnsapi.api.dns.annotations import is_true
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.zone import AllowedRecordSetsRule
from libdnsapi.api.externaldns import names as sources
from libdnsapi.api.externaldns._generated import is_generated
from libdnsapi.api.externaldns._kept_addresses import KEPT_WITHOUT_ADDRESS_ANNOTATION
from libdnsapi.api.externaldns._labels import hashed, pipeline_name
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.selectors import LabelSelector
from libdnsapi.contract._specs.zones import list_patterns
from libdnsapi.dns._placeholders import parse_pattern
from libdnsapi.dns.policy import policy_refusal

Hazards = Mapping[Hazard, object]
"""A hazard applies if its value is true."""

_ALIAS_TARGET = re.compile(r"([a-z0-9]([a-z0-9-]*[a-z0-9])?\.)+")
_LONGEST_ZONE_ID = 63
_MOST_RULES = 100
_HIGHEST_LEVEL_OF_0_6 = 2


def of_provider(provider: Document) -> Hazards:
    """Return the rollback hazards of a Provider. Built-in Providers have none, because the rollback replaces them."""
    is_outside = all(row.group != provider["metadata"]["name"] for row in BUILT_IN)
    versions = provider["spec"]["versions"]
    return {Hazard.ALIAS_TYPES: is_outside and any(one.get("recordSet", {}).get("aliasTypes") for one in versions)}


def of_class(zone_class: Document) -> Hazards:
    """Return the rollback hazards of a ZoneClass."""
    spec = zone_class["spec"]
    return {
        Hazard.SIGNING_KEY: spec["provider"]["name"] == names.ROUTE53_GROUP and "dnssec" in spec.get("parameters", ())
    }


def of_zone(zone: Document) -> Hazards:
    """Return the rollback hazards of a Zone."""
    follows, seen = zone["spec"].get("follows", {}), zone.get("status", {}).get("following", {})
    still_serves = seen.get("nameServers") or seen.get("state") == FollowerState.LEAVING
    may_be_passive = "activePassive" in zone["spec"] and active_passive.read_role(zone).get("role") != Role.ACTIVE
    return {
        Hazard.PASSIVE: may_be_passive and annotations(zone).get(names.PAUSED_ANNOTATION) != "true",
        Hazard.ROLES: "activePassive" in zone["spec"],
        Hazard.MANY_RULES: len(zone["spec"].get("allowedRecordSets", ())) > _MOST_RULES,
        Hazard.QUOTAS: zone["spec"].get("quotas"),
        Hazard.FOLLOWER: follows,
        Hazard.ALIAS_COPIES: follows.get("aliases") == "CNAME",
        Hazard.RETIRED_KEYS: (zone["spec"].get("dnssec") or {}).get("retiredKeys"),
        Hazard.TOGETHER: follows.get("serve") == TOGETHER or still_serves,
        Hazard.DELETION: "deletionTimestamp" in zone["metadata"],
        Hazard.PROTECTION: zone_facts.is_protected(zone),
        Hazard.DNSSEC: "dnssec" in zone["spec"],
        Hazard.WILDCARD_ANSWERS: is_true(annotations(zone).get(KEEP_WILDCARDS_ANNOTATION)),
    }


def of_record_set(claim: Document) -> Hazards:
    """Return the rollback hazards of a RecordSet."""
    spec, noted = claim["spec"], annotations(claim)
    return {
        Hazard.WAITS_FOR_QUOTA: claims.read_quota_refusal(claim),
        Hazard.CERTIFICATES: names.ACME_CHALLENGE_LABEL in claim["metadata"].get("labels", {}),
        Hazard.DELETION: "deletionTimestamp" in claim["metadata"],
        Hazard.WILDCARD_COPY: is_wildcard_copy(claim["metadata"].get("labels", {})),
        Hazard.KEPT_ADDRESS: KEPT_WITHOUT_ADDRESS_ANNOTATION in noted and sources.POLICY_ANNOTATION not in noted,
        Hazard.ALIAS: _is_newer_alias(spec),
        Hazard.FOLLOWING_DS: "fromZone" in spec.get("rdata", {}),
        Hazard.KEEP_TTL: "keepTTL" in spec.get("adoption", {}),
        Hazard.IMMEDIATE: noted.get(names.DELETION_POLICY_ANNOTATION) == "Immediate",
        Hazard.MOVE: names.MOVE_TO_ANNOTATION in noted,
    }


def _is_newer_alias(spec: Document) -> bool:
    options = spec.get("options", {})
    if spec["provider"]["name"] != names.ROUTE53_GROUP or not isinstance(alias := options.get("alias"), dict):
        return False
    return (
        spec["type"] not in {"A", "AAAA"}
        or not _ALIAS_TARGET.fullmatch(str(alias.get("dnsName")))
        or ("failover" in options and not alias.get("evaluateTargetHealth"))
    )


def of_pipeline(pipeline: Document) -> Hazards:
    """Return the rollback hazards of a DNSProvider or ClusterDNSProvider."""
    spec, gateways = pipeline["spec"], pipeline["spec"].get("gateways", {})
    anywhere = "namespace" not in pipeline["metadata"] and any(
        "namespace" not in one for one in gateways.get("refs", ())
    )
    level = spec.get("compatibility", {}).get("level", 1)
    return {
        Hazard.DEFAULT_TARGETS: spec.get("defaults", {}).get("targets"),
        Hazard.LEVEL: level > 1,
        Hazard.LEVEL_3: level > _HIGHEST_LEVEL_OF_0_6,
        Hazard.COMPATIBILITY: "compatibility" in spec,
        Hazard.GATEWAYS: anywhere or gateways.get("matchAll") or gateways.get("namespaces"),
        Hazard.ZONE_ID_FILTER: any(len(one) > _LONGEST_ZONE_ID for one in spec.get("zoneIDFilter", ())),
        Hazard.PROTECTION: "protection" in spec,
        Hazard.POLICY: spec.get("policy", "sync") != "sync",
        Hazard.HANDOVER: spec.get("namespaceHandover"),
    }


def would_take(pipeline: Document, follower: Document) -> bool:
    """Return True if 0.4.0 may add a follower to a pipeline's Zones, or cannot choose between it and its leader."""
    selection, row = pipeline["spec"].get("zones", {}), PIPELINE_PROVIDERS.get(pipeline["spec"].get("type"))
    if row is not None and row.group != follower["spec"]["provider"]["name"]:
        return False
    home = pipeline["metadata"].get("namespace")
    named = {(one.get("namespace", home), one["name"]) for one in selection.get("refs", ())}
    if claims.key_of(follower) in named:
        return followers.leader_of(follower) in named and not zone_facts.is_private(follower)
    labels = follower["metadata"].get("labels", {})
    return "selector" in selection and LabelSelector.model_validate(selection["selector"]).matches(labels)


def of_ledger(ledger: Ledger) -> Hazards:
    """Return the rollback hazards of a Zone's ledger as a whole."""
    state = ledger.unit.get("status", {}).get("provider", {}).get("state", {})
    return {
        Hazard.RESTORE: ledger.is_unfinished,
        Hazard.REPLACED_RECORDS: state.get("replacedRecords"),
        Hazard.HELD_DELETIONS: ledger.holds_deletions,
    }


def of_item(item: Document) -> Hazards:
    """Return the rollback hazards of a ledger item. Its RecordSet may be gone."""
    fields, is_delayed = fields_of(item), delay_in(item) is not None
    is_claimed = not is_delayed and not fields.kept
    return {
        Hazard.WAITING_DELETION: is_delayed,
        Hazard.DELETION: not is_delayed and (fields.deletion_requested or fields.is_revoked),
        Hazard.UNPROVEN_RECORD: is_claimed and (fields.returned or (fields.is_restored and not fields.is_unconfirmed)),
        Hazard.KEPT_RECORD: fields.kept,
    }


def without_orphans(objects: Sequence[Document], pipelines: Sequence[Document]) -> list[Document]:
    """Leave out the objects of deleted pipelines. The sources of 0.3.0 neither rewrite nor delete those."""
    keys = (ObjectKey(one["metadata"].get("namespace", ""), one["metadata"]["name"]) for one in pipelines)
    labels = {None, *(hashed(pipeline_name(key)) for key in keys)}
    return [one for one in objects if one["metadata"].get("labels", {}).get(sources.PIPELINE_LABEL) in labels]


def is_inherited(one: Document) -> bool:
    """Return True for a Zone or RecordSet that its pipeline has inherited from another pipeline."""
    noted = annotations(one)
    has_new_owner = noted.get(sources.FIRST_OWNER_ANNOTATION) not in {None, noted.get(sources.OWNER_ANNOTATION)}
    return has_new_owner or sources.FORMER_PIPELINES_ANNOTATION in noted


def copies_in_parents(record_sets: Sequence[Document], zones: Sequence[Document]) -> Iterator[Document]:
    """Yield the RecordSets whose pipeline also publishes their name in a public child Zone, and may delete them."""
    domains = claims.domains(zone for zone in zones if not zone_facts.is_private(zone))
    by_name = defaultdict[tuple[str, str], list[tuple[str, Document]]](list)
    for claim in record_sets:
        noted, domain = annotations(claim), domains.get(claims.zone_of(claim))
        if domain and sources.PIPELINE_ANNOTATION in noted and sources.POLICY_ANNOTATION not in noted:
            by_name[noted[sources.PIPELINE_ANNOTATION], noted.get(sources.HOSTNAME_ANNOTATION, "")] += [(domain, claim)]
    for found in by_name.values():
        yield from (claim for domain, claim in found if any(is_below(other, domain) for other, _ in found))


def find_beside_cnames(record_sets: Sequence[Document]) -> Iterator[Document]:
    """Yield the generated RecordSets that older sources delete, because their pipeline has a CNAME at their name."""
    generated = [claim for claim in record_sets if is_generated(claim)]
    cname_places = {_locate_generated(claim) for claim in generated if claim["spec"]["type"] == RecordType.CNAME}
    for claim in generated:
        # No provider has an address beside a CNAME. Such a pair is a replacement on its way, which every release ends.
        can_coexist = claim["spec"]["type"] not in {RecordType.A, RecordType.AAAA, RecordType.CNAME}
        is_never_deleted = sources.POLICY_ANNOTATION in annotations(claim)
        if can_coexist and not is_never_deleted and _locate_generated(claim) in cname_places:
            yield claim


def _locate_generated(claim: Document) -> tuple[object, ...]:
    """Return what the RecordSets have in common that the sources plan together."""
    pipeline = annotations(claim).get(sources.PIPELINE_ANNOTATION)
    return pipeline, claim["metadata"]["namespace"], claims.zone_of(claim), claim["spec"]["name"]


def has_placeholders(zone: Document) -> bool:
    """Return True if a rule of a Zone has a placeholder."""
    return any(parse_pattern(one).placeholders for one in list_patterns(zone))


def find_dependents(zone: Document, record_sets: list[Document], namespaces: list[Document]) -> Iterator[Document]:
    """Yield the RecordSets that a Zone allows only through a placeholder."""
    rules, key = [*map(AllowedRecordSetsRule.model_validate, zone["spec"]["allowedRecordSets"])], claims.key_of(zone)
    labels = {one["metadata"]["name"]: one["metadata"].get("labels", {}) for one in namespaces}
    for claim in record_sets:
        if claims.zone_of(claim) == key and (team := claim["metadata"]["namespace"]) != key[0]:
            asked = rules, labels.get(team), claim["spec"]["name"], RecordType(claim["spec"]["type"])
            if policy_refusal(*asked) and not policy_refusal(*asked, namespace=team):
                yield claim
