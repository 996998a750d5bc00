"""Writes the names whose old record sets must go before the new ones can come, and puts them back if those do not."""

from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace

from bridge_controller.changes import Replacement
from bridge_controller.entries import Entries
from bridge_controller.webhook import Changes
from libdnsapi.engine.errors import Cause, Failure, Refusal, ServiceError

_IGNORED = (
    "it accepted the record set but does not list it. The name may have a record of a type that it does not list, or "
    "it does not list this type (see spec.types of the BridgeIdentity)"
)
_PUT_BACK = "the old record was put back. Each try leaves the name empty for a moment, so tries are rare."


@dataclass(slots=True)
class Writer:
    """Makes the calls of one `submit`."""

    apply: Callable[[Changes], Awaitable[None]]
    read: Callable[[], Awaitable[Entries]]
    """Returns a new list that has the witness, or raises ServiceError."""
    review: Callable[[], Awaitable[None]]
    """Runs after the last call. It raises ServiceError if it has taken new record sets back."""
    _has_written: bool = field(default=False, init=False)

    async def write(self, together: Changes, replacements: Sequence[Replacement]) -> None:
        """Send all, or raise ServiceError. Each replacement has its own calls, so no other name can make it fail."""
        if together:
            await self._send(together)
        begun: list[Replacement] = []
        failure: ServiceError | None = None
        try:
            for each in replacements:
                begun.append(each)
                await self._send({"delete": each.in_the_way})
                await self._send(each.rest)
            await self.review()
        except ServiceError as error:
            if error.wrote_nothing:
                raise
            failure = error
        refusals = []
        for each, entries in await self._emptied(begun):
            with suppress(ServiceError):  # the name stays empty, so its new record sets must be tried again soon
                await self._send({"create": each.missing_in(entries)})
                refusals.append(_undone(each.name, failure, was_last=each is begun[-1]))
        if failure is not None:
            raise replace(failure, refusals=(*failure.refusals, *refusals))
        if refusals:
            raise ServiceError(Failure.BATCH_REFUSED, refusals[0].message, refusals=tuple(refusals))

    async def _send(self, changes: Changes) -> None:
        try:
            await self.apply(changes)
        except ServiceError as error:
            raise replace(error, wrote_nothing=error.wrote_nothing and not self._has_written) from None
        self._has_written = True

    async def _emptied(self, begun: Sequence[Replacement]) -> list[tuple[Replacement, Entries]]:
        """Return those that two lists in a row show with neither old nor new record sets. No answer proves that."""
        entries: Entries = {}
        for _ in range(2):
            try:
                entries = await self.read() if begun else entries
            except ServiceError:
                return []  # writing blindly could replace a new record set that did arrive
            begun = [each for each in begun if each.missing_in(entries)]
        return [(each, entries) for each in begun]


def _undone(name: str, failure: ServiceError | None, *, was_last: bool) -> Refusal:
    if failure is not None and any(each.name == name for each in failure.refusals):
        return Refusal(name, "", Cause.UNDONE, _PUT_BACK)
    if failure is not None and was_last and not failure.refusals:
        return Refusal(name, "", Cause.UNDONE, f"{failure.message}; {failure.advice}; {_PUT_BACK}")
    return Refusal(name, "", Cause.UNDONE, f"{_IGNORED}; {_PUT_BACK}", conflict=True)
