"""A problem, and a list of them with what it could not see."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace
from typing import TYPE_CHECKING

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects import active_passive
from kubectl_dns.objects.claimed_record import ClaimedRecord, as_reference
from kubectl_dns.objects.problems import OF_THE_PLUGIN
from kubectl_dns.objects.source_kinds import SourceName
from kubectl_dns.objects.zone_facts import find_only_namespace
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns
from libdnsapi.api.meta import ObjectKey

if TYPE_CHECKING:
    from kubectl_dns.shared.diagnosis.sources.excuses import Excuse
    from kubectl_dns.shared.diagnosis.sources.verdicts import RequestVerdict

SHOWN = 3


@dataclass(frozen=True, slots=True)
class Problem:
    """Something that an object asks for and DNS does not give, the cause, and who can act."""

    subject: SourceName
    """The RecordSet, the source object if it has none for this name, or the Zone if it concerns all names."""
    name: str
    """The full name. Empty if it is not valid."""
    type: str
    """Empty if an address would decide it."""
    zone: ObjectKey | None
    reason: str
    message: str
    actor: str
    record: ClaimedRecord | None = None
    sources: Sequence[SourceName] = ()
    """The objects that the RecordSet was made for."""
    next_step: str = ""
    """What the actor does. Empty if the message says it."""

    @property
    def is_about_sources(self) -> bool:
        """True if no RecordSet's status has the next step, so that lists show it."""
        return bool(self.sources) or self.record is None or self.reason in OF_THE_PLUGIN

    def as_json(self) -> Document:
        """Return the fields that scripts read."""
        return {
            "object": asdict(self.subject),
            "name": self.name or None,
            "type": self.type or None,
            "zone": self.zone and as_reference(self.zone),
            "reason": self.reason,
            "message": self.message,
            "who": self.actor,
            "nextStep": self.next_step or None,
        }


@dataclass(frozen=True, slots=True)
class Doubt:
    """A name of which the user cannot see whether DNS gives what an object asks for."""

    subject: SourceName
    name: str
    zone: ObjectKey | None
    message: str
    needs_dns: bool = False
    """True if a name server could tell."""


@dataclass(frozen=True, slots=True)
class UnreadKinds:
    """The kinds of source objects that the user may not list."""

    names: Sequence[str]
    namespace: str
    """Empty for all namespaces."""

    def describe(self) -> str:
        """Return the sentence for people."""
        where = self.namespace or "all namespaces"
        return f"Not checked, because you may not list them in {where}: {', '.join(self.names)}."


@dataclass(frozen=True, slots=True)
class ProblemList:
    """The problems, by who can act and then by name."""

    items: Sequence[Problem] = ()
    doubts: Sequence[Doubt] = ()
    unread: Sequence[UnreadKinds] = ()
    failures: Sequence[str] = ()
    """The sentences about kinds that the API server did not list. With one, the list is no answer."""
    limits: Sequence[str] = ()
    """The sentences about what only a Zone's owner can check. A team cannot act on them, so only scripts get them."""
    verdicts: Sequence[RequestVerdict] = ()
    """What becomes of each request of a source object."""
    excuses: Mapping[ObjectKey, Excuse] = field(default_factory=dict)
    """The RecordSets that are not live, and not among the problems."""
    unowned: Sequence[ClaimedRecord] = ()
    """Those of them that only an unmanaged record answers for. They work today, and follow no change."""
    left_over: Mapping[ObjectKey, int] = field(default_factory=dict)
    """For each rebuilt Zone, how many record sets of the lost cluster nobody has taken over."""

    @property
    def notes(self) -> list[str]:
        """The sentences about what is no problem today, but may become one."""
        sentences = (self.describe_unowned(), active_passive.describe_left_overs(self.left_over))
        return [sentence for sentence in sentences if sentence]

    def describe_unowned(self) -> str:
        """Return the count of the names that unmanaged records answer for, with the next step, or ""."""
        if not self.unowned:
            return ""
        names = output.count(len({record.name for record in self.unowned}), "name has", "names have")
        command = spell_dns("take-over", namespace=find_only_namespace(record.zone for record in self.unowned))
        return (
            f"{names} the right answer only from unmanaged records, which will follow no change or deletion. "
            f"The Zone's owner can take them over: {command}"
        )

    @property
    def untold(self) -> list[str]:
        """The names of the doubts. One with a fault of its own is also among the problems."""
        return sorted({doubt.name for doubt in self.doubts})

    @property
    def unseen(self) -> list[str]:
        """The sentences that say what the list could not check."""
        listed: set[tuple[SourceName, str]] = set()
        for problem in self.items:
            listed.update((subject, problem.name) for subject in (problem.subject, *problem.sources))
        unlisted = [doubt for doubt in self.doubts if (doubt.subject, doubt.name) not in listed]
        names = sorted({doubt.name for doubt in unlisted})
        unread = [kinds.describe() for kinds in self.unread]
        unread += self.failures
        if not names:
            return unread
        shown = ", ".join(names[:SHOWN])
        if len(names) > SHOWN:
            shown += f" and {len(names) - SHOWN} more"
        first = min(unlisted, key=lambda doubt: doubt.name)
        command = spell_dns("explain", _spell_object(first.subject), namespace=first.subject.namespace)
        way = "To ask DNS" if first.needs_dns else "To see why"
        return [f"Cannot tell whether DNS gives what objects ask for at {shown}. {way}: {command}", *unread]

    def of_object(self, key: SourceName) -> ProblemList:
        """Return the part about one source object with its RecordSets, or about one RecordSet."""
        return replace(
            self,
            items=[problem for problem in self.items if key == problem.subject or key in problem.sources],
            doubts=[doubt for doubt in self.doubts if doubt.subject == key],
            verdicts=[verdict for verdict in self.verdicts if verdict.request.source.key == key],
            unowned=(),
            left_over={},
        )

    def at_name(self, name: str) -> ProblemList:
        """Return the part about one full name."""
        return replace(
            self,
            items=[problem for problem in self.items if problem.name == name],
            doubts=[doubt for doubt in self.doubts if doubt.name == name],
            verdicts=[verdict for verdict in self.verdicts if verdict.request.name == name],
            unowned=(),
            left_over={},
        )

    def correct(self, records: Iterable[ClaimedRecord]) -> list[ClaimedRecord]:
        """Return records with the problems of this list. A record alone does not show what else answers."""
        reasons = {problem.record.owner: problem.reason for problem in self.items if problem.record}
        corrected = []
        for record in records:
            if record.unclaimed:
                corrected.append(record)
            elif record.owner in self.excuses:
                corrected.append(replace(record, problem=""))
            else:
                corrected.append(replace(record, problem=record.problem or reasons.get(record.owner, "")))
        return corrected

    def as_json(self) -> Document:
        """Return the fields that scripts read."""
        return {
            "problems": [problem.as_json() for problem in self.items],
            "unseen": [*self.unseen, *self.limits],
            "untold": self.untold,
            **({"notes": self.notes} if self.notes else {}),
        }


def _spell_object(key: SourceName) -> str:
    return f"{key.kind.lower()}/{key.name}"
