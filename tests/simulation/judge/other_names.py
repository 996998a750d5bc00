"""Promise 1, across names: a team's new record changes no answer on which somebody else's record depends.

The same comparison of answers tells whether a record has a reason to wait.
"""

from collections.abc import Iterator, Sequence
from itertools import chain
from math import inf

from tests.simulation.judge.answers import HOST_TYPES
from tests.simulation.judge.changed_answers import Change
from tests.simulation.judge.exceptions import Excuse
from tests.simulation.judge.objects import Claim, Objects, is_copy
from tests.simulation.judge.ownership import Ownership
from tests.simulation.judge.resolver import is_within
from tests.simulation.judge.team_changes import NewRecord
from tests.simulation.judge.writes import Finding, KeyWrite
from tests.simulation.judge.zone_lists import ZoneLists
from tests.simulation.judge.zone_namespace import ZONE_NAMESPACE
from tests.simulation.world.providers import SimulatedProvider
from tests.simulation.world.records import DOMAIN, Key, at, without

PROMISE = "An unmanaged name keeps its answers"


class OtherNameJudge:
    """Resolves names only for a team's first record of a type, and for one that waits."""

    def __init__(self, objects: Objects, ownership: Ownership, provider: SimulatedProvider) -> None:
        self._objects, self._ownership, self._provider = objects, ownership, provider
        self.lists = ZoneLists(objects, provider)
        self._writers: set[Claim] = set()
        self._needless_since: dict[Claim, float] = {}

    def written(self, parts: Sequence[KeyWrite]) -> list[Finding]:
        """`parts` are those of one write of ours."""
        additions = [part for part in parts if part.added and part.writers]
        new = [part for part in additions if all(map(self._can_wait, part.writers))]
        findings = []
        for part in self._select_risky(new):
            for change in sorted(self._find_changes(part, new, additions)):
                if not self._is_confirmed(part, change):
                    findings.append((PROMISE, f"{part.writers[0]} changed {change}"))

        self._writers.update(*(part.writers for part in additions))
        self.lists.note_write(parts)
        return findings

    def find_needless_waits(self, compared_since: float) -> Iterator[Finding]:
        """A wait may outlast its cause until the next comparison of the whole zone."""
        waiting = [claim for claim in self._objects.claims.values() if claim.waits_for_other_names]
        needless = [claim for claim in waiting if not self._may_wait(claim)]
        self._needless_since = {claim: self._needless_since.get(claim, self._objects.now) for claim in needless}
        for claim, since in self._needless_since.items():
            if since < compared_since:
                yield "The status is true", f"{claim} waits, although it would change no other name's answer"

    def _select_risky(self, new: Sequence[KeyWrite]) -> Sequence[KeyWrite]:
        """Unless somebody has a wildcard or points into the zone, only a delegation reaches other names."""
        for record in self._ownership.records.values() if new else ():
            if record.key.name.startswith("*.") or DOMAIN in record.value:
                return new
        return [part for part in new if part.key.type == "NS"]

    def _can_wait(self, claim: Claim) -> bool:
        """Return False for the Zone's own namespace, for a follower's copy, and for what is published."""
        is_of_team = claim.namespace != ZONE_NAMESPACE and not is_copy(claim.document)
        return is_of_team and not self._is_published(claim)

    def _is_published(self, claim: Claim) -> bool:
        return claim.was_programmed or claim in self._writers

    def _find_changes(self, part: KeyWrite, new: Sequence[KeyWrite], additions: Sequence[KeyWrite]) -> set[Change]:
        """Return what one of the teams' `new` records changes. They are among the `additions` of one write."""
        claim, write = part.writers[0], part.write
        recent = self._list_recent_claims(write.sent_at)
        published = [other for other in recent if self._is_published(other)]
        managed = {key for key, owners in self._ownership.owners.items() if owners}
        managed.update(other.key for other in published)
        if part.key not in managed and at(write.before, part.key):
            return set()  # the other rules judge a takeover

        place = claim.namespace, claim.key.name
        predecessors = [old for old in published if (old.namespace, old.key.name) == place]
        wanted_hosts = {other.key.name for other in recent if other.placed_at < inf and other.key.type in HOST_TYPES}
        record = NewRecord(
            claim,
            self._provider,
            own=self._list_own(claim) | {old.key for old in predecessors},
            asked_for=wanted_hosts | {other.key.name for other in new},
            rules={rule.pattern for rule in chain(*self._objects.believable(self._objects.policies, write.sent_at))},
            predecessors=predecessors,
        )

        # The same write may have edits, deletions and the owner's records. A change counts if no order avoids it.
        changes = record.find_changes(write.before)
        if changes:
            changes &= record.find_changes(without(write.after, [other.key for other in new]))
        if changes:
            known = changes.intersection(*map(record.find_changes, self.lists.list_believable(write.sent_at)))
            changes = known if Excuse.OTHER_NAME_AFTER_LIST.covers(known != changes) else changes

        of_others = [other for other in additions if other.writers[0].namespace != claim.namespace]
        first_records = chain(*(other.added for other in of_others if not other.removed))
        return changes | record.find_hidden(first_records, without(write.after, [part.key]))

    def _is_confirmed(self, part: KeyWrite, change: Change) -> bool:
        """An offer counts for the records that it names, and for all if it is a takeover or its list is cut."""
        tokens = set(chain(*self._objects.believable(self._objects.confirmations, part.write.sent_at)))
        place = part.writers[0].namespace, part.key.name
        asking = [claim for claim in self._objects.claims.values() if (claim.namespace, claim.key.name) == place]
        offers = [claim.offers[token] for claim in asking for token in tokens & claim.offers.keys()]
        title = f" {change.victim.name} {change.victim.type}"
        return any("harm" not in offer or title in offer["harm"] or "and more" in offer["harm"] for offer in offers)

    def _may_wait(self, claim: Claim) -> bool:
        objects, records = self._objects, self._ownership.records
        if claim.deleting or objects.is_stopped:
            return True
        # A write that got no answer, and of which nothing is left, has published nothing for sure.
        is_first_again = claim in self._writers and not (claim.was_programmed or at(records, claim.key))
        if not self._can_wait(claim) and not is_first_again:
            return False
        # Below another delegation, no client can tell whether the record is there.
        delegations = {record.key for record in records.values() if record.key.type == "NS"} - {claim.key}
        if any(is_within(claim.key.name, key.name) for key in delegations):
            return True

        others = [other for other in objects.claims.values() if other.namespace != claim.namespace]
        coming = {other.key for other in others if other.placed_at < inf and not other.deleting}
        coming.discard(Key(claim.key.name, "DS"))
        if claim.key.type == "NS" and any(is_within(key.name, claim.key.name) for key in coming):
            return True

        rules = [rule.pattern for rule in objects.policies[-1][1]]
        record = NewRecord(claim, self._provider, own=self._list_own(claim), asked_for=[claim.key.name], rules=rules)
        return bool(record.find_changes(records))

    def _list_own(self, claim: Claim) -> set[Key]:
        owned = self._ownership.owners.items()
        return {key for key, owners in owned if any(owner.namespace == claim.namespace for owner in owners)}

    def _list_recent_claims(self, time: float) -> list[Claim]:
        """Return the claims that exist, and those whose end the controllers may not have seen."""
        objects = self._objects
        return [*objects.claims.values(), *(old for old in objects.former if not objects.noticed(old.gone_at, time))]
