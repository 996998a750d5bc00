"""Logs who changed a Zone or RecordSet.

Only admission knows the user. The line has no part of the spec, because readers of logs may not read zones.
"""

import re

import structlog

from webhook.documents import text_at, value_at
from webhook.review import Operation, Review
from webhook.routes import AdmissionEntry

log = structlog.get_logger(__name__)

TEXT_LIMIT = 1024
_ARN_START = re.compile(r"arn:aws[a-z-]*:(?:iam|sts)::\d{12}:")
_ACCOUNT_ID = re.compile(r"(?<![^:])\d{12}(?=:)")


def log_author(entry: AdmissionEntry, review: Review) -> None:
    """Log an admitted request if it changes a spec or starts a deletion.

    The generation is the new one. For a deletion it is the last one before it.
    """
    if review.operation not in entry.logged or review.dry_run or review.subresource or not review.changes("spec"):
        return
    document = review.old if review.operation is Operation.DELETE else review.object
    if text_at(document, "metadata", "deletionTimestamp"):
        return
    generation = value_at(document, "metadata", "generation")
    log.info(
        "change admitted",
        user=_without_account(review.user.name[:TEXT_LIMIT]),
        operation=review.operation.lower(),
        kind=entry.resource.kind,
        object=str(review.key)[:TEXT_LIMIT],
        uid=text_at(document, "metadata", "uid")[:TEXT_LIMIT],
        generation=generation if isinstance(generation, int) else None,
    )


def _without_account(user: str) -> str:
    """Return a user name without its AWS account id. On EKS, user names are ARNs or have the id between colons."""
    return _ACCOUNT_ID.sub("ACCOUNT", _ARN_START.sub("", user))
