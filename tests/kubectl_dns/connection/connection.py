"""The plugin's connection to an API server in memory. It is the only fake that answers the plugin's requests.

It is as strict as the real server about paths, rights, selectors, pages, versions, finalizers, dry runs and types of
patches. `tests/apiserver/test_connection_contract.py` sends the same requests to both. It has no schemas, defaults or
garbage collection, its messages are shorter, and it does not ask whether the namespace of a new object exists.

Give it rights, faults, admission and controllers as arguments or attributes. Do not override `request`.
"""

import contextlib
import threading
from collections.abc import Callable, Collection, Iterator, Sequence
from datetime import UTC, datetime
from pathlib import Path

import pytest

from kubectl_dns.client.cluster import Cluster, ClusterAnswer, Document
from kubectl_dns.inputs.options import ConnectionOptions
from kubectl_dns.shared.plans import dry_run
from libdnsapi.api.meta import ObjectKey, ResourceType
from tests.kubectl_dns.connection.admission import Admit, admit_all
from tests.kubectl_dns.connection.kinds import BUILT_IN, INSTALLED, describe_server
from tests.kubectl_dns.connection.lists import answer_list
from tests.kubectl_dns.connection.requests import (
    Request,
    copy_json,
    read_request,
    refuse,
    refuse_missing_object,
    refuse_path,
)
from tests.kubectl_dns.connection.rights import ADMIN, Fault, Right, check_rights, is_allowed
from tests.kubectl_dns.connection.stores import Store
from tests.kubectl_dns.connection.writes import name_object, work_out_write


class Connection(Cluster):
    """A test may change each argument later, through the attribute of its name."""

    def __init__(  # noqa: PLR0913 — each is one trait of the cluster
        self,
        store: Store,
        *,
        rights: Sequence[Right] = ADMIN,
        faults: Sequence[Fault] = (),
        served: Sequence[ResourceType] = INSTALLED,
        admit: Admit = admit_all,
        writable: Collection[str] | None = None,
        now: Callable[[], datetime] = lambda: datetime.now(UTC),
    ) -> None:
        self.store = store
        self.rights = rights
        self.faults = faults
        self.served = [*served]
        """The custom kinds."""
        self.admit = admit
        self.writable = writable
        """The resources that commands are expected to write, or None for all. Another write fails the test."""
        self.now = now
        self.user = "me"
        self.has_old_crds = False
        """True if the CRDs lack the selectable names and the columns of slices, as those of 0.8.0 do."""
        self.schema = '"takeOver"'
        """The OpenAPI document. Commands only ask whether it has this field."""
        self.before_write: Callable[[], object] = lambda: None
        """Plays whoever writes between a command's read and its write."""
        self.settle: Callable[[], object] = lambda: None
        """Plays the controllers after each write."""
        self.paths: list[str] = []
        """The path and query of each request."""
        self.rounds = 0
        """How often the command had to wait for the network. Requests that were read ahead together count once."""
        self.wasted: list[str] = []
        """The paths that were read ahead, and never asked for."""
        self.objects_read = 0
        """How many objects all GETs have returned."""
        self._early: dict[str, int] = {}
        """For each path that was read ahead, the round in which its answer arrives."""
        self.writes: list[str] = []
        """Each stored write, such as `PATCH dns/public`."""
        self.path = Path()
        self._lock = threading.RLock()

    def serve_commands(self, monkeypatch: pytest.MonkeyPatch) -> None:
        """Be the connection that commands open. `plan` opens more of them for its dry runs."""
        monkeypatch.setattr(ConnectionOptions, "open", lambda _: contextlib.nullcontext(self))
        monkeypatch.setattr(dry_run, "Cluster", lambda _: self)

    def request(
        self, method: str, path: str, body: object = None, content_type: str = "application/json"
    ) -> ClusterAnswer:
        with self._lock:
            self.paths.append(path)
            self.rounds = max(self.rounds, self._early.pop(path, self.rounds + 1))
            for fault in self.faults:
                fault.check(path)
            answer = self._answer(read_request(method, path, body, content_type))
            if method == "GET":
                self.objects_read += len(answer.document.get("items", [answer.document]))
            return ClusterAnswer(copy_json(answer.document), answer.warnings)

    @contextlib.contextmanager
    def read_ahead(self, *paths: str) -> Iterator[None]:
        """Only count rounds. Each answer is made when it is asked for."""
        new_paths = [path for path in dict.fromkeys(paths) if path not in self._early]
        self._early.update(dict.fromkeys(new_paths, self.rounds + 1))
        try:
            yield
        finally:
            self.wasted += [path for path in new_paths if self._early.pop(path, None)]

    def drop_early_answers(self) -> None:
        self._early.clear()

    def text(self, path: str) -> str:
        assert path.startswith("/openapi/"), path
        return self.schema

    def close(self) -> None:
        """There is no socket."""

    def _answer(self, request: Request) -> ClusterAnswer:
        if not request.resource:
            return ClusterAnswer(describe_server(request.address, [*BUILT_IN, *self.served]))
        if request.resource == "selfsubjectreviews":
            return ClusterAnswer({"status": {"userInfo": {"username": self.user}}})
        if request.resource == "selfsubjectaccessreviews":
            return ClusterAnswer(self._review_access(request.body["spec"]["resourceAttributes"]))

        if request.method != "GET" and not request.is_dry_run and self.writable is not None:
            assert request.resource in self.writable, f"unexpected write: {request.method} {request.address}"
        # Rights come first, so a user without them does not learn what exists.
        check_rights(self.rights, self.user, request)
        kind = self._find_kind(request)
        if request.verb == "list":
            objects = self.store.list_objects(kind, request.namespace)
            return ClusterAnswer(answer_list(kind, objects, request.options, has_old_crds=self.has_old_crds))
        if request.verb == "get":
            return ClusterAnswer(self._read(request, kind))
        return self._write(request, kind)

    def _review_access(self, asked: Document) -> Document:
        allowed = is_allowed(self.rights, asked["verb"], asked["resource"], asked.get("namespace", ""))
        return {"status": {"allowed": allowed}}

    def _find_kind(self, request: Request) -> ResourceType:
        for kind in (*self.served, *BUILT_IN):
            if (kind.plural, kind.group, kind.version) != (request.resource, request.group, request.version):
                continue
            has_right_scope = kind.namespaced == bool(request.namespace)
            lists_all_namespaces = request.verb == "list" and not request.namespace
            if (has_right_scope or lists_all_namespaces) and request.subresource in {"", "status"}:
                return kind
        raise refuse_path()

    def _read(self, request: Request, kind: ResourceType) -> Document:
        stored = self.store.find(kind, ObjectKey(request.namespace, request.name))
        if stored is None:
            raise refuse_missing_object(request)
        return stored

    def _write(self, request: Request, kind: ResourceType) -> ClusterAnswer:
        if not request.is_dry_run:
            self.before_write()
        key = ObjectKey(request.namespace, name_object(request))
        old = None if request.method == "POST" else self._read(request, kind)
        write = work_out_write(request, kind, old, self.now())

        # Admission comes before storage, so it also sees an object whose name is taken.
        warnings = self.admit(write)
        if old is None and self.store.find(kind, key) is not None:
            raise refuse(409, f'{request.resource} "{key.name}" already exists', "AlreadyExists")
        if request.is_dry_run:
            return ClusterAnswer(write.new or {}, warnings)

        answer = ClusterAnswer(copy_json(self.store.save(write) or {}), warnings)
        self.writes.append(f"{request.method} {key.namespace}/{key.name}")
        self.settle()
        return answer
