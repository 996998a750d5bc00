"""Says whether a RecordSet gets the unmanaged record at its name, by the engine's rule. If not, it says what works."""

from dataclasses import dataclass, replace

from kubectl_dns.client.cluster import FIELD_MANAGER
from kubectl_dns.commands.plan.existing_content import Mismatch, compare_content
from kubectl_dns.objects import active_passive, sharing
from kubectl_dns.objects.inventory import Unmanaged
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.objects.problems import NOT_AT_PROVIDER
from kubectl_dns.shared.edits import values
from kubectl_dns.shared.plans.changes import Adoption, PlannedAction, PlannedChange, PlanVerdict
from kubectl_dns.shared.plans.protection import NEEDS_PERMISSION
from kubectl_dns.terminal.commands import spell_dns, spell_kubectl
from libdnsapi.api.dns.annotations import permits_adoption
from libdnsapi.api.domains import fqdn
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION
from libdnsapi.api.status.states import summarise
from libdnsapi.dns.mail.losses import list_policy_losses
from libdnsapi.rules.ownership.adoption import AdoptionFacts, Obstacle, find_obstacle, must_find_record

NOTHING_TO_ADOPT = "The provider has no such record to adopt. To create it, remove spec.adoption."
CANNOT_TELL = "Cannot tell whether the provider has an equal record. Without one, the adoption fails."
NEEDS_RECEIPT = "Cannot tell whether this namespace published the record before a rebuild. If not, the adoption fails."
_SHOWN = 80
"""The maximum length of an unmanaged record's values in a note."""


@dataclass(frozen=True, slots=True)
class AdoptionWish:
    """The fields of `spec.adoption`, which differ a little between providers."""

    is_asked: bool = False
    creates_missing: bool = False
    overwrites: bool = False
    record_ids: int = 0
    """How many records it names by their ids."""
    needs_marker: bool = False

    @property
    def needs_record(self) -> bool:
        """True if it fails where the provider has no record."""
        return must_find_record(is_asked=self.is_asked, creates_missing=self.creates_missing)


@dataclass(frozen=True, slots=True)
class ZoneTerms:
    """A Zone as it is after the plan."""

    zone: Zone
    is_shared: bool

    def is_closed_to(self, change: PlannedChange) -> bool:
        """Return True if the zone is shared and lacks the permission. Not even its owner can then take over."""
        return self.is_shared and not permits_adoption(self.zone.metadata.annotations, _read_adoption(change))

    def collect_facts(self, change: PlannedChange) -> AdoptionFacts:
        """Return the facts of an adoption that do not depend on the existing record."""
        wish = read_wish(change.new_record_set)
        needs_permission = sharing.needs_permission(self.zone, change.key.namespace, _read_adoption(change))
        return AdoptionFacts(
            is_asked=wish.is_asked,
            overwrites=wish.overwrites,
            needs_marker=wish.needs_marker,
            is_shared=self.is_shared,
            may_adopt_in_shared_zone=not self.is_closed_to(change),
            namespace_may_adopt=not needs_permission,
        )

    def advise_permission(self) -> str:
        """Return the step that lets RecordSets of teams adopt, or any RecordSet in a shared zone."""
        namespace, name = self.zone.key
        words = ("zone", name, "--namespace", namespace, f"{ALLOW_ADOPTION_ANNOTATION}=true", "--overwrite")
        command = spell_kubectl("annotate", *words, f"--field-manager={FIELD_MANAGER}")
        if self.is_shared:
            return f"The zone is shared. Its owner can permit adoptions, in one cluster at a time: {command}"
        return f"Or the owner lets all teams adopt records in this Zone: {command}"

    def advise_consent(self, change: PlannedChange) -> list[str]:
        """Return the ways to the owner's consent, the narrowest first. A shared zone needs the permission anyway."""
        if self.is_closed_to(change):
            return [self.advise_permission()]
        return [self.advise_takeover(change), self.advise_permission()]

    def advise_takeover(self, change: PlannedChange, *, replaces_other_types: bool = False) -> str:
        """Return the step that works for any object and any content, also for an Ingress."""
        if self.is_closed_to(change):
            return self.advise_permission()
        namespace = self.zone.metadata.namespace
        wanted = change.new_record_set
        names = [fqdn(wanted.spec.name, self.zone.spec.domain_name)] if wanted else []
        command = spell_dns("take-over", *names, namespace=namespace, replace_other_types=replaces_other_types)
        who = "The Zone's owner" if change.action is PlannedAction.NONE else "Apply it anyway. Then the Zone's owner"
        return f"{who} can take the name over: {command}"


