"""Stories about a protected Zone that was in use before: teams want names at which strangers have other types."""

from collections.abc import Iterator

from tests.simulation.actors.contents import NAMES
from tests.simulation.authors.author import PAUSES
from tests.simulation.authors.protection import ProtectionAuthor
from tests.simulation.judge.objects import Objects
from tests.simulation.story import Step, step


class UnmanagedAuthor(ProtectionAuthor):
    """Half of the scenes are those of a protected Zone."""

    SCENES = 16
    WANTED = ("A", "AAAA", "AAAA", "CNAME", "HTTPS")

    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        self._types = self.WANTED

    def _opening(self) -> Iterator[Step]:
        yield step("time.wait", 30)
        for name in NAMES:
            yield step("stranger.write", "put", name, self.one("A", "A", "AAAA", "TXT", "TXT", "CNAME"))
        yield step("owner.ask_for_comparison")
        yield from super()._opening()

    def _events(self, objects: Objects) -> Iterator[Step]:
        if self.one(False, True):
            yield from super()._events(objects)
            return
        for _ in range(self.one(1, 2, 3)):
            yield from self._contest(objects)
            yield step("time.wait", self.one(*PAUSES))

    def _contest(self, _objects: Objects) -> Iterator[Step]:
        one, name = self.one, self._name
        match one("want", "want", "want both", "write", "write", "confirm"):
            case "want":
                yield step("tenants.create", "team-a", name, one(*self.WANTED))
            case "want both":
                yield from (step("tenants.create", "team-a", name, type_) for type_ in ("A", "AAAA"))
            case "write":
                yield step("stranger.write", one("put", "put", "delete"), name, one("A", "AAAA", "TXT"))
                yield one(step("owner.ask_for_comparison"), step("time.wait", 0))
            case _:
                yield step("owner.list_takeovers", other_types=one(False, True, True))
                yield step("owner.confirm_takeovers")
                yield step("owner.end_confirmations")


class UnmanagedWithoutHttpsAuthor(UnmanagedAuthor):
    """For the providers that have no HTTPS records."""

    WANTED = ("A", "AAAA", "AAAA", "CNAME")


class UnmanagedProxyAuthor(UnmanagedAuthor):
    """At Cloudflare a CNAME can stand beside a text, and an edit of its proxy can hide that text."""

    WANTED = ("A", "AAAA", "CNAME", "CNAME", "HTTPS", "TXT")

    def _contest(self, objects: Objects) -> Iterator[Step]:
        yield from super()._contest(objects)
        if self.one(False, False, True):
            yield step("tenants.adopt", "dns", self._name, "TXT")
        claim = f"team-a/{self._name}-cname"
        yield step("tenants.set_options", claim, **self.one({"proxied": True}, {"proxied": True}, {}))
