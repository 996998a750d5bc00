"""Checks Zones against their ZoneClasses, and RecordSets against their Zones, as they are after the whole plan."""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace

from kubectl_dns.client.cluster import conditions
from kubectl_dns.objects import claims, zone_facts
from kubectl_dns.objects.claims import Document
from kubectl_dns.shared.plans import holds
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange, PlanVerdict, place_of
from kubectl_dns.shared.plans.references import References
from kubectl_dns.shared.plans.surroundings import NamespaceLabels, Surroundings
from libdnsapi.api.condition_types import ConditionType
from libdnsapi.api.dns._adoption import needs_permission
from libdnsapi.api.dns.recordset import RecordSetSpec
from libdnsapi.api.dns.zone import AllowedRecordSetsRule, Quota, ZoneSpec
from libdnsapi.api.dns.zoneclass import ZoneClass
from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION
from libdnsapi.api.selectors import LabelSelector
from libdnsapi.contract._provider_rules import payload_advice
from libdnsapi.dns._active_passive import check_name_in_zone
from libdnsapi.dns._full_names import FIELD, meant_name, with_meant_name
from libdnsapi.dns._placeholders import fill_entry
from libdnsapi.dns._quota_advice import warn_of_zone_quotas
from libdnsapi.dns.advice import content_advice, name_advice
from libdnsapi.dns.names import is_subdomain, record_name_problem
from libdnsapi.dns.policy import policy_refusal
from libdnsapi.dns.problems import Problem
from libdnsapi.dns.zone_advice import zone_advice

UNSEEN = "The cluster cannot check it against its Zone, and you may not read the Zone or the namespace's labels."
NO_ADOPTION = (
    "spec.adoption: Zone {zone} does not let other namespaces take over records that differ or have an ExternalDNS "
    f"marker. Its owner can permit that with the annotation {ALLOW_ADOPTION_ANNOTATION}=true."
)


def judged(changes: Sequence[PlannedChange], around: Surroundings) -> list[PlannedChange]:
    """Return the changes after checking Zones against their ZoneClasses, then RecordSets against their Zones."""
    result = list(changes)
    for kind, judge in (("Zone", _zone), ("RecordSet", _record_set)):
        references = References(result, around)
        for number, one in enumerate(result):
            if one.key[0] == kind and one.after is not None and one.verdict is PlanVerdict.ACCEPTED:
                with suppress(ValueError):  # a later release has stored what these models cannot read
                    found = judge(one, one.after, references, around)
                    result[number] = replace(found, is_refused_by_core=True) if found.is_refused else found
            elif one.key[0] == kind == "RecordSet" and one.is_refused:
                with suppress(ValueError):  # it may be refused for its form
                    result[number] = _respelt(one, references)
    return result


def _zone(change: PlannedChange, spec: Document, references: References, around: Surroundings) -> PlannedChange:
    zone, namespace = ZoneSpec.model_validate(spec), change.key[1]
    if not around.is_online and change.action is not PlannedAction.NONE:
        change = change.noted(*zone_advice(zone), *warn_of_zone_quotas(zone))
    key = zone.zone_class_ref.key(namespace)
    found = references.find(("ZoneClass", *key), change)
    if found.spec is None:
        return change.refused(found.problem) if found.problem else change
    zone_class = ZoneClass.model_validate({"metadata": key._asdict(), "spec": found.spec})
    allowed, labels = zone_class.spec.allowed_zones, around.labels(namespace)
    if zone.provider.name != zone_class.spec.provider.name:
        return change.refused(f"spec.provider.name: ZoneClass {key} uses {zone_class.spec.provider.name}.")
    is_known = labels.complete or allowed.namespaces.from_ != "Selector"
    if is_known and not zone_class.allows_namespace(namespace, labels.known):
        return change.refused(f"ZoneClass {key} does not allow Zones of namespace {namespace}.")
    if allowed.domain_names and not any(is_subdomain(zone.domain_name, one) for one in allowed.domain_names):
        return change.refused(f"ZoneClass {key} does not allow the domain {zone.domain_name}.")
    is_class_kept = not references.is_changed(("ZoneClass", *key))
    return change.warned(*_class_doubts(change, around.stored(("ZoneClass", *key)))) if is_class_kept else change


def _class_doubts(change: PlannedChange, zone_class: object) -> Iterator[str]:
    """Yield why a new Zone will wait. It is no refusal, because the files may bring the missing identity."""
    said = conditions(zone_class).get(ConditionType.ACCEPTED) if isinstance(zone_class, dict) else None
    if said and said["status"] != "True" and change.action is PlannedAction.CREATE:
        yield f"The Zone waits until its ZoneClass is accepted. {said['reason']}: {said.get('message', '')}"


def _record_set(change: PlannedChange, spec: Document, references: References, around: Surroundings) -> PlannedChange:
    """Check the Zone's policy, then its permission to adopt, which the webhook does not check."""
    is_asked = around.is_online and needs_permission(spec.get("adoption"))
    zone = around.zone(change.place[0]) if change.place and is_asked else None
    if zone is None or zone["metadata"]["namespace"] == change.key[1]:
        return _by_policy(change, spec, references, around)
    if change.preview and change.preview.refusals:  # the same plan may give the permission
        others = tuple(one for one in change.preview.refusals if ALLOW_ADOPTION_ANNOTATION not in one)
        change = replace(change, preview=replace(change.preview, refusals=others) if others else None)
    change = _by_policy(change, spec, references, around)
    if change.is_refused or zone_facts.allows(zone, ALLOW_ADOPTION_ANNOTATION) or _has_adopted(change, around):
        return change
    return replace(change, lacks_permission=True).refused(NO_ADOPTION.format(zone="/".join(claims.key_of(zone))))


