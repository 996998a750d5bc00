"""A cluster in which the sources controller writes the RecordSets. Only Route 53 has a child zone."""

from collections.abc import Callable, Sequence
from functools import partial

from libdnsapi.api.dns.provider import PROVIDERS
from libdnsapi.api.meta import NAMESPACES, SECRETS, JsonObject, ObjectKey, ResourceType
from libdnsapi.runtime.manager import Manager
from sources_controller.assembly import add_sources
from sources_controller.settings import SourcesSettings
from tests.simulation.sources.accounts import CREDENTIALS, INSTALLATIONS
from tests.simulation.sources.judge import SourcesJudge, ZoneLog
from tests.simulation.sources.manifests import HOME, RESOURCES, TCP_ROUTES
from tests.simulation.sources.views import INSIDE, INSIDE_VIEW, View
from tests.simulation.world.calls import Calls
from tests.simulation.world.cluster import ApiServer
from tests.simulation.world.network import Network, Route
from tests.simulation.world.process import Events, Process
from tests.simulation.world.records import CHILD_DOMAIN
from tests.simulation.world.world import Stage, World
from tests.simulation.world.zone import Zone

SETTINGS = SourcesSettings(source=("ingress", "gateway-httproute", "service", "crd"), pipeline_namespace=HOME)
_WITH_TCP_ROUTES = SourcesSettings(source=(*SETTINGS.source, "gateway-tcproute"), pipeline_namespace=HOME)


class BothEngines:
    """An accident cannot tell whose request it meets, so it ends the controllers of both views."""

    def __init__(self, *processes: Process) -> None:
        self._processes = processes

    def kill(self, down_for: float) -> None:
        for process in self._processes:
            process.kill(down_for)


class SourcesWorld(World):
    """It begins with the parent's zone and three processes. The guard has its usual limits.

    With `inside`, a DNS server has a zone of the same domain, with its own controller and judge.
    """

    def __init__(self, stage: Stage, *, grants: bool = False, inside: bool = False) -> None:
        self.provider, self.clock, self.run, self.wait = stage.provider, stage.clock, stage.run, stage.wait
        self.zone, self.child = stage.zone, stage.child
        self.network, self.api, self.events = Network(self.clock, stage.counts), ApiServer(self.clock), Events()
        self.judges: list[SourcesJudge] = stage.judges
        """One for each view, the public one first."""
        view = View(self.provider, is_split=inside)
        self.resources = [kind for kind in RESOURCES.values() if view.has_proxy or kind != TCP_ROUTES]
        """The kinds of source object. TCP routes differ from others only behind a proxy."""

        engine = self._add_view(view, (self.zone, self.child))
        sources = partial(add_sources, settings=_WITH_TCP_ROUTES if view.has_proxy else SETTINGS)
        programs = {"core": self._prepare_core(grants=grants), "engine": engine, "sources": sources}
        self.processes = {route: self._start(route, program) for route, program in programs.items()}
        if inside:
            self._add_inside_view()

    @property
    def judge(self) -> SourcesJudge:
        return self.judges[0]

    def find_judge(self, kind: str, document: JsonObject) -> SourcesJudge:
        """Return the judge of a Zone's or RecordSet's view."""
        return next(judge for judge in self.judges if judge.view.shows(kind, document))

    def _add_view(self, view: View, zones: Sequence[Zone]) -> Callable[[Manager], None]:
        """Create the first of the zones, and a judge. Return the program of the provider's controller."""
        judge = SourcesJudge(zones, self.network, view)
        self.judges.append(judge)
        self.api.watchers.append(judge.object_changed)
        for zone in zones:
            zone.logs[self.network] = ZoneLog(partial(judge.written, zone), judge.read)

        installation = INSTALLATIONS[view.provider.chart]
        zones[0].create()
        zones[0].id = installation.zone_id or zones[0].id
        self.api.seed(PROVIDERS, view.provider.document)
        if installation.settings.secret_namespaces:
            self.api.seed(SECRETS, {"metadata": {"namespace": HOME, "name": CREDENTIALS}, "data": {}})
        return installation.prepare(view.provider, [Calls(zone, self.network) for zone in zones])

    def _add_inside_view(self) -> None:
        provider = INSIDE_VIEW.provider
        new_zone = partial(Zone, self.clock, self.network.counts, provider.excludes, provider.id_form)
        inside = self._start("engine", self._add_view(INSIDE_VIEW, (new_zone(), new_zone(domain=CHILD_DOMAIN))))
        public = self.processes["engine"]
        self.processes |= {"public": public, INSIDE: inside, "engine": BothEngines(public, inside)}

    def _start(self, route: Route, program: Callable[[Manager], None]) -> Process:
        return Process(route, self.api, self.network, self.events, program)

    def put(self, resource: ResourceType, key: ObjectKey, body: JsonObject) -> bool:
        """Create or replace an object with its status. Return False if the API server would refuse that."""
        is_refused = resource in self.api.missing or self.network.admission.refuses(resource, body)
        if is_refused or not self._has_namespace(key.namespace):
            return False
        old = self.api.read(resource, key) or {"metadata": {"generation": 0}}
        metadata = old["metadata"] | body.get("metadata", {}) | {k: v for k, v in key._asdict().items() if v}
        metadata["generation"] += old.get("spec") != body["spec"]
        for parent in body.get("status", {}).get("parents", ()):
            parent["conditions"][0]["observedGeneration"] = metadata["generation"]
        self.api.seed(resource, old | body | {"metadata": metadata})
        return True

    def _has_namespace(self, name: str) -> bool:
        found = self.api.read(NAMESPACES, ObjectKey("", name))
        if name and found is None:
            metadata = {"name": name, "labels": {"dns": "yes"}, "finalizers": ["kubernetes"]}
            self.api.seed(NAMESPACES, {"metadata": metadata})
        return found is None or "deletionTimestamp" not in found["metadata"]
