"""Checks Zones against their ZoneClasses, and RecordSets against their Zones, as they are after the whole plan."""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace

from kubectl_dns.shared.plans import holds
from kubectl_dns.shared.plans.changes import Place, PlannedAction, PlannedChange, PlanVerdict
from kubectl_dns.shared.plans.context import Absent, NamespaceLabels, PlanContext
from kubectl_dns.shared.plans.draft import PlanDraft
from kubectl_dns.shared.plans.manifests import ManifestKey
from kubectl_dns.shared.plans.references import References
from libdnsapi.api.conditions import ConditionType, find_condition
from libdnsapi.api.dns.fields.adoption import needs_permission
from libdnsapi.api.dns.recordset import RecordSet, RecordSetSpec
from libdnsapi.api.dns.zone import AllowedRecordSetsRule, Quota, ZoneSpec
from libdnsapi.api.kubernetes.selectors import LabelSelector
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION, ALLOW_MARKER_ADOPTION_ANNOTATION
from libdnsapi.contract.provider_rules import payload_advice
from libdnsapi.dns.names import record_name_problem
from libdnsapi.dns.problems import Problem
from libdnsapi.rules.access.open_rules import warn_of_open_rules
from libdnsapi.rules.access.permissions import find_domain_refusal, find_namespace_refusal, lacks_adoption_permission
from libdnsapi.rules.access.placeholders import fill_entry
from libdnsapi.rules.access.policy import policy_refusal
from libdnsapi.rules.warnings.advice import content_advice, name_advice
from libdnsapi.rules.warnings.cloudflare_proxy import proxy_advice
from libdnsapi.rules.warnings.full_names import FIELD, meant_name, with_meant_name
from libdnsapi.rules.warnings.quota_advice import warn_of_zone_quotas
from libdnsapi.rules.warnings.zone_advice import zone_advice
from libdnsapi.rules.zones.active_passive import check_name_in_zone

UNSEEN = "The cluster cannot check it against its Zone, and you may not read the Zone or the namespace's labels."
NO_ADOPTION = (
    "spec.adoption: Zone {zone} does not let other namespaces take over records that differ. Remove whenDifferent; "
    "its owner can then confirm a takeover with `kubectl dns take-over`. "
    f"Or the owner permits all of them with the annotation {ALLOW_ADOPTION_ANNOTATION}=true."
)
NO_MARKER_ADOPTION = (
    "spec.adoption: Zone {zone} does not let other namespaces take over records with this marker of ExternalDNS. "
    f"Its owner can add spec.adoption.marker to the Zone's annotation {ALLOW_MARKER_ADOPTION_ANNOTATION}."
)


def check_zones(draft: PlanDraft) -> None:
    """Refuse the Zones that their ZoneClass does not allow."""
    changes = draft.list_changes()
    references = References(changes, draft.context)
    for change in changes:
        if change.key.kind == "Zone" and _is_admitted(change):
            with suppress(ValueError):  # a later release has stored what these models cannot read
                draft.put(_mark_core_refusal(_check_zone(change, references, draft.context)))


def check_record_sets(draft: PlanDraft) -> None:
    """Refuse the RecordSets that their Zone does not allow."""
    changes = draft.list_changes()
    references = References(changes, draft.context)
    for change in changes:
        if change.key.kind != "RecordSet" or change.place is None:
            continue
        if _is_admitted(change):
            with suppress(ValueError):  # a later release has stored what these models cannot read
                draft.put(_mark_core_refusal(_check_record_set(change, change.place, references, draft.context)))
        elif change.is_refused:
            with suppress(ValueError):  # it may be refused for its form
                draft.put(_recommend_relative_name(change, change.place, references))


def _is_admitted(change: PlannedChange) -> bool:
    return change.after is not None and change.verdict is PlanVerdict.ACCEPTED


def _mark_core_refusal(change: PlannedChange) -> PlannedChange:
    return replace(change, is_refused_by_core=True) if change.is_refused else change


