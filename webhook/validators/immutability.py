"""Rules for fields that never change. The CRDs have the same rules, but this message says what to do instead."""

from collections.abc import Iterator

from libdnsapi.dns.problems import Problem
from webhook.documents import value_at
from webhook.review import Operation, Review

_REPLACE = "create another object and delete this one"


def immutable_problems(review: Review, *fields: str, advice: str = _REPLACE) -> Iterator[Problem]:
    """Yield a problem for each of these spec fields that an update changes. Values are compared as written."""
    if review.operation is not Operation.UPDATE:
        return
    for name in fields:
        before, after = value_at(review.old, "spec", name), value_at(review.object, "spec", name)
        if before != after:
            yield Problem(f"spec.{name}", f"is immutable{_was(before)}; {advice}")


def _was(before: object) -> str:
    return f" (it is {before})" if isinstance(before, str) and before else ""
