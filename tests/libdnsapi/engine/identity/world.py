"""The controller of identities on an API server in memory."""

import base64

from libdnsapi.api.conditions import find_condition
from libdnsapi.api.dns.identity import Identity
from libdnsapi.api.meta import SECRETS, ObjectKey
from libdnsapi.engine.cluster.secrets import CredentialSecret, IdentitySecrets, secret_trim
from libdnsapi.engine.cluster.status import StatusWriter
from libdnsapi.engine.identity.gather import IdentityGatherer
from libdnsapi.engine.identity.observe import CredentialObserver
from libdnsapi.engine.identity.reconciler import IdentityReconciler
from libdnsapi.runtime.events import Event
from libdnsapi.runtime.informer import Informer
from libdnsapi.testing.clock import FakeClock
from libdnsapi.testing.kubernetes import FakeKubernetes
from tests.libdnsapi.engine.example import EXAMPLES, ExampleAdapter, ExampleIdentity

KEY = ObjectKey("platform", "main")


class World:
    """A cluster with one identity."""

    def __init__(self) -> None:
        self.clock = FakeClock()
        self.kubernetes = FakeKubernetes(clock=self.clock)
        self.adapter = ExampleAdapter()
        self.events: list[Event] = []
        self.store = Informer[Identity](self.kubernetes, EXAMPLES.resource, EXAMPLES.model).store
        self.secrets = Informer(self.kubernetes, SECRETS, CredentialSecret, trim=secret_trim(["token"]))
        gatherer = IdentityGatherer(
            self.store,
            self.adapter,
            IdentitySecrets({"platform": self.secrets}, "Example"),
            self.clock,
            self.clock.monotonic(),
        )
        writer = StatusWriter(self.kubernetes, EXAMPLES.resource, self.store, self, "CheckCredentials")
        self.reconciler = IdentityReconciler(gatherer, CredentialObserver(self.adapter, self.clock), writer)

    def emit(self, event: Event) -> None:
        self.events.append(event)

    def emit_if_it_stays(self, event: Event, stands: object) -> None:
        raise AssertionError("nothing about an identity is unknown")

    def put(self, found: ExampleIdentity) -> None:
        self.store.observe(self.kubernetes.seed(EXAMPLES.resource, found))

    def put_secret(self, token: str) -> None:
        data = {"token": base64.b64encode(token.encode()).decode()}
        body = {"metadata": {"namespace": "platform", "name": "token"}, "data": data}
        self.secrets.store.observe(self.kubernetes.seed(SECRETS, body))  # type: ignore[arg-type]
        self.secrets.synced.set()

    def ready(self) -> str:
        found = self.store.get(KEY)
        condition = find_condition(found.status.conditions, "Ready") if found else None
        return condition.reason if condition else ""
