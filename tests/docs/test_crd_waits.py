"""An API server serves a new kind only some time after it has stored the CRD, and the next chart has a Provider."""

import re

from tests.docs.pages import PAGES, ROOT

FILES = {*PAGES, *ROOT.glob("charts/*/README.md"), *ROOT.glob(".github/workflows/*.yaml")}


def test_every_command_that_installs_the_crds_waits_for_them() -> None:
    text = "\n".join(file.read_text() for file in FILES)
    found = re.findall(r"helm (?:install|upgrade) [^`\n]*dnsapi-crds[^`\n]*", text)

    assert found
    assert [command for command in found if "--wait" not in command.split()] == []
