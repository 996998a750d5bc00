"""Warns of a new or edited record whose target is in one of our Zones, and gets no answer there."""

from kubectl_dns.commands.plan.answers import FutureAnswers
from kubectl_dns.objects.availability import Place
from kubectl_dns.objects.claims import ALIAS
from kubectl_dns.shared.diagnosis.lookup import Origin
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange, values_of
from kubectl_dns.shared.plans.evaluation import Planned
from kubectl_dns.terminal.commands import spell_dns
from libdnsapi.dns._targets import Target, normalized, targets_of

_LONGEST_CHAIN = 16
"""Resolvers give up after about so many CNAMEs."""


def warn_of_missing_targets(planned: Planned, answers: FutureAnswers) -> Planned:
    """Add a note to each change that leads clients to a name without an answer, or may do so."""
    changes, notes, domains = planned
    judged = []
    for change in changes:
        noted = change
        for target in _find_new_targets(change):
            noted = _follow_target(noted, target, answers)
        judged.append(noted)
    return judged, notes, domains


def _find_new_targets(change: PlannedChange) -> list[Target]:
    is_written = change.action in {PlannedAction.CREATE, PlannedAction.CHANGE} and not change.is_refused
    if not is_written or change.is_passive or change.place is None:
        return []
    _, name, type_ = change.place
    old_values = values_of(change.before or {})
    values = [value for value in values_of(change.after or {}) if value not in old_values]
    aliases = [value.removeprefix(ALIAS) for value in values if value.startswith(ALIAS)]
    return list(targets_of(name, type_, values, aliases))


def _follow_target(change: PlannedChange, target: Target, answers: FutureAnswers) -> PlannedChange:
    """Follow CNAMEs until a name has records, leaves our Zones, or has no answer."""
    namespace = change.key[1]
    name = target.name
    for _ in range(_LONGEST_CHAIN):
        places = _choose_places(change, name, answers)
        predictions = [answers.predict(place, namespace, name, type_) for place in places for type_ in target.types]
        if not places or any(prediction.origin is Origin.DELEGATION for prediction in predictions):
            return change

        records = [found for prediction in predictions for found in prediction.records]
        cnames = [found for found in records if found.type == "CNAME" and found.values]
        if not records:
            subject = f"Its target {name}" if name == target.name else f"Its target leads to {name}, which"
            if all(map(answers.knows_all_of, places)):
                return change.warned(f"{subject} has no record, so clients get no answer. Publish that name too.")
            explain = spell_dns("explain", name)
            return change.noted(f"{subject} has no record that you can see. To ask DNS: {explain}")
        if len(cnames) < len(records):
            return change
        name = normalized(cnames[0].values[0])
    return change.warned(f"Its target {target.name} leads in a circle, so clients get no answer.")


def _choose_places(change: PlannedChange, name: str, answers: FutureAnswers) -> list[Place]:
    """Return the Zones that the record's clients ask for a name. Only those of a private Zone see private ones."""
    places = answers.find_places(name, change.key[1])
    private = [place for place in places if place.private]
    if private and change.place and answers.is_private(change.place[0], change.key[1]):
        return private
    return [place for place in places if not place.private]
