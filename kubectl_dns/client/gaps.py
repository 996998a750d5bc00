"""Why a command could not read some objects."""

from enum import StrEnum

from kubectl_dns.terminal.errors import FORBIDDEN, RequestError


class UnansweredError(RequestError):
    """A read got no answer. It has the status of a refusal, because all readers can go on without forbidden objects."""

    def __init__(self, message: str) -> None:
        """Store what the server or the connection said."""
        super().__init__(message, FORBIDDEN)


class GapCause(StrEnum):
    """Each value begins a clause, such as "you may not list leases"."""

    NO_RIGHTS = "you may not"
    NO_ANSWER = "check could not"

    @classmethod
    def of_error(cls, error: RequestError) -> GapCause:
        """Return the cause of a read that was refused."""
        return cls.NO_ANSWER if isinstance(error, UnansweredError) else cls.NO_RIGHTS
