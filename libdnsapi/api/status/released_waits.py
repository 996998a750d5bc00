"""Recognises a wait in a status without `waitsFor`, as releases up to 0.3.0 wrote it.

No other code may decide by the words of a condition. These texts are frozen: they do not follow today's messages.
"""

from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.waits import WaitCause

# Older format: the messages of releases up to 0.3.0.
_BEGINNINGS: dict[str, dict[str, WaitCause]] = {
    Reason.PROVIDER_CHANGE_DEFERRED: {
        "The deletion is held, for unusually many": WaitCause.CONFIRMATION,
        "Deletion held: ": WaitCause.CONFIRMATION,
        "The zone is paused: ": WaitCause.RESUME,
        "An earlier change of this name ": WaitCause.EARLIER_CHANGE,
        "Queued: ": WaitCause.QUEUE,
        "Queued behind ": WaitCause.NEXT_BATCH,
        "Waiting for the record sets to be read ": WaitCause.READ,
        "The deletion waits until the provider's controller has read ": WaitCause.SECOND_READ,
        "A batch with this change failed, ": WaitCause.SMALLER_BATCH,
    },
    Reason.PROVIDER_CHANGE_PENDING: {"The provider no longer has this record set as declared.": WaitCause.REPAIR},
    Reason.PROGRAMMED: {"The zone cannot be compared with its provider now.": WaitCause.COMPARISON},
}
_SHARED_ENDING = 'dns.appthrust.io/allow-adoption: "true", in one cluster at a time.'


def released_cause(reason: str, message: str) -> WaitCause | None:
    """Infer what an old release's Programmed condition waits for. Only causes that affect a decision are recognised.

    Only the ends of a message count, because its middle may quote names and values.
    """
    if reason == Reason.PROVIDER_CONFLICT and message.endswith(_SHARED_ENDING):
        return WaitCause.SHARED_ZONE
    return next((cause for words, cause in _BEGINNINGS.get(reason, {}).items() if message.startswith(words)), None)
