"""Remembers the last survey of receipts, and when their pages may be written again."""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta

from libdnsapi.engine.adapter import NameChange
from libdnsapi.engine.errors import ServiceError
from libdnsapi.engine.zone.memory.retries import RetryState
from libdnsapi.engine.zone.model.active_passive_receipts import WRITE_INTERVAL, ReceiptSurvey
from libdnsapi.engine.zone.model.observation import ObservedReceipts
from libdnsapi.engine.zone.settings import ZoneUnitSettings


@dataclass(slots=True)
class ReceiptMemory:
    """The changes of one survey may need several calls. Only the first of them waits for the interval."""

    survey: ReceiptSurvey | None = None
    write_at: datetime | None = None
    """When the changes of the next survey may be sent."""
    sent_at: datetime | None = None
    has_begun: bool = False
    """True if only a part of the survey's changes was sent."""
    budget_at: datetime | None = None
    """When the account's budget allows a call again."""
    unread: set[str] = field(default_factory=set)
    """The pages that were sent, and are read together after the last call."""
    writing: RetryState = field(default_factory=RetryState)

    def note_survey(self, survey: ReceiptSurvey | None) -> None:
        """Store the survey that a plan has made or kept."""
        if survey is not self.survey:
            self.survey = survey
            self.has_begun = False

    def note_budget(self, budget_at: datetime) -> None:
        """Note that a call was not made for lack of budget."""
        self.budget_at = budget_at

    def note_sent(self, changes: Sequence[NameChange], now: datetime, interval: timedelta) -> None:
        """Note that the provider has accepted these changes of the survey."""
        self.unread.update(change.name for change in changes)
        self.sent_at = now
        self.write_at = now + interval
        self.writing.clear()
        if self.survey is not None:
            remaining = tuple(change for change in self.survey.changes if change not in changes)
            # If the next read shows the same pages as before, that is no reason to keep this survey.
            self.survey = replace(self.survey, changes=remaining, basis=None)
            self.has_begun = bool(remaining)

    def note_failure(
        self, changes: Sequence[NameChange], error: ServiceError, now: datetime, settings: ZoneUnitSettings
    ) -> None:
        """Give up this survey's other changes for now. The failed call may still have changed its pages."""
        self.unread.update(change.name for change in changes)
        self.write_at = now + WRITE_INTERVAL
        self.writing.note(error, now, settings)
        self.has_begun = False

    def interrupt(self) -> None:
        """Stop sending the rest of the survey's changes, so that the pages sent so far can be read."""
        self.has_begun = False

    def take_unread(self) -> set[str]:
        """Return the names of the pages to read now."""
        if self.has_begun:
            return set()
        names = self.unread
        self.unread = set()
        return names

    def sight(self, now: datetime) -> ObservedReceipts:
        """Return what a plan may know."""
        failure = self.writing.hold
        # After a long interruption, such as a pause, the remaining changes are too old.
        goes_on = self.has_begun and self.sent_at is not None and now < self.sent_at + WRITE_INTERVAL
        write_at = self.write_at
        if failure is not None and write_at is not None:
            write_at = max(write_at, failure.until)
        return ObservedReceipts(
            survey=self.survey,
            goes_on=goes_on,
            write_at=None if goes_on else _if_ahead(write_at, now),
            budget_at=_if_ahead(self.budget_at, now),
            failure=failure,
        )


def _if_ahead(time: datetime | None, now: datetime) -> datetime | None:
    return time if time is not None and time > now else None
