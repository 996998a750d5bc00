"""Formats a plan as lines for a terminal, or as JSON."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects.claimed_record import ClaimedRecord, as_reference
from kubectl_dns.shared.plans import differences
from kubectl_dns.shared.plans.changes import (
    ADOPT,
    Adoption,
    Place,
    PlannedAction,
    PlannedChange,
    PlanVerdict,
    RuleEffect,
    record,
)
from kubectl_dns.shared.plans.manifests import ManifestKey
from kubectl_dns.terminal.causes import fold_causes, strip_name
from kubectl_dns.terminal.output import count
from libdnsapi.api.meta import ObjectKey

SIGNS: Mapping[str, str] = {"create": "+", ADOPT: "=", "change": "~", "delete": "-", "none": " "}
_COUNTED = ("create", ADOPT, "change", "delete")
_RULE_EFFECTS = {RuleEffect.FREEZES: "to freeze", RuleEffect.RESUMES: "to follow edits again"}
MOST_ALIKE = 20
"""Text shows only so many unchanged records with the same effect of a rule."""
_NO_PLACE = Place(ObjectKey("", ""), "", "")
Domains = Mapping[ObjectKey, str]


class RepeatedDomain(str):
    """A domain that several Zones have, such as a public and a private one. A name alone does not identify its Zone."""

    __slots__ = ()


def marked(domains: Domains) -> Domains:
    """Return the domains, with those of several Zones as `RepeatedDomain`."""
    counts = Counter(domains.values())
    return {key: RepeatedDomain(domain) if counts[domain] > 1 else domain for key, domain in domains.items()}


def summary(changes: Sequence[PlannedChange]) -> str:
    """Return the sums for the objects in the files, and then for those that a changed pipeline or rule concerns."""
    indirect = [change for change in changes if change.is_indirect]
    own = _sum_up([change for change in changes if not change.is_indirect], are_all=not indirect)
    return f"{own} Outside these files: {_sum_up(indirect, are_indirect=True)}" if indirect else own


def _sum_up(changes: Sequence[PlannedChange], *, are_indirect: bool = False, are_all: bool = False) -> str:
    """Return one sentence, or two if the changes only adopt equal records."""
    actions = _count_actions(changes)
    parts = [f"{actions[action]} to {action}" for action in _COUNTED if actions[action]]
    adoptions = [change.adoption for change in changes if change.shown_action == ADOPT]
    head = ""
    if overwritten := adoptions.count(Adoption.OVERWRITES):
        parts[parts.index(f"{actions[ADOPT]} to adopt")] += f" ({overwritten} overwritten)"
    elif are_all and len(parts) == 1 and set(adoptions) == {Adoption.EQUAL}:
        head = f"{parts.pop()}; no answer changes. "

    for verdict, word in ((PlanVerdict.REFUSED, "refused"), (PlanVerdict.UNKNOWN, "could not be checked")):
        if number := sum(change.verdict is verdict for change in changes):
            parts.append(f"{number} {word}")
    if doubtful := sum(change.may_be_refused for change in changes):
        parts.append(f"{doubtful} may be refused")
    effects = Counter(filter(None, map(find_mere_effect, changes)))
    parts += [f"{effects[effect]} {words}" for effect, words in _RULE_EFFECTS.items() if effects[effect]]
    rest = actions[PlannedAction.NONE] - doubtful - effects.total()
    if not are_indirect:
        parts.append(f"{rest} unchanged")
    elif rest:  # the unchanged objects of the cluster have no line
        parts.append(f"{rest} with a note")
    return f"{head}{', '.join(parts)}."


def find_mere_effect(change: PlannedChange) -> RuleEffect | None:
    """Return what changed rules do to a record, if nothing else happens to it."""
    is_unchanged = change.action is PlannedAction.NONE and change.verdict is PlanVerdict.ACCEPTED
    return change.rule_effect if is_unchanged else None


def totals(changes: Sequence[PlannedChange]) -> Document:
    """Return the sums for scripts: accepted changes by action, and all others by verdict."""
    actions = _count_actions(changes)
    verdicts = Counter(change.verdict for change in changes)
    sums = {action: actions[action] for action in SIGNS}
    return sums | {"refused": verdicts[PlanVerdict.REFUSED], "unknown": verdicts[PlanVerdict.UNKNOWN]}


def _count_actions(changes: Sequence[PlannedChange]) -> Counter[str]:
    """Count the actions of the accepted changes."""
    return Counter(change.shown_action for change in changes if change.verdict is PlanVerdict.ACCEPTED)


def select_reportable(changes: Sequence[PlannedChange]) -> list[PlannedChange]:
    """Return the changes, refusals and warnings, sorted by object."""
    return sorted(filter(_is_reportable, changes), key=_rank_change)


def _is_reportable(change: PlannedChange) -> bool:
    changes_dns = change.action is not PlannedAction.NONE or change.gets_name
    return changes_dns or change.verdict is not PlanVerdict.ACCEPTED or change.needs_care


def _rank_change(change: PlannedChange) -> tuple[bool, Place, ManifestKey]:
    """Put Zones first, then the other kinds that are no record sets, then the record sets by Zone and name."""
    return change.key.kind != "Zone", change.place or _NO_PLACE, change.key


def lines(changes: Sequence[PlannedChange], domains: Domains) -> Iterator[str]:
    """Yield a line for each change, with its notes below."""
    effects = Counter[RuleEffect]()
    for change in fold_refusals(select_reportable(changes), domains):
        if effect := find_mere_effect(change):
            effects[effect] += 1
            if effects[effect] > MOST_ALIKE:
                continue
        yield f"  {_choose_sign(change)} {described(change, domains)}"
        yield from (f"      {note}" for note in change.notes)
    for effect, number in effects.items():
        if number > MOST_ALIKE:
            yield f"    ... and {number - MOST_ALIKE} more {_RULE_EFFECTS[effect]}. To list all, add --output json."


def fold_refusals(changes: Sequence[PlannedChange], domains: Domains) -> list[PlannedChange]:
    """Return the changes, with one refusal for many names of an object that have the same cause."""

    def find_name(change: PlannedChange) -> str:
        if not change.place or not (change.is_refused or change.may_be_refused):
            return ""  # What happens to a record is always listed, since the plan is there to review it.
        before, after = record(change, domains)
        latest = after or before
        return latest.name if latest else ""

    def find_cause(change: PlannedChange) -> tuple[ManifestKey, bool, str]:
        return change.key, change.is_refused, strip_name(" ".join(change.notes), find_name(change))

    folded = []
    for case in fold_causes(changes, find_name, find_cause):
        change = case.item
        folded.append(replace(change, notes=(*change.notes, case.describe_names())) if case.names else change)
    return folded


def _choose_sign(change: PlannedChange) -> str:
    if change.is_refused:
        return "!"
    if change.verdict is PlanVerdict.UNKNOWN or change.may_be_refused:
        return "?"
    return "~" if change.adoption is Adoption.OVERWRITES else SIGNS[change.shown_action]


def as_json(change: PlannedChange, domains: Domains) -> Document:
    """Return the fields that scripts read."""
    key = change.key
    fields: Document = {
        "action": ADOPT if _asks_to_adopt(change) else change.shown_action,
        "verdict": change.verdict.value,
        "kind": key.kind,
        "object": as_reference(key.object_key),
    }
    if key.kind == "DNSEndpoint":
        fields["entry"] = change.entry or None
    if change.of_source:
        fields["assumed"] = change.is_assumed
        fields["addressKnown"] = not change.lacks_address
    fields |= _make_record_fields(change, domains)
    fields["notes"] = change.notes
    if change.not_copied:
        fields["notCopied"] = change.not_copied
    if change.shown_action == ADOPT and change.adoption:
        fields["adoption"] = change.adoption.name.lower()
    if change.is_indirect:
        fields["indirect"] = True
    if change.rule_effect and not change.is_refused:
        fields["ruleEffect"] = change.rule_effect.value
    if change.may_lack_name:
        fields["nameChecked"] = False
    if change.is_passive:
        fields["passive"] = True
    fields["file"] = change.file or None
    return fields


def _asks_to_adopt(change: PlannedChange) -> bool:
    """Return True for a new object of any kind with `adoption.enabled`. Its manifest may be invalid."""
    adoption = (change.after or {}).get("adoption")
    return change.action is PlannedAction.CREATE and isinstance(adoption, dict) and bool(adoption.get("enabled"))


def _make_record_fields(change: PlannedChange, domains: Domains) -> Document:
    """Return the fields about a change's record set. Other kinds have them too, as null."""
    fields: Document = dict.fromkeys(("zone", "name", "type", "setIdentifier", "before", "after", "added", "removed"))
    if change.place is None:
        return fields

    before, after = record(change, domains)
    if latest := after or before:
        # A source object's record set may have no Zone.
        if latest.zone.name or change.key.kind == "RecordSet":
            fields["zone"] = as_reference(latest.zone)
        fields["name"] = latest.name
        fields["type"] = latest.type
        fields["setIdentifier"] = latest.set_identifier or None
    if before is not None:
        fields["before"] = _make_state_fields(before)
    if after is not None:
        fields["after"] = _make_state_fields(after)
    differing = differences.values(change.before or {}, change.after or {})
    fields["added"] = differing.added
    fields["removed"] = differing.removed
    return fields


