"""Runs the real `kubectl dns` against the simulated API server. While the command sleeps, the world goes on."""

import contextlib
import re
from datetime import datetime
from typing import Any
from unittest import mock

from kubectl_dns.client.cluster import Cluster, ClusterAnswer
from kubectl_dns.inputs.options import ConnectionOptions
from kubectl_dns.terminal.errors import NOT_FOUND, RequestError
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES
from libdnsapi.api.meta import NAMESPACES, ObjectKey
from tests.kubectl_dns.calls import Ended, called
from tests.simulation.world.world import World

_PATH = re.compile(r"/(?:api|apis/[^/]+)/[^/]+(?:/namespaces/([^/]+))?/(\w+)(?:/([^/?]+))?(/status)?(?:\?.*)?")
_KINDS = {each.plural: each for each in (ZONES, RECORD_SETS, ZONE_UNITS, ZONE_UNIT_SLICES, NAMESPACES)}


class Terminal(Cluster):
    """The connection of a command. Each request is served at once."""

    def __init__(self, world: World) -> None:
        self._world = world

    def run(self, *arguments: object) -> Ended:
        with (
            mock.patch.object(ConnectionOptions, "open", return_value=contextlib.nullcontext(self)),
            mock.patch("time.sleep", self._world.wait),
            mock.patch("time.monotonic", self._world.clock.monotonic),
        ):
            return called(*arguments)

    def request(self, method: str, path: str, body: Any = None, content_type: str = "") -> ClusterAnswer:  # noqa: ANN401
        del content_type
        if path == "/apis":
            return ClusterAnswer({"groups": []})
        namespace, plural, name, status = _PATH.fullmatch(path).groups("")
        if plural not in _KINDS:
            raise RequestError(f"{plural} are not served", NOT_FOUND)
        world, api, kind, key = self._world, self._world.api, _KINDS[plural], ObjectKey(namespace, name)
        if method == "GET" and not name:
            items = [api.read(kind, each) for each in api.keys(kind) if namespace in ("", each.namespace)]
            return ClusterAnswer({"items": items, "metadata": {}})
        if method == "POST":
            metadata = {field: value for field, value in body["metadata"].items() if value is not None}
            world.run(api.create(kind, namespace, body | {"metadata": metadata}))
            return ClusterAnswer({})
        if api.read(kind, key) is None:
            raise RequestError(f'{plural} "{name}" not found', NOT_FOUND)
        if method != "GET":
            write = api.replace if method == "PUT" else api.merge_patch
            world.run(write(kind, key, body, **({"subresource": "status"} if status else {})))
        return ClusterAnswer(api.read(kind, key))

    def now(self) -> datetime:
        return self._world.clock.now()

    def close(self) -> None:
        """There is no connection."""
