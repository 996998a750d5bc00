"""Recognises Zones that follow another and their copies, and says how far a follower is."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from kubectl_dns.objects import zone_facts
from kubectl_dns.objects.claimed_record import UNCLAIMED, as_reference
from kubectl_dns.objects.zone_facts import Zone
from kubectl_dns.terminal.errors import CommandError, ExitCode
from libdnsapi.api._followers import FollowerState, copy_name, original_of

Key = tuple[str, str]
Claim = Mapping[str, Any]


@dataclass(frozen=True, slots=True)
class Progress:
    """A follower's leader, and its `status.following`. That is empty until core has written it."""

    leader: Key
    status: Mapping[str, Any]

    @property
    def is_behind(self) -> bool:
        """True unless the follower is known to have all records."""
        return self.status.get("state") in {None, FollowerState.FILLING, FollowerState.BEHIND}

    @property
    def summary(self) -> str:
        """The state and the counts."""
        counts = (f"{self.status[word]} {word}" for word in ("equal", "differing") if self.status.get(word))
        return ", ".join([self.status.get("state", "no state yet"), *counts])

    @property
    def headline(self) -> str:
        """The leader and the summary."""
        return f"follows {'/'.join(self.leader)}: {self.summary}"

    @property
    def details(self) -> Iterator[str]:
        """Sentences on what differs, what the Zone waits for, and how to delegate to it."""
        if self.is_behind and "since" in self.status:
            yield f"{self.status['state']} since {self.status['since']}."
        if "until" in self.status:
            yield f"{self.status['state']} until {self.status['until']}."
        if message := self.status.get("message"):
            yield message
        examples = self.status.get("examples") or ()
        yield from (f"Differs: {example}" for example in examples)
        if 0 < len(examples) < self.status.get("differing", 0):
            yield f"This names only {len(examples)} of {self.status['differing']} differences."
        if servers := self.status.get("nameServers"):
            yield f"Name servers for the registrar: {', '.join(servers)}"

    def as_line(self, zone: Zone) -> str:
        """Return all of it in one line."""
        parts = (f"{zone_facts.title(zone)} {self.headline}", *self.details)
        return ". ".join(part.removesuffix(".") for part in parts)

    def as_json(self) -> dict[str, Any]:
        """Return the fields that scripts read."""
        return {"leader": as_reference(self.leader), **self.status}


def leader_of(zone: Zone | None) -> Key | None:
    """Return the Zone that a Zone follows, or None."""
    follows = zone and zone["spec"].get("follows")
    return (zone["metadata"]["namespace"], follows["name"]) if zone and follows else None


def progress(zone: Zone) -> Progress | None:
    """Return how far a follower is, or None for any other Zone."""
    leader = leader_of(zone)
    return leader and Progress(leader, (zone.get("status") or {}).get("following") or {})


def partner_servers(zone: Zone, zones: Iterable[Zone]) -> list[str]:
    """Return the name servers of the Zone's leader and followers that have its domain."""

    def family(one: Zone) -> tuple[Key, str]:
        return leader_of(one) or (one["metadata"]["namespace"], one["metadata"]["name"]), one["spec"]["domainName"]

    others = (one for one in zones if one is not zone and (leader_of(zone) or leader_of(one)))
    partners = (one for one in others if family(one) == family(zone))
    return [server for one in partners for server in zone_facts.name_servers(one)]


def has_copy_key(claim: Claim, zone: Zone | None) -> bool:
    """Return True if a RecordSet of a follower is named like a copy. Ledgers and histories have no other sign."""
    if zone is None or leader_of(zone) is None:
        return False
    spec, metadata = claim["spec"], claim["metadata"]
    name = copy_name(zone["metadata"]["name"], spec["name"], spec["type"], spec.get("setIdentifier"))
    return (metadata.get("namespace"), metadata.get("name")) == (zone["metadata"]["namespace"], name)


def original(claim: Claim | None) -> str:
    """Return namespace/name of a copy's original, or "". The manifest may be invalid."""
    try:
        return original_of(claim or {}) or ""
    except (AttributeError, KeyError, TypeError):
        return ""


def is_copy(claim: Claim, zone: Zone | None) -> bool:
    """Return True for a copy, and for the record of a deleted one."""
    return has_copy_key(claim, zone) if UNCLAIMED in claim else bool(original(claim))


def refuse_copy(claim: Claim | None, verb: str) -> None:
    """Raise CommandError for a copy, because core would take the change back."""
    if claim and (key := original(claim)):
        message = f"RecordSet {claim['metadata']['namespace']}/{claim['metadata']['name']} is a copy of {key}"
        other = "For other content at the follower alone, create a RecordSet for that Zone."
        raise CommandError(message, f"{verb} rset/{key} instead. {other}", code=ExitCode.NO)
