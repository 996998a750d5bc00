"""`python -m tools.headlamp_states [--check]`: the table of states for the Headlamp plugin."""

import json
import sys
from pathlib import Path

from libdnsapi.api.condition_types import ConditionStatus
from libdnsapi.api.reasons import Reason
from libdnsapi.api.source_metadata.names import MARKER_QUERY_ANNOTATION
from libdnsapi.api.source_metadata.private_names import PRIVATE_NAME_ANNOTATION, PrivateNameRole
from libdnsapi.api.status.reason_table import WARNINGS, Effect
from libdnsapi.api.status.released_waits import _BEGINNINGS
from libdnsapi.api.status.states import CONDITIONS, state_of_condition
from libdnsapi.api.status.waits import WAITS
from tools.generated import ROOT, run

TABLE = ROOT / "headlamp" / "src" / "states.json"


def _condition(type_: str) -> dict[str, object]:
    """Return the states of a False condition: the usual one, and the reasons that have another."""
    usual = state_of_condition(type_, ConditionStatus.FALSE, "")
    states = {reason: state_of_condition(type_, ConditionStatus.FALSE, reason) for reason in sorted(Reason)}
    others = {reason: state for reason, state in states.items() if state is not usual}
    return {"type": type_, "whenFalse": usual, "byReason": others}


def files() -> dict[Path, str]:
    """Return the table. Zones have the same conditions as RecordSets."""
    table = {
        "generatedBy": "python -m tools.headlamp_states",
        "conditions": [_condition(type_) for type_ in CONDITIONS["RecordSet"]],
        "sharingWarnings": [reason for reason, row in WARNINGS.items() if row.effect is Effect.SHARES],
        "probe": {"annotation": PRIVATE_NAME_ANNOTATION, "value": PrivateNameRole.ADOPT_ONLY},
        "markerQuery": MARKER_QUERY_ANNOTATION,
        "releasedWaits": [
            {"reason": reason, "beginning": beginning, "cause": cause, "needsPerson": WAITS[cause].needs_person}
            for reason, causes in _BEGINNINGS.items()
            for beginning, cause in causes.items()
        ],
    }
    return {TABLE: json.dumps(table, indent=2) + "\n"}


if __name__ == "__main__":
    sys.exit(run("tools.headlamp_states", files()))
