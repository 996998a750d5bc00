"""Keeps the RecordSets of one namespace and DNS name equal to the keys of its open Challenges."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import timedelta

from libdnsapi.acme.caches import PolicyCaches
from libdnsapi.acme.challenge import CHALLENGES, Challenge
from libdnsapi.acme.placement import record_of
from libdnsapi.api.dns.recordset import RECORD_SETS, RecordSet
from libdnsapi.api.meta import ObjectKey, reference_to
from libdnsapi.api.reasons import WarningReason
from libdnsapi.runtime.absence import unless_gone
from libdnsapi.runtime.errors import AlreadyExistsError, ForbiddenError, InvalidError
from libdnsapi.runtime.events import Event, EventRecorder
from libdnsapi.runtime.informer import Informer
from libdnsapi.runtime.kubernetes import Kubernetes
from libdnsapi.runtime.reconciler import Result
from libdnsapi.runtime.store import Store
from sources_controller.acme.plan import CreateTokens, DeleteTokens, TokenAction, UpdateTokens, plan_tokens
from sources_controller.acme.wildcards.reconciler import OPEN, RETRY, WildcardReconciler

BY_NAME = "name"
"""The index of open Challenges and of their RecordSets. Its values are `namespace/fqdn`, like the queue's keys."""


@dataclass(frozen=True, slots=True)
class ChallengeReconciler:
    """Writes the RecordSets of ACME Challenges. It reads only caches and keeps no state, so any restart is safe."""

    client: Kubernetes
    recorder: EventRecorder
    policies: PolicyCaches
    challenges: Informer[Challenge]
    record_sets: Store[RecordSet]
    wildcards: WildcardReconciler

    async def reconcile(self, key: ObjectKey) -> Result:
        """Write the RecordSets for a namespace and a full DNS name."""
        if not self.challenges.installed:  # The cache then does not show which Challenges are over.
            return Result()
        store = self.challenges.store
        challenges = [*filter(None, map(store.get, store.by_index(BY_NAME, str(key))))]
        existing = [*filter(None, map(self.record_sets.get, self.record_sets.by_index(BY_NAME, str(key))))]
        for record_set in existing:
            # A follower's former copy must not lose a token that a certificate authority may be looking for.
            if record_set.has_copy_key and self._is_presented(record_set):
                return Result(RETRY)

        places = [(challenge, self.policies.place(record_of(challenge))) for challenge in challenges]
        wait = None
        for action in plan_tokens(places, existing):
            warning = ""
            if isinstance(action, CreateTokens):
                admission = self.wildcards.admit(action.place, action.owners)
                if isinstance(admission, timedelta):
                    wait = admission  # The token would end a wildcard's answers before its copies are live.
                    continue
                warning = admission
            try:
                await self._apply(action)
            except (AlreadyExistsError, ForbiddenError, InvalidError) as error:
                note = f"the API refused RecordSet {action.key.name}: {error.message}"
                self._warn(challenges, "RecordSetRefused", note)
                raise
            if warning:
                self._warn(challenges, WarningReason.ENDS_WILDCARD, warning)

        self._pass_on_wildcard_warnings(challenges, existing)
        return Result(wait)

    def _pass_on_wildcard_warnings(self, challenges: Sequence[Challenge], existing: Iterable[RecordSet]) -> None:
        """Only the provider's controller knows the wildcards that have no RecordSet here."""
        for record_set in existing:
            for warning in record_set.status.warnings or ():
                if warning.reason == WarningReason.ENDS_WILDCARD:
                    self._warn(challenges, warning.reason, warning.message)

    def _is_presented(self, former_copy: RecordSet) -> bool:
        """Return True if a certificate authority may be looking for one of these tokens."""
        store, tokens = self.challenges.store, former_copy.spec.txt.values if former_copy.spec.txt else ()
        running = filter(None, map(store.fitting, store.by_index(OPEN, OPEN)))
        return any(challenge.status.presented and challenge.spec.key in tokens for challenge in running)

    def _warn(self, challenges: Iterable[Challenge], reason: str, note: str) -> None:
        for challenge in challenges:
            self.recorder.emit(Event(reference_to(CHALLENGES, challenge), "Warning", reason, note, "Publish"))

    async def _apply(self, action: TokenAction) -> None:
        match action:
            case CreateTokens(key, body):
                self.record_sets.observe(await self.client.create(RECORD_SETS, key.namespace, body))
            case UpdateTokens(key, patch):
                self.record_sets.observe(await self.client.merge_patch(RECORD_SETS, key, patch))
            case DeleteTokens(key, version):
                async with unless_gone(self.client, RECORD_SETS, key):
                    await self.client.delete(RECORD_SETS, key, resource_version=version)
