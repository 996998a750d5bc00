"""Makes the calls for a batch, and puts old record sets back if their successors are missing or broken."""

from collections.abc import Awaitable, Callable, Iterable, Sequence
from dataclasses import dataclass, field, replace
from datetime import timedelta

from bridge_controller import splits
from bridge_controller.changes import Body, Replacement
from bridge_controller.entries import Entries
from bridge_controller.put_backs import put_back
from bridge_controller.webhook import Changes, Webhook
from bridge_controller.zones import ZoneView
from libdnsapi.provider import Cause, Failure, RecordKey, Refusal, ServiceError, consequence_of

_IGNORED = (
    "it accepted the record set but does not list it. The name may have a record of a type that it does not list, or "
    "it does not list this type (see spec.types of the BridgeIdentity)"
)
_PUT_BACK = "the old record was put back. Each try leaves the name empty for a moment, so tries are rare."
PAUSES = (0, 0, 1, 2, 4, 8)
"""Seconds before each try to put old record sets back."""


@dataclass(slots=True)
class Writer:
    """Sends one batch to the webhook provider, and undoes failed replacements."""

    webhook: Webhook
    caller: str
    read: Callable[[], Awaitable[ZoneView]]
    """Returns a new list that has the witness, or raises ServiceError."""
    old: Entries
    """The list before the first call."""
    bare: Entries
    """The new entries that the provider might split."""
    _has_written: bool = field(default=False, init=False)
    _unanswered: ServiceError | None = field(default=None, init=False)
    """The error of a call that may still arrive. The engine must wait for it, also if it is a put-back."""

    async def write(self, together: Changes, replacements: Sequence[Replacement]) -> None:
        """Send a batch, or raise ServiceError. Each replacement has its own calls, so no other name can fail it."""
        failure = await self._send(together) if together else None
        begun: list[Replacement] = []
        for replacement in replacements:
            if failure is not None:
                break
            begun.append(replacement)
            failure = await self._send(*replacement.calls)
        if failure is not None and failure.wrote_nothing:
            raise failure

        # Split texts are taken back first, because that can leave a name empty whose old record must then come back.
        split = await self._in_pieces()
        if split:
            self.webhook.splits_bare_text = True
        undoing_calls: list[Body] = []
        for undoing in split.values():
            undoing_calls += undoing.calls
        late_failure = await self._send(*undoing_calls)
        refusals = [splits.refusal(key) for key in split]

        # A name that stays empty gets no refusal, because its new record sets must be tried again soon.
        failed = begun[-1] if failure is not None and begun else None
        for undone in await self._put_back(begun, failed):
            refusals.append(_undone(undone, failure, split, was_last=undone is begun[-1]))

        # A call without an answer comes first, or the engine would not wait for a write that may still arrive.
        error = self._unanswered or failure or late_failure
        if error is not None:
            raise replace(error, refusals=tuple(refusals))
        if refusals:
            raise ServiceError(Failure.BATCH_REFUSED, refusals[0].message, refusals=tuple(refusals))

    async def _send(self, *bodies: Changes) -> ServiceError | None:
        """Make calls until one fails, and return its error."""
        for body in bodies:
            try:
                await self.webhook.apply(self.caller, body)
            except ServiceError as error:
                if consequence_of(error).maybe_applied:
                    self._unanswered = self._unanswered or error
                return replace(error, wrote_nothing=error.wrote_nothing and not self._has_written)
            self._has_written = True
        return None

    async def _in_pieces(self) -> dict[RecordKey, Replacement]:
        """Return the changes that undo each TXT value that the provider has split, even in a call that failed."""
        try:
            return splits.undoing(self.old, self.bare, (await self.read()).entries) if self.bare else {}
        except ServiceError:
            return {}  # the write stands, and the engine reads it back too

    async def _put_back(self, begun: Sequence[Replacement], failed: Replacement | None) -> list[Replacement]:
        """Put back the records that failed replacements have removed, and return the undone replacements.

        The engine would do it too, but only after half a minute if a call was ignored or unanswered, without the
        provider's own settings, and not for a record set that still has some values.
        """
        tried: list[Replacement] = []
        pending = begun
        for pause in PAUSES:
            if pause:
                await self.webhook.clock.sleep(timedelta(seconds=pause))
            try:
                damaged = await self._damaged(pending, failed)
            except ServiceError:  # writing blindly could replace a new record set that did arrive
                if failed or tried:
                    continue
                break

            still_damaged = []
            for replacement, calls in damaged:
                if replacement not in tried:
                    tried.append(replacement)
                if await self._send(*calls) is not None:
                    still_damaged.append(replacement)
            pending = still_damaged
            if not pending:
                break
        return [replacement for replacement in tried if replacement not in pending]

    async def _damaged(
        self, begun: Sequence[Replacement], failed: Replacement | None
    ) -> list[tuple[Replacement, list[Body]]]:
        """Return the replacements to undo, with their calls. Two lists in a row must show the damage."""
        if not begun:
            return []
        view = await self.read()
        suspects = [replacement for replacement in begun if put_back(replacement, view, failed=replacement is failed)]
        if not suspects:
            return []

        view = await self.read()
        damaged = []
        for replacement in suspects:
            if calls := put_back(replacement, view, failed=replacement is failed):
                damaged.append((replacement, calls))
        return damaged


def _undone(
    change: Replacement, failure: ServiceError | None, split: Iterable[RecordKey], *, was_last: bool
) -> Refusal:
    name, type_ = change.name, next(iter(change.old)).type
    if any(key in change.new for key in split):
        return Refusal(name, type_, Cause.UNDONE, _PUT_BACK)
    if failure is not None and was_last:
        return Refusal(name, type_, Cause.UNDONE, f"{failure.message}; {failure.advice}; {_PUT_BACK}")
    return Refusal(name, type_, Cause.UNDONE, f"{_IGNORED}; {_PUT_BACK}", conflict=True)