def _read_adoption(change: PlannedChange) -> JsonObject | None:
    claim = change.new_record_set
    return None if claim is None else claim.spec.adoption


def read_wish(claim: RecordSet | None) -> AdoptionWish:
    """Return what a RecordSet's spec asks of an adoption."""
    if claim is None or claim.spec.adoption is None:
        return AdoptionWish()
    adoption = claim.spec.adoption
    listed_ids = adoption.get("recordIDs")
    record_ids = len(listed_ids) if isinstance(listed_ids, list) else 0
    return AdoptionWish(
        is_asked=adoption.get("enabled", bool(record_ids)) is True,
        creates_missing=adoption.get("whenMissing") == "Create",
        overwrites=adoption.get("whenDifferent") == "Overwrite",
        record_ids=record_ids,
        needs_marker="marker" in adoption,
    )


def describe_record(existing: Unmanaged) -> str:
    """Return the sentence that names an unmanaged record."""
    record = existing.record
    return f"The provider has the unmanaged record {record.name} {record.title} ({record.shown[:_SHOWN]})."


def judge_existing(change: PlannedChange, existing: Unmanaged, terms: ZoneTerms) -> PlannedChange:
    """Judge a RecordSet whose name, type and set identifier an unmanaged record has."""
    claim = change.new_record_set
    wish = read_wish(claim)
    mismatch = compare_content(existing.spec, change.after or {})
    # Such values come later, from a load balancer or a child Zone.
    lacks_values = change.lacks_address or (claim is not None and claim.child_key is not None)
    facts = replace(
        terms.collect_facts(change),
        is_marked=bool(existing.marker),
        is_same=lacks_values or (mismatch.is_equal and existing.is_usable),
        has_named_ids=wish.record_ids in (0, len(existing.record.values)),
    )
    change = _without_warning(change).warned(*_warn_of_mail_losses(change, existing))
    has = describe_record(existing)
    obstacle = find_obstacle(facts)
    if obstacle is None:
        return _mark_adoption(change, existing, facts, lacks_values=lacks_values)

    if may_inherit(change, existing, terms):
        return doubt_receipt(change, existing, terms.advise_takeover(change))

    gives_same_answer = not lacks_values and mismatch.has_same_answers and existing.is_usable
    if change.of_source and gives_same_answer:
        return mark_answered(change, has, terms.advise_takeover(change))

    advice = _advise(obstacle, facts, change, existing, terms)
    if change.lacks_address:
        return doubt_address(change, has, *advice)
    cause = _explain_obstacle(obstacle, facts, existing, mismatch)
    return change.refused(f"{has} {cause}".rstrip(), *advice)


def _warn_of_mail_losses(change: PlannedChange, existing: Unmanaged) -> list[str]:
    """Return a warning for each mail policy of the unmanaged record that a takeover would remove or weaken."""
    if existing.record.type != "TXT" or change.after is None:
        return []
    old = values.list_stored(existing.spec)
    new = values.list_stored(change.after)
    return [f"With a takeover, {loss}." for loss in list_policy_losses(existing.relative_name, old, new)]


def _mark_adoption(
    change: PlannedChange, existing: Unmanaged, facts: AdoptionFacts, *, lacks_values: bool
) -> PlannedChange:
    """Say what happens to a record that nothing keeps a RecordSet from adopting."""
    wish = read_wish(change.new_record_set)
    has = describe_record(existing)
    if wish.needs_marker:  # the list of unmanaged records has no owner ids
        change = change.with_notes(
            "Cannot tell whether a marker of ExternalDNS names the owner. Without one, it fails."
        )
    if lacks_values:
        result = "overwritten" if wish.overwrites else "not adopted, and keeps the name"
        return replace(change, adoption=Adoption.UNCHECKED).warned(f"{has} If its values differ, it is {result}.")
    if not facts.is_same:
        return replace(change, adoption=Adoption.OVERWRITES).warned(f"{has} It is taken over and overwritten.")

    change = replace(change, adoption=Adoption.EQUAL)
    if wish.record_ids:
        return change.with_notes("Cannot tell whether spec.adoption has the right ids.")
    if existing.text:
        doubt = f"The values are equal, but their form at the provider cannot be compared: {existing.text[:_SHOWN]}"
        return change.with_notes(doubt)
    return change


def mark_answered(change: PlannedChange, has: str, advice: str) -> PlannedChange:
    """Judge an object that gets no record of its own, because an unmanaged one gives the answer that it asks for."""
    stays = "It gives the same answer, but will not follow this object."
    return replace(change, is_answered=True).warned(f"{has} {stays}", advice)


