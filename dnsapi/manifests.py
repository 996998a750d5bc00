"""The manifests that come with the package: CustomResourceDefinitions and Provider objects.

In a wheel the definitions are beside this module, and in a checkout they are in their chart. Each Provider object is in
the package of its controller.
"""

from collections.abc import Mapping
from pathlib import Path

from libdnsapi.api.provider_table import BUILT_IN

_PACKAGE = Path(__file__).parent
_CHARTS = _PACKAGE.parent / "charts"


def crds() -> Mapping[str, Path]:
    """Return the CustomResourceDefinitions by the plural of their kind, such as `recordsets`."""
    files = sorted(_PACKAGE.glob("files/crds/*.yaml")) or sorted(_CHARTS.glob("dnsapi-crds/templates/*.yaml"))
    return {file.stem: file for file in files}


def providers() -> Mapping[str, Path]:
    """Return the Provider objects by the name of their component."""
    found = {}
    for row in sorted(BUILT_IN, key=lambda row: row.name):
        installed = _PACKAGE.parent / row.package / "provider.yaml"
        found[row.name] = installed if installed.is_file() else _PACKAGE.parent / row.folder / "provider.yaml"
    return found
