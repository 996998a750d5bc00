"""A command chooses its namespace as kubectl does."""

from pathlib import Path

import pytest

from kubectl_dns.inputs import options
from kubectl_dns.inputs.options import ConnectionOptions, namespace_of
from tests.apiserver.program import needs_kubectl

CONFIG = """\
apiVersion: v1
kind: Config
current-context: here
contexts:
- name: here
  context: {cluster: here, user: me, namespace: team-a}
clusters:
- name: here
  cluster: {server: "https://127.0.0.1:1"}
users:
- name: me
"""


@pytest.mark.parametrize(
    ("config", "pod", "expected"),
    [(CONFIG, None, "team-a"), (CONFIG, "team-b", "team-a"), ("", "team-b", "team-b"), ("", None, "default")],
    ids=["kubeconfig", "kubeconfig in a pod", "pod", "neither"],
)
def test_without_a_kubeconfig_a_pod_asks_about_its_own_namespace(
    config: str, pod: str | None, expected: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    needs_kubectl()
    (tmp_path / "kubeconfig").write_text(config)
    if pod is not None:
        (tmp_path / "namespace").write_text(pod)
    monkeypatch.setattr(options, "POD_NAMESPACE", str(tmp_path / "namespace"))

    assert namespace_of(ConnectionOptions((f"--kubeconfig={tmp_path / 'kubeconfig'}",))) == expected
