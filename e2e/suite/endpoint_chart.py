"""A team's Helm chart with one DNSEndpoint."""

import subprocess
from pathlib import Path

from e2e.toolchain.helm import find_helm

TEMPLATE = """
apiVersion: externaldns.k8s.io/v1alpha1
kind: DNSEndpoint
metadata: {name: shop}
spec:
  endpoints:
    - {dnsName: "{{ .Values.host }}", recordType: A, recordTTL: 120, targets: ["{{ .Values.address }}"]}
"""


def upgrade_and_wait(kubeconfig: Path, folder: Path, namespace: str, host: str, address: str) -> None:
    """Install or upgrade the release `shop`. Helm's `--wait` must succeed."""
    chart = folder / "shop"
    (chart / "templates").mkdir(parents=True, exist_ok=True)
    (chart / "Chart.yaml").write_text("apiVersion: v2\nname: shop\nversion: 1.0.0\n")
    (chart / "templates" / "names.yaml").write_text(TEMPLATE)
    place = [f"--kubeconfig={kubeconfig}", f"--namespace={namespace}"]
    options = [f"--set=host={host},address={address}", "--wait", "--timeout=30s"]
    done = subprocess.run(  # noqa: S603 — the pinned Helm
        [find_helm(), "upgrade", "--install", "shop", chart, *place, *options],
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stderr
