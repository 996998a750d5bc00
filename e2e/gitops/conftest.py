"""The tools. Flux and Argo CD are played, unless `KUSTOMIZE_CONTROLLER` or `ARGO_SYNC` names the program."""

import os
from collections.abc import Iterator
from pathlib import Path
from secrets import token_hex
from shutil import which

import pytest

from e2e.gitops.argocd import Argo
from e2e.gitops.flux import running_flux
from e2e.gitops.helm import Helm
from e2e.gitops.played import PlayedArgo, PlayedFlux
from e2e.gitops.repository import Repository
from e2e.gitops.tool import Tool
from e2e.guard.fixtures import only_loopback
from e2e.suite.cluster import Cluster
from e2e.suite.conftest import cluster
from e2e.toolchain.helm import find_helm, find_oldest_helm

__all__ = ["cluster", "only_loopback"]


@pytest.fixture
def git() -> Repository:
    """Return manifests with new names. Their objects end with the stack."""
    return Repository(f"git-{token_hex(3)}")


@pytest.fixture
def tool(request: pytest.FixtureRequest, cluster: Cluster, git: Repository, tmp_path: Path) -> Iterator[Tool]:
    """Yield the tool that the test's parameter names."""
    where = cluster.kube.kubeconfig, git.name, tmp_path
    match request.param:
        case "helm3":
            yield Helm(find_oldest_helm(), *where)
        case "helm4":
            yield Helm(find_helm(), *where)
        case "flux" if program := _program("KUSTOMIZE_CONTROLLER"):
            with running_flux(program, cluster, git.name, tmp_path) as flux:
                yield flux
        case "flux":
            yield PlayedFlux(cluster)
        case _:
            yield Argo(program, *where) if (program := _program("ARGO_SYNC")) else PlayedArgo(cluster)


def _program(variable: str) -> Path | None:
    if not (name := os.environ.get(variable)):
        return None
    found = which(name)
    assert found is not None, f"{variable}: {name} is no program"
    return Path(found).absolute()
