"""The log of who changed a Zone or RecordSet."""

from dataclasses import replace

import orjson
import pytest
from structlog.testing import capture_logs

from tests.webhook.judging import dispatcher
from tests.webhook.objects import (
    NOW,
    TENANT,
    changed,
    creation,
    deletion,
    envelope,
    record_set,
    status_update,
    update,
    zone,
    zone_class,
)
from webhook.review import Review, User
from webhook.routes import ENTRIES

RECORD = record_set(metadata__generation=3, metadata__uid="u1")
EDITED = changed(RECORD, spec__ttl=600, metadata__generation=4)
ZONE = zone(metadata__generation=1, metadata__uid="u2")


async def logged(review: Review) -> list[dict[str, object]]:
    """Send a request to every path of its kind, as the API server does."""
    kind, asked = (review.object or review.old)["kind"], dispatcher()
    body = envelope(review)
    assert isinstance(body["request"], dict)
    body["request"]["dryRun"] = review.dry_run
    with capture_logs() as lines:
        for entry in (one for one in ENTRIES if one.resource.kind == kind):
            await asked.reply(entry.path, orjson.dumps(body))
    return [dict(line) for line in lines]


@pytest.mark.parametrize(
    ("review", "operation", "kind", "uid", "generation"),
    [
        (creation(RECORD, TENANT), "create", "RecordSet", "u1", 3),
        (update(RECORD, EDITED, TENANT), "update", "RecordSet", "u1", 4),
        (deletion(EDITED, TENANT), "delete", "RecordSet", "u1", 4),
        (creation(ZONE, TENANT), "create", "Zone", "u2", 1),
        (deletion(ZONE, TENANT), "delete", "Zone", "u2", 1),
    ],
)
async def test_a_change_gets_one_line_with_its_user_and_without_values(
    review: Review, operation: str, kind: str, uid: str, generation: int
) -> None:
    assert await logged(review) == [
        {
            "event": "change admitted",
            "log_level": "info",
            "user": "tenant",
            "operation": operation,
            "kind": kind,
            "object": f"app/{review.name}",
            "uid": uid,
            "generation": generation,
        }
    ]


@pytest.mark.parametrize(
    ("user", "shown"),
    [
        ("arn:aws:sts::111122223333:assumed-role/admin/ann", "assumed-role/admin/ann"),
        ("admin:111122223333:ann", "admin:ACCOUNT:ann"),
        ("oidc:123456789012345678901", "oidc:123456789012345678901"),
        ("system:serviceaccount:ci:deploy", "system:serviceaccount:ci:deploy"),
    ],
)
async def test_a_user_is_named_without_an_aws_account(user: str, shown: str) -> None:
    assert [line["user"] for line in await logged(creation(RECORD, User(user)))] == [shown]


QUIET = {
    "a dry run": replace(creation(RECORD), dry_run=True),
    "a dry run of a deletion": replace(deletion(RECORD), dry_run=True),
    "a refusal": creation(changed(RECORD, spec__name="WWW")),
    "a finalizer": update(RECORD, changed(RECORD, metadata__finalizers=["a"])),
    "an annotation": update(RECORD, changed(RECORD, metadata__annotations={"a": "b"})),
    "a status": status_update(RECORD, {"observedGeneration": 3}),
    "a repeated deletion": deletion(changed(RECORD, metadata__deletionTimestamp=NOW)),
    "another kind": creation(zone_class()),
}


@pytest.mark.parametrize("review", QUIET.values(), ids=QUIET)
async def test_a_request_that_changes_no_claim_gets_no_line(review: Review) -> None:
    assert await logged(review) == []
