"""The Zones and RecordSets of the DNSSEC stories, as a person sees them."""

from dataclasses import dataclass

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import ObjectKey
from tests.simulation.dnssec.provider import Keys, SigningProvider
from tests.simulation.judge.objects import Document
from tests.simulation.world.cluster import ApiServer

NAMESPACE, PARENT = "dns", "parent"
CHILDREN = ("blue", "green")
"""Two Zones of the same domain, between which the delegation can move."""


def key(name: str) -> ObjectKey:
    return ObjectKey(NAMESPACE, name)


def is_live(document: Document) -> bool:
    return bool(document) and "deletionTimestamp" not in document["metadata"]


@dataclass
class Objects:
    """A missing object is empty. The parent's RecordSets are called "ns" and "ds"."""

    api: ApiServer
    provider: SigningProvider

    def zone(self, name: str) -> Document:
        return self.api.read(ZONES, key(name)) or {}

    def claim(self, name: str) -> Document:
        return self.api.read(RECORD_SETS, key(name)) or {}

    def status(self, child: str) -> Document:
        return self.zone(child).get("status", {}).get("dnssec", {})

    def cause(self, child: str) -> str:
        return self.status(child).get("waitsFor", {}).get("cause", "")

    def warnings(self, child: str) -> set[str]:
        return {each["reason"] for each in self.zone(child).get("status", {}).get("warnings", ())}

    def wish(self, child: str) -> str | None:
        """Return `spec.dnssec.state`: "" if the field is empty, None without the field."""
        field = self.zone(child).get("spec", {}).get("dnssec")
        return None if field is None else field.get("state", "")

    def zone_id(self, child: str) -> str:
        return self.zone(child).get("status", {}).get("nameServers", [""])[0].partition(".")[0]

    def keys(self, child: str) -> Keys | None:
        return self.provider.keys.get(self.zone_id(child))

    def followed(self, claim: str) -> str:
        """Return the Zone that a live RecordSet's `fromZone` names, or ""."""
        spec = found["spec"] if is_live(found := self.claim(claim)) else {}
        return (spec.get("ns") or spec.get("rdata") or {}).get("fromZone", {}).get("name", "")
