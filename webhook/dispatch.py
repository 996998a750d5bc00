"""Handles one request: reads the review, finds its rules, gathers data, decides and writes the answer.

No request body causes an exception.
"""

from dataclasses import dataclass
from typing import Protocol

import orjson
import structlog

from libdnsapi.api.meta import JsonObject
from libdnsapi.runtime.errors import frames
from libdnsapi.runtime.rest import fields, text
from webhook.answer import ALLOWED, AdmissionAnswer, AdmissionRefusal, failed, review_answer
from webhook.authorship import log_author
from webhook.metrics import Measures
from webhook.review import MalformedReviewError, Review, parse_review
from webhook.routes import BY_PATH, AdmissionEntry
from webhook.validators.snapshot import Snapshot

log = structlog.get_logger(__name__)

UNREADABLE = 400


class Lookup(Protocol):
    """Provides the snapshot for a review."""

    async def gather(self, entry: AdmissionEntry, review: Review) -> Snapshot:
        """Return the cluster data that a kind's admission rules need for this request."""
        ...


@dataclass(frozen=True, slots=True)
class Reply:
    """An HTTP answer: an AdmissionReview as JSON with 200, or a plain text about a wrong body with 400."""

    status: int
    body: bytes


class Dispatcher:
    """Passes each admission request to the rules for its URL path."""

    def __init__(self, lookup: Lookup, measures: Measures) -> None:
        """Store the source of snapshots and the counter of reviews."""
        self._lookup = lookup
        self._measures = measures

    async def reply(self, path: str, body: bytes) -> Reply:
        """Answer a request to a path of the table. Raises KeyError for any other path."""
        entry = BY_PATH[path]
        with self._measures.timed(path):
            try:
                review = parse_review(body)
            except MalformedReviewError as error:
                return self._malformed(entry, error, body)
            answer = await self._decide(entry, review)
            if answer.allowed:
                log_author(entry, review)
            return self._said(path, answer, review_answer(review.uid, answer, entry.resource.kind, review.name))

    async def _decide(self, entry: AdmissionEntry, review: Review) -> AdmissionAnswer:
        """Run the rule. After an error, refuse the request, or allow it if the entry only warns."""
        rule = entry.rule(review)
        if rule is None or entry.leaves_alone(review):
            return ALLOWED
        try:
            return rule(review, await self._lookup.gather(entry, review))
        except RecursionError:
            answer = failed("the object is nested too deeply", AdmissionRefusal.INVALID)
        except Exception as error:  # an error in a rule must not close the connection without an answer
            where = f"{entry.resource.kind} {review.key}"
            log.error(  # noqa: TRY400 — the text of a foreign error may hold secrets
                "review failed", object=where, error=type(error).__name__, frames=frames(error)
            )
            answer = failed("the object could not be checked; the webhook's log says why")
        return ALLOWED if entry.warns else answer

    def _malformed(self, entry: AdmissionEntry, error: MalformedReviewError, body: bytes) -> Reply:
        if uid := error.uid or _uid(body):
            answer = ALLOWED if entry.warns else failed(str(error), AdmissionRefusal.MALFORMED)
            return self._said(entry.path, answer, review_answer(uid, answer))
        self._measures.count(entry.path, "malformed")
        return Reply(UNREADABLE, orjson.dumps({"message": str(error)}))

    def _said(self, path: str, answer: AdmissionAnswer, review: JsonObject) -> Reply:
        self._measures.count(path, "allowed" if answer.allowed else answer.refusal.word)
        return Reply(200, orjson.dumps(review))


def _uid(body: bytes) -> str:
    """Return the uid of a request that is nested too deeply to be parsed, or "". The answer needs it."""
    try:
        return text(fields(fields(body)["request"]).get("uid"))
    except ValueError, KeyError:
        return ""
