"""Stories about a zone with hand-made wildcards, and with hand-made records that point to its other names."""

from collections.abc import Iterator

from libdnsapi.api.source_metadata.names import ORDINARY_NAMES
from tests.simulation.authors.author import PAUSES, Author
from tests.simulation.judge.objects import Objects
from tests.simulation.story import Step, step

TEAMS = ("team-a", "team-a", "team-a", "team-b", "team-b", "dns")
HOSTS = ("app", "apps", "eu", "db.eu", "mx.apps", "shop.apps", "api.shop.apps", "team-a.apps", "www.team-a.apps")
"""Teams want them, and strangers have them or point to them."""
WILDCARDS = ("any", "any.apps", "any.apps", "any.eu", "any.shop.apps")
TEXTS = ("_verify.shop.apps", "s1._domainkey.apps", "_acme-challenge.shop.apps")
POINTERS = (("portal", "CNAME"), ("old.eu", "CNAME"), ("apex", "MX"), ("_sip._tcp", "SRV"), ("lab", "NS"))
ALIASES = (("cdn", "A"), ("cdn", "AAAA"))
RULES = (
    (".+",),
    (".+",),
    (ORDINARY_NAMES,),
    (r"(.+\.)?{namespace}\.apps", ORDINARY_NAMES),
    (r"(.+\.)?{namespace}\.apps", r"app|mx\.apps|\*", r"eu|.*\.eu"),
    (r".*\.apps", r"api\.shop\.apps", ".+"),
)
"""Open rules, and those that spell names out. Unlike the rules of `init`, they admit delegations."""


class OtherNamesAuthor(Author):
    """Teams ask for names at, above and below those on which the strangers' records depend."""

    SCENES = 10
    PROVIDERS = ("route53", "cloudflare", "rfc2136", "google", "azure", "bridge", "ids-only", "no-promises")

    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        has_aliases = self.PROVIDERS[seed % len(self.PROVIDERS)] in {"route53", "azure"}
        self._pointers = (*POINTERS, *ALIASES) if has_aliases else POINTERS
        self._hosts = self._random.sample(HOSTS, self.one(4, 6, len(HOSTS)))
        self.options |= {"protected": self.one(False, True), "most_deletions": 100}

    def _opening(self) -> Iterator[Step]:
        yield step("time.wait", 30)
        yield self._new_rules()
        yield self._wildcard("put")
        yield from (self._pointer() for _ in range(self.one(1, 2, 3)))
        yield from (self._strangers_write() for _ in range(self.one(0, 1, 2)))
        yield step("owner.ask_for_comparison")
        yield step("time.wait", 30)

    def _scene(self, objects: Objects) -> Iterator[Step]:
        self._choose_subject([claim for claim in objects.claims.values() if "_" not in claim.name])
        if self._random.random() < 0.4:
            yield self.one(*self._faults)()
        for _ in range(self.one(1, 2, 3)):
            yield from self._events(objects)
            yield step("time.wait", self.one(0, 0, *PAUSES))
        yield step("time.wait", self.one(0, 0, 30, 30, 30, 330))

    def _events(self, _objects: Objects) -> Iterator[Step]:
        one = self.one
        match one("create", "create", "create", "create", "change", "change", "stranger", "confirm", "own"):
            case "create":
                yield from (self._creation(near=False) for _ in range(one(1, 1, 2)))
            case "change":
                yield self._change()
            case "stranger":
                yield self._strangers_write()
                yield one(step("owner.ask_for_comparison"), step("time.wait", 0))
            case "confirm":
                yield step("owner.list_takeovers")
                yield one(step("time.wait", 0), step("time.wait", 0), self._pointer())
                yield step("owner.confirm_takeovers")
                yield step("owner.end_confirmations")
            case _:
                yield one(self._new_rules(), step("owner.ask_for_comparison"), self._import())

    def _new_rules(self) -> Step:
        return step("owner.allow", *self.one(*RULES))

    def _creation(self, *, near: bool) -> Step:
        one, team = self.one, self.one(*TEAMS)
        host = self._name if near else one(*self._hosts)
        return self.pick(
            (10, step("tenants.create", team, host, one("A", "A", "A", "AAAA", "CNAME", "TXT"))),
            (3, step("tenants.create", team, host, "NS")),
            (1, step("tenants.point", team, host, one(*self._hosts))),
            (2, step("tenants.create", team, one(*WILDCARDS), one("A", "A", "CNAME", "TXT"))),
            (1, step("tenants.create", team, one(*TEXTS), "TXT")),
        )

    def _change(self) -> Step:
        return self.pick(
            (3, step("tenants.delete", self._claim)),
            (2, step("tenants.delete_at_once", self._claim)),
            (3, step("tenants.replace", self._claim, self.one("A", "CNAME", "CNAME", "NS"), pause=self.one(0, 1, 15))),
            (2, self._creation(near=True)),
            (1, step("tenants.edit", self._claim, series=2)),
            (1, step("tenants.abandon", self._claim)),
        )

    def _import(self) -> Step:
        """The Zone's owner begins to manage a hand-made record."""
        return step("tenants.adopt", "dns", *self.one((self.one(*WILDCARDS), "A"), ("portal", "CNAME")))

    def _strangers_write(self) -> Step:
        one, host = self.one, self.one(*self._hosts)
        return self.pick(
            (3, self._pointer()),
            (2, step("stranger.write", "delete", *one(*self._pointers))),
            (3, self._wildcard(one("put", "delete"))),
            (3, step("stranger.write", one("put", "put", "delete"), host, one("A", "A", "TXT"))),
            (1, step("stranger.point", one(host, one(*WILDCARDS)), "CNAME", one(*self._hosts))),
            (1, step("external_dns.publish", "blue", host, "A")),
            (1, step("external_dns.mark", "blue", host, "A")),
        )

    def _wildcard(self, action: str) -> Step:
        return step("stranger.write", action, self.one(*WILDCARDS), self.one("A", "A", "A", "CNAME", "TXT"))

    def _pointer(self) -> Step:
        return step("stranger.point", *self.one(*self._pointers), self.one(*self._hosts))
