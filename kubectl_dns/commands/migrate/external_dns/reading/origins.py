"""Recognises the charts of ExternalDNS, also in a mirror."""

import re
from dataclasses import dataclass

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.migrate.external_dns.installation import Version
from kubectl_dns.commands.migrate.external_dns.reading.shapes import objects, text
from kubectl_dns.commands.migrate.external_dns.request import BITNAMI, OFFICIAL

CHART_FILE = "Chart.yaml"
_NAME = re.compile(r"external[-_]?dns", re.IGNORECASE)
_COMPANION = re.compile(r"\b(?:config|crds?|endpoints?|management|operator|provider|records|secrets?|webhook)\b")


@dataclass(frozen=True, slots=True)
class Origin:
    """Where a release gets its chart. What is not known is empty."""

    path: str = ""
    repository: str = ""
    revision: str = ""
    has_defaults: bool = False
    """True if the chart's own values.yaml is read with the release."""
    is_folder: bool = False
    """True if the chart is not a package, so its users may have written or changed it."""
    dependencies: tuple[Origin, ...] = ()
    """The charts of ExternalDNS that it depends on."""

    @property
    def name(self) -> str:
        """The chart's name."""
        return (self.path.strip("./") or self.repository.rstrip("/")).rpartition("/")[2]

    def is_external_dns(self, values: Document) -> bool:
        """Return True if the chart has the name of ExternalDNS, or gets its values."""
        is_named = bool(_NAME.search(self.name)) and not _COMPANION.search(self.name)
        return is_named or "txtOwnerId" in values or {"provider", "domainFilters"} <= values.keys()

    @property
    def chart(self) -> str:
        """Which chart of ExternalDNS this is: OFFICIAL, BITNAMI, or "" if that is unknown."""
        if "bitnami" in self.repository + self.path:
            return BITNAMI
        if major := re.match(r"[~^v>= ]*([1-9]\d*)\.", self.revision):  # the official chart has only versions 1.x
            return OFFICIAL if major[1] == "1" else BITNAMI
        return OFFICIAL if "kubernetes-sigs" in self.repository else ""

    @property
    def version(self) -> Version:
        """The chart's version, unless the release allows several."""
        found = re.fullmatch(r"v?(\d{1,9})\.(\d{1,9})\.(\d{1,9})(?:[@+].*)?", self.revision)
        return tuple(map(int, found.groups())) if found else ()


def dependencies_of(chart: Document) -> tuple[Origin, ...]:
    """Return the charts of ExternalDNS that a Chart.yaml depends on."""
    found = (
        Origin(text(dependency, "name"), text(dependency, "repository"), text(dependency, "version"))
        for dependency in objects(chart, "dependencies")
    )
    return tuple(origin for origin in found if origin.is_external_dns({}))
