"""The kinds of story about the sources."""

from collections.abc import Callable, Iterator

from tests.simulation.authors.author import PAUSES, Author
from tests.simulation.sources.wishes import Wishes
from tests.simulation.story import Step, step

NAMESPACES = ("team-a", "team-a", "team-a", "team-b")
POLICIES = ("sync", "upsert-only", "upsert-only", "create-only")
GATEWAYS = ("east", "west")


class SourcesAuthor(Author):
    """Objects come and go while their addresses change. A scene is about one object."""

    SCENES = 14
    KINDS = ("Ingress", "Ingress", "HTTPRoute", "HTTPRoute", "Service", "DNSEndpoint")
    HOSTS = ("www", "api", "shop", "www api", "*.apps", "www.sub", "mail taken")
    BALANCERS = ("one", "one", "two", "two", "dual", "host", "elb", "cdn")

    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        self.options = {"pipeline": self.one("managed", "managed", "cluster", "cluster", "tenant"), "policy": "sync"}
        self._source = self._new_source()
        self._pries = seed % 2 == 1
        self._has_standbys = seed % 3 == 2

    def steps(self, wishes: Wishes) -> Iterator[Step]:
        yield step("stranger.write", "put", "taken", "A")
        yield from self._opening()
        yield step("time.wait", 60)
        for _ in range(self.SCENES):
            if known := wishes.moments[-1].wishes:
                wish = self.one(*known)
                self._source, self._name = wish.source, wish.host.rsplit(".", 2)[0]
            yield from (self.one(*self._faults)() for _ in range(self.one(0, 0, 0, 1, 2)))
            has_standby = self._has_standbys and self.one(False, True)
            if has_standby:
                yield step("machine.add_standby", "sources", self.one(self._source.partition("/")[0], "Gateway"))
            for _ in range(self.one(1, 1, 2, 3)):
                yield self.pick(*self._choices(wishes))
                yield step("time.wait", self.one(*PAUSES))
            yield step("time.wait", self.one(0, 30, 30, 30, 120, 280, 400))
            if has_standby:
                yield step("machine.fail_over", "sources", late_by=self.one(4, 90))
                yield step("time.wait", self.one(0, 30, 120))
        used = {wish.source.partition("/")[0] for wish in wishes.moments[-1].wishes}
        if kinds := sorted(used & {"HTTPRoute", "DNSEndpoint"}):
            yield from self._reinstallation(self.one(*kinds))

    def _reinstallation(self, kind: str) -> Iterator[Step]:
        """A process that starts while a CRD is missing has never seen that kind."""
        yield step("machine.delay_watch", "sources", "CustomResourceDefinition", self.one(0, 10))
        yield step("platform.remove_kind", kind)
        yield step("time.wait", 15)
        yield step("machine.kill", "sources")
        yield step("time.wait", self.one(30, 400))
        yield step("platform.install_kinds")
        yield step("teams.apply_all")

    def _opening(self) -> Iterator[Step]:
        yield from (self._new_app() for _ in range(self.one(3, 4, 5)))

    def _new_source(self, namespace: str = "") -> str:
        return f"{self.one(*self.KINDS)}/{namespace or self.one(*NAMESPACES)}/{self.one('web', 'app', 'site')}"

    def _new_app(self) -> Step:
        fields = {"hosts": self.one(*self.HOSTS), "balancer": self.one(*self.BALANCERS), "gateway": self.one(*GATEWAYS)}
        return step("teams.apply", self._new_source(), **fields)

    def _change(self, **fields: object) -> Step:
        return step("teams.apply", self._source, **fields)

    def _choices(self, wishes: Wishes) -> list[tuple[float, Step]]:
        one, now, balancer = self.one, wishes.moments[-1], self.one(*self.BALANCERS)
        is_narrow = any("labelFilter" in each["spec"] for each in now.pipelines)
        heir = self._new_source(one("", *[self._source.split("/")[1]] * 2))
        return [
            (12 if len(now.wishes) < 4 else 2, self._new_app()),
            (3, step("teams.delete", self._source)),
            (5, step("teams.move", self._source, heir, pause=one(0, 1, 40), balancer=one("none", balancer, balancer))),
            (6, self._change(balancer=balancer, gateway=one(*GATEWAYS), accepted=True, mistyped=False)),
            (2, self._change(hosts=one(*self.HOSTS))),
            (3, self._change(balancer="none", accepted=False)),
            (1.5, self._change(mistyped="HTTPRoute" not in self._source, pries=self._pries)),
            (1, self._change(tier=one("public", "test"))),
            (1, step("teams.delete_namespace", one(*NAMESPACES), records_first=one(False, True))),
            (0.7, step("teams.delete_record_sets", self._name)),
            (0.7, step("teams.copy_record_set")),
            (3, step("platform.gateway", one(*GATEWAYS), one("none", balancer, balancer))),
            (0.7, step("platform.gateway", one(*GATEWAYS), balancer, routes_from="Same")),
            (0.7, step("platform.delete_gateway", one(*GATEWAYS))),
            (2, step("platform.remove_kind", one("HTTPRoute", "HTTPRoute", "DNSEndpoint"))),
            (15 * bool(wishes.removed_kinds), step("platform.install_kinds")),
            (2, step("teams.apply_all")),
            (1, step("pipeline.apply", labelFilter=one(None, "tier=public", "tier=public", "tier=test"))),
            (6 * is_narrow, step("pipeline.apply", labelFilter=None, namespaces=None)),
            (20 * (not now.pipelines), step("pipeline.apply")),
            (1.5, step("stranger.write", one("put", "put", "delete"), self._name, "TXT")),
        ]

    def _all_faults(self) -> list[Callable[[], Step]]:
        one = self.one
        kinds = (*self.KINDS, "Gateway", "ClusterDNSProvider", "Zone")

        def process() -> str:
            return one("sources", "sources", "sources", "core", "engine")

        return [
            lambda: step("machine.kill", process(), down_for=one(1, 1, 40, 400)),
            lambda: step("machine.kill_at", process(), after=one(False, True), skip=one(0, 1, 2), down_for=one(1, 40)),
            lambda: step("machine.replace_leader", "sources", skip=one(0, 1)),
            lambda: step("machine.fail_write", process(), applied=one(False, True), skip=one(0, 1)),
            lambda: step("machine.delay_watch", "sources", one(*kinds), one(1, 10, 100)),
            lambda: step("machine.delay_watch", one("sources", "core"), one("RecordSet", "Namespace"), one(1, 10, 100)),
            lambda: step("platform.forbid", one(*kinds), one(20, 400)),
            lambda: step("provider.refuse", self._name, one(5, 200)),
            lambda: one(step("provider.lose_answer"), step("provider.throttle", "write")),
        ]


