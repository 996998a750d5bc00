"""CRDs, services and quickstart on an API server of each minor version of Kubernetes that dnsapi promises to run on."""

import os
from pathlib import Path

import pytest

from e2e.repetitions import repeated
from e2e.stack import Stack, up
from e2e.stack.providers import route53

PACKAGED = "1.31 1.32 1.33 1.34"
VERSIONS = os.environ.get("KUBERNETES", PACKAGED).split()


@pytest.fixture(params=repeated(VERSIONS, first=VERSIONS[:1]))
def version(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> str:
    """Other versions than the packaged ones come from the folder that `KUBEBUILDER_ASSETS` names."""
    asked = str(request.param)
    if asked in PACKAGED.split():
        monkeypatch.delenv("KUBEBUILDER_ASSETS", raising=False)
    monkeypatch.setenv("DNSAPI_KUBERNETES", asked)
    return asked


def test_the_quickstart_is_programmed(version: str, tmp_path: Path) -> None:
    stack = up(tmp_path, print)
    kube = stack.kube()
    try:
        told = kube.request("GET", "/version")
        result = route53.run(kube, stack.emulator, print)
    finally:
        kube.close()
        Stack.down(tmp_path)

    assert f"{told['major']}.{told['minor']}" == version
    assert len(result.rows) > 8
    assert result.missing == ()
