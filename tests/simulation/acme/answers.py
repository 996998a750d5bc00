"""Judges what a resolver gets for the hosts below a wildcard (RFC 4592, 3.3.1)."""

from collections.abc import Iterator

from tests.simulation.judge.resolver import Question, Served, ask, is_within
from tests.simulation.world.records import DOMAIN, Records, full_name
from tests.simulation.world.zone import Write

HOSTS = ("shop", "shop", "api.shop", "a.b", "www")
WILDCARD = f"*.{DOMAIN}"
_PROBES = sorted({full_name(name) for host in (*HOSTS, "b") for name in (host, f"below.{host}")})


def resolve(records: Records, name: str, type_: str) -> list[str]:
    """Return the values of this type or of a CNAME, from the name itself or from the wildcard that applies."""
    return sorted(record.value for record in ask(Served((), records), Question(name, type_)))


class AnswerJudge:
    """`claimed` has the hosts that got RecordSets of their own, which rightly end the wildcard.

    `earlier` has the names that existed before the first Challenge.
    """

    def __init__(self, *, is_atomic: bool) -> None:
        self._is_atomic = is_atomic
        self.claimed, self.earlier, self.strangers = set[str](), set[str](), set[str]()

    def lost_by(self, write: Write) -> Iterator[str]:
        """Yield the questions that a write leaves without an answer.

        Where each record set needs its own call, answers are promised only for the hosts that have a token.
        """
        tokens = [one.key.name for one in write.after.values() if one.key.type == "TXT"]
        for name, type_ in self._questions(write.before):
            has_token = any(is_within(token, name.removeprefix("below.")) for token in tokens)
            if (self._is_atomic or has_token) and not resolve(write.after, name, type_):
                yield f"{name} {type_}"

    def disturbed_by(self, write: Write) -> Iterator[str]:
        """Yield the hosts of strangers at or below which a write changes other records than tokens."""
        changed = set(write.before.values()) ^ set(write.after.values())
        names = {one.key.name for one in changed if not one.key.name.startswith("_acme-challenge.")}
        yield from sorted(host for host in self.strangers if any(is_within(name, host) for name in names))

    def wrong(self, records: Records, *, is_over: bool) -> Iterator[str]:
        """Yield what is wrong at rest: an answer that is not the wildcard's, or a copy without a Challenge."""
        for name, type_ in self._questions(records):
            if (found := resolve(records, name, type_)) != resolve(records, f"other.{DOMAIN}", type_):
                yield f"{name} {type_} answers {found}"
        for record in records.values() if is_over else ():
            if record.key.name not in self.earlier | self.claimed:
                yield f"{record} remains"

    def _questions(self, records: Records) -> list[tuple[str, str]]:
        tops = {".".join(name.split(".")[-3:]) for name in self.claimed}
        types = {one.key.type for one in records.values() if one.key.name == WILDCARD}
        names = [name for name in _PROBES if not any(is_within(name, top) for top in tops)]
        return [(name, type_) for name in names for type_ in sorted(types)]