def _make_state_fields(state: ClaimedRecord) -> Document:
    fields: Document = {"ttl": state.ttl, "values": state.values}
    if state.routing:
        fields["routing"] = state.routing
    return fields


def described(change: PlannedChange, domains: Domains) -> str:
    """Return a change in one line; a refused one with its file."""
    line = _describe_object(change, domains)
    if change.adoption is Adoption.EQUAL and change.shown_action == ADOPT:
        return f"{line}  to adopt; no answer changes"
    if change.file and change.is_refused:
        return f"{line}  in {change.file}"
    return line


def _describe_object(change: PlannedChange, domains: Domains) -> str:
    key = change.key
    before, after = record(change, domains) if change.place else (None, None)
    latest = after or before
    if latest is None:
        edits = _list_edited_fields(change) if change.before and change.after else []
        return f"{key.kind} {key.object_key}  {', '.join(edits)}".rstrip()

    owner = f"{key.kind} {key.object_key}" if change.of_source else str(key.object_key)
    if isinstance(domains.get(latest.zone), RepeatedDomain):
        owner += f", Zone {latest.zone}"
    if change.lacks_address:
        return f"{latest.name}  address not known yet  ({owner})"

    if before and after and change.shown_action == PlannedAction.CHANGE:
        content = ", ".join([*_list_edited_values(change, before, after), *_list_edited_fields(change)])
    else:
        content = _describe_content(latest, (change.after or change.before or {}).get("options"))
    return f"{latest.name} {latest.title}  {content}  ({owner})"


