"""Chooses the page for a request, and turns a failure into a message."""

import json
import traceback
from collections.abc import Callable, Mapping
from contextlib import closing
from http import HTTPStatus
from importlib.resources import files

from kubectl_dns.commands.ui.clusters import CachingCluster, LiveCluster
from kubectl_dns.commands.ui.memory import Memory
from kubectl_dns.commands.ui.pages import actions, lists, name, preview, zone
from kubectl_dns.commands.ui.rendering import render
from kubectl_dns.commands.ui.snapshot import Cached, Snapshots
from kubectl_dns.commands.ui.visit import TEXT, Page, Response, Visit, link, redirect
from kubectl_dns.terminal import output
from kubectl_dns.terminal.errors import FORBIDDEN, CommandError, RequestError

PAGES: Mapping[tuple[str, str], Callable[[Visit], Page | Response]] = {
    ("GET", ""): lists.start,
    ("GET", "names"): lists.names,
    ("GET", "deletions"): lists.deletions,
    ("GET", "name"): name.explain,
    ("GET", "undo"): name.undo,
    ("GET", "bring-back"): name.bring_back,
    ("GET", "zone"): zone.overview,
    ("GET", "history"): zone.history,
    ("GET", "export"): zone.export,
    ("GET", "preview"): preview.show,
    **{("GET", action): actions.review for action in actions.ACTIONS},
    **{("POST", action): actions.perform for action in actions.ACTIONS},
}
_FILES = {"style.css": "text/css", "script.js": "text/javascript", "icon.svg": "image/svg+xml"}
_UNREADABLE = "The cluster cannot be read"


def answer(snapshots: Snapshots, memory: Memory, method: str, path: str, fields: Mapping[str, str]) -> Response:
    """Answer a request that the guard has admitted."""
    if path in _FILES:
        return Response(files(__package__).joinpath("static", path).read_text("utf-8"), _FILES[path])
    if path == "status":
        return _status(snapshots)
    if (method, path) == ("POST", "preview"):
        return redirect(link(path, draft=memory.keep_draft(fields)))
    if (method, path) not in PAGES:
        return Response("The console has no such page.\n", TEXT, HTTPStatus.NOT_FOUND)
    if "refresh" in fields:
        snapshots.forget()
        return redirect(link(path, **{**fields, "refresh": ""}))
    try:
        return _visited(snapshots, memory, method, path, fields)
    except Exception as error:  # a fault in one page must not look like a stopped console
        for line in traceback.format_exc().splitlines():
            output.say(line)
        message = f"Unexpected {type(error).__name__}. The terminal of `kubectl dns ui` shows where.\n"
        return Response(message, TEXT, HTTPStatus.INTERNAL_SERVER_ERROR)


def _visited(snapshots: Snapshots, memory: Memory, method: str, path: str, fields: Mapping[str, str]) -> Response:
    session = snapshots.session
    status = HTTPStatus.OK
    cached = None
    try:
        cached = _current(snapshots)
        known = cached.snapshot.view.context.listed
        with (
            closing(CachingCluster(session, cached.snapshot.lists, known)) as caching,
            closing(LiveCluster(session, known)) as live,
        ):
            page = PAGES[method, path](Visit(session, path, fields, cached.snapshot, caching, live, memory))
    except CommandError as error:
        page = Page("error", "That did not work" if cached else _UNREADABLE, (), {"error": _with_next_step(error)})
        status = HTTPStatus.BAD_REQUEST if cached else HTTPStatus.SERVICE_UNAVAILABLE
    if method == "POST" and path in actions.ACTIONS:
        snapshots.forget()
    if isinstance(page, Response):
        return page
    starts_again = path in actions.ACTIONS
    kept = {name: value for name, value in fields.items() if not starts_again or name in {"zone", "name"}}
    frame = {
        "session": session,
        "snapshot": cached and cached.snapshot,
        "age": cached and _age(snapshots, cached),
        "refresh": link(path, **{**kept, "refresh": "1"}),
    }
    return Response(render(page.template, page=page, fields=fields, **frame, **page.values), status=status)


def _with_next_step(error: CommandError) -> CommandError:
    """Add a next step to a refusal by the API server, whose own message has none."""
    if isinstance(error, RequestError) and error.status == FORBIDDEN:
        return CommandError(error.message, "If you need this, ask the cluster's administrator for the permission.")
    return error


def _current(snapshots: Snapshots, *, early: bool = False) -> Cached:
    """Return the snapshot. Raises CommandError if the API server is lost, even while the snapshot is young."""
    with closing(LiveCluster(snapshots.session)) as cluster:
        try:
            cluster.request("GET", "/version")
        except RequestError as error:
            if error.status != FORBIDDEN:
                hint = "Check your connection and your sign-in, then refresh. Published records are not affected."
                raise CommandError(f"the API server does not answer: {error.message or error.status}", hint) from error
    return snapshots.get(early=early)


def _status(snapshots: Snapshots) -> Response:
    """Tell an open page whether it is still current."""
    try:
        cached = _current(snapshots, early=True)
        status: Mapping[str, object] = {"version": cached.snapshot.version, "age": _age(snapshots, cached)}
    except CommandError:
        status = {"problem": f"{_UNREADABLE}, so this page may be out of date."}
    return Response(json.dumps(status), "application/json")


def _age(snapshots: Snapshots, cached: Cached) -> int:
    return int(snapshots.clock() - cached.began)
