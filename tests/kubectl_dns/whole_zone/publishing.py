"""The real sources beside core and the engine, and a user who may also edit the Zone."""

import re
import shlex
from collections import Counter
from collections.abc import Callable
from functools import partial
from pathlib import Path

import pytest
import yaml

from kubectl_dns.client.cluster import Document
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS
from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.runtime.manager import Manager
from sources_controller.assembly import add_sources
from sources_controller.settings import SourcesSettings
from tests.kubectl_dns.calls import Ended, called
from tests.kubectl_dns.connection.kinds import BUILT_IN
from tests.kubectl_dns.whole_zone.running import ZONE, Running
from tests.simulation.world.network import Network
from tests.simulation.world.process import Process
from tests.sources_controller.world import INGRESSES, PREFIX

SETTINGS = SourcesSettings(_cli_parse_args=[], source=("ingress", "service"))
PIPELINE = {"type": "dns-api", "zones": {"refs": [ZONE._asdict()]}}


class Publishing(Running):
    """Commands may patch the Zone, and the controllers work while they sleep."""

    settings = SETTINGS

    def __init__(self, monkeypatch: pytest.MonkeyPatch, folder: Path, *record_sets: RecordSet, **spec: object) -> None:
        super().__init__(monkeypatch, *record_sets, **spec)
        self.writable = ["zones"]
        self._file = folder / "manifests.yaml"
        monkeypatch.setattr("time.sleep", lambda seconds: self.run(seconds=seconds))

    def start_sources(self, **pipeline: object) -> None:
        self.api.seed(CLUSTER_DNS_PROVIDERS, {"metadata": {"name": "main"}, "spec": PIPELINE | pipeline})
        self.start_process("sources", partial(add_sources, settings=self.settings))

    def start_process(self, name: str, assemble: Callable[[Manager], None]) -> None:
        Process(name, self.api, Network(self.clock, Counter()), self.events, assemble)
        self.run()

    def put(self, *documents: Document) -> None:
        """Create or edit objects of any kind. The sources get time for their Events."""
        for document in documents:
            resource = next(resource for resource in (*self.served, *BUILT_IN) if resource.kind == document["kind"])
            key = ObjectKey(document["metadata"]["namespace"], document["metadata"]["name"])
            if self.api.read(resource, key) is None:
                self.run(self.api.create(resource, key.namespace, document))
            else:
                self.run(self.api.merge_patch(resource, key, document))
        self.run(seconds=60)

    def plan(self, *documents: Document, options: tuple[str, ...] = ()) -> Ended:
        self._file.write_text(yaml.safe_dump_all(documents))
        return called("plan", "-f", self._file, f"--namespace={self.tenant or ZONE.namespace}", *options)

    def take_over(self, message: str) -> None:
        """Run the last `kubectl dns take-over` that a message names, and confirm its list."""
        words = shlex.split(re.findall(r"kubectl dns (take-over[^`\n]*)", message)[-1])
        (code,) = re.findall(r"--confirm (\w{12})", called(*words, "--dry-run").err)
        ended = called(*words, "--confirm", code)
        assert ended.status == 0, ended

    def answers(self, name: str) -> dict[str, tuple[str, ...]]:
        """Return the provider's values at a name, by type."""
        records = self.route53.records(self.zone_id).items()
        return {str(key.type): found.values for key, found in records if key.name == f"{name}.example.com"}


def ingress(namespace: str, name: str, target: str = "") -> Document:
    metadata = {"namespace": namespace, "name": name, "annotations": {f"{PREFIX}target": target} if target else {}}
    spec = {"rules": [{"host": f"{name}.example.com"}]}
    return {"apiVersion": INGRESSES.api_version, "kind": INGRESSES.kind, "metadata": metadata, "spec": spec}
