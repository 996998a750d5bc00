"""The refused and waiting names that need no decision until something that they depend on changes."""

from collections.abc import Collection, Hashable, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from enum import Enum, auto
from typing import NamedTuple

from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.zone.model.attempts import Attempt


class Topic(Enum):
    """What a decision has asked about another name."""

    RECORDS = auto()
    """Its types, owners and targets, and whether it is about to get an address."""
    RECORDS_WITH_PREVIEWS = auto()
    IS_PARENT = auto()
    """Whether a name below it has records."""
    CONTENT = auto()
    """Anything about its items and record sets."""
    SUBTREE = auto()
    """Anything about it, or about the names below it."""
    POINTERS = auto()
    """Which records point to it, or to a name below it."""


class Question(NamedTuple):
    """Something that a decision depends on, outside its own name."""

    topic: Topic
    name: str


class Rest(NamedTuple):
    """What ends the rest of one name, apart from a change of the name itself."""

    answers: Mapping[Question, Hashable]
    """An answer of None stands for one that is not compared: every change counts."""
    until: datetime | None


@dataclass(frozen=True, slots=True)
class RestingUpdate:
    """What one plan has found out about resting names."""

    decided: Collection[str] | None
    """The names that got a decision. None: all."""
    rests: Mapping[str, Rest]
    """Those of them that rest from now on."""
    rules: object
    """The facts about the whole zone that these decisions used."""
    attempts: Mapping[ObjectKey, Attempt]


@dataclass(slots=True)
class RestingNames:
    """An index of the resting names. Plans only read it. Losing it is safe only with a decision about all names."""

    rests: dict[str, Rest] = field(default_factory=dict)
    askers: dict[Question, dict[Hashable, set[str]]] = field(default_factory=dict)
    """The resting names by what they have asked, and by the answer that they got."""
    due_at: dict[str, datetime] = field(default_factory=dict)
    """The rests that end at a certain time."""
    rules: object = None
    attempts: Mapping[ObjectKey, Attempt] = field(default_factory=dict)

    def take(self, update: RestingUpdate) -> None:
        """Replace what is known about the names that a plan has decided."""
        for name in list(self.rests) if update.decided is None else update.decided:
            if name in self.rests:
                self._remove(name)
        for name, rest in update.rests.items():
            self._add(name, rest)
        self.rules = update.rules
        self.attempts = update.attempts

    def _add(self, name: str, rest: Rest) -> None:
        self.rests[name] = rest
        if rest.until is not None:
            self.due_at[name] = rest.until
        for question, answer in rest.answers.items():
            self.askers.setdefault(question, {}).setdefault(answer, set()).add(name)

    def _remove(self, name: str) -> None:
        self.due_at.pop(name, None)
        for question, answer in self.rests.pop(name).answers.items():
            names_by_answer = self.askers[question]
            names_by_answer[answer].remove(name)
            if not names_by_answer[answer]:
                del names_by_answer[answer]
            if not names_by_answer:
                del self.askers[question]
