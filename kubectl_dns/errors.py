"""Errors that end a command, and the exit codes of all commands."""

from enum import IntEnum


class ExitCode(IntEnum):
    """What a script learns from a command."""

    DONE = 0
    """Done, or: as asked."""
    NO = 1
    """The answer is no: refused, in conflict, not live, a failed check."""
    UNKNOWN = 2
    """There is no answer: wrong usage, unreadable input, no connection, no rights."""
    CHANGES = 3
    """`plan --exit-code`: all would be accepted, and there are changes. `migrate status`: an answer would change."""
    TIMEOUT = 4
    """`wait`: time is up, and it may still come."""


class CommandError(Exception):
    """Ends a command with one line on standard error, then what helps."""

    def __init__(self, message: str, *hints: str, code: ExitCode = ExitCode.UNKNOWN) -> None:
        """Take what happened, and lines that help."""
        super().__init__(message)
        self.message = message
        self.hints = hints
        self.code = code


FORBIDDEN, NOT_FOUND, SERVER_FAULT = 403, 404, 500


class RequestError(CommandError):
    """The API server refused a request; `status` is the HTTP status, `reason` the word for programs."""

    def __init__(self, message: str, status: int, reason: str = "") -> None:
        """Take the server's message."""
        super().__init__(message)
        self.status = status
        self.reason = reason
