"""The requests of Flux and Argo CD in their real order, without their programs."""

from dataclasses import dataclass, field

from e2e.claims import title
from e2e.gitops.argocd import WAVE
from e2e.gitops.health import await_healthy, by_argocd, by_flux
from e2e.kube import MERGE, Document
from e2e.suite.cluster import Cluster

_FLUX = "kustomize-controller"


@dataclass
class PlayedFlux:
    """Follows `reconcile` of kustomize-controller and `ApplyAllStaged` of fluxcd/pkg/ssa."""

    cluster: Cluster
    inventory: list[Document] = field(default_factory=list)

    def sync(self, commit: list[Document]) -> None:
        """Apply namespaces and wait, apply classes and wait, apply the rest, prune, and wait for all."""
        rest = sorted(commit, key=lambda one: (one["apiVersion"], title(one)))
        for suffix in ("Namespace", "Class"):
            stage = [one for one in rest if one["kind"].endswith(suffix)]
            self._apply(stage)
            await_healthy(self.cluster, stage, by_flux)
            rest = [one for one in rest if one not in stage]
        self._apply(rest)
        self.cluster.delete(*_removed(self.inventory, commit), wait=False)
        self.inventory = commit
        await_healthy(self.cluster, commit, by_flux)

    def _apply(self, stage: list[Document]) -> None:
        for one in stage:
            self._take_fields_of_kubectl(self.cluster.kube.apply(one, manager=_FLUX, dry_run=True))
        self.cluster.kube.apply_all(stage, manager=_FLUX)

    def _take_fields_of_kubectl(self, found: Document) -> None:
        """Become their owner, so that the next apply removes them."""
        entries = found["metadata"].get("managedFields", [])
        taken = [one for one in entries if one["manager"].startswith("kubectl")]
        others = [one for one in entries if one not in taken and one["manager"] != _FLUX]
        for entry in taken:
            patch = {"metadata": {"managedFields": [*others, entry | {"manager": _FLUX, "operation": "Apply"}]}}
            self.cluster.kube.request("PATCH", _path(self.cluster, found), patch, content_type=MERGE)


@dataclass
class PlayedArgo:
    """Follows `Sync` and `runTasks` of argoproj/gitops-engine, with server-side apply."""

    cluster: Cluster
    inventory: list[Document] = field(default_factory=list)

    def sync(self, commit: list[Document]) -> None:
        """In each wave, prune first and then apply. The next wave waits until this one is healthy."""
        removed, self.inventory = _removed(self.inventory, commit), commit
        applied: list[Document] = []
        for wave in sorted({_wave(one) for one in (*commit, *removed)}):
            await_healthy(self.cluster, applied, by_argocd)
            for one in removed:
                if _wave(one) == wave:
                    self.cluster.kube.request("DELETE", _path(self.cluster, one), {"propagationPolicy": "Foreground"})
            applied = [one for one in commit if _wave(one) == wave]
            applied.sort(key=lambda one: (one["kind"] != "Namespace", one["metadata"]["name"]))
            self.cluster.kube.apply_all(applied, manager="argocd-controller")


def _wave(document: Document) -> int:
    return int(document["metadata"].get("annotations", {}).get(WAVE, 0))


def _removed(inventory: list[Document], commit: list[Document]) -> list[Document]:
    wanted = set(map(title, commit))
    return [one for one in inventory if title(one) not in wanted]


def _path(cluster: Cluster, document: Document) -> str:
    meta = document["metadata"]
    return cluster.kube.path(document["apiVersion"], document["kind"], meta.get("namespace", ""), meta["name"])
