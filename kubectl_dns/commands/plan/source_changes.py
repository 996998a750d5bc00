"""Compares two forecasts, one for today's source objects and one for the edited ones.

A plan shows only their difference. What both get wrong, because a flag or a pipeline is unknown, then cancels out.
"""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from kubectl_dns.commands.plan.source_edits import find_unknown_fields
from kubectl_dns.objects import claims
from kubectl_dns.objects.availability import Place, places_of
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.objects.source_kinds import ADDRESS_TYPES, BY_NAME, DNS_ENDPOINT
from kubectl_dns.shared.diagnosis.sources.setup import advise_pipeline, name_chart_values
from kubectl_dns.shared.plans import differences
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange, PlanVerdict, place_of
from kubectl_dns.shared.plans.manifests import Key, Manifests, spec_of
from kubectl_dns.shared.sources.forecasts import Forecaster
from kubectl_dns.terminal.commands import spell_dns
from libdnsapi._sources.forecast.outcomes import OTHER_CONTROLLER, Outcome, RequestOutcome
from libdnsapi._sources.objects.endpoints import SourceKey
from libdnsapi._sources.records.published import contributors_of
from libdnsapi._sources.records.recordsets import DesiredRecordSet
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.externaldns.names import HOSTNAME_ANNOTATION, POLICY_ANNOTATION
from libdnsapi.api.names import API_VERSION

if TYPE_CHECKING:
    from libdnsapi.api.meta import ObjectKey

NO_ZONE = "-"
"""The namespace of a Zone that only stands in for an unknown one."""
_COMES_BACK = "To get the RecordSet back, undo this change of the {}."
_IF_ASSUMED = "If there is only the pipeline that `init` writes: "
_IF_READ = "If a pipeline reads this object, it gets no record:"
_TLS_ONLY = "This wildcard gets no record. Only spec.tls has it, so the hosts of the rules work without it."


@dataclass(frozen=True, slots=True)
class Draft:
    """A source object's change, and the RecordSet whose verdict it shares. Without `manifest`, that one is deleted."""

    change: PlannedChange
    record_set: Key | None = None
    manifest: Document | None = None
    may_be_unread: bool = False
    """True if nothing shows that the sources read the object. It may be meant for another controller."""
    is_overlooked: bool = False
    """True if no pipeline takes the name. That is a problem only if nothing else answers for it."""
    is_optional: bool = False
    """True for a wildcard that only names a certificate."""
    old_answers: tuple[ClaimedRecord, ...] = ()
    """The records that the object has at this name today, and that this request would edit or replace."""

    def judged(self, found: PlannedChange | None) -> PlannedChange:
        """Return the change with the verdict and the notes of its RecordSet."""
        change = self.change
        if found is not None:
            notes = (f"{change.entry}: {note}" if change.entry else note for note in found.notes)
            change = replace(change, verdict=found.verdict, needs_care=change.needs_care or found.needs_care)
            is_undone = bool(found.notes) and self.manifest is None and not found.is_passive
            change = replace(change, is_disposable=found.is_disposable, is_passive=found.is_passive)
            change = replace(change, adoption=found.adoption)
            if found.is_answered:
                change = replace(change, action=PlannedAction.NONE, is_answered=True)
            change = change.noted(*notes, *[_COMES_BACK.format(change.key[0])] * is_undone)
        if self.is_optional and change.is_refused:
            return replace(change.untried(), action=PlannedAction.NONE).warned(_TLS_ONLY)
        if self.may_be_unread and change.verdict is not PlanVerdict.ACCEPTED:
            unread = replace(change.untried(), action=PlannedAction.NONE, may_be_refused=True, adoption=None)
            return unread.warned(_IF_READ, *change.notes)
        return change


