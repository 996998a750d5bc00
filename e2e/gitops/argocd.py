"""The real sync engine of Argo CD (argoproj/gitops-engine).

The engine is a library, so it needs a program around it: `PROGRAM APPLICATION ARGOCD_CM MANIFESTS` runs one sync with
pruning against `$KUBECONFIG`, with the health scripts of that ConfigMap, and exits with 0 if the sync succeeded.
"""

from dataclasses import dataclass
from pathlib import Path

import yaml

from e2e.gitops.tool import EXAMPLES, run
from e2e.kube import Document

WAVE = "argocd.argoproj.io/sync-wave"


@dataclass(frozen=True)
class Argo:
    """An Application whose source is the commit."""

    program: Path
    kubeconfig: Path
    name: str
    folder: Path

    def sync(self, commit: list[Document]) -> None:
        """Run one sync. It does not wait for the health of its last wave."""
        manifests = self.folder / "all.yaml"
        manifests.write_text(yaml.safe_dump_all(commit))
        run(self.kubeconfig, self.folder, self.program, self.name, EXAMPLES / "argocd-cm.yaml", manifests)
