"""Installations whose Zone is not a public one at Route 53."""

from collections.abc import Callable
from dataclasses import replace
from functools import partial

from kubectl_dns.client.cluster import Document
from libdnsapi.api.dns.provider import PROVIDERS
from libdnsapi.api.dns.zoneclass import ZONE_CLASSES
from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.adapter import Network
from libdnsapi.runtime.manager import Manager
from tests.cloudflare_controller.builders import DIALECT, without_sockets
from tests.kubectl_dns.shared.problems.installation import Installation
from tests.kubectl_dns.whole_zone.running import ZONE
from tests.simulation.world import providers
from tests.simulation.world.process import assemble_engine

_CLASS = ObjectKey(ZONE.namespace, "class")
_VPC = Network("vpc-0123456789abcdef0", "us-east-1")


class InPrivateZone(Installation):
    """The hosted zone answers only in one VPC."""

    def prepare_provider(self, zone: Document) -> Callable[[Manager], None]:
        hosted = self.route53.zones[self.zone_id]
        hosted.zone = replace(hosted.zone, private=True)
        hosted.vpcs.append(_VPC)
        _change_class(self, parameters={"zoneType": "Private", "vpcs": [{"id": _VPC.id, "region": _VPC.region}]})
        return super().prepare_provider(zone)


class AtCloudflare(Installation):
    """The Zone adopts an empty zone of the Cloudflare emulator."""

    def prepare_provider(self, zone: Document) -> Callable[[Manager], None]:
        self.cloudflare = without_sockets()
        stored = providers.PROVIDERS["cloudflare"].document
        provider = {"name": "cloudflare.dns.appthrust.io", "version": "v1alpha1"}
        self.api.seed(PROVIDERS, stored)
        _change_class(self, provider=provider)
        zone["spec"] |= {"provider": provider, "adoption": {"zoneID": self.cloudflare.zone.id}}
        return partial(assemble_engine, provider["name"], DIALECT, lambda: self.cloudflare.service)

    def answer(self, name: str) -> list[str]:
        """Return the contents of all records of a name."""
        records = self.cloudflare.zone.records.values()
        return sorted(str(record["content"]) for record in records if record["name"] == name)


def _change_class(installation: Installation, **spec: object) -> None:
    zone_class = installation.api.read(ZONE_CLASSES, _CLASS)
    zone_class["spec"] |= spec
    installation.api.seed(ZONE_CLASSES, zone_class)