class Comparison:
    """The lines of a plan for some source objects."""

    def __init__(
        self,
        before: Forecaster,
        after: Forecaster,
        sources: Sequence[SourceKey],
        new: Manifests,
        record_sets: Sequence[Document] | None,
        find_places: Callable[[str], Sequence[Place]],
    ) -> None:
        """Make both forecasts. `record_sets` are those of the objects' namespaces, or None without a cluster."""
        self._forecaster, self._new, self._is_online = after, new, record_sets is not None
        self._find_places = find_places
        self._documents = {claims.key_of(document): document for document in record_sets or ()}
        self._sources = {str(source): source for source in sources}
        self._today = before.predict(sources, assume_addresses=True)
        self._after = after.predict(
            sources, () if self._is_online else self._today.after.values(), assume_addresses=True
        )
        self._stored = self._after.before
        self._by_name: dict[tuple[str, str], list[RecordSet]] = {}
        for old in self._stored.values():
            self._by_name.setdefault((old.key.namespace, old.metadata.annotations[HOSTNAME_ANNOTATION]), []).append(old)
        self._doubts = {
            source: f"You may not read the {' or '.join(sorted(kinds))} that gives this object its address."
            for source, kinds in after.objects.unread_inputs.items()
            if _asked(before, source) != _asked(after, source)
        }
        """Why the effect of an edit on an object's published records cannot be told."""
        self._shown: set[ObjectKey] = set()
        self.domains: dict[ZoneKey, str] = {}
        specs = [(key, spec_of(document)) for key, document in new.objects.items() if key[0] == "RecordSet"]
        specs += [(("", *claims.key_of(one)), one["spec"]) for one in record_sets or () if not _is_made(one)]
        self._written_by_hand = {place[:2] for key, spec in specs if (place := place_of(key, spec))[2] in ADDRESS_TYPES}

    def drafts(self) -> Iterator[Draft]:
        """Yield a line for each record set in each Zone, for each refused request, and for each removed record set."""
        with_hosts = {outcome.source for outcome in self._after.outcomes if not outcome.is_tls_wildcard}
        for outcome in self._after.outcomes:
            is_entry = outcome.source.kind == DNS_ENDPOINT.name
            is_unsure = not is_entry and self._forecaster.is_assumed
            may_be_unread = is_unsure and not self._forecaster.serves(outcome.source.namespace)
            is_optional = outcome.is_tls_wildcard and not outcome.stored and outcome.source in with_hosts
            old_answers = tuple(self._find_old_answers(outcome))
            for draft in self._draft_request(outcome, is_entry=is_entry):
                yield replace(draft, may_be_unread=may_be_unread, is_optional=is_optional, old_answers=old_answers)
        for key, old in self._stored.items():
            if key not in self._shown and not old.metadata.deleting:
                yield from self._draft_withdrawal(old)

    def _find_old_answers(self, outcome: Outcome) -> Iterator[ClaimedRecord]:
        for old in self._by_name.get((outcome.source.namespace, outcome.name), ()):
            are_addresses = old.spec.type in ADDRESS_TYPES and outcome.type in ("", *ADDRESS_TYPES)
            is_own = str(outcome.source) in contributors_of(old) and not old.metadata.deleting
            if is_own and (are_addresses or old.spec.type == outcome.type) and old.key in self._documents:
                record = claims.record(self._documents[old.key], {})
                if record.is_published and record.set_identifier == outcome.identifier:
                    yield record

    def _draft_request(self, outcome: Outcome, *, is_entry: bool) -> Iterator[Draft]:
        key = outcome.source.kind, outcome.source.namespace, outcome.source.name
        after = {"name": outcome.name, "type": outcome.type} if outcome.name else None
        change = PlannedChange(PlannedAction.CREATE, key, after=after, entry=outcome.path, notes=self._notes(outcome))
        if outcome.wanted:
            for wanted in outcome.wanted:
                yield from self._draft_record_set(change, outcome, wanted, is_entry=is_entry)
        elif outcome.fate is RequestOutcome.WRITTEN and outcome.source in self._doubts:
            change = replace(change, action=PlannedAction.CHANGE, verdict=PlanVerdict.UNKNOWN)
            yield Draft(change.noted(self._doubts[outcome.source]))
        elif outcome.fate is RequestOutcome.WRITTEN or (
            outcome.has_same_target and outcome.fate is RequestOutcome.REFUSED
        ):
            yield Draft(replace(change, action=PlannedAction.NONE))
        else:
            yield from self._draft_unwritten(change, outcome, is_entry=is_entry)

    def _draft_unwritten(self, change: PlannedChange, outcome: Outcome, *, is_entry: bool) -> Iterator[Draft]:
        cause = outcome.describe(outcome.cause) if outcome.cause else ""
        if outcome.fate is RequestOutcome.NO_ADDRESS:
            yield Draft(replace(change, action=PlannedAction.NONE, lacks_address=True).warned(cause))
        elif outcome.fate is RequestOutcome.UNKNOWN and outcome.fault and self._find_typos(outcome):
            yield Draft(change.refused(cause))
        elif outcome.fate is RequestOutcome.UNKNOWN and (self._is_online or outcome.fault is None):
            verdict = PlanVerdict.UNKNOWN if self._is_online else PlanVerdict.ACCEPTED
            rests_on_pipeline = outcome.source not in self._forecaster.objects.unread_inputs
            yield Draft(replace(change, verdict=verdict).noted(f"{_IF_ASSUMED * rests_on_pipeline}{cause}"))
        elif outcome.fate is not RequestOutcome.NOT_OURS or (
            is_entry and outcome.cause and outcome.cause.reason != OTHER_CONTROLLER
        ):
            yield Draft(change.refused(cause).noted(*self._advise_pipeline(outcome)))
        elif (advice := self._advise_pipeline(outcome)) and not (outcome.stored or outcome.is_tls_wildcard):
            # Where no pipeline serves the Zone at all, another controller may publish the object.
            told = change.refused(cause) if outcome.passed_by else change.noted(cause)
            yield Draft(told.noted(*advice), is_overlooked=True)

    def _advise_pipeline(self, outcome: Outcome) -> list[str]:
        """Return the next step for a name in our Zones that no pipeline takes, as the list of problems gives it."""
        if not (outcome.lacks_pipeline and self._is_online):
            return []
        places = places_of(outcome.name, self._find_places(outcome.source.namespace))
        return [advise_pipeline(BY_NAME[outcome.source.kind], outcome, next(iter(places), None)).text]

    def _notes(self, outcome: Outcome) -> tuple[str, ...]:
        findings = (*outcome.remarks, *self._after.remarks.get(outcome.source, ()))
        notes = [outcome.describe(one) if one in outcome.remarks else one.note for one in findings]
        return tuple(dict.fromkeys([*notes, *self._find_typos(outcome)]))

    def _find_typos(self, outcome: Outcome) -> list[str]:
        document = self._new.endpoints.get((outcome.source.kind, outcome.source.namespace, outcome.source.name))
        return [note for index in outcome.entries for note in find_unknown_fields(document, index)] if document else []

    def _draft_record_set(
        self, change: PlannedChange, outcome: Outcome, wanted: DesiredRecordSet, *, is_entry: bool
    ) -> Iterator[Draft]:
        key, new = wanted.key, self._after.after.get(wanted.key)
        if key in self._shown or new is None:
            return
        self._shown.add(key)
        old, today = self._stored.get(key), self._today.after.get(key)
        if old is None and self._forecaster.is_assumed:
            if outcome.stored and today is not None and today.spec == new.spec:
                yield Draft(replace(change, action=PlannedAction.NONE))  # the real pipeline has made another of it
                return
            # The sources have had their chance with an unchanged object, and a person's RecordSet suggests no sources.
            is_unchanged = today is not None and today.spec == new.spec
            is_by_hand = (tuple(wanted.zone), wanted.spec["name"]) in self._written_by_hand
            if (is_unchanged or is_by_hand) and not is_entry:
                if outcome.is_asked and not is_by_hand and wanted is outcome.wanted[0]:
                    explain = _spell_for_source("explain", outcome.source)
                    note = f"It is applied already, but the sources have made no RecordSet. To see why: {explain}"
                    yield Draft(change.noted(note), is_overlooked=True)
                return
            if self._is_online and not is_entry and not self._forecaster.reads(outcome.source.kind):
                wait = _spell_for_source("wait", outcome.source)
                note = f"Cannot tell whether a pipeline selects this kind. After you apply it, run: {wait}"
                change = replace(change, may_lack_pipeline=True).noted(note)
        # A pipeline may list DNSEndpoints while the chart leaves them out. Only their RecordSets show that it does not.
        is_first_entry = is_entry and old is None and not self._forecaster.reads(DNS_ENDPOINT.name)
        if is_first_entry and self._is_online and not self._forecaster.is_assumed:
            needs = name_chart_values(DNS_ENDPOINT)
            change = change.noted(f"Cannot tell whether the sources read DNSEndpoints. They need {needs}.")
        if others := sorted(set(contributors_of(new)) - self._sources.keys()):
            change = change.noted(f"The record also has the values of {', '.join(others)}.")
        if wanted.pipeline.preview:
            change = change.warned(
                f"{wanted.pipeline.kind} {wanted.pipeline.key.name} is a preview: it publishes nothing."
            )
        elif new.spec.to_json() != wanted.spec and wanted.pipeline.policy == "create-only":
            change = change.warned("The record stays as it is, because the pipeline's policy is create-only.")
        yield self._draft_write(replace(change, lacks_address=outcome.fate is RequestOutcome.NO_ADDRESS), old, new)

    def _draft_write(self, change: PlannedChange, old: RecordSet | None, new: RecordSet) -> Draft:
        before = None if old is None else old.spec.to_json()
        after, today = new.spec.to_json(), self._today.after.get(new.key)
        if before is not None and today is not None:
            unedited = today.spec.to_json()
            merged = {
                name: (before if unedited.get(name) == after.get(name) else after).get(name) for name in before | after
            }
            after = {name: value for name, value in merged.items() if value is not None}
        shown = self._shown_spec(after, new)
        if change.lacks_address:
            shown = {name: shown[name] for name in shown.keys() & {"zoneRef", "name", "type", "setIdentifier"}}
        action = differences.action(before, after)
        change = replace(change, action=action, before=before and self._shown_spec(before, new), after=shown)
        if new.zone_key.namespace == NO_ZONE:
            return Draft(change)
        manifest = {"apiVersion": API_VERSION, "kind": "RecordSet", "metadata": new.key._asdict(), "spec": after}
        return Draft(change, ("RecordSet", *new.key), manifest)

    def _draft_withdrawal(self, old: RecordSet) -> Iterator[Draft]:
        """Yield the change of a RecordSet that no planned object asks for any more."""
        own = [self._sources[name] for name in contributors_of(old) if name in self._sources]
        today, new = self._today.after.get(old.key), self._after.after.get(old.key)
        if not own or today is None:
            return
        key = own[0].kind, own[0].namespace, own[0].name
        change = PlannedChange(PlannedAction.DELETE, key, self._shown_spec(old.spec.to_json(), old))
        if new is None:
            yield Draft(change, ("RecordSet", *old.key) if self._is_online else None)
        elif contributors_of(new) != contributors_of(today):
            stays = f"The record stays, with the values of {', '.join(contributors_of(new))}."
            yield self._draft_write(change.noted(stays), old, new)
        elif (policy := old.metadata.annotations.get(POLICY_ANNOTATION)) and self._was_asked_for(old):
            kept = replace(change, action=PlannedAction.NONE, after=change.before)
            yield Draft(kept.warned(f"The record stays, because the pipeline's policy is {policy}."))
        elif own[0] in self._doubts and self._was_asked_for(old):
            yield Draft(replace(change, verdict=PlanVerdict.UNKNOWN).noted(self._doubts[own[0]]))

    def _was_asked_for(self, old: RecordSet) -> bool:
        is_refused = any(old in outcome.stored for outcome in self._after.outcomes)
        return not is_refused and any(old in outcome.stored for outcome in self._today.outcomes)

    def _shown_spec(self, spec: Document, record_set: RecordSet) -> Document:
        """Return a spec without what the pipeline adds to all of them. Without a Zone, it has the full name."""
        name, zone = record_set.metadata.annotations[HOSTNAME_ANNOTATION], record_set.zone_key
        shown = {field: value for field, value in spec.items() if field not in {"provider", "adoption"}}
        if zone.namespace == NO_ZONE:
            return {field: value for field, value in shown.items() if field != "zoneRef"} | {"name": name}
        self.domains[zone] = name.removeprefix(f"{spec['name']}.")
        return shown


def _spell_for_source(command: str, source: SourceKey) -> str:
    return spell_dns(command, f"{source.kind.lower()}/{source.name}", namespace=source.namespace)


def _asked(forecaster: Forecaster, source: SourceKey) -> object:
    evaluation = forecaster.objects.evaluations.get(source)
    return evaluation and (evaluation.endpoints, evaluation.withheld)


def _is_made(document: Document) -> bool:
    return HOSTNAME_ANNOTATION in (document["metadata"].get("annotations") or ())
