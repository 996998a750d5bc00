"""Runs the commands of an alert's section in the manual."""

import re
import subprocess
import sys

from e2e.stack.layout import ROOT

PAGE = ROOT / "docs" / "alerts.md"
_READS = ("kubectl describe ", "kubectl dns records ", "kubectl dns zones ")


def run(command: str) -> str:
    """Return what a command of kubectl or our plugin prints. The kubeconfig is that of the environment."""
    words = command.split()
    if words[1] == "dns":
        words[:2] = [sys.executable, "-m", "dnsapi"]
    answer = subprocess.run(words, input="", capture_output=True, text=True, check=False)  # noqa: S603 — of our own page
    return answer.stdout + answer.stderr


def follow(alert: str, namespace: str, zone: str, host: str = "") -> str:
    """Return what the section's commands print, as far as they only read the cluster. Lines are joined."""
    section = PAGE.read_text().partition(f"\n### {alert}\n")[2].partition("\n#")[0]
    printed = []
    for code in re.findall(r"`([^`]+)`", section):
        if code == "kubectl dns explain NAME" and host:
            printed.append(run(f"kubectl dns explain {host} --no-dns"))
        elif code.startswith(_READS):
            printed.append(run(re.sub("NAMESPACE|TEAM", namespace, code).replace("NAME", zone)))
    return " ".join(" ".join(printed).split())
