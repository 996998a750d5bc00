"""Judges each write by what resolvers can have cached. It shares no code with the controllers."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from math import inf

from libdnsapi.engine.adapter import RecordKey
from tests.simulation.dnssec.caches import KEY_TTL, Answer, Bogus, Caches, fits
from tests.simulation.dnssec.objects import CHILDREN, PARENT, Objects, is_live
from tests.simulation.dnssec.provider import WRITES
from tests.simulation.judge.exceptions import Excuse
from tests.simulation.judge.judge import BrokenPromiseError
from tests.simulation.judge.objects import Document
from tests.simulation.world.network import Network
from tests.simulation.world.records import CHILD_DOMAIN

VALID = "No answer becomes bogus"
STAYS_SIGNED = "Signing outlives the DS"
ASKED = "Only a person gives up security"
TRUE = "The status is true"
NOTICE = 10
"""Seconds of undisturbed work in which a controller must see an edit, or act on what it has read."""


class ChainJudge:
    """Is told of every change of an object, and of every call and change at the provider."""

    def __init__(self, objects: Objects, parent_id: str, networks: Sequence[Network]) -> None:
        self.objects, self._provider, self._parent_id, self._networks = objects, objects.provider, parent_id, networks
        self.caches = Caches()
        self.last_write = 0.0
        self.restored_at = inf
        self.may_lose_ds = False
        """True if anything has asked for the DS to go since everything was last at rest."""
        self._had_claim = False
        self._may_stop_until: dict[str, float] = defaultdict(lambda: -inf)
        self._listed_ttl: dict[str, int] = defaultdict(int)
        self._offered: dict[str, list[str]] = {}
        self._findings: list[BrokenPromiseError] = []

    @property
    def now(self) -> float:
        return self._networks[0].clock.monotonic()

    def broken(self, promise: str, what: str) -> None:
        self._note(promise, what)
        self.check()

    def check(self) -> None:
        self._note_wishes()
        if self._findings:
            raise self._findings[0]

    def object_changed(self, kind: str, _event: str, document: Document) -> None:
        self.last_write = self.now
        if kind == "Zone" and (name := document["metadata"]["name"]) in CHILDREN:
            self._note_wishes()
            self._check_offer(name)

    def called(self, name: str, args: Sequence[object], sent_at: float) -> None:
        zone_id, shown = args[0], []
        if name in WRITES:
            self.last_write = self.now
            self.changed(sent_at)
        elif zone_id == self._parent_id:
            shown = ["NS", "DS"] if name == "page" or (name == "look_up" and CHILD_DOMAIN in args[1]) else []
        elif keys := self._provider.keys.get(zone_id):
            if name == "page":
                self._listed_ttl[zone_id] = self._provider.largest_ttl(zone_id)
            if name == "signing" and self._listed_ttl[zone_id] >= self.caches.current(keys.server).ttl:
                shown = [keys.server]
        for answer in map(self.caches.current, shown):
            answer.read_at = min(answer.read_at, self.now)

    def changed(self, sent_at: float | None) -> None:
        """Note what the name servers answer now. A change without `sent_at` is a stranger's, and is not judged."""
        caches, now = self.caches, self.now
        before = {each.content for each in caches.bogus(now)}
        was_dark = {
            each.server for each in caches.bogus(now) if each.ds.until == each.ns.until == each.keys.until == inf
        }
        ended = self._serve(is_ours=sent_at is not None)
        if sent_at is None:
            return
        for subject, old in ended.items():
            self._check_end_of(subject, old, sent_at)
        for each in caches.bogus(now):
            is_repair = each.server in was_dark and fits(each.ds.values, caches.current(each.server).values)
            if each.content not in before and not is_repair and not self._is_excused(each, sent_at):
                what = "other keys" if each.keys.values else "unsigned answers"
                new = "DS" if each.ds.since == now else "delegation" if each.ns.since == now else "signing"
                self._note(VALID, f"the new {new} lets the DS of {each.ds.since:.0f} s meet {what} of {each.server}")

    def _serve(self, *, is_ours: bool) -> dict[str, Answer]:
        """Return the last answers of the records and the signing that have ended."""
        caches, now, ended = self.caches, self.now, dict[str, Answer]()
        served = {subject: Answer(values, ttl, now, is_ours) for subject, values, ttl in self._served()}
        for subject, new in served.items():
            if (old := caches.current(subject)).values and not new.values:
                ended[subject] = old
            caches.serve(subject, new, self._provider.propagation if is_ours else 0)
        for subject in sorted(caches.answers.keys() - served.keys()):
            if (gone := caches.current(subject)).until == inf:
                gone.until = now
                if gone.values and self._may_stop_until[subject] == inf and not self._provider.is_manual:
                    ended[subject] = gone  # the deletion of a zone whose signing is ours
        return ended

    def _served(self) -> Iterator[tuple[str, frozenset[str], int]]:
        provider = self._provider
        for type_ in ("NS", "DS"):
            records = provider.zones[self._parent_id].records.get(RecordKey(CHILD_DOMAIN, type_), ())
            yield type_, frozenset(each.value.lower().rstrip(".") for each in records), records[0].ttl if records else 0
        for zone_id, keys in provider.keys.items():
            ttl = provider.largest_ttl(zone_id)
            yield keys.server, frozenset(keys.published), min(ttl, KEY_TTL) if keys.signs else ttl

    def _check_end_of(self, subject: str, old: Answer, sent_at: float) -> None:
        if subject == "DS" and not self.may_lose_ds:
            self._note(ASKED, "the DS was removed")
        if subject in {"DS", "NS"}:
            return
        asked_until = self._may_stop_until[subject]
        if asked_until < sent_at and not Excuse.NOT_NOTICED_YET.covers(self._is_recent(asked_until, sent_at)):
            self._note(ASKED, f"signing stopped on {subject}")
        for ds in (each for each in self.caches.answers["DS"] if self.caches.rejects(each, frozenset(), self.now)):
            if fits(ds.values, old.values) and not self._is_unknown("DS", ds, sent_at):
                self._note(STAYS_SIGNED, f"signing stopped on {subject}, but the DS of {ds.since:.0f} s still counts")

    def _check_offer(self, child: str) -> None:
        """A person takes a DS to the registrar as soon as the status shows it."""
        keys, ds = self.objects.keys(child), self.objects.status(child).get("ds", [])
        had_one, self._offered[child] = self._offered.get(child), ds
        if had_one or not ds or keys is None:
            return
        if Excuse.NOT_NOTICED_YET.covers(self.restored_at <= self.now and self._is_recent(self.restored_at, self.now)):
            return  # the status of the backup
        if any(fits(each.values, keys.made) for each in self.caches.cached("DS", self.now)):
            return  # the parent's DS was there first, so the offer does no harm
        for each in self.caches.cached(keys.server, self.now):
            if not each.values and not self._is_unknown(keys.server, each, self.now):
                self._note(TRUE, f"{child} offers a DS, but unsigned answers are cached until {each.expires:.0f} s")

    def _note_wishes(self) -> None:
        objects = self.objects
        target = objects.followed("ds")
        self._had_claim |= bool(objects.claim("ds"))
        self.may_lose_ds |= self._had_claim and not is_live(objects.claim("ds"))
        for child in CHILDREN:
            if (keys := objects.keys(child)) is None:
                continue
            wish, is_deleted = objects.wish(child), not is_live(objects.zone(child))
            stops = wish == "Unsigned" or (is_deleted and bool(wish))
            self._may_stop_until[keys.server] = inf if stops else min(self._may_stop_until[keys.server], self.now)
            if child == target or fits(self.caches.current("DS").values, keys.published):
                own = [key for each in self.caches.answers[keys.server] for key in each.values]
                ds = self.caches.current("DS").values
                is_of_no_use = bool(ds) and not (fits(ds, own) and keys.server in self.caches.current("NS").values)
                self.may_lose_ds |= stops or is_deleted or keys.deletes_ds or is_of_no_use

    def _is_excused(self, bogus: Bogus, sent_at: float) -> bool:
        answers = {"DS": bogus.ds, "NS": bogus.ns, bogus.server: bogus.keys}
        return any(self._is_unknown(*each, sent_at) for each in answers.items() if each[1].since < self.now)

    def _is_unknown(self, subject: str, answer: Answer, sent_at: float) -> bool:
        """Return True if no controller could have known of an answer when it made a call."""
        if answer.is_ours or (subject == "DS" and not self.objects.zone(PARENT)):  # a registry's DS must be assumed
            return False
        was_watched = any(each.read_at <= answer.until for each in self.caches.answers[subject])
        is_missed = was_watched and answer.until < inf and answer.read_at == inf
        return Excuse.ANSWER_BETWEEN_READS.covers(is_missed or self._is_recent(answer.since, sent_at))

    def _is_recent(self, moment: float, until: float) -> bool:
        """Return True if the controllers had no undisturbed time between these two."""
        if moment == -inf:
            return False
        starts = range(int(moment) + 1, int(until) - NOTICE)
        return not any(all(each.worked(start, start + NOTICE) for each in self._networks) for start in starts)

    def _note(self, promise: str, what: str) -> None:
        self._findings.append(BrokenPromiseError(promise, f"at {self.now:.2f} s, {what}"))
