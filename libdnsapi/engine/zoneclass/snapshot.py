"""The frozen input for one decision about a class. Pure."""

from dataclasses import dataclass
from datetime import datetime

from libdnsapi.api.conditions import Verdict
from libdnsapi.api.dns.identity import Identity
from libdnsapi.api.dns.zoneclass import ZoneClass
from libdnsapi.dns.problems import Problem
from libdnsapi.engine.cluster.parameters import Parameters


@dataclass(frozen=True, slots=True)
class ClassSnapshot:
    """A class, its rules for zones (or why they cannot be read), and its identity.

    `identity_kind` is the name of the identity's kind in messages. `rule_problems` are objections by the rules of the
    Provider version. `refusal` is an objection by the provider's adapter.
    """

    zone_class: ZoneClass
    now: datetime
    parameters: Parameters
    identity: Identity | None
    identity_kind: str
    rule_problems: tuple[Problem, ...]
    refusal: Verdict | None
    unserved: str
    """Why this process does not serve the identity. Empty if it does."""
