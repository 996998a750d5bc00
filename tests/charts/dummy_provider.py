"""The folder and the row of a provider that does nothing."""

ROW = """\
    ProviderRow("dummy", "Dummy DNS", "DummyIdentity", extra_rights=(Right("", ("configmaps",), ("get",)),)),
"""
FOLDER = {
    "__init__.py": '"""A provider that does nothing."""\n',
    "__main__.py": '''\
"""Runs the controller."""

import sys

from libdnsapi.runtime.imports import imports

with imports(extra="dummy"):
    from dummy_controller.main import main


def run() -> int:
    """Run the controller and return the exit status."""
    return main(sys.argv[1:])


if __name__ == "__main__":
    sys.exit(run())
''',
    "settings.py": '''\
"""The options."""

from datetime import timedelta

from pydantic import Field

from libdnsapi.engine.rest.settings import ApiUrl, RestSettings
from libdnsapi.engine.settings import ControllerName, ProviderName
from libdnsapi.runtime.settings import Duration


class DummySettings(RestSettings):
    """Run the controller."""

    title = "Dummy DNS"

    controller_name: ControllerName = "dummy.dns.appthrust.io/controller"
    provider_name: ProviderName = "dummy.dns.appthrust.io"
    api_url: ApiUrl = "https://dummy.example"
    nap: Duration = Field(timedelta(minutes=2), ge=timedelta(seconds=5))
    """Time between two naps."""
''',
    "dialect.py": '''\
"""How the provider writes DNS."""

from libdnsapi.engine.adapter import Terms, Traits
from libdnsapi.engine.dialect import ZoneFileDialect


class DummyDialect(ZoneFileDialect):
    """As in zone files."""

    words = Terms(provider="Dummy DNS", zone="zone", event="Dummy")
    traits = Traits()
''',
    "main.py": '''\
"""The identity and the process."""

from collections.abc import Sequence
from functools import partial

from dummy_controller.dialect import DummyDialect
from dummy_controller.settings import DummySettings
from libdnsapi.api.dns.identity import Identity, IdentityKind
from libdnsapi.api.dns.references import SecretKeyRef
from libdnsapi.api.meta import ResourceType, WireModel
from libdnsapi.engine.assembly import run
from libdnsapi.engine.controller import ProviderController
from libdnsapi.engine.names import ControllerNames
from libdnsapi.engine.rest.identities import RestIdentities
from libdnsapi.runtime.options import run_with

GROUP = "dummy.dns.appthrust.io"


class DummySpec(WireModel):
    """Where the token is."""

    secret_ref: SecretKeyRef
    """The Secret with the token."""


class DummyIdentity(Identity):
    """An account."""

    spec: DummySpec
    """Where the token is."""

    @property
    def account(self) -> str:
        """There is only one."""
        return "dummy"


class Accounts(RestIdentities[DummyIdentity]):
    """Makes no calls."""

    metrics_prefix = "dummy"


IDENTITIES = IdentityKind(ResourceType(GROUP, "v1alpha1", "DummyIdentity", "dummyidentities"), DummyIdentity)
CONTROLLER = ProviderController(ControllerNames("dnsapi-dummy", GROUP, "dummy"), IDENTITIES, DummyDialect(), Accounts)


def main(arguments: Sequence[str]) -> int:
    """Reconcile until a signal."""
    return run_with(DummySettings, arguments, partial(run, CONTROLLER))
''',
    "provider.yaml": """\
apiVersion: dns.appthrust.io/v1alpha1
kind: Provider
metadata: {name: dummy.dns.appthrust.io}
spec:
  display: {name: Dummy DNS}
  versions:
    - name: v1alpha1
      served: true
      storage: true
      identity:
        resource: {group: dummy.dns.appthrust.io, kind: DummyIdentity, scope: Namespaced}
      zoneClass: {}
      zone: {}
      recordSet: {supportedTypes: [A]}
""",
}
