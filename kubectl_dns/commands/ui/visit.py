"""A request as the pages see it, and their answers."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from http import HTTPStatus
from urllib.parse import urlencode

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.commands.ui.memory import Memory
from kubectl_dns.commands.ui.session import Session
from kubectl_dns.commands.ui.snapshot import Snapshot
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api.meta import ObjectKey, is_namespace_name, is_object_name

ROWS = 100
TEXT = "text/plain"


@dataclass(frozen=True, slots=True)
class Response:
    """An HTTP response."""

    body: str
    type: str = "text/html"
    status: HTTPStatus = HTTPStatus.OK
    headers: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class Page:
    """A template with its values, and the commands that give the same answer."""

    template: str
    title: str
    commands: Sequence[str]
    values: Mapping[str, object]


@dataclass(frozen=True, slots=True)
class Rows[T]:
    """One page of a list. `before` and `after` are links, or ""."""

    shown: Sequence[T]
    start: int
    total: int
    before: str
    after: str


@dataclass(frozen=True, slots=True)
class Visit:
    """One request. `cached` has the snapshot's lists. Whatever leads to a change must read from `live`."""

    session: Session
    path: str
    fields: Mapping[str, str]
    snapshot: Snapshot
    cached: Cluster
    live: Cluster
    memory: Memory

    def text(self, name: str) -> str:
        """Return a field without surrounding spaces, or ""."""
        return self.fields.get(name, "").strip()

    @property
    def zone(self) -> ObjectKey:
        """The field `zone`. Raises CommandError if it could change the path of a request."""
        namespace, _, name = self.text("zone").partition("/")
        if not (is_namespace_name(namespace) and is_object_name(name)):
            raise CommandError(f'"{self.text("zone")}" is not a Zone', "Write NAMESPACE/NAME.")
        return ObjectKey(namespace, name)

    @property
    def namespace(self) -> str:
        """The field `namespace`, or else the user's own. Raises CommandError."""
        if not is_namespace_name(namespace := self.text("namespace") or self.session.home):
            raise CommandError(f'"{namespace}" is not a namespace')
        return namespace

    @property
    def chosen_zone(self) -> str:
        """The field `zone` if there is one, or else the Zone of --zone, or ""."""
        return str(self.zone if self.text("zone") else self.session.zone or "")

    def command(self, command: str, *arguments: str, **options: str | bool | Sequence[str]) -> str:
        """Return a command line with those options that have a value. The namespace "" means all."""
        return spell_dns(command, *arguments, **options, all_namespaces=options.get("namespace") == "")

    def rows[T](self, items: Sequence[T], name: str = "page") -> Rows[T]:
        """Return the part of a list that the field `name` asks for."""
        last = max(len(items) - 1, 0) // ROWS + 1
        asked = self.text(name)[:9]
        number = min(max(int(asked), 1), last) if asked.isdecimal() else 1
        before = link(self.path, **{**self.fields, name: str(number - 1)}) if number > 1 else ""
        after = link(self.path, **{**self.fields, name: str(number + 1)}) if number < last else ""
        start = (number - 1) * ROWS
        return Rows(items[start : start + ROWS], start, len(items), before, after)


def link(path: str, /, **fields: str) -> str:
    """Return the relative address of a page."""
    query = urlencode({name: value for name, value in fields.items() if value}, safe="/*")
    return f"./{path}?{query}".removesuffix("?")


def redirect(address: str) -> Response:
    """Send the browser to a `link`."""
    return Response("", TEXT, HTTPStatus.SEE_OTHER, {"Location": address})
