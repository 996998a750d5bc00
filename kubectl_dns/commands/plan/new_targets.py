"""Warns of a new or edited record whose target is in one of our Zones, and gets no answer there."""

from itertools import chain

from kubectl_dns.commands.plan.answers import FutureAnswers
from kubectl_dns.objects.availability import Place
from kubectl_dns.shared.diagnosis.lookup import Origin, Prediction
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange, values_of
from kubectl_dns.shared.plans.evaluation import Planned
from kubectl_dns.terminal.commands import spell_dns
from libdnsapi.dns.shown_values import ALIAS
from libdnsapi.dns.targets import Target, normalized, targets_of

_LONGEST_CHAIN = 16
"""Resolvers give up after about so many CNAMEs."""


def warn_of_missing_targets(planned: Planned, answers: FutureAnswers) -> Planned:
    """Add a note to each change that leads clients to a name without an answer, or may do so."""
    judged = []
    for change in planned.changes:
        noted = change
        for target in _find_new_targets(change):
            noted = _follow_target(noted, target, answers)
        judged.append(noted)
    return planned._replace(changes=judged)


def _find_new_targets(change: PlannedChange) -> list[Target]:
    is_written = change.action in {PlannedAction.CREATE, PlannedAction.CHANGE} and not change.is_refused
    if not is_written or change.is_passive or change.place is None:
        return []
    old_values = values_of(change.before or {})
    values = [value for value in values_of(change.after or {}) if value not in old_values]
    aliases = [value.removeprefix(ALIAS) for value in values if value.startswith(ALIAS)]
    return list(targets_of(change.place.name, change.place.type, values, aliases))


def _follow_target(change: PlannedChange, target: Target, answers: FutureAnswers) -> PlannedChange:
    """Follow CNAMEs until a name has records, leaves our Zones, or has no answer."""
    name = target.name
    for _ in range(_LONGEST_CHAIN):
        places = _choose_places(change, name, answers)
        predictions: list[Prediction] = []
        for place in places:
            predictions += [answers.predict(place, change.key.namespace, name, type_) for type_ in target.types]
        is_delegated = any(prediction.origin is Origin.DELEGATION for prediction in predictions)
        if not places or is_delegated:
            return change

        records = list(chain.from_iterable(prediction.records for prediction in predictions))
        if not records:
            return _add_missing_target_note(change, target, name, is_certain=all(map(answers.knows_all_of, places)))
        leads_on = all(record.type == "CNAME" and record.values for record in records)
        if not leads_on:
            return change
        name = normalized(records[0].values[0])
    return change.warned(f"Its target {target.name} leads in a circle, so clients get no answer.")


def _add_missing_target_note(change: PlannedChange, target: Target, name: str, *, is_certain: bool) -> PlannedChange:
    """Say that a name has no record. It is the target, or the end of the CNAMEs that begin there."""
    subject = f"Its target {name}" if name == target.name else f"Its target leads to {name}, which"
    if is_certain:
        return change.warned(f"{subject} has no record, so clients get no answer. Publish that name too.")
    return change.with_notes(f"{subject} has no record that you can see. To ask DNS: {spell_dns('explain', name)}")


def _choose_places(change: PlannedChange, name: str, answers: FutureAnswers) -> list[Place]:
    """Return the Zones that the record's clients ask for a name. Only those of a private Zone see private ones."""
    places = answers.find_places(name, change.key.namespace)
    private = [place for place in places if place.private]
    if private and change.place and answers.is_private(change.place.zone, change.key.namespace):
        return private
    return [place for place in places if not place.private]
