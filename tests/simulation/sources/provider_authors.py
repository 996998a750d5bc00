"""The kinds of story about Cloudflare's proxy, and about an inside view."""

from collections.abc import Callable, Iterator

from tests.simulation.sources.authors import GATEWAYS, NAMESPACES, SourcesAuthor
from tests.simulation.sources.views import INSIDE
from tests.simulation.sources.wishes import Wishes
from tests.simulation.story import Step, step


class ProxyAuthor(SourcesAuthor):
    """Pipelines, Gateways and objects switch the proxy on and off. Some names and ports cannot use it."""

    KINDS = (*SourcesAuthor.KINDS, "Service", "TCPRoute")
    HOSTS = ("www", "api", "shop", "www api", "*.apps", "s1._domainkey", "_acme shop")
    BALANCERS = ("one", "one", "two", "dual", "host", "host", "tunnel", "tunnel")

    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        self.options["protected"] = self.one(False, False, True)

    def _opening(self) -> Iterator[Step]:
        yield step("pipeline.set_proxy", self.one(None, "true", "true"))
        yield self._edit_gateway()
        yield from super()._opening()

    def _new_app(self) -> Step:
        usual = super()._new_app()
        return step(usual.action, *usual.args, **usual.kwargs, **self._draw_settings(), port=self.one(443, 22))

    def _draw_settings(self) -> dict[str, str]:
        return {"proxied": self.one("", "", "", "true", "false"), "ttl": self.one("", "", "120", "600")}

    def _edit_gateway(self) -> Step:
        return step("platform.gateway", self.one(*GATEWAYS), self.one(*self.BALANCERS), **self._draw_settings())

    def _choices(self, wishes: Wishes) -> list[tuple[float, Step]]:
        one = self.one
        return [
            *super()._choices(wishes),
            (10, self._change(**self._draw_settings())),
            (3, self._change(port=one(443, 8080, 22, 5432))),
            (5, self._edit_gateway()),
            (5, step("pipeline.set_proxy", one(None, "true", "true", "false"))),
        ]


class InsideAuthor(SourcesAuthor):
    """Objects have public addresses, private ones, or both. Only some stories have host names as targets.

    The networks of the two pipelines do not separate host names, so those stories give each an object filter too.
    """

    BALANCERS = ("both", "both", "other-both", "other-both", "one", "dual", "private")

    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        self.options |= {"pipeline": self.one("managed", "cluster", "cluster"), "inside": True}
        self.options["protected"] = self.one(False, True)
        self._has_hosts = self.one(False, True)
        if self._has_hosts:
            self.BALANCERS = (*self.BALANCERS, "host", "elb")

    def steps(self, wishes: Wishes, *_inside: Wishes) -> Iterator[Step]:
        yield from super().steps(wishes)

    def _opening(self) -> Iterator[Step]:
        if self._has_hosts:
            yield step("pipeline.apply", annotationFilter="!unpublished")
            yield step("inside.apply", annotationFilter="!unpublished")
        for name in GATEWAYS:
            yield step("platform.gateway", name, self.one(*self.BALANCERS))
        yield from super()._opening()

    def _choices(self, wishes: Wishes) -> list[tuple[float, Step]]:
        one = self.one
        return [
            *super()._choices(wishes),
            (2, step("inside.apply", labelFilter=one(None, None, "tier=public"))),
            (1, step("inside.apply", namespaces=one(None, [one(*NAMESPACES)]))),
            (1, step("inside.exclude", *one([], ["www"]))),
            (2, step("pipeline.confirm")),
        ]

    def _all_faults(self) -> list[Callable[[], Step]]:
        def stop_one_view() -> Step:
            return step("machine.kill", self.one("public", INSIDE), down_for=self.one(1, 40, 400))

        return [*super()._all_faults(), stop_one_view, stop_one_view]
