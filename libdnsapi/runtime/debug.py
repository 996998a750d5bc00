"""The debug page shows what a process is doing now, for example why a key does not make progress.

With `--debug-page`, the health port serves it as JSON at `/debug`. It contains names of objects, so it answers only to
the loopback address, which includes `kubectl port-forward`. Each list shows the most important `SHOWN` entries and the
total number.
"""

import asyncio
from collections.abc import Iterable, Mapping
from dataclasses import asdict, dataclass
from datetime import datetime
from http import HTTPStatus
from ipaddress import IPv6Address, ip_address
from typing import Protocol

import orjson
from aiohttp import web

from libdnsapi.runtime.informer import CacheView
from libdnsapi.runtime.leader import LeaseView
from libdnsapi.runtime.logging import RecentProblems
from libdnsapi.runtime.workqueue import QueueView

PATH = "/debug"
SHOWN = 100


class Shown(Protocol):
    """The interface of a process that the debug page can show."""

    identity: str

    def now(self) -> datetime:
        """Return the current time."""
        ...

    def lease_view(self) -> LeaseView | None:
        """Return the state of the lease, or None if this process does not need one (yet)."""
        ...

    def queue_views(self, limit: int) -> Mapping[str, QueueView]:
        """Return the queues by controller. Each list has at most `limit` keys."""
        ...

    def cache_views(self) -> Iterable[CacheView]:
        """Return the caches."""
        ...


@dataclass(frozen=True, slots=True)
class TaskView:
    """A task of the event loop: its name, its function, and the line where it waits."""

    name: str
    runs: str
    waits_at: str


class DebugPage:
    """Answers requests for the debug page."""

    def __init__(self, shown: Shown, problems: RecentProblems) -> None:
        """Set up the debug page of a process. `problems` are the last warnings and errors from its log."""
        self._shown = shown
        self._problems = problems

    async def answer(self, request: web.Request) -> web.Response:
        """Return the page, or 403 if the request does not come from the loopback address."""
        if not is_local(request.remote):
            return web.Response(text="only for callers from the loopback address\n", status=HTTPStatus.FORBIDDEN)
        body = orjson.dumps(self.document(), default=str, option=orjson.OPT_INDENT_2 | orjson.OPT_APPEND_NEWLINE)
        return web.Response(body=body, content_type="application/json")

    def document(self) -> dict[str, object]:
        """Return the content of the page."""
        tasks = sorted(map(task_view, asyncio.all_tasks()), key=lambda task: task.name)
        lease = self._shown.lease_view()
        return {
            "process": self._shown.identity,
            "time": self._shown.now().isoformat(),
            "lease": None if lease is None else asdict(lease),
            "queues": {name: asdict(view) for name, view in self._shown.queue_views(SHOWN).items()},
            "caches": [asdict(view) for view in sorted(self._shown.cache_views(), key=lambda view: view.name)],
            "problems": self._problems.lines(),
            "tasks": {"count": len(tasks), "shown": [asdict(task) for task in tasks[:SHOWN]]},
        }


def is_local(address: str | None) -> bool:
    """Return True if an address is a loopback address, also in the IPv6 form of an IPv4 address."""
    try:
        peer = ip_address(address or "")
    except ValueError:
        return False
    if isinstance(peer, IPv6Address) and peer.ipv4_mapped is not None:
        return peer.ipv4_mapped.is_loopback
    return peer.is_loopback


def task_view(task: asyncio.Task[object]) -> TaskView:
    """Return the description of a task. It never contains the values of variables."""
    work = task.get_coro()
    frames = task.get_stack(limit=1)
    place = f"{frames[0].f_code.co_qualname}:{frames[0].f_lineno}" if frames else ""
    return TaskView(task.get_name(), getattr(work, "__qualname__", type(work).__name__), place)
