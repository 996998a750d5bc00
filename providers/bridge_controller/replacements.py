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
from libdnsapi.engine.adapter import RecordKey
from libdnsapi.engine.errors import Cause, Failure, Refusal, ServiceError
from libdnsapi.engine.failures import consequence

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
        for each in replacements:
            if failure is None:
                begun.append(each)
                failure = await self._send(*each.calls)
        if failure is not None and failure.wrote_nothing:
            raise failure
        split = await self._in_pieces()
        self.webhook.splits_bare_text |= bool(split)
        late_failure = await self._send(*(body for each in split.values() for body in each.calls))
        refusals = [*map(splits.refusal, split)]
        # A name that stays empty gets no refusal, because its new record sets must be tried again soon.
        undone = await self._put_back(begun, begun[-1] if failure and begun else None)
        refusals += (_undone(each, failure, split, was_last=each is begun[-1]) for each in undone)
        if (error := self._unanswered or failure or late_failure) or refusals:
            error = error or ServiceError(Failure.BATCH_REFUSED, refusals[0].message)
            raise replace(error, refusals=tuple(refusals))

    async def _send(self, *bodies: Changes) -> ServiceError | None:
        """Make calls until one fails, and return its error."""
        for body in bodies:
            try:
                await self.webhook.apply(self.caller, body)
            except ServiceError as error:
                if consequence(error).maybe_applied:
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
        for pause in PAUSES:
            if pause:
                await self.webhook.clock.sleep(timedelta(seconds=pause))
            try:
                damaged = await self._damaged(begun, failed)
            except ServiceError:  # writing blindly could replace a new record set that did arrive
                if failed or tried:
                    continue
                break
            tried += (each for each, _ in damaged if each not in tried)
            begun = [each for each, calls in damaged if await self._send(*calls)]
            if not begun:
                break
        return [each for each in tried if each not in begun]

    async def _damaged(
        self, begun: Sequence[Replacement], failed: Replacement | None
    ) -> list[tuple[Replacement, list[Body]]]:
        """Return the replacements to undo, with their calls. Two lists in a row must show the damage."""
        if not begun:
            return []
        view = await self.read()
        first = [(each, calls) for each in begun if (calls := put_back(each, view, failed=each is failed))]
        view = await self.read() if first else view
        return [(each, calls) for each, _ in first if (calls := put_back(each, view, failed=each is failed))]


def _undone(
    change: Replacement, failure: ServiceError | None, split: Iterable[RecordKey], *, was_last: bool
) -> Refusal:
    name, type_ = change.name, next(iter(change.old)).type
    if any(each in change.new for each in split):
        return Refusal(name, type_, Cause.UNDONE, _PUT_BACK)
    if failure is not None and was_last:
        return Refusal(name, type_, Cause.UNDONE, f"{failure.message}; {failure.advice}; {_PUT_BACK}")
    return Refusal(name, type_, Cause.UNDONE, f"{_IGNORED}; {_PUT_BACK}", conflict=True)
