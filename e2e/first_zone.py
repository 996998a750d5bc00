"""The Zone that a reader has after following docs/how-to/zones.md. The other pages build on it."""

import re
import subprocess
import sys
from pathlib import Path

from e2e.kube import Document, load_documents
from e2e.pages import commands, words

PAGE = Path(__file__).parents[1] / "docs" / "how-to" / "zones.md"
TEAMS_PAGE = PAGE.with_name("many-teams.md")


def printed() -> list[Document]:
    """Return what the page's `init` for a new zone prints before its pipeline."""
    arguments = words(commands(PAGE, "Create a zone")[0].removeprefix("kubectl dns").partition(">")[0])
    program = Path(sys.executable).with_name("kubectl-dns")
    output = subprocess.check_output([program, *arguments], text=True)  # noqa: S603 — our own page
    return [manifest for manifest in load_documents(output) if manifest["kind"] != "ClusterDNSProvider"]


def objects() -> list[Document]:
    """Return the identity, class and Zone that the page's `init` prints, with the manual's first rule for a team."""
    found = [one for one in printed() if one["kind"] != "Namespace"]
    (zone,) = (one for one in found if one["kind"] == "Zone")
    rule, *_ = re.findall(r"```yaml\n(spec:\n  allowedRecordSets:.*?)```", TEAMS_PAGE.read_text(), re.DOTALL)
    (team,) = load_documents(rule)
    zone["spec"] |= team["spec"]
    return found
