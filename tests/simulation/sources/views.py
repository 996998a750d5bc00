"""The views of a domain. Some stories have two: a public one at a cloud, and an inside one on a DNS server."""

from dataclasses import dataclass

from tests.simulation.judge.objects import Document
from tests.simulation.world.providers import PROVIDERS, SimulatedProvider

INSIDE = "inside"
"""The name of the inside view's Zone, class, identity and pipeline."""
INSIDE_NETWORK = "10.0.0.0/8"


@dataclass(frozen=True)
class View:
    """What one judge is responsible for."""

    provider: SimulatedProvider
    is_split: bool = False
    """Whether there are two views, each with its own addresses."""
    is_inside: bool = False

    @property
    def has_aliases(self) -> bool:
        return self.provider.chart == "route53"

    @property
    def has_proxy(self) -> bool:
        return self.provider.chart == "cloudflare"

    def takes(self, target: str) -> bool:
        """A host name goes into both views."""
        is_host = not target[-1].isdigit()
        return not self.is_split or is_host or target.startswith("10.") == self.is_inside

    def shows(self, kind: str, document: Document) -> bool:
        """Return False for the Zones, RecordSets and pipelines of the other view."""
        if kind == "RecordSet":
            return (document["spec"]["zoneRef"]["name"] == INSIDE) == self.is_inside
        if kind in {"Zone", "DNSProvider", "ClusterDNSProvider"}:
            return (document["metadata"]["name"] == INSIDE) == self.is_inside
        return True


INSIDE_VIEW = View(PROVIDERS["rfc2136"], is_split=True, is_inside=True)
