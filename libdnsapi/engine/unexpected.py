"""The log line of all providers for an answer that does not have the documented form."""

import structlog

log = structlog.get_logger(__name__)


def log_unexpected(action: str, problem: str) -> None:
    """Log the call and what is wrong. `problem` may name a field, never a value."""
    log.warning("unexpected answer", action=action, problem=problem)
