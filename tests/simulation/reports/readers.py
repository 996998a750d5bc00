"""Runs the real commands as three users, with what the simulated API server lacks: Events, times of writes, a Lease."""

import json
from collections.abc import Callable
from datetime import datetime, timedelta
from enum import StrEnum

from kubectl_dns.client.cluster import Document
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import ObjectKey, ResourceType
from libdnsapi.api.source_metadata.names import CONTRIBUTORS_ANNOTATION
from libdnsapi.runtime.events import LIFETIME, PATIENCE, Event
from tests.kubectl_dns.connection.kinds import INSTALLED
from tests.kubectl_dns.connection.rights import ADMIN, READ, Right, make_owner_rights, make_team_rights
from tests.kubectl_dns.connection.stores import ApiStore
from tests.simulation.reports.wording import WordingJudge
from tests.simulation.sources.accounts import INSTALLATIONS
from tests.simulation.sources.manifests import RESOURCES, TCP_ROUTES
from tests.simulation.world.terminal import Terminal
from tests.simulation.world.world import World
from tests.sources_controller.world import GATEWAYS, HTTP_ROUTES

_TIMED = {*RESOURCES, GATEWAYS.kind, RECORD_SETS.kind}
_OF_TEAMS = ("recordsets", "zonegrants", "events", *(resource.plural for resource in RESOURCES.values()))


class User(StrEnum):
    ADMIN = "administrator"
    OWNER = "owner"
    """It has the Zone's namespace, and reads the teams' objects, but no Gateway, pipeline of the cluster, or Lease."""
    TEAM = "team"


class Readers(ApiStore):
    """Create it before the world runs. `home` is the namespace of the Zones."""

    def __init__(self, world: World, home: str) -> None:
        super().__init__(world.api, world.run)
        self._world = world
        self._home = home
        self.wording = WordingJudge(world)
        self._kinds = [*INSTALLED, HTTP_ROUTES, GATEWAYS]
        if world.provider.chart != "route53":
            self._kinds += [installation.controller.identities.resource for installation in INSTALLATIONS.values()]
        if world.provider.chart == "cloudflare":
            self._kinds.append(TCP_ROUTES)
        self._events: dict[tuple[str, str, str], tuple[datetime, Event]] = {}
        self._writes: dict[str, dict[str, tuple[object, datetime]]] = {}
        """By uid, for the spec and the status: the last content, and since when."""
        world.events.emit, world.events.emit_if_it_stays = self._emit, self._emit_if_it_stays
        world.api.watchers.append(self._note_write)

    def open_terminal(self, user: User, namespace: str) -> Terminal:
        """`namespace` is that of the team."""
        rights = {
            User.ADMIN: ADMIN,
            User.OWNER: [*make_owner_rights(self._home), Right(resources=_OF_TEAMS, verbs=READ)],
            User.TEAM: make_team_rights(namespace),
        }
        terminal = Terminal(self._world, rights[user])
        terminal.store = self
        terminal.served = [kind for kind in self._kinds if kind not in self._api.missing]
        return terminal

    def run(self, user: User, namespace: str, *arguments: str) -> tuple[int, Document]:
        """Return a command's exit status and its JSON. `said` has its standard error."""
        ended = self.open_terminal(user, namespace).run(*arguments, "--output=json")
        self.wording.check(f"the JSON of {arguments[0]}", lambda: ended.out + ended.err)
        return ended.status, json.loads(ended.out or "{}") | {"said": ended.err}

    def check_text(self, user: User, namespace: str, *arguments: str) -> None:
        """Have the wording judged that a command has for people."""

        def read() -> str:
            ended = self.open_terminal(user, namespace).run(*arguments)
            return ended.out + ended.err

        self.wording.check(f"the text of {arguments[0]}", read)

    def find(self, kind: ResourceType, key: ObjectKey) -> Document | None:
        found = super().find(kind, key)
        return found and self._add_times(found)

    def list_objects(self, kind: ResourceType, namespace: str) -> list[Document]:
        if kind.kind == "Event":
            return self._list_events(namespace)
        if kind.kind == "Lease":
            return [self._make_lease()]
        return [self._add_times(found) for found in super().list_objects(kind, namespace)]

    def _note_write(self, kind: str, _: str, document: Document) -> None:
        metadata = document["metadata"]
        # The sources turn managedFields off for their RecordSets.
        if kind not in _TIMED or CONTRIBUTORS_ANNOTATION in metadata.get("annotations", {}):
            return
        writes = self._writes.setdefault(metadata["uid"], {})
        parts = {"spec": [document["spec"], metadata.get("annotations")], "status": document.get("status")}
        for part, content in parts.items():
            if content is not None and (part not in writes or writes[part][0] != content):
                writes[part] = content, self._world.clock.now().replace(microsecond=0)

    def _add_times(self, document: Document) -> Document:
        metadata = document["metadata"]
        for part, (_, time) in self._writes.get(metadata["uid"], {}).items():
            write = {"manager": part, "time": time.isoformat(), "fieldsV1": {f"f:{part}": {}}}
            metadata.setdefault("managedFields", []).append(write)
        return document

    def _emit(self, event: Event) -> None:
        self.wording.check(f"the Event {event.reason} of a {event.regarding.kind}", lambda: event.note)
        if event.regarding.kind in RESOURCES:
            self._events[event.regarding.uid, event.reason, event.note] = self._world.clock.now(), event

    def _emit_if_it_stays(self, event: Event, stands: Callable[[], bool]) -> None:
        self._world.clock.loop.call_later(PATIENCE.total_seconds(), lambda: stands() and self._emit(event))

    def list_reasons(self, kind: str) -> list[str]:
        """Return the reasons of the Warnings that objects of a kind have got."""
        events = (event for _, event in self._events.values())
        return [event.reason for event in events if event.regarding.kind == kind and event.type == "Warning"]

    def _list_events(self, namespace: str) -> list[Document]:
        oldest = self._world.clock.now() - LIFETIME
        listed = []
        for number, (time, event) in enumerate(self._events.values()):
            if time > oldest and namespace in ("", event.regarding.namespace):
                listed.append(
                    {
                        "metadata": {"namespace": event.regarding.namespace, "name": f"event-{number:06}"},
                        "involvedObject": event.regarding.model_dump(by_alias=True),
                        "type": event.type,
                        "reason": event.reason,
                        "message": event.note,
                        "reportingComponent": "dnsapi-sources",
                        "eventTime": time.isoformat(),
                    }
                )
        return listed

    def _make_lease(self) -> Document:
        world = self._world
        renewed = world.clock.now() - timedelta(seconds=world.processes["core"].stopped_for)
        return {"metadata": {"namespace": "dnsapi", "name": "dnsapi-core"}, "spec": {"renewTime": renewed.isoformat()}}
