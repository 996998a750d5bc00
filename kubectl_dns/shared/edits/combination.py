"""Works out the values of a RecordSet after --add or --remove. Pure."""

from dataclasses import dataclass, field
from typing import Any

from kubectl_dns.client.cluster import Document
from kubectl_dns.shared.edits import values
from libdnsapi.dns import rdata
from libdnsapi.dns.mail import spf_senders
from libdnsapi.dns.mail.mail_texts import read_kind
from libdnsapi.dns.mail.policy_texts import SINGLE
from libdnsapi.dns.mail.spf import VERSION as SPF_VERSION
from libdnsapi.dns.presentation import meaning


@dataclass(slots=True)
class Combination:
    """The resulting values, as a manifest has them."""

    values: list[Any]
    changed: list[Any] = field(default_factory=list)
    """What the opposite option needs to take the change back. Empty if it cannot."""
    notes: list[str] = field(default_factory=list)


class OnlyOneError(ValueError):
    """A value can neither stand beside an old one nor be merged with it."""

    def __init__(self, message: str, replacement: list[Any]) -> None:
        """Store the values that result if the new one replaces the old one."""
        super().__init__(message)
        self.replacement = replacement


def add(spec: Document, given: list[Any]) -> Combination:
    """Add the values that a spec lacks. Raises OnlyOneError."""
    type_ = spec["type"]
    result = Combination(values.list_stored(spec))
    known = {_read_meaning(type_, value) for value in result.values}
    for value in given:
        if _read_meaning(type_, value) in known:
            continue
        if result.values and rdata.TYPES[type_].single:
            raise OnlyOneError(f"a {type_} has only one value", [value])
        if type_ == "TXT" and _merge_policy(spec["name"], result, value):
            continue
        result.values.append(value)
        result.changed.append(value)
    return result


def remove(spec: Document, given: list[Any]) -> Combination:
    """Remove values. An SPF policy that is not one of the values stands for its senders."""
    type_ = spec["type"]
    name = spec["name"]
    old = values.list_stored(spec)
    kept = {_read_meaning(type_, value): value for value in old}
    notes = []
    for value in given:
        before = dict(kept)
        removed = kept.pop(_read_meaning(type_, value), None)
        if removed is None and type_ == "TXT":
            for key, text in before.items():
                if read_kind(name, text) == SPF_VERSION:
                    kept[key] = spf_senders.subtract(text, spf_senders.read_policy(value))
        if kept == before:
            notes.append(f"the record does not have {values.spell(type_, [value])[0]}")

    left = list(kept.values())
    gone = [value for value in old if value not in left]
    changes_policy = type_ == "TXT" and any(spf_senders.read_policy(text) or read_kind(name, text) for text in gone)
    return Combination(left, [] if changes_policy else gone, notes)


def _merge_policy(name: str, result: Combination, text: str) -> bool:
    """Merge a text into the policy of its kind. Return False if there is none."""
    new = spf_senders.read_policy(text) or text
    kind = read_kind(name, new)
    rivals = [value for value in result.values if kind in SINGLE and read_kind(name, value) == kind]
    if not rivals:
        return False
    replacement = [*(value for value in result.values if value not in rivals), new]
    if kind != SPF_VERSION:
        raise OnlyOneError(f"a name may have only one {SINGLE[kind][0]}, and two cannot be merged", replacement)
    if len(rivals) > 1:
        raise OnlyOneError(f"the name has {len(rivals)} SPF policies; first take one away with --remove", [])
    try:
        merged, omitted = spf_senders.merge(rivals[0], new)
    except ValueError as error:
        raise OnlyOneError(f"cannot merge the SPF policies: {error}", []) from error
    result.values[result.values.index(rivals[0])] = merged
    if senders := spf_senders.list_missing(rivals[0], new):
        result.changed.insert(0, " ".join([SPF_VERSION, *senders]))
        result.notes.append(f"a name may have only one SPF policy, so the two are merged: {merged}")
    if omitted:
        result.notes.append(f"the SPF policy keeps its own ending, and does not take {' '.join(omitted)}")
    return True


def _read_meaning(type_: str, value: object) -> object:
    (text,) = values.spell(type_, [value])
    return meaning(type_, [text]) or text
