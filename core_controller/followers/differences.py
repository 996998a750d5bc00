"""Says how a record set differs between a leader and its follower. Pure."""

from collections.abc import Iterator

from core_controller.followers.names import NamePair
from core_controller.followers.snapshot import Entry, owner_of, set_key
from core_controller.zoneunit.indexes.follower_findings import Difference, DifferenceKind
from libdnsapi.api.conditions import ConditionType, find_condition
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.recordset import RecordSet, RecordSetSpec
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.followers import REPLACES_ANNOTATION, TOGETHER
from libdnsapi.contract.content import read_content
from libdnsapi.contract.follower_copies import BEHIND_CNAME, HOST_TYPES, NotCopied, Original
from libdnsapi.contract.follower_overrides import can_replace, find_mismatch

_USUAL_WAITS = ("", Reason.PROVIDER_CHANGE_PENDING, Reason.RECONCILING)


def find_only_at_follower(name: NamePair) -> Iterator[Difference]:
    """Yield the records of deleted copies that still answer. Under Together, the follower's own records differ too."""
    follows = name.zones.pair.follower.spec.follows
    known = name.published | name.originals | name.copies
    own_keys = {entry.item.key for entry in name.own_entries}
    further = [entry for entry in name.facts.entries.values() if set_key(entry.item) not in known]
    if not further:
        return

    override_keys = set[ObjectKey]()
    for original in name.published.values():
        override_keys.update(override.item.key for override in name.find_overrides(original.item))

    for entry in further:
        if not entry.place.is_marked or entry.item.key in override_keys:
            continue
        if entry.item.key not in own_keys:
            cause = "its deletion waits" if entry.ends else "its copy is missing"
            yield differs(DifferenceKind.OTHER, entry.item, cause)
        elif follows is not None and follows.serve == TOGETHER:
            yield differs(DifferenceKind.OTHER, entry.item, f"only here, from RecordSet {owner_of(entry.item)}")


def override_difference(
    name: NamePair, item: RecordSetItem, wanted: RecordSetSpec | NotCopied, overrides: list[Entry]
) -> Difference | None:
    """Return how the RecordSets that replace a copy differ from the original, if that matters."""
    if not any(can_replace(override.item.type, item.type) for override in overrides):
        return not_copied(name, item, None, NotCopied.hidden_by(overrides[0].item.key))
    if late := next((override for override in overrides if not override.is_live), None):
        found = differs(DifferenceKind.OTHER, item, f"RecordSet {late.item.key} is not published")
        return _if_stuck(name, item, found, late.place.reason)
    if isinstance(wanted, NotCopied):
        return _compare_targets(name, item, [override.item for override in overrides])
    if name.zones.pair.has_same_clients and not any(is_same(wanted, override.item) for override in overrides):
        has_same_answers = any(_answers_alike(wanted, override.item) for override in overrides)
        return _overridden(name, item, overrides[0].item)._replace(is_certain=not has_same_answers)
    return None


def _overridden(name: NamePair, item: RecordSetItem, override: RecordSetItem) -> Difference:
    key = override.key
    warning = f"The follower {name.follower} gives another answer, from RecordSet {key}. Change or delete that too."
    return Difference(DifferenceKind.OTHER, _record(item), f"overridden by RecordSet {key}", item.key, warning)


def _compare_targets(name: NamePair, item: RecordSetItem, overrides: list[RecordSetItem]) -> Difference | None:
    """Compare the overrides of a record that cannot be copied. The token can reveal an origin, so no Zone shows it."""
    keys = [override.key for override in overrides]
    at_name = [original.item for original in name.published.values()]
    tokens = (claim.metadata.annotations.get(REPLACES_ANNOTATION) for claim in name.facts.claims if claim.key in keys)
    if (mismatch := find_mismatch(name.zones.pair, item, at_name, overrides, set(filter(None, tokens)))) is None:
        return None
    key, found = keys[0], _overridden(name, item, overrides[0])
    if not mismatch.is_certain:
        warning = f"The follower {name.follower} answers from RecordSet {key}, which dnsapi cannot compare with this."
        found = found._replace(cause=f"cannot be compared with RecordSet {key}", warning=warning, is_certain=False)
    command = f"kubectl annotate recordset {key.name} --namespace {key.namespace} --overwrite"
    return found._replace(warning=f"{found.warning} If it is right: {command} {REPLACES_ANNOTATION}={mismatch.token}")


def _if_stuck(name: NamePair, item: RecordSetItem, found: Difference, reason: str) -> Difference:
    """Add a warning if resolvers ask the follower, and a change does not reach it in the usual way."""
    is_queued = reason == Reason.PROVIDER_CHANGE_DEFERRED and name.zones.pair.follower.status.paused is None
    if not name.zones.is_serving or is_queued or reason in (*_USUAL_WAITS, Reason.PROGRAMMED):
        return found
    warning = f"The follower {name.follower} cannot publish this record ({reason}). Its owner can see the cause."
    has_answer = any(entry.place.is_marked and entry.item.type is item.type for entry in name.facts.entries.values())
    return found if has_answer else found._replace(original=item.key, warning=warning)


