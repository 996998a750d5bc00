"""A batch: deletions, patches, puts and creations in this order, all or none.

Source: https://developers.cloudflare.com/dns/manage-dns-records/how-to/batch-record-changes/. The answer has the record
of each operation, with its id. Source: `RecordBatchResponse` in Cloudflare's SDK.
"""

from collections.abc import Callable, Iterable, Mapping

from pydantic import JsonValue

from e2e.emulators.cloudflare.errors import CloudflareError
from e2e.emulators.cloudflare.records import Plan, Record, check_neighbours, new_id, normal

Records = dict[str, Record]
SECTIONS = ("deletes", "patches", "puts", "posts")


def apply(
    records: Records,
    domain: str,
    plan: Plan,
    request: Mapping[str, JsonValue],
    *,
    points: bool,
    ids: Callable[[], str] = new_id,
) -> tuple[Records, dict[str, JsonValue]]:
    """Return the records after a batch, and the answer; raises CloudflareError for the first that fails.

    `points`: whether an error says which operation it is of. `ids` makes the ids of new records.
    """
    wanted = {section: list(_operations(request.get(section))) for section in SECTIONS}
    if sum(map(len, wanted.values())) > plan.batch:
        # What Cloudflare answers here is not published.
        raise CloudflareError(400, 1099, f"A batch may have {plan.batch} operations on this plan.")
    after, answer = dict(records), dict[str, JsonValue]()
    for section in SECTIONS:
        done: list[JsonValue] = []
        for index, operation in enumerate(wanted[section]):
            try:
                identified = {**operation, "id": ids()} if section == "posts" else operation
                done.append(_carry_out(section, identified, after, domain, plan))
            except CloudflareError as error:
                error.pointer = f"/{section}/{index}" if points else ""
                raise
        answer[section] = done
    return after, answer


def _operations(section: JsonValue) -> Iterable[dict[str, JsonValue]]:
    return (operation for operation in section if isinstance(operation, dict)) if isinstance(section, list) else ()


def _carry_out(section: str, operation: dict[str, JsonValue], records: Records, domain: str, plan: Plan) -> Record:
    identifier = str(operation.get("id", ""))
    if section == "posts":
        if len(records) >= plan.records:
            raise CloudflareError(400, 81045, "Record quota exceeded.")
    elif identifier not in records:
        raise CloudflareError(404, 81044, "Record does not exist.")
    # Assumed: a record is no duplicate of itself, so a patch that changes nothing is accepted.
    before = records.pop(identifier, {})
    if section == "deletes":
        return before
    fields = {**before, **operation} if section == "patches" else operation
    record = normal(fields, domain, plan, identifier)
    if before and before["type"] != record["type"]:
        # Assumed.
        raise CloudflareError(400, 81059, "The type of a record cannot be changed.")
    check_neighbours(record, [other for other in records.values() if other["name"] == record["name"]], domain)
    records[identifier] = record
    return record
