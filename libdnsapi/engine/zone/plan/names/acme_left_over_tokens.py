"""Decides about ACME tokens whose name has somebody else's values. Pure.

No read can tell a left-over token from one in use, so the Zone's owner decides. The permission names the exact values:
one that is forgotten on the Zone never removes a later token.
"""

from hashlib import sha256

from libdnsapi.api.deletions.delay import ACME_TOKEN
from libdnsapi.api.names import REMOVE_TOKENS_ANNOTATION
from libdnsapi.api.reasons import Reason
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.zone.model.decisions import Put, Refuse
from libdnsapi.engine.zone.model.descriptions import in_full
from libdnsapi.engine.zone.plan.evidence.context import ZoneContext
from libdnsapi.engine.zone.plan.evidence.record import RecordState


def decide_other_tokens(
    theirs: RecordSet, state: RecordState, desired: RecordSet, context: ZoneContext
) -> Put | Refuse:
    """Replace other tokens if the Zone's owner has named them, and refuse otherwise. Other texts always stay."""
    there = f"{state.dialect.words.subject} has {state.shown(theirs)} that no RecordSet of this Zone owns"
    texts = sorted(value.strip('"') for value in theirs.values)
    if not texts or not all(map(ACME_TOKEN.fullmatch, texts)):
        message = f"{there}. It is more than ACME tokens, so new tokens wait until somebody removes it there."
        return Refuse(Reason.PROVIDER_CONFLICT, message)
    code = sha256(" ".join((state.item.name, *texts)).encode()).hexdigest()[:12]
    if code in context.adoption.removable_tokens:
        return Put(desired, overwrites=in_full(theirs, state.dialect))
    message = (
        f"{there}: another ACME client's token. New tokens wait until it is gone. If it is left over, the Zone's owner "
        f"can remove it with this annotation on the Zone: {REMOVE_TOKENS_ANNOTATION}={code}"
    )
    return Refuse(Reason.PROVIDER_CONFLICT, message)
