"""Sends batches. Cloudflare runs deletions, then patches, then creations, all or none."""

from collections.abc import Sequence
from dataclasses import replace
from functools import partial

import msgspec

from cloudflare_controller.api import call
from cloudflare_controller.dialect import DIALECT
from cloudflare_controller.records import ApiRecord, bodies, record_sets
from cloudflare_controller.refusals import OF_RECORDS, batch_error
from libdnsapi.provider import (
    ApiRequest,
    Completed,
    Failure,
    JsonObject,
    NameChange,
    RecordChange,
    RecordKey,
    RecordOperation,
    RestClient,
    ServiceError,
    in_calls,
    send_in_order,
)

SMALL_BATCH = 200
"""The maximum number of records in one call on the free plan."""
_LISTS = {"deletes": RecordOperation.DELETE, "patches": RecordOperation.UPDATE, "posts": RecordOperation.CREATE}


class PerhapsTooLargeError(ServiceError):
    """A large batch was refused with an error code that is not known to come from any single record."""


class _BatchResult(msgspec.Struct, frozen=True):
    posts: tuple[ApiRecord, ...] | None = None


async def send(api: RestClient, zone_id: str, batch: Sequence[NameChange], limit: int) -> Completed:
    """Send a batch in calls with a limited number of records. Return the ids that its record sets have now."""
    ids = {record_set.key: set(record_set.handles) for change in batch for record_set in change.before}
    await send_in_order(in_calls(batch, DIALECT, limit, updates_kept=True), partial(_send, api, zone_id, ids))
    return Completed(ids)


async def _send(api: RestClient, zone_id: str, ids: dict[RecordKey, set[str]], changes: Sequence[RecordChange]) -> None:
    """Send record changes to Cloudflare in one request, and update the record ids in `ids`."""
    changes = _in_order(changes)
    body, keys_by_pointer = _build_body(changes)
    # If all changes are of one record set, an error is about that one even if it points at no change.
    only = changes[0].record.key if len(set(keys_by_pointer.values())) == 1 else None

    request = ApiRequest("ChangeRecords", "POST", f"/zones/{zone_id}/dns_records/batch", body=body, zone=zone_id)
    try:
        answer = await call(api, request, _BatchResult, partial(batch_error, find=keys_by_pointer.get, only=only))
    except ServiceError as error:
        if len(changes) > SMALL_BATCH and _is_unexplained_refusal(error):
            raise PerhapsTooLargeError(error.failure, error.message, error.code) from None
        raise

    for change in changes:
        if change.operation is RecordOperation.DELETE:
            ids[change.record.key].discard(change.handle)
    for created in record_sets(answer.result.posts or ()):
        ids.setdefault(created.key, set()).update(created.handles)


def _build_body(changes: Sequence[RecordChange]) -> tuple[JsonObject, dict[str, RecordKey]]:
    """Return the body of a request, and the record set for each pointer that an error can have, such as `/posts/0`."""
    body: JsonObject = {}
    keys_by_pointer = {}
    for list_name, operation in _LISTS.items():
        listed = [change for change in changes if change.operation is operation]
        if listed:
            body[list_name] = [_body(change) for change in listed]
        for index, change in enumerate(listed):
            keys_by_pointer[f"/{list_name}/{index}"] = change.record.key
    return body, keys_by_pointer


def _is_unexplained_refusal(error: ServiceError) -> bool:
    """Return True if a batch was refused, and neither the code nor a refusal blames a record."""
    if error.failure is not Failure.BATCH_REFUSED or error.code in OF_RECORDS:
        return False
    return not any(refusal.name for refusal in error.refusals)


def _in_order(changes: Sequence[RecordChange]) -> list[RecordChange]:
    """Put the deletions of DS records first and their creations last, because they need an NS record at their name.

    Patches run before creations. So where NS records are created, a DS record is replaced instead of patched.
    """
    created = {change.record.key for change in changes if change.operation is RecordOperation.CREATE}
    first, others, last = [], [], []
    for change in changes:
        key = change.record.key
        if key.type != "DS":
            others.append(change)
        elif change.operation is RecordOperation.UPDATE and RecordKey(key.name, "NS") in created:
            first.append(replace(change, operation=RecordOperation.DELETE))
            last.append(RecordChange(RecordOperation.CREATE, change.record))
        else:
            (first if change.operation is RecordOperation.DELETE else last).append(change)
    return [*first, *others, *last]


def _body(change: RecordChange) -> JsonObject:
    content = {} if change.operation is RecordOperation.DELETE else bodies(change.record)[0]
    return {"id": change.handle, **content} if change.handle else content
