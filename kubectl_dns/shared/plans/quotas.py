"""Says which new records a Zone's quotas refuse, and what an edit of the quotas does."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace

from kubectl_dns.objects import claims, grants, ledgers, problems, quotas, zone_facts
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.shared.plans import holds, rules
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange
from kubectl_dns.shared.plans.pairs import PairRules
from kubectl_dns.shared.plans.surroundings import Surroundings
from kubectl_dns.terminal.output import count
from libdnsapi.api._lifecycle import ItemState, state_of
from libdnsapi.api._waits import WaitCause
from libdnsapi.api.dns.zone import Quota
from libdnsapi.api.states import summarise
from libdnsapi.dns._quotas import Limit, describe_full_limit, list_limits, list_totals, select_quotas

WAITS = "A quota is full, so it waits until deleted records are gone."
ZONE_IS_FULL = "The zone is full at its provider, so a new record waits until there is room."
MAY_ADOPT = "It can pass if the record that it adopts exists."
ONLY_NEW = "No existing record becomes disposable."
_LEFT_OVER = {ItemState.KEPT, ItemState.RESERVED, ItemState.ORPHANED}


def judge_changes(changes: Sequence[PlannedChange], pairs: PairRules, around: Surroundings) -> list[PlannedChange]:
    """Refuse the new records that have no room, and mark the deletions of disposable ones."""
    result, by_zone = {one.key: one for one in changes}, defaultdict[ZoneKey, list[PlannedChange]](list)
    for one in (one for one in changes if not one.is_refused and (one.place or one.key[0] == "Zone")):
        by_zone[one.place[0] if one.place else one.key[1:]].append(one)
    for key, own in by_zone.items():
        with suppress(ValueError):  # a later release has stored what these models cannot read
            if any(
                _edits_quotas(one) or holds.is_new(one, around) or one.action is PlannedAction.DELETE for one in own
            ):
                result |= {one.key: one for one in _Room(key, own, around).judge(pairs)}
        new = [one for one in own if holds.is_new(one, around) and not result[one.key].is_refused]
        if new and _is_full(key, {one.key[1] for one in new}, around):
            result |= {one.key: result[one.key].warned(ZONE_IS_FULL) for one in new}
    return list(result.values())


def _is_full(key: ZoneKey, teams: set[str], around: Surroundings) -> bool:
    """Return True if the provider has no room. A team that may not read the Zone learns it from its RecordSets."""
    if zone := around.zone(key):
        return bool(zone_facts.why_full(zone))
    stored = (one for one in around.all_record_sets(teams) if claims.zone_of(one) == key)
    return any(summarise(one).waits_for == WaitCause.ROOM for one in stored)


def _read_granted_limits(grant: Document) -> tuple[Limit, ...]:
    """Return the limits that a ZoneGrant shows. It shows no total."""
    spec = grant["spec"]
    if "recordSetLimit" not in spec:
        return ()
    entry = spec.get("recordSetLimitEntry", "")
    return (Limit("namespace", grant["metadata"]["namespace"], spec["recordSetLimit"], entry),)


def _edits_quotas(one: PlannedChange) -> bool:
    return bool(one.before and one.after and one.before.get("quotas") != one.after.get("quotas"))


class _Room:
    """One Zone's limits as they are after the plan, and the records in them."""

    def __init__(self, key: ZoneKey, own: Sequence[PlannedChange], around: Surroundings) -> None:
        self._key, self._around, self._zone = key, around, around.zone(key)
        self._changes = {one.key[1:]: one for one in own if one.place}
        self._edit = next(filter(_edits_quotas, own), None)
        self._quotas = [Quota.model_validate(one) for one in (self._zone or {}).get("spec", {}).get("quotas") or ()]
        self._limits: dict[str, tuple[Limit, ...]] = {}
        self._replaced: dict[int, Document] = {}
        self._unseen: dict[str, str] = {}
        """Core's message for each namespace that has met a limit which the user cannot see."""

    def judge(self, pairs: PairRules) -> Iterator[PlannedChange]:
        """Yield the changes that quotas concern."""
        if self._zone and not (self._quotas or self._edit):
            return
        counted, refused = self._read()
        used = Counter(limit for one in counted for limit in self._find_limits(one))
        over = [limit for limit, number in used.items() if number > limit.most]
        for old in counted:
            if (change := self._changes.get(claims.key_of(old))) and not change.after and self._is_disposable(old):
                yield replace(change, is_disposable=True)
        free = defaultdict[str, list[Document]](list)
        for old in (one for one in counted if self._is_going(one) or state_of(one["spec"]) in _LEFT_OVER):
            free[old["spec"]["name"]].append(old)
        specs = {claims.key_of(one): one["spec"] for one in refused if not self._is_going(one)}
        waited = set(specs)
        specs |= {key: one.after for key, one in self._changes.items() if holds.is_new(one, self._around)}
        passing = {key for key, spec in specs.items() if self._passes(key, spec, free[spec["name"]], pairs)}
        used.update(limit for key in passing for limit in self._limits.get(key[0], ()))
        used.subtract(limit for old in self._replaced.values() for limit in self._find_limits(old))
        late = [key for key in specs if key not in passing and self._take_room(key[0], used)]
        going = (old for old in counted if self._is_going(old) and id(old) not in self._replaced)
        used.subtract(limit for old in going for limit in self._find_limits(old))
        full = {key: self._take_room(key[0], used) for key in late}
        for key in full.keys() & self._changes.keys():
            change, notes = self._changes[key], (problems.QUOTA_REMEDY, *[MAY_ADOPT] * ("adoption" in specs[key]))
            yield change.refused(full[key], *notes) if full[key] else change.warned(WAITS)
        if self._edit:
            yield self._edit.noted(*self._describe_edit(over, len(waited.difference(late))))

    def _read(self) -> tuple[list[Document], list[Document]]:
        """Find the limits. Return the counted records, and the RecordSets that wait for room, the oldest first."""
        around = self._around
        teams = {namespace for namespace, _ in self._changes}
        visible = around.all_record_sets(teams or self._key[:1])
        stored = [claim for claim in visible if claims.zone_of(claim) == self._key]
        refused = [claim for claim in stored if claims.read_quota_refusal(claim) and not claims.has_tokens(claim)]
        refusals = {claim["metadata"]["namespace"]: claims.read_quota_refusal(claim) for claim in refused}
        ledger = around.ledger(self._key)
        granted = self._read_grants(team for team in teams if not ledger or self._select_quotas(team) is None)

        if not around.is_online:
            changes = self._changes.values()
            counted = [change.stored for change in changes if change.stored and holds.has_record(change, around)]
        elif ledger:
            counted = quotas.list_counted(ledger)
        else:
            counted = quotas.list_visible(stored, granted.values())
        sizes = Counter(claim["metadata"]["namespace"] for claim in counted)

        # Items name the totals that count them, so the labels of other namespaces matter only if those can change.
        changing = [team for team in sizes if self._edit or not ledger or around.has_manifest(team)]
        for team in {*teams, *refusals, *changing}:
            selected = self._select_quotas(team)
            if selected is not None:
                self._limits[team] = list_limits(selected, team)
            elif team in granted and (limits := _read_granted_limits(granted[team])):
                self._limits[team] = limits
            is_exact = selected is not None and (ledger or self._edit)
            seems_to_have_room = all(sizes[team] < limit.most for limit in self._limits.get(team, ()))
            if team in refusals and seems_to_have_room and not is_exact:
                self._unseen[team] = refusals[team]
        return counted, sorted(refused, key=lambda claim: claim["metadata"].get("creationTimestamp", ""))

    def _read_grants(self, teams: Iterable[str]) -> dict[str, Document]:
        """Return this Zone's grant for each of these namespaces that has one."""
        granted = {}
        for team in teams:
            for grant in self._around.grants(team):
                if grants.zone_of(grant["spec"]) == self._key:
                    granted[team] = grant
        return granted

    def _select_quotas(self, namespace: str) -> list[Quota] | None:
        """Return a namespace's quotas, or None if the Zone or a label is unknown."""
        if self._zone is None:
            return None
        labels = self._around.labels(namespace)
        is_known = all(rules.is_decided(one, labels) for one in self._quotas)
        return select_quotas(self._quotas, self._key[0], namespace, labels.known) if is_known else None

    def _find_limits(self, claim: Document) -> tuple[Limit, ...]:
        namespace = claim["metadata"]["namespace"]
        stored = [quota for quota in self._quotas if quota.name in claim["spec"].get("quotas", ())]
        if namespace not in self._limits:
            return list_limits(stored, namespace)

        limits = self._limits[namespace]
        if state_of(claim["spec"]) in {*_LEFT_OVER, ItemState.DELAYED}:
            # As in core, a record without a RecordSet stays in its totals, whatever the namespace's labels are now.
            return (*limits, *(total for total in list_totals(stored) if total not in limits))
        return limits

    def _is_going(self, old: Document) -> bool:
        change = self._changes.get(claims.key_of(old))
        is_deleted = "deletionTimestamp" in old["metadata"] or ledgers.is_deleted(old["spec"])
        return is_deleted or (change is not None and change.action is PlannedAction.DELETE)

    def _is_disposable(self, old: Document) -> bool:
        """Return True if a record has the mark, and keeps it. Without the ledger, unchanged labels suggest it."""
        namespace = old["metadata"]["namespace"]
        if (selected := self._select_quotas(namespace)) is not None and not any(one.disposable for one in selected):
            return False
        if self._around.ledger(self._key):
            return bool(old["spec"].get("disposable"))
        return bool(selected) and not (
            self._edit or "adoption" in old["spec"] or self._around.labels(namespace).changed
        )

    def _passes(self, key: ZoneKey, spec: Document, free: Sequence[Document], pairs: PairRules) -> bool:
        """Return True for a successor, and for an adoption that cannot create a record."""
        new = ("RecordSet", *key), spec
        olds = [old for old in free if pairs.exclude(self._key, (("RecordSet", *claims.key_of(old)), old["spec"]), new)]
        self._replaced |= {id(old): old for old in olds}
        return bool(olds or (spec.get("adoption") and spec["adoption"].get("whenMissing") != "Create"))

    def _take_room(self, namespace: str, used: Counter[Limit]) -> str:
        """Count a new record, or return why it has no room."""
        needed = self._limits.get(namespace, ())
        full = (describe_full_limit(limit, "/".join(self._key)) for limit in needed if used[limit] >= limit.most)
        refusal = self._unseen.get(namespace) or next(full, "")
        used.update(() if refusal else needed)
        return refusal

    def _describe_edit(self, over: Sequence[Limit], entering: int) -> Iterator[str]:
        if over:
            named = ", ".join(f"{one.kind} {one.name}" for one in over[: quotas.LARGEST])
            yield f"{count(len(over), 'limit is', 'limits are')} exceeded ({named}). Records stay, and new ones wait."
        if entering:
            yield f"It makes room for {count(entering, 'waiting RecordSet')}."
        if any(one.disposable for one in self._quotas):
            yield ONLY_NEW
