"""Keeps the names that earlier releases offered in this module importable."""

from libdnsapi.engine._pacing_limits import A_CHANGE, COLLECTING, COLLECTING_EDITS, IMMINENT, LONGEST_HOLD, SMALL
from libdnsapi.engine._pacing_limits import COLLECTING_END as LULL
from libdnsapi.engine._zone.plan.sending.choice import DRIFTED, allowance, intent, send, submit
from libdnsapi.engine._zone.plan.sending.pacing import answer_can_wait, collected_until, is_imminent

__all__ = [
    "A_CHANGE",
    "COLLECTING",
    "COLLECTING_EDITS",
    "DRIFTED",
    "IMMINENT",
    "LONGEST_HOLD",
    "LULL",
    "SMALL",
    "allowance",
    "answer_can_wait",
    "collected_until",
    "intent",
    "is_imminent",
    "send",
    "submit",
]