class RoutingAuthor(SourcesAuthor):
    """Each name begins with a member that serves and one in reserve."""

    KINDS = ("Ingress", "Ingress", "Ingress", "HTTPRoute", "Service")

    def _opening(self) -> Iterator[Step]:
        self._roles = self.one(("primary", "secondary"), ("heavy", "idle"), ("heavy", "idle"), ("default", "local"))
        for host in ("www", "api"):
            for member, role in zip(("blue", "green"), self._roles, strict=True):
                source, balancer = (
                    f"{self.one(*self.KINDS)}/team-a/{host}-{member}",
                    self.one(*(each for each in self.BALANCERS if each != "host")),
                )
                yield step("teams.apply", source, hosts=host, member=member, role=role, balancer=balancer)

    def _choices(self, wishes: Wishes) -> list[tuple[float, Step]]:
        one = self.one
        member = {"member": one("blue", "red", "gold", "gray", "pink"), "refused": one(False, True)}
        return [
            *super()._choices(wishes),
            (20, self._change(**member)),
            (30, step("teams.move", self._source, self._new_source("team-a"), pause=one(0, 1, 40), **member)),
            (20, self._change(role=one(*self._roles), refused=one(False, False, False, True))),
            (3, self._change(member="")),
        ]


class PipelinesAuthor(SourcesAuthor):
    """The pipeline has any policy, and is renamed, narrowed and deleted."""

    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        self.options["policy"] = self.one("sync", *POLICIES)

    def steps(self, wishes: Wishes) -> Iterator[Step]:
        """At last the owner cleans up after a team, perhaps while a new team wants the same names."""
        yield from super().steps(wishes)
        namespace = self.one(*NAMESPACES)
        yield step("teams.delete_namespace", namespace)
        yield step("time.wait", self.one(6, 60))
        yield from (self.one(*self._faults)() for _ in range(self.one(0, 1)))
        yield step("kept_records.remove", namespace)
        yield step("time.wait", self.one(*PAUSES))
        yield self._new_app()

    def _opening(self) -> Iterator[Step]:
        yield step("pipeline.apply", namespaceHandover=self.one(None, True, True))
        yield from super()._opening()

    def _choices(self, wishes: Wishes) -> list[tuple[float, Step]]:
        one = self.one
        return [
            *super()._choices(wishes),
            (
                8,
                step(
                    "pipeline.rename",
                    one("main", "second", "third"),
                    prunes_first=one(False, True),
                    pause=one(0, 1, 40),
                ),
            ),
            (8, step("pipeline.clean_up")),
            (1.5, step("pipeline.delete")),
            (1.5, step("pipeline.apply", policy=one("sync", *POLICIES))),
            (3, step("pipeline.exclude", *one([], [], ["www"], ["api", "sub"]))),
            (2, step("pipeline.apply", namespaces=one(None, ["team-a"]), labelFilter=None)),
            (4, step("teams.delete_namespace", one(*NAMESPACES), records_first=one(False, True))),
        ]


