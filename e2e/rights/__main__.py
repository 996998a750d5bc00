"""`python -m e2e.rights <stack directory>`: print what is wrong and exit with 1, or say how much was used."""

import json
import sys
from pathlib import Path

from e2e.kube import Document
from e2e.rights.audit import requests
from e2e.rights.grants import Right, granted
from e2e.rights.verdict import BY_CHANCE, ELSEWHERE, compare
from e2e.stack import acme, charts
from e2e.stack.layout import SYSTEM_NAMESPACE


def main(arguments: list[str]) -> int:
    """Compare the audit log of a stack with the chart that it was made of; return the exit status."""
    if len(arguments) != 1:
        sys.stderr.write("usage: python -m e2e.rights <stack directory>\n")
        return 2
    directory = Path(arguments[0]).absolute()
    log = directory / "controlplane" / "logs" / "audit.log"
    if not log.exists():
        sys.stderr.write(f"error: there is no {log}: run the suite with DNSAPI_AUDIT=1\n")
        return 2
    rights, elsewhere = _expected(directory)
    with log.open() as lines:
        seen = requests(lines, SYSTEM_NAMESPACE)
    verdict = compare(rights, seen, elsewhere)
    for line in verdict.lines:
        print(line)
    if not verdict.lines:
        excused = sum(str(right) in elsewhere | BY_CHANCE for right in rights)
        print(f"{len(rights)} rights: each was used, or one of {excused} exceptions says why it is there")
    return 1 if verdict.lines else 0


def _expected(directory: Path) -> tuple[set[Right], dict[str, str]]:
    """Return the rights that a run must use, and the exceptions. For certificates, these are the added rights."""
    values = json.loads((directory / "values.json").read_text())
    if acme.is_enabled(values):
        return _granted(values, directory) - _granted(acme.switched(values, on=False), directory), {}
    return _granted(values, directory), ELSEWHERE


def _granted(values: Document, directory: Path) -> set[Right]:
    return granted(charts.render(values, directory / "audited.json").documents, SYSTEM_NAMESPACE)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