def _check_zone(change: PlannedChange, references: References, context: PlanContext) -> PlannedChange:
    zone = ZoneSpec.model_validate(change.after)
    namespace = change.key.namespace
    if not context.is_online and change.action is not PlannedAction.NONE:
        change = change.with_notes(*warn_of_open_rules(zone), *zone_advice(zone), *warn_of_zone_quotas(zone))

    key = zone.zone_class_ref.key(namespace)
    referent = references.find_class(key, change)
    zone_class = referent.found
    if zone_class is None:
        return change.refused(referent.problem) if referent.problem else change

    labels = context.labels(namespace)
    if zone.provider.name != zone_class.spec.provider.name:
        return change.refused(f"spec.provider.name: ZoneClass {key} uses {zone_class.spec.provider.name}.")
    is_decidable = labels.complete or zone_class.spec.allowed_zones.namespaces.from_ != "Selector"
    if is_decidable and (refusal := find_namespace_refusal(zone_class, namespace, labels.known)):
        return change.refused(refusal)
    if refusal := find_domain_refusal(zone_class, zone.domain_name):
        return change.refused(refusal)

    if references.is_changed(ManifestKey("ZoneClass", *key)):
        return change
    return _warn_of_unaccepted_class(change, key, context)


def _warn_of_unaccepted_class(change: PlannedChange, key: ObjectKey, context: PlanContext) -> PlannedChange:
    """Say why a new Zone will wait. It is no refusal, because the files may bring the missing identity."""
    zone_class = context.stored_class(key)
    if isinstance(zone_class, Absent) or change.action is not PlannedAction.CREATE:
        return change
    accepted = find_condition(zone_class.status.conditions, ConditionType.ACCEPTED)
    if accepted is None or accepted.is_true:
        return change
    return change.warned(f"The Zone waits until its ZoneClass is accepted. {accepted.reason}: {accepted.message}")


def _check_record_set(
    change: PlannedChange, place: Place, references: References, context: PlanContext
) -> PlannedChange:
    """Check the Zone's policy, then its permission to adopt, which the webhook does not check."""
    claim = change.new_record_set if context.is_online else None
    adoption = claim.spec.adoption if claim else None
    zone = context.zone(place.zone) if needs_permission(adoption) else None
    if zone is None or zone.metadata.namespace == change.key.namespace:
        return _check_policy(change, place, references, context)

    if change.preview and change.preview.refusals:  # the same plan may give the permission
        others = tuple(refusal for refusal in change.preview.refusals if not _names_permission(refusal))
        change = replace(change, preview=replace(change.preview, refusals=others) if others else None)
    change = _check_policy(change, place, references, context)
    if change.is_refused or not lacks_adoption_permission(zone, change.key.namespace, adoption):
        return change
    if _has_adopted(change, place, context):
        return change
    refusal = NO_MARKER_ADOPTION if "marker" in (adoption or {}) else NO_ADOPTION
    return replace(change, lacks_permission=True).refused(refusal.format(zone=zone.key))


def _names_permission(message: str) -> bool:
    return ALLOW_ADOPTION_ANNOTATION in message or ALLOW_MARKER_ADOPTION_ANNOTATION in message


def _has_adopted(change: PlannedChange, place: Place, context: PlanContext) -> bool:
    """Return True if a RecordSet has its record already, or gets its own deleted one back."""
    stored = change.stored_record_set
    if stored is not None and holds.has_record(change, context):
        accepted = find_condition(stored.status.conditions, ConditionType.ACCEPTED)
        return accepted is None or not _names_permission(accepted.message)
    own = (old for old in context.deleted(place.zone) if old.key == change.key.object_key)
    return any(Place(old.zone_key, old.spec.name, old.spec.type) == place for old in own)


def _check_policy(change: PlannedChange, place: Place, references: References, context: PlanContext) -> PlannedChange:
    """Take the cluster's verdict, unless there is none or the plan outdates it."""
    namespace = change.key.namespace
    is_relabelled = context.has_manifest(namespace) and context.labels(namespace).changed
    is_outdated = is_relabelled or references.is_changed(ManifestKey("Zone", *place.zone))
    if change.preview is not None and not is_outdated:
        if not change.preview.refusals:
            return change
        return _explain_refusal(change, place, references, context) or change.refused(*change.preview.refusals)

    change = replace(change, preview=None)
    referent = references.find_zone(place.zone, change)
    if referent.problem:
        return change.refused(referent.problem)
    content = RecordSetSpec.model_validate(change.after)
    if change.action is not PlannedAction.NONE:
        change = change.with_notes(
            *content_advice(content), *proxy_advice(content), *payload_advice(change.after or {})
        )
        if referent.note:
            change = change.with_notes(referent.note)
    if referent.found is None:
        return _mark_unseen(change, context)
    return _check_in_zone(change, content, referent.found.spec, context)


