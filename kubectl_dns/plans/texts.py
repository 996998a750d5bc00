"""A plan for people: lines for a terminal, and JSON."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence

from kubectl_dns.claims import Document, ZoneKey
from kubectl_dns.plans.changes import PlannedAction, PlannedChange, PlanVerdict, record

SIGNS = {PlannedAction.CREATE: "+", PlannedAction.CHANGE: "~", PlannedAction.DELETE: "-", PlannedAction.NONE: " "}
TITLES = {PlannedAction.CREATE: "Created", PlannedAction.CHANGE: "Changed", PlannedAction.DELETE: "Deleted"}
Domains = Mapping[ZoneKey, str]


def summary(changes: Sequence[PlannedChange]) -> str:
    """Return the plan in one sentence."""
    actions = Counter(one.action for one in changes if one.verdict is not PlanVerdict.REFUSED)
    parts = [f"{actions[action]} to {action}" for action in TITLES if actions[action]]
    for verdict, word in ((PlanVerdict.REFUSED, "refused"), (PlanVerdict.UNKNOWN, "not known to be accepted")):
        if number := sum(one.verdict is verdict for one in changes):
            parts.append(f"{number} {word}")
    unchanged = f"{actions[PlannedAction.NONE]} unchanged"
    return ", ".join([*parts, unchanged]) + "."


def totals(changes: Sequence[PlannedChange]) -> Document:
    """Return the sums for scripts: accepted changes by action, and all others by verdict."""
    actions = Counter(one.action for one in changes if one.verdict is not PlanVerdict.REFUSED)
    verdicts = Counter(one.verdict for one in changes)
    refused, unknown = verdicts[PlanVerdict.REFUSED], verdicts[PlanVerdict.UNKNOWN]
    return {**{action.value: actions[action] for action in PlannedAction}, "refused": refused, "unknown": unknown}


def told(changes: Sequence[PlannedChange]) -> list[PlannedChange]:
    """Return the changes and refusals, sorted by object."""
    shown = (one for one in changes if one.action is not PlannedAction.NONE or one.verdict is PlanVerdict.REFUSED)
    return sorted(shown, key=lambda one: (one.key[0] != "Zone", one.place or ((), "", ""), one.key))


def lines(changes: Sequence[PlannedChange], domains: Domains) -> Iterator[str]:
    """Yield a line for each change, with its notes below."""
    for one in told(changes):
        sign = (
            "!"
            if one.verdict is PlanVerdict.REFUSED
            else "?"
            if one.verdict is PlanVerdict.UNKNOWN
            else SIGNS[one.action]
        )
        yield f"  {sign} {described(one, domains)}"
        yield from (f"      {note}" for note in one.notes)


def as_json(change: PlannedChange, domains: Domains) -> Document:
    """Return the fields that scripts read."""
    before, after = record(change, domains) if change.place else (None, None)
    either = after or before
    adoption = (change.after or {}).get("adoption")
    adopts = change.action is PlannedAction.CREATE and isinstance(adoption, dict) and adoption.get("enabled")
    return {
        "action": "adopt" if adopts else change.action.value,
        "verdict": change.verdict.value,
        "kind": change.key[0],
        "object": {"namespace": change.key[1], "name": change.key[2]},
        "zone": either and {"namespace": either.zone[0], "name": either.zone[1]},
        "name": either and either.name,
        "type": either and either.type,
        "before": before and {"ttl": before.ttl, "values": before.values},
        "after": after and {"ttl": after.ttl, "values": after.values},
        "notes": change.notes,
        "file": change.file or None,
    }


def described(one: PlannedChange, domains: Domains) -> str:
    """Return a change in one line; a refused one with its file."""
    place = f"  in {one.file}" if one.file and one.verdict is PlanVerdict.REFUSED else ""
    return f"{_what(one, domains)}{place}"


def _what(one: PlannedChange, domains: Domains) -> str:
    owner = "/".join(one.key[1:])
    if one.place is None:
        return f"{one.key[0]} {owner}"
    before, after = record(one, domains)
    values = [f"{record.ttl or ''} {', '.join(record.values)}".strip() for record in (before, after) if record]
    name = after or before
    if name is None:
        return owner
    shown = values[:1] if one.action is PlannedAction.NONE or values[0] == values[-1] else values
    return f"{name.name} {name.type}  {' -> '.join(shown)}  ({owner})"
