"""Answers cert-manager's `Present` from the caches, as soon as the record is live or cannot become so."""

import asyncio
from contextlib import suppress
from datetime import timedelta
from typing import Literal

from pydantic import Field

from libdnsapi.acme.caches import PolicyCaches, watch_challenge_records, watch_challenges
from libdnsapi.acme.challenge import Challenge
from libdnsapi.acme.placement import PlacedRecord, Unsolvable, record_of
from libdnsapi.api.meta import ObjectKey, WireModel
from libdnsapi.runtime.clock import bounded
from libdnsapi.runtime.manager import Manager
from libdnsapi.runtime.store import Change
from webhook.acme.followers import copies_of, is_standby
from webhook.acme.progress import Rival, Underway, copy_obstacle, expected_at, obstacle, other_zone
from webhook.lookup.tallies import KnownRecordSets

LONGEST_WAIT = timedelta(seconds=20)
"""How long a call from cert-manager waits for its record to become live.

A call occupies one of cert-manager's five workers. A failed call is repeated after 5 s, then ever less often.
"""
OTHER_ZONE_WAIT = timedelta(minutes=5)
"""How long a Challenge with a live token is refused because cert-manager finds its name in another zone.

Only a refusal shows on the Challenge. It must end, because cert-manager's own check may succeed all the same: its
resolver may hide the SOA record, or it may remember the zone from before a delegation.
"""
STANDBY_WAIT = timedelta(seconds=90)
"""How long a Challenge whose token is live at the leader waits for a follower with `serve: Standby`.

During a move, the domain may already be delegated to that follower. But a dead standby must not block certificates.
"""
BY_KEY = "key"


class ChallengeRequest(WireModel):
    """A call of cert-manager. It names neither the Challenge nor the team's namespace."""

    action: Literal["Present", "CleanUp"]
    uid: str = ""
    dns_name: str = ""
    key: str = ""
    resolved_fqdn: str = Field("", alias="resolvedFQDN")
    resolved_zone: str = ""


class Solver:
    """Finds the Challenge of a call by its key, and reports on the RecordSet in that Challenge's namespace."""

    def __init__(self, manager: Manager, policies: PolicyCaches, known: KnownRecordSets | None = None) -> None:
        """Add the caches to the manager. `known` has all RecordSets, to say which one is in the way."""
        self._clock = manager.clock
        self._policies = policies
        self._known = known or KnownRecordSets()
        self._first_refused: dict[ObjectKey, float] = {}
        """When each open Challenge was first refused for another zone."""
        self._first_live: dict[ObjectKey, float] = {}
        """When each open Challenge began to wait for a standby."""
        self._challenges = watch_challenges(
            manager, {BY_KEY: lambda challenge: (challenge.spec.key,) if challenge.is_open else ()}
        ).store
        self._record_sets = watch_challenge_records(manager).store
        self._changed = asyncio.Event()
        self._challenges.add_listener(self._wake)
        self._challenges.add_listener(self._forget)
        self._record_sets.add_listener(self._wake)

    async def failure(self, request: ChallengeRequest) -> Underway | Unsolvable | None:
        """Return why a call fails, or None. `CleanUp` never fails: that would block the Challenge's deletion."""
        if request.action == "CleanUp":
            return None
        with suppress(TimeoutError):
            await bounded(self._clock, LONGEST_WAIT, self._decided(request))
        return self._obstacle(request) or self._other_zone(request)

    def _forget(self, change: Change[Challenge]) -> None:
        if change.new is None or not change.new.is_open:
            self._first_refused.pop(change.key, None)
            self._first_live.pop(change.key, None)

    def _wake(self, _change: object) -> None:
        self._changed.set()
        self._changed.clear()

    async def _decided(self, request: ChallengeRequest) -> None:
        while isinstance(self._obstacle(request), Underway):
            await self._changed.wait()

    def _obstacle(self, request: ChallengeRequest) -> Underway | Unsolvable | None:
        """Return why the token in cert-manager's request is not live, or None if it is.

        If several Challenges match, the best result counts, so that a copy cannot block the original.
        """
        return min(
            (self._obstacle_of(challenge, request) for challenge in self._meant(request)),
            key=lambda found: (found is not None, isinstance(found, Unsolvable)),
            default=Underway(f"dnsapi sees no open Challenge for {request.dns_name} with this key."),
        )

    def _meant(self, request: ChallengeRequest) -> list[Challenge]:
        with_key = filter(None, map(self._challenges.fitting, self._challenges.by_index(BY_KEY, request.key)))
        named = [challenge for challenge in with_key if challenge.spec.dns_name == request.dns_name]
        return [challenge for challenge in named if not challenge.status.presented] or named

    def _place(self, challenge: Challenge, request: ChallengeRequest) -> PlacedRecord | Unsolvable:
        return self._policies.place(expected_at(record_of(challenge), request.dns_name, request.resolved_fqdn))

    def _obstacle_of(self, challenge: Challenge, request: ChallengeRequest) -> Underway | Unsolvable | None:
        place = self._place(challenge, request)
        if isinstance(place, Unsolvable):
            return place
        own = obstacle(request.key, place, self._record_sets.fitting(place.key), self._rivals(place))
        return own or self._obstacle_at_followers(challenge, place)

    def _obstacle_at_followers(self, challenge: Challenge, place: PlacedRecord) -> Underway | Unsolvable | None:
        for key, copy in copies_of(place, self._policies.containing(place.record.fqdn)).items():
            found = copy_obstacle(challenge.spec.key, copy, self._record_sets.fitting(key))
            if found and (not is_standby(copy.zone) or (isinstance(found, Underway) and self._may_wait(challenge))):
                return found
        return None

    def _may_wait(self, challenge: Challenge) -> bool:
        now = self._clock.monotonic()
        return now - self._first_live.setdefault(challenge.key, now) < STANDBY_WAIT.total_seconds()

    def _rivals(self, place: PlacedRecord) -> list[Rival]:
        rivals = []
        for known in self._known.named(place.zone.key, place.name):
            token_set = self._record_sets.fitting(known.key)
            if not known.held or known.leaving or known.key == place.key:
                continue
            original = token_set.original_key if token_set is not None else None
            rivals.append(Rival(original or known.key, known.type, is_for_challenges=token_set is not None))
        return rivals

    def _other_zone(self, request: ChallengeRequest) -> Unsolvable | None:
        """Return a refusal for a while if cert-manager finds a live token's name in another zone.

        Without cert-manager's own check, its view decides nothing. One refusal then leaves an Event on the Challenge.
        """
        live = (challenge for challenge in self._meant(request) if self._obstacle_of(challenge, request) is None)
        for challenge in live:
            place = self._place(challenge, request)
            if isinstance(place, PlacedRecord) and (refusal := other_zone(place, request.resolved_zone)):
                now = self._clock.monotonic()
                is_first = challenge.key not in self._first_refused
                is_recent = now - self._first_refused.setdefault(challenge.key, now) < OTHER_ZONE_WAIT.total_seconds()
                has_self_check = challenge.spec.solver.wait_instead_of_self_check is None
                return refusal if is_first or (is_recent and has_self_check) else None
        return None