def _describe_content(state: ClaimedRecord, options: object = None) -> str:
    """Return the TTL, the values and the options. An alias is among the values already."""
    parts = list(state.values)
    if isinstance(options, dict):
        parts += [f"options.{name} {differences.shown(value)}" for name, value in options.items() if name != "alias"]
    return f"{state.ttl or ''} {', '.join(parts)}".strip()


def _list_edited_values(change: PlannedChange, before: ClaimedRecord, after: ClaimedRecord) -> list[str]:
    """Return `old -> new` if no value stays. Otherwise, return the TTL and the values that differ."""
    differing = differences.values(change.before or {}, change.after or {})
    if not differing.unchanged:
        return [f"{_describe_content(before)} -> {_describe_content(after)}"]
    parts = []
    if before.ttl != after.ttl:
        parts.append(f"TTL {before.ttl or 'unset'} -> {after.ttl or 'unset'}")
    parts += [f"-{text}" for text in differing.removed]
    parts += [f"+{text}" for text in differing.added]
    if differing.removed or differing.added:
        parts.append(f"{count(differing.unchanged, 'value')} unchanged")
    return parts


def _list_edited_fields(change: PlannedChange) -> list[str]:
    """Return the fields that differ, except for those that `_list_edited_values` shows."""
    before = change.before or {}
    after = change.after or {}
    in_values = {"ttl", "options.alias.dnsName"}
    if change.place and not differences.values(before, after).unchanged:  # a value has only the end of this id
        in_values.add("options.alias.resourceID")
    return [
        f"{path} {differences.shown(old)} -> {differences.shown(new)}"
        for path, old, new in differences.fields(before, after)
        if path not in in_values
    ]
