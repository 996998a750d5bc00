"""Formats a plan as lines for a terminal, or as JSON."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence

from kubectl_dns.objects.claimed_record import ClaimedRecord, as_reference
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.shared.plans import differences
from kubectl_dns.shared.plans.changes import ADOPT, Adoption, PlannedAction, PlannedChange, PlanVerdict, record
from kubectl_dns.terminal.output import count

SIGNS: Mapping[str, str] = {"create": "+", ADOPT: "=", "change": "~", "delete": "-", "none": " "}
_COUNTED = ("create", ADOPT, "change", "delete")
Domains = Mapping[ZoneKey, str]


class RepeatedDomain(str):
    """A domain that several Zones have, such as a public and a private one. A name alone does not identify its Zone."""

    __slots__ = ()


def marked(domains: Domains) -> Domains:
    """Return the domains, with those of several Zones as `RepeatedDomain`."""
    counts = Counter(domains.values())
    return {key: RepeatedDomain(domain) if counts[domain] > 1 else domain for key, domain in domains.items()}


def summary(changes: Sequence[PlannedChange]) -> str:
    """Return the plan in one sentence, or in two if it only adopts equal records."""
    actions = _count_actions(changes)
    parts = [f"{actions[action]} to {action}" for action in _COUNTED if actions[action]]
    adoptions = [change.adoption for change in changes if change.shown_action == ADOPT]
    head = ""
    if overwritten := adoptions.count(Adoption.OVERWRITES):
        parts[parts.index(f"{actions[ADOPT]} to adopt")] += f" ({overwritten} overwritten)"
    elif len(parts) == 1 and set(adoptions) == {Adoption.EQUAL}:
        head = f"{parts.pop()}; no answer changes. "

    for verdict, word in ((PlanVerdict.REFUSED, "refused"), (PlanVerdict.UNKNOWN, "could not be checked")):
        if number := sum(change.verdict is verdict for change in changes):
            parts.append(f"{number} {word}")
    if doubtful := sum(change.may_be_refused for change in changes):
        parts.append(f"{doubtful} may be refused")
    parts.append(f"{actions[PlannedAction.NONE] - doubtful} unchanged")
    return f"{head}{', '.join(parts)}."


def totals(changes: Sequence[PlannedChange]) -> Document:
    """Return the sums for scripts: accepted changes by action, and all others by verdict."""
    actions = _count_actions(changes)
    verdicts = Counter(change.verdict for change in changes)
    sums = {action: actions[action] for action in SIGNS}
    return sums | {"refused": verdicts[PlanVerdict.REFUSED], "unknown": verdicts[PlanVerdict.UNKNOWN]}


def _count_actions(changes: Sequence[PlannedChange]) -> Counter[str]:
    """Count the actions, without refused ones. What an unchecked source object would do is unknown."""
    actions = Counter[str]()
    for change in changes:
        is_unknown = change.of_source and change.verdict is PlanVerdict.UNKNOWN
        if not (is_unknown or change.is_refused):
            actions[change.shown_action] += 1
    return actions


def told(changes: Sequence[PlannedChange]) -> list[PlannedChange]:
    """Return the changes, refusals and warnings, sorted by object."""
    shown = (one for one in changes if one.action is not PlannedAction.NONE or one.is_refused or one.needs_care)
    return sorted(shown, key=lambda one: (one.key[0] != "Zone", one.place or ((), "", ""), one.key))


def lines(changes: Sequence[PlannedChange], domains: Domains) -> Iterator[str]:
    """Yield a line for each change, with its notes below."""
    for change in told(changes):
        yield f"  {_choose_sign(change)} {described(change, domains)}"
        yield from (f"      {note}" for note in change.notes)


def _choose_sign(change: PlannedChange) -> str:
    if change.is_refused:
        return "!"
    if change.verdict is PlanVerdict.UNKNOWN or change.may_be_refused:
        return "?"
    return "~" if change.adoption is Adoption.OVERWRITES else SIGNS[change.shown_action]


def as_json(change: PlannedChange, domains: Domains) -> Document:
    """Return the fields that scripts read."""
    before, after = record(change, domains) if change.place else (None, None)
    either = after or before
    differing = differences.values(change.before or {}, change.after or {}) if change.place else None
    adoption = (change.after or {}).get("adoption")
    adopts = change.action is PlannedAction.CREATE and isinstance(adoption, dict) and adoption.get("enabled")
    return {
        "action": ADOPT if adopts else change.shown_action,
        "verdict": change.verdict.value,
        "kind": change.key[0],
        "object": {"namespace": change.key[1], "name": change.key[2]},
        **({"entry": change.entry or None} if change.key[0] == "DNSEndpoint" else {}),
        **({"assumed": change.is_assumed, "addressKnown": not change.lacks_address} if change.of_source else {}),
        "zone": as_reference(either.zone) if either and (either.zone[1] or change.key[0] == "RecordSet") else None,
        "name": either and either.name,
        "type": either and either.type,
        "setIdentifier": (either and either.set_identifier) or None,
        "before": before and _state(before),
        "after": after and _state(after),
        "added": differing and differing.added,
        "removed": differing and differing.removed,
        "notes": change.notes,
        **({"notCopied": change.not_copied} if change.not_copied else {}),
        **({"adoption": change.adoption.name.lower()} if change.shown_action == ADOPT and change.adoption else {}),
        **({"passive": True} if change.is_passive else {}),
        "file": change.file or None,
    }


def _state(one: ClaimedRecord) -> Document:
    return {"ttl": one.ttl, "values": one.values, **({"routing": one.routing} if one.routing else {})}


def described(one: PlannedChange, domains: Domains) -> str:
    """Return a change in one line; a refused one with its file."""
    if one.adoption is Adoption.EQUAL and one.shown_action == ADOPT:
        return f"{_what(one, domains)}  to adopt; no answer changes"
    place = f"  in {one.file}" if one.file and one.verdict is PlanVerdict.REFUSED else ""
    return f"{_what(one, domains)}{place}"


def _what(one: PlannedChange, domains: Domains) -> str:
    owner = "/".join(one.key[1:]).removeprefix("/")
    before, after = record(one, domains) if one.place else (None, None)
    named = after or before
    if named is None:
        edits = _edits(one) if one.before and one.after else []
        return f"{one.key[0]} {owner}  {', '.join(edits)}".rstrip()
    if before and after and one.shown_action == PlannedAction.CHANGE:
        content = ", ".join([*_edited_values(one, before, after), *_edits(one)])
    else:
        content = _content(named, one.after or one.before or {})
    zone = f", Zone {'/'.join(named.zone)}" if isinstance(domains.get(named.zone), RepeatedDomain) else ""
    if one.of_source:
        owner = f"{one.key[0]} {owner}"
    if one.lacks_address:
        return f"{named.name}  address not known yet  ({owner}{zone})"
    return f"{named.name} {named.title}  {content}  ({owner}{zone})"


def _content(one: ClaimedRecord, spec: Document) -> str:
    options = spec.get("options")
    others = {name: value for name, value in options.items() if name != "alias"} if isinstance(options, dict) else {}
    parts = [*one.values, *(f"options.{name} {differences.shown(value)}" for name, value in others.items())]
    return f"{one.ttl or ''} {', '.join(parts)}".strip()


def _edited_values(one: PlannedChange, before: ClaimedRecord, after: ClaimedRecord) -> list[str]:
    """Return `old -> new` if no value stays. Otherwise, return the TTL and the values that differ."""
    found = differences.values(one.before or {}, one.after or {})
    if not found.unchanged:
        return [f"{_content(before, {})} -> {_content(after, {})}"]
    parts = [*(f"-{text}" for text in found.removed), *(f"+{text}" for text in found.added)]
    parts += [f"{count(found.unchanged, 'value')} unchanged"] if parts else []
    return [f"TTL {before.ttl or 'unset'} -> {after.ttl or 'unset'}", *parts] if before.ttl != after.ttl else parts


def _edits(one: PlannedChange) -> list[str]:
    """Return the fields that differ, except for those that `_edited_values` shows."""
    before, after, in_values = one.before or {}, one.after or {}, {"ttl", "options.alias.dnsName"}
    if one.place and not differences.values(before, after).unchanged:  # a value has only the end of this id
        in_values.add("options.alias.resourceID")
    return [
        f"{path} {differences.shown(old)} -> {differences.shown(new)}"
        for path, old, new in differences.fields(before, after)
        if path not in in_values
    ]
