"""A cluster with many Ingresses, before its first Zone and pipeline are applied."""

from collections import Counter
from functools import partial
from pathlib import Path

import pytest
import yaml

from kubectl_dns.client.cluster import Document
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS
from libdnsapi.api.meta import NAMESPACES
from sources_controller.assembly import add_sources
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.whole_zone.publishing import SETTINGS, Publishing, ingress
from tests.kubectl_dns.whole_zone.running import ZONE
from tests.simulation.world.network import Network
from tests.simulation.world.process import Process
from tests.sources_controller.world import INGRESSES

DOMAIN = "example.org"
INGRESSES_OF_A_TEAM = 5


class BeforeFirstApply(Publishing):
    """`manifests` has the output of `init` for an empty hosted zone, in which every namespace may publish."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch, folder: Path, teams: int) -> None:
        super().__init__(monkeypatch, folder)
        self.new_zone_id = self.route53.add_zone(DOMAIN).id
        for number in range(teams):
            name = f"t{number}"
            self.api.seed(NAMESPACES, {"metadata": {"name": name, "labels": {"kubernetes.io/metadata.name": name}}})
            for document in _make_ingresses(number):
                self.api.seed(INGRESSES, document)

        account = ("--provider=route53", "--aws-account-id=123456789012", f"--zone-id={self.new_zone_id}")
        printed = called("init", DOMAIN, *account, f"--namespace={ZONE.namespace}", "--all-namespaces")
        self.manifests = folder / "init.yaml"
        self.manifests.write_text(printed.out)

    def apply_manifests(self) -> None:
        """Store the Zone and the pipeline. No controller of identities runs, so the Zone gets a ready class."""
        *_, zone, pipeline = yaml.safe_load_all(self.manifests.read_text())
        zone["spec"]["zoneClassRef"] = self.api.read(ZONES, ZONE)["spec"]["zoneClassRef"]
        Process(
            "sources", self.api, Network(self.clock, Counter()), self.events, partial(add_sources, settings=SETTINGS)
        )
        self.run(self.api.create(ZONES, ZONE.namespace, zone), self.api.create(CLUSTER_DNS_PROVIDERS, "", pipeline))
        self.run(seconds=600)


def _make_ingresses(team: int) -> list[Document]:
    """Return healthy Ingresses. Every tenth team has unusual ones instead, and so has the team after it."""
    own = f"t{team}.{DOMAIN}"
    address = {"ip": f"192.0.2.{team % 250 + 1}"}
    hosts = [(f"web{number}.{own}", [address]) for number in range(INGRESSES_OF_A_TEAM)]
    hosts[1] = (f"cname.{own}", [{"hostname": "lb.example.net"}])
    if team % 10 == 0:
        hosts[2] = (f"*.{own}", [address])
        hosts[3] = (f"waits.{own}", [])
        hosts[4] = (f"t{team}.other.test", [address])
    if team % 10 in (1, 2):
        hosts[2] = (f"both{team // 10}.{DOMAIN}", [address])
        hosts[3] = (f"shared{team // 10}.{DOMAIN}", [{"ip": "198.51.100.1"}])
        hosts[4] = (f"dual.{own}", [address, {"ip": "2001:db8::1"}])

    documents = []
    for number, (host, addresses) in enumerate(hosts):
        content = {"spec": {"rules": [{"host": host}]}, "status": {"loadBalancer": {"ingress": addresses}}}
        documents.append(ingress(f"t{team}", f"i{number}") | content)
    return documents
