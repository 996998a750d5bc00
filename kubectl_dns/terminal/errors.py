"""Errors that end a command, and the exit codes of all commands."""

from enum import IntEnum


class ExitCode(IntEnum):
    """The exit codes of all commands."""

    DONE = 0
    """The command succeeded."""
    NO = 1
    """The answer is no: refused, in conflict, not live, a failed check."""
    UNKNOWN = 2
    """There is no answer: wrong usage, unreadable input, no connection, no rights."""
    CHANGES = 3
    """`plan --exit-code`: all would be accepted, and there are changes. `migrate status`: an answer would change."""
    TIMEOUT = 4
    """The command timed out, but the operation may still succeed."""


class CommandError(Exception):
    """Ends a command with one error line on standard error, followed by hints."""

    def __init__(self, message: str, *hints: str, code: ExitCode = ExitCode.UNKNOWN) -> None:
        """Store the message, the hints and the exit code."""
        super().__init__(message)
        self.message = message
        self.hints = hints
        self.code = code


class ConnectionLostError(CommandError):
    """A request got no response at all."""


FORBIDDEN, NOT_FOUND, SERVER_FAULT = 403, 404, 500
_UNAUTHORIZED, _TOO_SLOW, _TOO_MANY_REQUESTS = 401, 408, 429


class RequestError(CommandError):
    """The API server refused a request. `status` is the HTTP status, and `reason` is the machine-readable reason."""

    def __init__(self, message: str, status: int, reason: str = "", object_name: str = "") -> None:
        """Store the server's message, status and reason, and the `details.name` of its Status."""
        super().__init__(message)
        self.status = status
        self.reason = reason
        self.object_name = object_name

    @property
    def is_failure(self) -> bool:
        """True if the server has not judged the request. That says nothing about objects or rights."""
        return self.status >= SERVER_FAULT or self.status in {_UNAUTHORIZED, _TOO_SLOW, _TOO_MANY_REQUESTS}
