"""Tells of records that take a host away from a wildcard. Admission knows only those of published RecordSets."""

from collections import defaultdict

from kubectl_dns.commands.plan.answers import FutureAnswers
from kubectl_dns.objects import claims, problems
from kubectl_dns.objects.claimed_record import UNMANAGED
from kubectl_dns.objects.rivals import RecordPlace
from kubectl_dns.objects.source_kinds import ADDRESS_TYPES
from kubectl_dns.shared.diagnosis.lookup import Origin, Prediction
from kubectl_dns.shared.plans.changes import Place, PlannedAction, PlannedChange
from kubectl_dns.shared.plans.context import PlanContext
from kubectl_dns.shared.plans.evaluation import Planned
from kubectl_dns.shared.plans.pairs import provider_field
from kubectl_dns.shared.plans.texts import Domains
from kubectl_dns.terminal.output import join_first
from libdnsapi.api.domains import APEX
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.provider_table import wildcards_cover_empty_names
from libdnsapi.dns.names import fqdn
from libdnsapi.dns.wildcards import find_ended_wildcard, host_of


def warn_of_lost_hosts(planned: Planned) -> Planned:
    """Add a warning to each RecordSet that keeps a wildcard of the same plan from answering for its host."""
    places = {}
    created = set()
    types = defaultdict[ObjectKey, dict[str, set[str]]](lambda: defaultdict(set))
    for change in planned.changes:
        if change.place and change.after and not change.is_refused:
            places[change.key] = change.place
            types[change.place.zone][change.place.name].add(change.place.type)
            if change.action is PlannedAction.CREATE:
                created.add(change.place.without_type)

    judged = []
    for change in planned.changes:
        place = places.get(change.key)
        judged.append(_warn_of_lost_host(change, place, types[place.zone], created) if place else change)
    return planned._replace(changes=judged)


def _warn_of_lost_host(
    change: PlannedChange, place: Place, types: dict[str, set[str]], created: set[RecordPlace]
) -> PlannedChange:
    """`types` has the record types that the plan has at each name of the Zone."""
    host = host_of(place.name)
    if host == APEX:
        return change
    covers = wildcards_cover_empty_names(provider_field(change.after or {}, "name"))
    wildcard = find_ended_wildcard(host, types.__getitem__, covers_empty_names=covers)
    if RecordPlace(place.zone, wildcard) not in created:
        return change
    return change.warned(f"The wildcard {wildcard} will not answer for {host}, so that needs its own address.")


def tell_of_taken_hosts(planned: Planned, answers: FutureAnswers) -> Planned:
    """Add a note to each new record that changes what a published wildcard answers for its name."""
    judged = []
    for change in planned.changes:
        is_new = change.action is PlannedAction.CREATE and not (change.is_refused or change.is_passive)
        judged.append(_compare_with_wildcard(change, planned.domains, answers) if is_new else change)
    return planned._replace(changes=judged)


def _compare_with_wildcard(change: PlannedChange, domains: Domains, answers: FutureAnswers) -> PlannedChange:
    new = change.place
    if new is None or not change.after or new.zone not in domains:
        return change
    namespace = change.key.namespace
    name = fqdn(new.name, domains[new.zone])
    places = [place for place in answers.find_places(name, namespace) if place.zone == new.zone]
    if not places:
        return change
    today = answers.predict_today(places[0], namespace, name)
    if today.origin is not Origin.WILDCARD:
        return change
    future = answers.predict(places[0], namespace, name)
    if future.origin is Origin.WILDCARD:
        return change

    wildcard = today.records[0]
    old_values = _collect_values(today)
    new_values = _collect_values(future)
    shown = ", ".join(sorted(old_values))
    fact = f"Today the wildcard {wildcard.name} ({wildcard.origin}) answers for this name with {shown}."
    if new.type in ADDRESS_TYPES and new_values != old_values:
        return change.with_notes(f"{fact} This record takes its clients.")
    if future.origin is Origin.NONE and wildcard.unclaimed == UNMANAGED:
        return change.warned(f"{fact} This record ends that, so the name needs its own address.")
    return change


def tell_of_dependent_hosts(planned: Planned, answers: FutureAnswers, context: PlanContext) -> Planned:
    """Add a note about the hosts outside the plan that have no record, and lose the answer of a wildcard."""
    zones = {change.place.zone for change in planned.changes if change.place and _may_end_wildcard(change)}
    if not zones:
        return planned
    in_plan = {change.key.object_key for change in planned.changes if change.place}
    namespaces = {key.namespace for key in in_plan}

    hosts = set()
    for claim in context.all_record_sets(namespaces):
        is_outside = claim.zone_key in zones and claim.key not in in_plan
        if is_outside and problems.has_shared_answer(claim):
            name = claims.full_name(claim, planned.domains)
            if _loses_wildcard_answer(name, claim.zone_key, min(namespaces), answers):
                hosts.add(f"{name} ({claim.key.namespace})")
    if not hosts:
        return planned

    shown = join_first(sorted(hosts))
    note = f"A wildcard will no longer answer as these hosts ask, and they have no record: {shown}."
    return planned._replace(notes=[*planned.notes, f"{note} First give them records of their own."])


def _may_end_wildcard(change: PlannedChange) -> bool:
    """Return True for a new record, and for an edit or a deletion of a wildcard."""
    if change.place is None or change.is_refused or change.is_passive or change.action is PlannedAction.NONE:
        return False
    return change.action is PlannedAction.CREATE or change.place.name.startswith("*")


def _loses_wildcard_answer(name: str, zone: ObjectKey, viewer: str, answers: FutureAnswers) -> bool:
    for place in answers.find_places(name, viewer):
        if place.zone == zone:
            today = answers.predict_today(place, viewer, name)
            future = answers.predict(place, viewer, name)
            return today.origin is Origin.WILDCARD and _collect_values(future) != _collect_values(today)
    return False


def _collect_values(prediction: Prediction) -> set[str]:
    return set[str]().union(*(answer.values for answer in prediction.records))
