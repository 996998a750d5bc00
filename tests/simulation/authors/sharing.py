"""Stories about two clusters in one hosted zone."""

from collections.abc import Iterator
from dataclasses import replace

from libdnsapi.api.names import SHARED_TAG
from tests.simulation.authors.author import Author
from tests.simulation.authors.edits import EditsAuthor
from tests.simulation.authors.groups import GroupsAuthor
from tests.simulation.judge.objects import Objects
from tests.simulation.story import Step, step

OUTAGES = (700, 2000, 7200)


class SharingAuthor(Author):
    """Lets another author write each scene, and gives it to one of the clusters. The subject passes between them."""

    AUTHORS: tuple[type[Author], ...] = (Author, Author, EditsAuthor, GroupsAuthor, GroupsAuthor)

    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        self._author = self.one(*self.AUTHORS)(seed)
        self._is_tagged = self.one(False, True)
        self.options |= {"clusters": 2, "tags": {SHARED_TAG: "true"} if self._is_tagged else {}}

    def steps(self, *clusters: Objects) -> Iterator[Step]:
        tagged_in, joins_in = sorted(self.one(0, 0, 3, 8, 12) for _ in range(2))
        yield from self._author._opening()
        for scene in range(self.SCENES):
            if scene == tagged_in and not self._is_tagged:
                yield self.one(step("owner.share"), step("owner.edit_class", tags={SHARED_TAG: "true"}))
            if scene == joins_in:
                yield step("green.owner.create_zone")
            is_green = scene >= joins_in and self.one(False, True)
            here, there = clusters[::-1] if is_green else clusters
            for each in self._meetings(there):
                yield _in(each, is_green=is_green)
            for each in self._author._scene(here):
                yield _in(each, is_green=is_green)
        # A removal of markers cannot know which ones the other cluster's RecordSets write, so it would never rest.
        yield from (_in(step("owner.remove_markers", None), is_green=each) for each in (False, True))

    def _meetings(self, other: Objects) -> Iterator[Step]:
        """Let a cluster fail for long, or want what the other one has."""
        one = self.one
        if one(True, *[False] * 9):
            yield step("machine.kill", "engine", down_for=one(*OUTAGES))
        if one(True, *[False] * 5):
            yield step("owner.allow_adoption", allowed=one(False, True))
        if one(True, *[False] * 19):
            yield step("owner.edit_class", tags=one(None, {"cost": one("a", "b")}))
        if other.claims and one(False, False, True):
            claim = one(*other.claims.values())
            place = claim.namespace, claim.key.name.partition(".")[0], claim.key.type
            adoption = step("tenants.adopt", *place, member=claim.key.member)
            yield one(adoption, adoption, step("tenants.create", *place, series=one(1, 2)))


def _in(each: Step, *, is_green: bool) -> Step:
    return replace(each, action=f"green.{each.action}") if is_green and each.action != "time.wait" else each
