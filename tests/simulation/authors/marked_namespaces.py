"""Stories of a migration in which several teams ask for the names that ExternalDNS has published for one of them."""

from collections.abc import Iterator

from tests.simulation.actors.stranger import THEIRS
from tests.simulation.authors.author import PAUSES, Author
from tests.simulation.judge.objects import Objects
from tests.simulation.story import Step, step

OWNER = "blue"
TEAMS = ("team-a", "team-b")
HOSTS = ("www", "api")


class MarkedNamespacesAuthor(Author):
    """The markers name namespaces, and ExternalDNS may still rewrite them."""

    SCENES = 8
    PROVIDERS = ("route53", "cloudflare", "rfc2136", "google", "azure")

    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        self.options |= {"protected": self.one(False, True), "most_deletions": 100}

    def _opening(self) -> Iterator[Step]:
        yield step("time.wait", 5)
        yield step("migrations.permit", OWNER)
        for host in HOSTS:
            yield step("external_dns.publish_for", self.one(*TEAMS), OWNER, host, "A")
        yield step("owner.ask_for_comparison")
        yield step("time.wait", 30)

    def _scene(self, objects: Objects) -> Iterator[Step]:
        if self._random.random() < 0.4:
            yield self.one(*self._faults)()
        for _ in range(self.one(1, 2, 3)):
            yield from self._events(objects)
            yield step("time.wait", self.one(0, 0, *PAUSES))
        yield step("time.wait", self.one(0, 30, 30, 330))

    def _events(self, objects: Objects) -> Iterator[Step]:
        one, host = self.one, self.one(*HOSTS)
        claim = f"{one(*TEAMS)}/{host}-{one('a', 'a', 'a', 'cname')}"
        adoption = {"owner": OWNER, "overwrite": True, "preview": one(False, False, True)}
        previews = [str(each) for each in objects.claims.values() if each.is_preview]
        yield self.pick(
            (10, step("tenants.take_over", claim, **adoption, series=one(1, 2, THEIRS))),
            (5 * bool(previews), step("tenants.end_preview", one(*previews or [claim]))),
            (2, step("tenants.delete", claim)),
            (2, step("external_dns.publish_for", one(*TEAMS), OWNER, host, "A")),
            (1, step("owner.list_takeovers")),
            (1, step("owner.confirm_takeovers")),
        )
