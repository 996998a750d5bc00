"""The owner and the tenant, who run commands in this process."""

import json
from collections.abc import Iterator
from contextlib import contextmanager, nullcontext
from dataclasses import dataclass
from pathlib import Path
from unittest import mock

from e2e.judge.installation import TENANT
from e2e.judge.world import TEAM
from e2e.kube import Document
from e2e.plugin import called
from kubectl_dns.client.proxy import Proxy
from kubectl_dns.commands.ui import snapshot
from kubectl_dns.commands.ui.session import Session
from kubectl_dns.terminal.commands import repeat_connection


@dataclass(frozen=True)
class User:
    """Somebody with one `kubectl proxy` for all commands, since its start would take most of their time."""

    is_owner: bool
    flags: list[str]
    socket: Path

    @property
    def title(self) -> str:
        """The user in a report."""
        return "owner" if self.is_owner else "tenant"

    @property
    def scope(self) -> str:
        """The option with which a list shows all that the user looks after."""
        return "--all-namespaces" if self.is_owner else f"--namespace={TEAM}"

    def run(self, *arguments: object) -> tuple[int, Document]:
        """Run a command, and return its exit status and its JSON."""
        with mock.patch("kubectl_dns.client.cluster.take_proxy", return_value=nullcontext(self.socket)):
            ended = called(*arguments, *self.flags, "--output=json")
        assert ended.out, ended.err
        return ended.status, json.loads(ended.out)

    def open_console(self) -> snapshot.Snapshot:
        """Return what the console's start page shows."""
        with repeat_connection(self.flags, TEAM):
            return snapshot.read(Session(self.socket, "", "", TEAM, only_home=not self.is_owner), None)


@contextmanager
def sign_in(kubeconfig: Path, *, is_owner: bool) -> Iterator[User]:
    """Connect as the cluster's administrator, or as the tenant."""
    flags = [f"--kubeconfig={kubeconfig}"]
    if not is_owner:
        flags.append(f"--as={TENANT}")
    with Proxy(flags) as socket:
        yield User(is_owner, flags, socket)
