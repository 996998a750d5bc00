"""Recognises Zones that follow another and their copies, and says how far a follower is."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import Any

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects import zone_facts
from kubectl_dns.objects.claimed_record import as_reference
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.objects.times import spell_time
from kubectl_dns.terminal.errors import CommandError, ExitCode
from libdnsapi.api.dns.fields.followers import Following
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.status.followers import FollowerState


@dataclass(frozen=True, slots=True)
class Progress:
    """A follower's leader, and its `status.following`. That is None until core has written it."""

    leader: ObjectKey
    status: Following | None
    document: Document
    """The JSON of `status`."""

    @property
    def is_behind(self) -> bool:
        """True unless the follower is known to have all records."""
        return self.status is None or self.status.state in {FollowerState.FILLING, FollowerState.BEHIND}

    @property
    def summary(self) -> str:
        """The state and the counts."""
        if self.status is None:
            return "no state yet"
        parts = [str(self.status.state)]
        if self.status.equal:
            parts.append(f"{self.status.equal} equal")
        if self.status.differing:
            parts.append(f"{self.status.differing} differing")
        return ", ".join(parts)

    @property
    def headline(self) -> str:
        """The leader and the summary."""
        return f"follows {self.leader}: {self.summary}"

    @property
    def details(self) -> Iterator[str]:
        """Sentences on what differs, what the Zone waits for, and how to delegate to it."""
        status = self.status
        if status is None:
            return
        if self.is_behind:
            yield f"{status.state} since {spell_time(status.since)}."
        if status.until is not None:
            yield f"{status.state} until {spell_time(status.until)}."
        if status.message:
            yield status.message
        examples = status.examples or ()
        for example in examples:
            yield f"Differs: {example}"
        if 0 < len(examples) < status.differing:
            yield f"This names only {len(examples)} of {status.differing} differences."
        if status.name_servers:
            yield f"Name servers for the registrar: {', '.join(status.name_servers)}"

    def as_line(self, zone: Zone) -> str:
        """Return all of it in one line."""
        parts = (f"{zone_facts.title(zone)} {self.headline}", *self.details)
        return ". ".join(part.removesuffix(".") for part in parts)

    def as_json(self) -> dict[str, Any]:
        """Return the fields that scripts read."""
        return {"leader": as_reference(self.leader), **self.document}


def progress(zone: Zone) -> Progress | None:
    """Return how far a follower is, or None for any other Zone."""
    if zone.leader_key is None:
        return None
    following = zone.status.following
    document = zone.document["status"]["following"] if following else {}
    return Progress(zone.leader_key, following, document)


def partner_servers(zone: Zone, zones: Iterable[Zone]) -> list[str]:
    """Return the name servers of the Zone's leader and followers that have its domain."""
    servers: list[str] = []
    for other in zones:
        if other is not zone and _are_partners(zone, other):
            servers += zone_facts.name_servers(other)
    return servers


def _are_partners(zone: Zone, other: Zone) -> bool:
    if zone.leader_key is None and other.leader_key is None:
        return False
    has_same_leader = (zone.leader_key or zone.key) == (other.leader_key or other.key)
    return has_same_leader and zone.spec.domain_name == other.spec.domain_name


def has_copy_key(claim: RecordSet, zone: Zone | None) -> bool:
    """Return True if a RecordSet of a follower is named like a copy. Ledgers and histories have no other sign."""
    return zone is not None and zone.leader_key is not None and claim.has_copy_key


def is_copy(claim: RecordSet, zone: Zone | None) -> bool:
    """Return True for a copy, and for the record of a deleted one."""
    return has_copy_key(claim, zone) if claim.unclaimed else claim.original_key is not None


def refuse_copy(claim: RecordSet | None, verb: str) -> None:
    """Raise CommandError for a copy, because core would take the change back."""
    if claim is None or claim.original_key is None:
        return
    message = f"RecordSet {claim.key} is a copy of {claim.original_key}"
    other = "For other content at the follower alone, create a RecordSet for that Zone."
    raise CommandError(message, f"{verb} rset/{claim.original_key} instead. {other}", code=ExitCode.NO)
