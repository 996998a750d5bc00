"""AWS's reasons for a refused batch, in addition to the common fields of a provider's error."""

from dataclasses import dataclass

from libdnsapi.provider import ServiceError


@dataclass(unsafe_hash=True)
class RefusedBatchError(ServiceError):
    """Route 53 refused a whole batch. `messages` are its reasons without secrets, one sentence each."""

    messages: tuple[str, ...] = ()
