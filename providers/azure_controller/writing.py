"""Changes one name. Azure has no batches: each record set is a call, with a condition on its ETag."""

from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import timedelta
from functools import partial
from http import HTTPStatus

from azure_controller.api import AzureApi, domain_of
from azure_controller.budgets import Operation
from azure_controller.reading import KnownZone
from azure_controller.records import MOST_VALUES, PRIVATE_TYPES, ListedSet, alias_of, body
from azure_controller.refusals import CHANGED, Problem, refused, write_error
from azure_controller.retries import LONGEST_WAIT, pause_after
from libdnsapi.provider import (
    ApiRequest,
    Cause,
    Failure,
    NameChange,
    RecordKey,
    RecordSet,
    ServiceError,
    consequence_of,
    dns_excludes,
)


@dataclass(slots=True)
class ZoneWriter:
    """Makes the calls of one `submit`."""

    api: AzureApi
    zone_id: str
    known: KnownZone
    has_written: bool = field(default=False, init=False)
    _unanswered: ServiceError | None = field(default=None, init=False)
    """The failure of a call that may still be applied. The engine must learn of it, whatever later calls achieve."""

    async def change(self, change: NameChange) -> None:
        """Apply the change of a name. Raises ServiceError."""
        try:
            for record_set in change.after if self.api.scope.private else ():
                _check_private(record_set)
            await self._in_order(change)
        except ServiceError as error:
            is_refused = error.failure in {Failure.BATCH_REFUSED, Failure.LIMIT_EXCEEDED}
            error.wrote_nothing = is_refused and not self.has_written
            error.wrote_a_part = self.has_written
            raise self._unanswered or error from None
        if self._unanswered:
            raise self._unanswered

    async def _in_order(self, change: NameChange) -> None:
        """Delete conflicting types, write, then delete the rest. Only a change to or from CNAME leaves a gap."""
        old = {record_set.key: _listed(record_set) for record_set in change.before}
        new_keys = [record_set.key for record_set in change.after]
        in_the_way: list[ListedSet] = []
        others: list[ListedSet] = []
        for key, listed in old.items():
            if key in new_keys:
                continue
            if any(dns_excludes(key.type, new_key.type) for new_key in new_keys):
                in_the_way.append(listed)
            else:
                others.append(listed)

        for listed in in_the_way:
            await self._delete(listed)
            self.known.displaced[listed.key] = listed

        # The name has no answer only until the first write, and only if the deleted record sets gave one.
        displaces = any(listed.values or alias_of(listed) for listed in in_the_way)
        for new in change.after:
            await self._put(new, old.get(new.key), displaces=displaces)
            displaces = False

        for listed in others:
            await self._delete(listed)

    async def _put(self, record_set: RecordSet, old: ListedSet | None, *, displaces: bool) -> None:
        key, displaced = record_set.key, self.known.displaced
        at_apex = key.name == domain_of(self.zone_id)
        content = body(record_set, old or displaced.get(key), private=self.api.scope.private, at_apex=at_apex)
        condition = {"If-None-Match": "*"} if old is None else {"If-Match": old.etag}
        if self.known.keys is not None:
            self.known.keys.add(key)
        path = self.api.path(self.zone_id, key)
        request = ApiRequest("PutRecordSet", "PUT", path, body=content, zone=self.zone_id, headers=condition)
        alias = bool(alias_of(record_set))
        refuse = partial(write_error, key=key, creates=old is None, alias=alias, displaces=displaces)
        filled = [old_key for old_key in displaced if _takes_place(key, old_key)]
        await self._write(request, refuse, fills_gap=bool(filled))
        for old_key in filled:
            del displaced[old_key]
        self.has_written = True

    async def _delete(self, old: ListedSet) -> None:
        path = self.api.path(self.zone_id, old.key)
        request = ApiRequest("DeleteRecordSet", "DELETE", path, zone=self.zone_id, headers={"If-Match": old.etag})
        status = await self._write(request, partial(write_error, key=old.key, creates=False, alias=False))
        if self.known.keys is not None:
            self.known.keys.discard(old.key)
        if status == HTTPStatus.NO_CONTENT:  # it did not exist
            raise refused(old.key, Cause.STALE, CHANGED)
        self.has_written = True

    async def _write(
        self, request: ApiRequest, refuse: Callable[[Problem], ServiceError], *, fills_gap: bool = False
    ) -> int:
        """Send one write to Azure. In the middle of a name's change, retry it as soon as Azure allows."""
        budgets = self.api.budget(self.zone_id, Operation.WRITE), self.api.budgets.subscription
        tries, waited = 0, 0.0
        while True:
            try:
                return await self.api.write(request, refuse)
            except ServiceError as error:
                tries += 1
                if consequence_of(error).maybe_applied:
                    self._unanswered = error
                pause = pause_after(error, tries, creates="If-None-Match" in request.headers)
                wait = max(pause or 0, *(budget.stop for budget in budgets))
                waited += wait
                if not (self.has_written or fills_gap) or pause is None or waited > LONGEST_WAIT:
                    raise
            await self.api.budgets.clock.sleep(timedelta(seconds=wait))


def _takes_place(new: RecordKey, old: RecordKey) -> bool:
    return new == old or (new.name == old.name and dns_excludes(new.type, old.type))


def _check_private(record_set: RecordSet) -> None:
    """Refuse what only public zones can store."""
    key, count = record_set.key, len(record_set.values)
    if alias_of(record_set) or key.type not in PRIVATE_TYPES:
        what = "aliases" if alias_of(record_set) else f"{key.type} records"
        raise refused(key, Cause.MALFORMED, f"private zones have no {what}")
    if count > MOST_VALUES:
        raise refused(key, Cause.MALFORMED, f"it has {count} values, and private zones allow {MOST_VALUES}")


def _listed(record_set: RecordSet) -> ListedSet:
    """Refuse a record set without an ETag, because the call would have no condition."""
    if isinstance(record_set, ListedSet) and record_set.etag:
        return record_set
    raise refused(record_set.key, Cause.STALE, "the record set has not been read")