def of_alias(alias: Entry, of_cname: Difference | None) -> Difference | None:
    """Return the difference of an alias, given that of the CNAME that is its copy."""
    if of_cname is None:
        return None if alias.is_live or alias.ends else unpublished(alias, alias.item)
    return of_cname._replace(record=_record(alias.item), original=alias.item.key)


def compare_copy(name: NamePair, item: RecordSetItem, copy: RecordSet) -> Difference | None:
    """Return why an up-to-date copy is not live. Its message may show a stranger's record, so teams get the reason."""
    entry = name.facts.entries.get(copy.key)
    if entry is None or entry.place.generation != copy.metadata.generation or entry.ends:
        reason = _read_refusal(copy)
    elif entry.is_live:
        return None
    elif entry.place.is_refused:
        reason = entry.place.reason
    elif _lacks_delegation(name, item):
        return differs(DifferenceKind.OTHER, item, "its NS is not copied")
    else:
        waits_for = entry.place.reason if entry.place.is_reported else ""
        return _if_stuck(name, item, under_way(item, waits_for), waits_for)

    if reason in ("", Reason.ZONE_NOT_ACCEPTED):
        return _if_stuck(name, item, under_way(item), reason)
    if reason == Reason.RECORD_SET_CONFLICT and name.copies.keys() - name.originals.keys():
        return differs(DifferenceKind.OTHER, item, "an earlier copy is in its way")
    failure = NotCopied(f"{reason} in RecordSet {copy.key}", "The Zone's owner can see the cause in its status.")
    return not_copied(name, item, copy, failure)


def _read_refusal(copy: RecordSet) -> str:
    """Return the reason for which a copy's present generation is not accepted, or ""."""
    accepted = find_condition(copy.status.conditions, ConditionType.ACCEPTED)
    if accepted is None or accepted.observed_generation != copy.metadata.generation:
        return ""
    return accepted.reason if accepted.is_false else ""


def _lacks_delegation(name: NamePair, item: RecordSetItem) -> bool:
    """Return True for a DS whose NS the follower's provider refuses. Its wait does not end by itself."""
    delegations = (entry.place for entry in name.facts.entries.values() if entry.item.type is RecordType.NS)
    return item.type is RecordType.DS and any(place.is_refused and not place.is_marked for place in delegations)


def not_copied(name: NamePair, item: RecordSetItem, copy: RecordSet | None, why: NotCopied) -> Difference:
    """Return the difference for a failed copy, with the warning for its original."""
    is_outdated = name.has_record(copy) or (why is BEHIND_CNAME and item.type in HOST_TYPES)
    kind = DifferenceKind.OUTDATED if is_outdated else DifferenceKind.NOT_COPIED
    effect = "still has the old content of" if is_outdated else "lacks"
    home = item.key.namespace if name.zones.pair.follower.spec.allowed_record_sets else name.follower.namespace
    who = "" if home == item.key.namespace or why.instead is None else " Only the Zone's owner can write for it."
    warning = f"The follower {name.follower} {effect} this record ({why.cause}).{who} {why.remedy(home)}"
    return Difference(kind, _record(item), why.cause, item.key, warning)


def unpublished(original: Entry, record_set: Original) -> Difference:
    """Return the difference for a record set that waits for the leader."""
    cause = f"the leader has not published the last change of RecordSet {owner_of(original.item)}"
    return differs(DifferenceKind.OTHER, record_set, cause)


def no_original(copy: RecordSet) -> Difference:
    """Return the difference for a copy that stays without its original."""
    command = f"kubectl delete recordset {copy.key.name} --namespace {copy.key.namespace}"
    return differs(DifferenceKind.NO_ORIGINAL, copy.spec, f"no original; to remove it, run `{command}`")


def under_way(record_set: Original, reason: str = "") -> Difference:
    """Return the difference for a copy that has no result yet."""
    return differs(DifferenceKind.UNDER_WAY, record_set, "pending" if reason in _USUAL_WAITS else f"pending ({reason})")


def differs(kind: DifferenceKind, record_set: Original, cause: str) -> Difference:
    """Return a difference without a warning."""
    return Difference(kind, _record(record_set), cause)


def is_same(wanted: RecordSetSpec | NotCopied, other: Original) -> bool:
    """Return True if a record set has the wanted content."""
    if isinstance(wanted, NotCopied) or set_key(wanted) != set_key(other):
        return False
    return read_content(wanted.to_json()) == read_content(other.to_json())


def _answers_alike(wanted: RecordSetSpec, other: Original) -> bool:
    """Return True if a record set differs from the wanted one only in fields such as the TTL or a comment."""
    if set_key(wanted) != set_key(other):
        return False
    return read_content(wanted.to_json()).answers_like(read_content(other.to_json()))


def _record(record_set: Original) -> str:
    return " ".join(filter(None, (record_set.name, *set_key(record_set))))