def _has_adopted(change: PlannedChange, around: Surroundings) -> bool:
    """Return True if a RecordSet has its record already, or gets its own deleted one back."""
    assert change.place is not None  # noqa: S101 — only RecordSets come here
    if holds.has_record(change, around):
        said = conditions(change.stored or {}).get(ConditionType.ACCEPTED, {})
        return ALLOW_ADOPTION_ANNOTATION not in said.get("message", "")
    own = (one for one in around.deleted(change.place[0]) if claims.key_of(one) == change.key[1:])
    return any(place_of(change.key, one["spec"]) == change.place for one in own)


def _by_policy(change: PlannedChange, spec: Document, references: References, around: Surroundings) -> PlannedChange:
    assert change.place is not None  # noqa: S101 — only RecordSets come here
    key, namespace = ("Zone", *change.place[0]), change.key[1]
    relabelled = around.has_manifest(namespace) and around.labels(namespace).changed
    if change.preview is not None and not references.is_changed(key) and not relabelled:
        return _explained(change, change.preview.refusals, references, around) if change.preview.refusals else change
    change, found = replace(change, preview=None), references.find(key, change)
    if found.problem:
        return change.refused(found.problem)
    content = RecordSetSpec.model_validate(spec)
    if change.action is not PlannedAction.NONE:
        change = change.noted(*content_advice(content), *payload_advice(spec), *filter(None, [found.note]))
    if found.spec is None:
        return _unseen(change, around)
    return _in_zone(change, content, ZoneSpec.model_validate(found.spec), around)


def _respelt(change: PlannedChange, references: References) -> PlannedChange:
    """Return a refused change. If its name is a misspelt full name in a known Zone, recommend the relative name."""
    content = RecordSetSpec.model_validate(change.after)
    wrong = record_name_problem(content.name, content.type)
    if wrong is None or change.place is None:
        return change
    zone = ZoneSpec.model_validate(references.find(("Zone", *change.place[0]), change).spec)
    problem = Problem(FIELD, wrong)
    (better,) = with_meant_name([problem], content, zone.domain_name)
    return replace(change, notes=tuple(str(better) if note == str(problem) else note for note in change.notes))


def _explained(
    change: PlannedChange, reasons: Sequence[str], references: References, around: Surroundings
) -> PlannedChange:
    """Return a change that the cluster refuses. If the Zone may be read, add the field and its correct form."""
    assert change.place is not None  # noqa: S101 — only RecordSets come here
    own, zone = change, references.find(("Zone", *change.place[0]), change).spec
    with suppress(ValueError):
        own = _in_zone(change, RecordSetSpec.model_validate(change.after), ZoneSpec.model_validate(zone), around)
    return own if own.is_refused else change.refused(*reasons)


def _in_zone(change: PlannedChange, content: RecordSetSpec, zone: ZoneSpec, around: Surroundings) -> PlannedChange:
    namespace = change.key[1]
    key = content.zone_ref.key(namespace)
    if change.action is not PlannedAction.NONE:
        change = change.noted(*name_advice(content, zone.domain_name))
    if content.provider.name != zone.provider.name:
        return change.refused(f"spec.provider.name: Zone {key} uses {zone.provider.name}.")
    if wrong := check_name_in_zone(content.name, zone):
        return change.refused(f"spec.name: {wrong}")
    if namespace == key.namespace:
        return change
    labels, rules = around.labels(namespace), zone.allowed_record_sets or ()
    if refusal := policy_refusal(_at_best(rules, labels), labels.known, content.name, content.type, namespace):
        meant = meant_name(content, zone.domain_name)
        if meant and not policy_refusal(_at_best(rules, labels), labels.known, meant, content.type, namespace):
            return change.refused(f"{refusal}.").noted(*name_advice(content, zone.domain_name))
        return change.refused(f"{refusal}. The owner of Zone {key} can add a rule for it to spec.allowedRecordSets.")
    certain = [rule for rule in rules if is_decided(rule, labels)]
    doubt = policy_refusal(certain, labels.known, content.name, content.type, namespace)
    return _unseen(change, around) if doubt else change


def _at_best(rules: Sequence[AllowedRecordSetsRule], labels: NamespaceLabels) -> Iterator[AllowedRecordSetsRule]:
    """Yield a Zone's rules, assuming that each unknown label has the value that a selector or a placeholder needs."""

    def assume_value(key: str | None) -> str | None:
        return "[a-z0-9-]+" if key and key not in labels.known and not labels.complete else None

    for given in rules:
        rule = given.model_copy(update={"records": tuple(fill_entry(one, assume_value) for one in given.records)})
        if is_decided(rule, labels):
            yield rule
        else:
            selecting = rule.namespaces.model_copy(update={"selector": LabelSelector(match_labels=dict(labels.known))})
            yield rule.model_copy(update={"namespaces": selecting})


def is_decided(rule: AllowedRecordSetsRule | Quota, labels: NamespaceLabels) -> bool:
    """Return True if all labels that a selector asks for are known."""
    selector = rule.namespaces.selector
    asked = {*selector.match_labels, *(one.key for one in selector.match_expressions)}
    return labels.complete or asked <= labels.known.keys()


def _unseen(change: PlannedChange, around: Surroundings) -> PlannedChange:
    """Mark a change whose Zone cannot be read. Without a cluster that is expected, so it stays as it is."""
    if not around.is_online or change.action is PlannedAction.NONE:
        return change
    return replace(change, verdict=PlanVerdict.UNKNOWN).noted(UNSEEN)