class ChildAuthor(SourcesAuthor):
    """A stranger creates a hosted zone above live names, and may delegate to it later."""

    HOSTS = ("www.sub", "www.sub", "api.sub", "*.apps.sub", "www shop.sub")

    def _choices(self, wishes: Wishes) -> list[tuple[float, Step]]:
        return [
            *super()._choices(wishes),
            (8, step("stranger.create_child")),
            (8, step("pipeline.add_zones")),
            (4, step("stranger.delegate_child")),
            (1, step("stranger.write", "delete", "sub", "NS")),
        ]


class SourcesBulksAuthor(SourcesAuthor):
    """Every name counts as part of a bulk, so most RecordSets begin with core's finalizer."""

    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        self.options["bulks"] = True


class FloodAuthor(SourcesAuthor):
    """Teams go past a lowered limit of names for a while. In the end they delete these objects."""

    FLOOD = " ".join(f"flood{number}" for number in range(20))

    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        self.options["limits"] = {"MOST_UNPUBLISHED_NAMES": 8, "MOST_UNSERVED_NAMES": 1}
        self._floods = [f"Ingress/{namespace}/flood" for namespace in sorted(set(NAMESPACES))]

    def steps(self, wishes: Wishes) -> Iterator[Step]:
        flooding = set(self._floods)
        for each in super().steps(wishes):
            yield each
            # An object without an address has no wishes, so these would not show it.
            if each.action in {"teams.move", "teams.reinstall"} and each.args[0] in flooding:
                flooding.add(each.args[1])
        flooding |= {wish.source for wish in wishes.moments[-1].wishes if wish.host.startswith("flood")}
        yield step("teams.delete", *sorted(flooding))

    def _choices(self, wishes: Wishes) -> list[tuple[float, Step]]:
        flood = self.one(*self._floods)
        return [
            *super()._choices(wishes),
            (10, step("teams.apply", flood, hosts=self.FLOOD)),
            (3, step("teams.delete", flood)),
        ]
