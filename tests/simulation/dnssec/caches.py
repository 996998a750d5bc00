"""What any validating resolver can have cached about the child domain. It follows from the answers and TTLs alone."""

from base64 import b64decode
from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from functools import cache
from hashlib import sha256
from math import inf
from typing import NamedTuple

from tests.simulation.world.records import CHILD_DOMAIN

KEY_TTL = 120


@cache
def ds_of(key: str) -> str:
    """Return the DS of a DNSKEY, by RFC 4034, section 5.1.4 and appendix B."""
    flags, protocol, algorithm, public = key.split()
    data = int(flags).to_bytes(2) + bytes([int(protocol), int(algorithm)]) + b64decode(public)
    total = sum(byte if index % 2 else byte << 8 for index, byte in enumerate(data))
    owner = b"".join(bytes([len(label)]) + label.encode() for label in f"{CHILD_DOMAIN}.".split("."))
    return f"{(total + (total >> 16)) & 0xFFFF} {algorithm} 2 {sha256(owner + data).hexdigest()}"


def fits(ds: Iterable[str], keys: Iterable[str]) -> bool:
    return not set(ds).isdisjoint(map(ds_of, keys))


@dataclass(eq=False)
class Answer:
    """What name servers gave for a while: the parent's DS or NS, or a zone's keys. An unsigned zone has no values."""

    values: frozenset[str]
    ttl: int
    since: float
    is_ours: bool = False
    until: float = inf
    read_at: float = inf
    """When a controller was first shown it."""

    @property
    def expires(self) -> float:
        return self.until + self.ttl


class Bogus(NamedTuple):
    """Three answers that make a resolver refuse the zone on a server."""

    server: str
    ds: Answer
    ns: Answer
    keys: Answer

    @property
    def content(self) -> tuple[object, ...]:
        return self.server, self.ds.values


class Caches:
    """All answers so far, by subject: "DS", "NS", or the name server of a child zone."""

    def __init__(self) -> None:
        self.answers: dict[str, list[Answer]] = defaultdict(list)

    def current(self, subject: str) -> Answer:
        return self.answers[subject][-1] if self.answers[subject] else Answer(frozenset(), 0, 0)

    def serve(self, subject: str, new: Answer, propagation: float) -> None:
        """Give a new answer. Until it has reached all name servers, some still give the old one."""
        old = self.current(subject)
        if (old.values, old.ttl) != (new.values, new.ttl):
            old.until = new.since + propagation
            self.answers[subject].append(new)

    def cached(self, subject: str, now: float) -> list[Answer]:
        return [each for each in self.answers[subject] if now < each.expires]

    def rejects(self, ds: Answer, keys: frozenset[str], now: float) -> bool:
        """Return True if a DS still rules out these keys. Unbound trusts what it has validated for the keys' TTL."""
        if now < ds.expires or not ds.values:
            return bool(ds.values) and not fits(ds.values, keys)
        key_sets = (each for subject, found in self.answers.items() if subject not in {"DS", "NS"} for each in found)
        validated = (each for each in key_sets if each.since < ds.expires and fits(ds.values, each.values))
        return any(now < min(ds.expires, each.until) + each.ttl and keys.isdisjoint(each.values) for each in validated)

    def bogus(self, now: float) -> Iterator[Bogus]:
        """A resolver asks a server until its NS expires, and keeps the last answer for that answer's TTL."""
        for ns in self.answers["NS"]:
            for server, keys in ((one, each) for one in sorted(ns.values) for each in self.answers[one]):
                last_asked = min(ns.expires, keys.until)
                if max(ns.since, keys.since) < last_asked and now < last_asked + keys.ttl:
                    unfit = (ds for ds in self.answers["DS"] if self.rejects(ds, keys.values, now))
                    yield from (Bogus(server, ds, ns, keys) for ds in unfit)
