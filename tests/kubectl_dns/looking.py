"""Commands look at an API server in memory, on which real controllers work."""

from collections.abc import Awaitable, Callable
from datetime import timedelta

import pytest

from libdnsapi.testing.kubernetes import FakeKubernetes
from tests.kubectl_dns.connection.admission import refuse_probe
from tests.kubectl_dns.connection.connection import Connection
from tests.kubectl_dns.connection.rights import ADMIN, make_owner_rights
from tests.kubectl_dns.connection.stores import ApiStore


class Looking(Connection):
    """Commands only read and try, and the webhook admits their dry runs."""

    def __init__(
        self,
        monkeypatch: pytest.MonkeyPatch,
        api: FakeKubernetes,
        run: Callable[[Awaitable[object]], object] | None = None,
    ) -> None:
        later = timedelta(minutes=1)
        super().__init__(ApiStore(api, run), admit=refuse_probe, writable=(), now=lambda: api.clock.now() + later)
        self.serve_commands(monkeypatch)
        self.api = api
        self.tenant = ""

    @property
    def tenant(self) -> str:
        """The only namespace that the user may use. Empty for an administrator."""
        return self._tenant

    @tenant.setter
    def tenant(self, namespace: str) -> None:
        self._tenant = namespace
        self.rights = make_owner_rights(namespace) if namespace else ADMIN
