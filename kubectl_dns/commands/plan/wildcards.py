"""Tells of records that take a host away from a wildcard. Admission knows only those of published RecordSets."""

from collections import defaultdict

from kubectl_dns.commands.plan.answers import FutureAnswers
from kubectl_dns.objects.claimed_record import UNMANAGED, ClaimedRecord
from kubectl_dns.objects.source_kinds import ADDRESS_TYPES, items
from kubectl_dns.shared.diagnosis.lookup import Origin
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange, record
from kubectl_dns.shared.plans.evaluation import Planned
from libdnsapi.api._domains import APEX
from libdnsapi.api._providers import wildcards_cover_empty_names
from libdnsapi.dns._wildcards import find_ended_wildcard, host_of


def warn_of_lost_hosts(planned: Planned) -> Planned:
    """Add a warning to each RecordSet that keeps a wildcard of the same plan from answering for its host."""
    changes, notes, domains = planned
    places = {one.key: one.place for one in changes if one.place and one.after and not one.is_refused}
    new = {places[one.key][:2] for one in changes if one.key in places and one.action is PlannedAction.CREATE}
    types: dict[tuple[str, str], dict[str, set[str]]] = defaultdict(lambda: defaultdict(set))
    for zone, name, type_ in places.values():
        types[zone][name].add(type_)
    judged = []
    for change in changes:
        warnings = []
        if (place := places.get(change.key)) and (host := host_of(place[1])) != APEX:
            covers = wildcards_cover_empty_names("".join(map(str, items(change.after, "provider", "name"))))
            wildcard = find_ended_wildcard(host, types[place[0]].__getitem__, covers_empty_names=covers)
            if (place[0], wildcard) in new:
                warnings.append(f"The wildcard {wildcard} will not answer for {host}, so that needs its own address.")
        judged.append(change.warned(*warnings))
    return judged, notes, domains


def tell_of_taken_hosts(planned: Planned, answers: FutureAnswers) -> Planned:
    """Add a note to each new record that changes what a published wildcard answers for its name."""
    changes, notes, domains = planned
    judged = []
    for change in changes:
        is_new = change.action is PlannedAction.CREATE and not (change.is_refused or change.is_passive)
        new_record = record(change, domains)[1] if is_new and change.place else None
        judged.append(_compare_with_wildcard(change, new_record, answers) if new_record else change)
    return judged, notes, domains


def _compare_with_wildcard(change: PlannedChange, new: ClaimedRecord, answers: FutureAnswers) -> PlannedChange:
    namespace = change.key[1]
    places = [place for place in answers.find_places(new.name, namespace) if place.zone == new.zone]
    if not places:
        return change
    today = answers.predict_today(places[0], namespace, new.name)
    future = answers.predict(places[0], namespace, new.name)
    if today.origin is not Origin.WILDCARD or future.origin is Origin.WILDCARD:
        return change

    wildcard = today.records[0]
    old_values = {value for found in today.records for value in found.values}
    new_values = {value for found in future.records for value in found.values}
    shown = ", ".join(sorted(old_values))
    fact = f"Today the wildcard {wildcard.name} ({wildcard.origin}) answers for this name with {shown}."
    if new.type in ADDRESS_TYPES and new_values != old_values:
        return change.noted(f"{fact} This record takes its clients.")
    if future.origin is Origin.NONE and wildcard.unclaimed == UNMANAGED:
        return change.warned(f"{fact} This record ends that, so the name needs its own address.")
    return change