def doubt_address(change: PlannedChange, has: str, *advice: str) -> PlannedChange:
    """Judge an object that has no address yet, at an unmanaged record. That record may give the right answer."""
    doubt = f"{has} Cannot tell whether the object will get the same address."
    return replace(change, verdict=PlanVerdict.UNKNOWN).warned(doubt, *advice)


def may_inherit(change: PlannedChange, existing: Unmanaged, terms: ZoneTerms) -> bool:
    """Return True if a receipt may give a RecordSet a left-over record. Only the provider's controller reads them."""
    if not existing.record.is_left_over or terms.is_closed_to(change):
        return False
    # For a RecordSet in conflict, the controller has read them already.
    return change.stored is None or summarise(change.stored.document).reason not in NOT_AT_PROVIDER


def doubt_receipt(change: PlannedChange, existing: Unmanaged, advice: str) -> PlannedChange:
    """Judge a RecordSet that gets its name only if its namespace has the receipt of a left-over record."""
    doubt = (
        f"{describe_record(existing)} It is left over from the cluster that published before, and is taken over if "
        "this namespace published it. Cannot tell whether it did."
    )
    return replace(change, verdict=PlanVerdict.UNKNOWN).warned(doubt, f"If not: {advice}")


def judge_missing(change: PlannedChange) -> PlannedChange:
    """Judge a RecordSet whose record the provider is known not to have. Creating one needs no permission."""
    change = _without_warning(change)
    return change.refused(NOTHING_TO_ADOPT) if read_wish(change.new_record_set).needs_record else change


def judge_unseen(change: PlannedChange, terms: ZoneTerms | None) -> PlannedChange:
    """Judge a RecordSet whose record the provider may have. `terms` is None if the Zone cannot be read either."""
    wish = read_wish(change.new_record_set)
    if not wish.needs_record:
        return change
    if terms is not None and find_obstacle(terms.collect_facts(change)):
        if active_passive.may_have_receipts(terms.zone) and not terms.is_closed_to(change):
            return replace(change, adoption=Adoption.UNCHECKED).with_notes(NEEDS_RECEIPT)
        first, *others = terms.advise_consent(change)
        return _without_warning(change).refused(f"It adopts nothing by itself. {first}", *others)
    doubt = "Cannot tell what the provider has. Another record is overwritten." if wish.overwrites else CANNOT_TELL
    return replace(change, adoption=Adoption.UNCHECKED).with_notes(doubt)


def _without_warning(change: PlannedChange) -> PlannedChange:
    """Remove the warning about the permission, which was written without a look at the provider's records."""
    return replace(change, notes=tuple(note for note in change.notes if note != NEEDS_PERMISSION))


def _explain_obstacle(obstacle: Obstacle, facts: AdoptionFacts, existing: Unmanaged, mismatch: Mismatch) -> str:
    if obstacle is Obstacle.OTHER_IDS:
        return "It has more or fewer records than spec.adoption has ids, so it is not adopted."
    if obstacle is Obstacle.MARKED:
        return f"ExternalDNS has marked it in {existing.marker} and may still write it, so it is not adopted."
    if facts.is_same or facts.overwrites or not facts.is_asked:
        return ""
    if existing.has_ttl_zero:
        return f"It is not adopted: {existing.difference}."
    if not existing.is_usable:
        return "No RecordSet can say exactly that, so it is not adopted."
    return f"It has {mismatch}, so it is not adopted."


def _advise(
    obstacle: Obstacle, facts: AdoptionFacts, change: PlannedChange, existing: Unmanaged, terms: ZoneTerms
) -> list[str]:
    """Return the ways after which no obstacle is left. The author of a source object cannot edit its RecordSet."""
    if obstacle is Obstacle.OTHER_IDS:
        return ["Write the ids of all its records."]
    if change.of_source:
        # An address that is not known yet may turn out to be a host name, which needs another type.
        return [terms.advise_takeover(change, replaces_other_types=change.lacks_address)]
    if not find_obstacle(replace(facts, is_asked=True)):
        return ["To adopt it, add `adoption: {enabled: true}` to the spec."]
    if not find_obstacle(replace(facts, namespace_may_adopt=True, may_adopt_in_shared_zone=True)):
        return terms.advise_consent(change)
    if existing.is_usable and not find_obstacle(replace(facts, is_same=True)):
        return ["Write what the provider has into the manifest. You can change it after the adoption."]
    return [terms.advise_takeover(change)]