def _recommend_relative_name(change: PlannedChange, place: Place, references: References) -> PlannedChange:
    """Return a refused change. If its name is a misspelt full name in a known Zone, recommend the relative name."""
    content = RecordSetSpec.model_validate(change.after)
    wrong = record_name_problem(content.name, content.type)
    if wrong is None:
        return change
    zone = references.find_zone(place.zone, change).found
    if zone is None:
        return change
    problem = Problem(FIELD, wrong)
    (better,) = with_meant_name([problem], content, zone.spec.domain_name)
    return replace(change, notes=tuple(str(better) if note == str(problem) else note for note in change.notes))


def _explain_refusal(
    change: PlannedChange, place: Place, references: References, context: PlanContext
) -> PlannedChange | None:
    """Return a change that the cluster refuses, with the field and its correct form. None if the Zone does not tell."""
    with suppress(ValueError):  # a later release has stored what these models cannot read
        zone = references.find_zone(place.zone, change).found
        if zone is not None:
            checked = _check_in_zone(change, RecordSetSpec.model_validate(change.after), zone.spec, context)
            return checked if checked.is_refused else None
    return None


def _check_in_zone(
    change: PlannedChange, content: RecordSetSpec, zone: ZoneSpec, context: PlanContext
) -> PlannedChange:
    namespace = change.key.namespace
    key = content.zone_ref.key(namespace)
    if change.action is not PlannedAction.NONE:
        change = change.with_notes(*name_advice(content, zone.domain_name))
    if content.provider.name != zone.provider.name:
        return change.refused(f"spec.provider.name: Zone {key} uses {zone.provider.name}.")
    if wrong := check_name_in_zone(content.name, zone):
        return change.refused(f"spec.name: {wrong}")
    if namespace == key.namespace:
        return change

    # It is accepted only if the known labels are enough.
    labels = context.labels(namespace)
    rules = zone.allowed_record_sets or ()
    if not policy_refusal(_select_decided(rules, labels), labels.known, content.name, content.type, namespace):
        return change

    # It is refused only if no value of the unknown labels would let it in.
    at_best = list(_assume_best_labels(rules, labels))
    if refusal := policy_refusal(at_best, labels.known, content.name, content.type, namespace):
        meant = meant_name(content, zone.domain_name)
        if meant and not policy_refusal(at_best, labels.known, meant, content.type, namespace):
            return change.refused(f"{refusal}.").with_notes(*name_advice(content, zone.domain_name))
        return change.refused(f"{refusal}. The owner of Zone {key} can add a rule for it to spec.allowedRecordSets.")
    return _mark_unseen(change, context)


def is_allowed(rules: Sequence[AllowedRecordSetsRule], labels: NamespaceLabels, claim: RecordSet) -> bool | None:
    """Return whether rules allow a team's RecordSet, or None if that depends on a label that is unknown."""
    request = labels.known, claim.spec.name, claim.spec.type, claim.metadata.namespace
    if not policy_refusal(_select_decided(rules, labels), *request):
        return True
    if labels.complete or policy_refusal(_assume_best_labels(rules, labels), *request):
        return False
    return None


def _select_decided(rules: Sequence[AllowedRecordSetsRule], labels: NamespaceLabels) -> Sequence[AllowedRecordSetsRule]:
    return rules if labels.complete else [rule for rule in rules if is_decided(rule, labels)]


def _assume_best_labels(
    rules: Sequence[AllowedRecordSetsRule], labels: NamespaceLabels
) -> Iterator[AllowedRecordSetsRule]:
    """Yield a Zone's rules, assuming that each unknown label has the value that a selector or a placeholder needs."""
    if labels.complete:
        yield from rules
        return

    def assume_value(key: str | None) -> str | None:
        return "[a-z0-9-]+" if key and key not in labels.known else None

    for given in rules:
        rule = given.model_copy(update={"records": tuple(fill_entry(entry, assume_value) for entry in given.records)})
        if is_decided(rule, labels):
            yield rule
        else:
            selecting = rule.namespaces.model_copy(update={"selector": LabelSelector(match_labels=dict(labels.known))})
            yield rule.model_copy(update={"namespaces": selecting})


def is_decided(rule: AllowedRecordSetsRule | Quota, labels: NamespaceLabels) -> bool:
    """Return True if all labels that a selector asks for are known."""
    selector = rule.namespaces.selector
    asked = {*selector.match_labels, *(expression.key for expression in selector.match_expressions)}
    return labels.complete or asked <= labels.known.keys()


def _mark_unseen(change: PlannedChange, context: PlanContext) -> PlannedChange:
    """Mark a change whose Zone cannot be read. Without a cluster that is expected, so it stays as it is."""
    if not context.is_online or change.action is PlannedAction.NONE:
        return change
    return replace(change, verdict=PlanVerdict.UNKNOWN).with_notes(UNSEEN)
