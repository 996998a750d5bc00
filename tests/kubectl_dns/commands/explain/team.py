"""A cluster as a team sees it, with the objects of mistakes.yaml."""

from datetime import UTC, datetime
from functools import cache
from pathlib import Path

import pytest
import yaml

from kubectl_dns.client.cluster import Document
from libdnsapi.api.source_metadata.names import HOSTNAME_ANNOTATION, MANAGED_BY, MANAGED_BY_LABEL
from tests.kubectl_dns.calls import Ended, called
from tests.kubectl_dns.connection.admission import warn_of_probe
from tests.kubectl_dns.connection.kinds import INSTALLED, make_kinds
from tests.kubectl_dns.connection.rights import LEDGERS, Right
from tests.kubectl_dns.memory_cluster import MemoryCluster

SERVED = (
    *INSTALLED,
    *make_kinds("gateway.networking.k8s.io/v1", "HTTPRoute", "Gateway"),
    *make_kinds("cert-manager.io/v1", "Certificate"),
    *make_kinds("acme.cert-manager.io/v1", "Challenge"),
)


@cache
def _recorded() -> list[Document]:
    """Return the objects, with the fields that the file leaves out because all RecordSets have them."""
    documents = list(yaml.safe_load_all(Path(__file__).with_name("mistakes.yaml").read_text()))
    for record_set in (one for one in documents if one["kind"] == "RecordSet"):
        for condition in record_set["status"]["conditions"]:
            condition.setdefault("lastTransitionTime", "2026-12-31T23:00:00Z")
        if HOSTNAME_ANNOTATION in record_set["metadata"].get("annotations", ()):
            record_set["metadata"]["labels"] = {MANAGED_BY_LABEL: MANAGED_BY}
    return documents


class Team(MemoryCluster):
    """Forbids ledgers, and everything outside the namespaces web and new."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch) -> None:
        now = datetime(2027, 1, 1, tzinfo=UTC)
        super().__init__(monkeypatch, *_recorded(), served=SERVED, admit=warn_of_probe, writable=(), now=lambda: now)
        self.forbid_also()

    def forbid_also(self, *resources: str) -> None:
        self.rights = [Right(namespace, but=["namespaces", *LEDGERS, *resources]) for namespace in ("web", "new")]

    def drop(self, resource: str) -> None:
        self.objects = {key: one for key, one in self.objects.items() if key[0] != resource}


def explain(typed: str) -> Ended:
    """Run the command in namespace web, unless another is given."""
    return called("explain", "--no-dns", "--namespace=web", *typed.split())
