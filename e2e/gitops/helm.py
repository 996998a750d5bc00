"""A real Helm."""

from dataclasses import dataclass
from pathlib import Path

import yaml

from e2e.gitops.tool import run
from e2e.kube import Document


@dataclass(frozen=True)
class Helm:
    """A release whose chart is the commit."""

    program: Path
    kubeconfig: Path
    name: str
    folder: Path

    def sync(self, commit: list[Document]) -> None:
        """Install or upgrade with `--wait`."""
        chart = self.folder / "chart"
        (chart / "templates").mkdir(parents=True, exist_ok=True)
        (chart / "Chart.yaml").write_text("{apiVersion: v2, name: dns, version: 1.0.0}")
        (chart / "templates" / "all.yaml").write_text(yaml.safe_dump_all(commit))
        arguments = ("upgrade", "--install", "--wait", "--timeout=2m", self.name, chart)
        run(self.kubeconfig, self.folder, self.program, *arguments)
