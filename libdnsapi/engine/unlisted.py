"""The failure of a provider that has no zones of its own, and so cannot say that one does not exist."""

from libdnsapi.engine.errors import ServiceError


class UnlistedZoneError(ServiceError):
    """The provider answers, but lists no record of a zone. The zone may have been deleted, so people must be told.

    That is no proof, because such lists can be wrong. Planning treats it like any other failure of its kind.
    """
