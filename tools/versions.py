"""`python -m tools.versions [--check]`: the package's version, where it has to stand: in charts and on pages.

The chart pulls the images of its appVersion, so those that people build by the pages have to have the same tag.
"""

import re
import sys
from pathlib import Path

from libdnsapi import __version__
from libdnsapi.api.provider_table import BUILT_IN
from tools.generated import ROOT, run

CHARTS = ROOT / "charts"
PAGES = (ROOT / "README.md", *sorted(ROOT.glob("examples/*/cronjob.yaml")), *sorted((ROOT / "docs").rglob("*.md")))
_OF_A_CHART = re.compile(r'^( *(?:version|appVersion): "?)[\w.+-]+', re.MULTILINE)
_IMAGES = "|".join(("core", "webhook", "cli", *(row.name for row in BUILT_IN)))
_ON_A_PAGE = re.compile(rf"(\bdnsapi-(?:crds-|(?:{_IMAGES}):)?)\d+\.\d+\.\d+(?:(?!\.tgz)[\w.])*")
"""The tag of an image, or the version in the name of a wheel or a packaged chart."""


def files() -> dict[Path, str]:
    """Return the metadata of every chart and the pages that name images or wheels, with the version of the package."""
    charts = dict.fromkeys(sorted(CHARTS.rglob("Chart.yaml")), _OF_A_CHART)
    found = charts | {page: _ON_A_PAGE for page in PAGES if _ON_A_PAGE.search(page.read_text())}
    return {file: pattern.sub(rf"\g<1>{__version__}", file.read_text()) for file, pattern in found.items()}


if __name__ == "__main__":
    sys.exit(run("tools.versions", files()))
