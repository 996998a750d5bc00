"""Answers cert-manager's `Present` from the caches, as soon as the record is live or cannot become so."""

import asyncio
from contextlib import suppress
from datetime import timedelta
from typing import Literal

from pydantic import Field

from libdnsapi._acme.caches import PolicyCaches, watch_challenge_records, watch_challenges
from libdnsapi._acme.challenge import Challenge
from libdnsapi._acme.placement import Unsolvable, record_of
from libdnsapi.api.meta import WireModel
from libdnsapi.runtime.clock import bounded
from libdnsapi.runtime.manager import Manager
from webhook.acme.progress import Underway, expected_at, obstacle

LONGEST_WAIT = timedelta(seconds=20)
"""How long a call from cert-manager waits for its record to become live.

A call occupies one of cert-manager's five workers. A failed call is repeated after 5 s, then ever less often.
"""
BY_KEY = "key"


class ChallengeRequest(WireModel):
    """A call of cert-manager. It names neither the Challenge nor the team's namespace."""

    action: Literal["Present", "CleanUp"]
    uid: str = ""
    dns_name: str = ""
    key: str = ""
    resolved_fqdn: str = Field("", alias="resolvedFQDN")


class Solver:
    """Finds the Challenge of a call by its key, and reports on the RecordSet in that Challenge's namespace."""

    def __init__(self, manager: Manager, policies: PolicyCaches) -> None:
        """Add the caches to the manager."""
        self._clock = manager.clock
        self._policies = policies
        self._challenges = watch_challenges(manager, {BY_KEY: lambda one: (one.spec.key,) if one.is_open else ()}).store
        self._record_sets = watch_challenge_records(manager).store
        self._changed = asyncio.Event()
        self._challenges.add_listener(self._wake)
        self._record_sets.add_listener(self._wake)

    async def failure(self, request: ChallengeRequest) -> Underway | Unsolvable | None:
        """Return why a call fails, or None. `CleanUp` never fails: that would block the Challenge's deletion."""
        if request.action == "CleanUp":
            return None
        with suppress(TimeoutError):
            await bounded(self._clock, LONGEST_WAIT, self._decided(request))
        return self._obstacle(request)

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
        with_key = filter(None, map(self._challenges.fitting, self._challenges.by_index(BY_KEY, request.key)))
        named = [one for one in with_key if one.spec.dns_name == request.dns_name]
        meant = [one for one in named if not one.status.presented] or named
        return min(
            (self._obstacle_of(one, request) for one in meant),
            key=lambda found: (found is not None, isinstance(found, Unsolvable)),
            default=Underway(f"dnsapi sees no open Challenge for {request.dns_name} with this key."),
        )

    def _obstacle_of(self, challenge: Challenge, request: ChallengeRequest) -> Underway | Unsolvable | None:
        place = self._policies.place(expected_at(record_of(challenge), request.resolved_fqdn))
        if isinstance(place, Unsolvable):
            return place
        return obstacle(request.key, place, self._record_sets.fitting(place.key))
