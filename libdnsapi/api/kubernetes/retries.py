"""When a request to a busy API server is sent again. It follows client-go (rest/with_retry.go)."""

import re
from http import HTTPStatus

MOST_RETRIES = 10


def read_retry_pause(method: str, status: int, retry_after: str) -> int | None:
    """Return the seconds before the next try, or None if there is none.

    Unlike in client-go, no write is repeated after a server error: it may have been applied.
    """
    is_busy = status == HTTPStatus.TOO_MANY_REQUESTS or (method == "GET" and status >= HTTPStatus.INTERNAL_SERVER_ERROR)
    return int(retry_after) if is_busy and re.fullmatch(r"[0-9]{1,9}", retry_after) else None
