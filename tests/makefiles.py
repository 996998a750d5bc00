"""The targets of the Makefile and of the files that it includes."""

import re

from tools.generated import ROOT

TEXT = "".join(file.read_text() for file in (ROOT / "Makefile", *sorted(ROOT.glob("make/*.mk"))))
TARGETS = frozenset(re.findall(r"^([a-z0-9-]+):", TEXT, re.MULTILINE))
