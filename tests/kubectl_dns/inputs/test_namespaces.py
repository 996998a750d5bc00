"""No command prints objects for a namespace that cannot exist."""

import shlex
from pathlib import Path

import pytest

from tests.kubectl_dns.calls import called

CREATE = "create www.example.com A 192.0.2.1 --domain example.com --provider rfc2136 --dry-run=client -o yaml"
IMPORT = "import FILE --domain example.com --provider rfc2136"
MIGRATE = "migrate external-dns --offline --filename DEPLOYMENT"
DEPLOYMENT = """
apiVersion: apps/v1
kind: Deployment
metadata: {namespace: dns, name: external-dns}
spec:
  template:
    spec:
      containers:
        - name: external-dns
          image: registry.k8s.io/external-dns/external-dns:v0.18.0
          args: [--source=ingress, --provider=aws, --domain-filter=example.com, --txt-owner-id=blue]
"""


@pytest.mark.parametrize(
    "typed",
    [
        f"{CREATE} --zone dns/public --namespace NAMESPACE",
        f"{CREATE} --zone NAMESPACE/public --namespace dns",
        f"{IMPORT} --zone dns/public --namespace NAMESPACE",
        f"{IMPORT} --zone dns/public --owner NAMESPACE=www",
        f"{IMPORT} --zone NAMESPACE/public",
        "init example.com --provider route53 --aws-account-id 123456789012 --namespace NAMESPACE",
        "init example.com --provider route53 --aws-account-id 123456789012 --owner NAMESPACE",
        f"{MIGRATE} --aws-account-id 123456789012 --pipeline-namespace NAMESPACE",
        f"{MIGRATE} --zone NAMESPACE/public",
    ],
)
def test_an_option_refuses_a_namespace_with_a_dot(typed: str, tmp_path: Path) -> None:
    (tmp_path / "zone").write_text("www 300 IN A 192.0.2.1\n")
    (tmp_path / "deployment.yaml").write_text(DEPLOYMENT)
    typed = typed.replace("FILE", str(tmp_path / "zone")).replace("DEPLOYMENT", str(tmp_path / "deployment.yaml"))

    valid = called(*shlex.split(typed.replace("NAMESPACE", "team-a")))
    invalid = called(*shlex.split(typed.replace("NAMESPACE", "team.a")))

    assert "team-a" in valid.out + valid.err
    assert (bool(valid.out), invalid.status, invalid.out) == (True, 2, "")


def test_move_refuses_a_namespace_with_a_dot_before_it_connects() -> None:
    ended = called("move", "team-a/www", "--to=team.a", "--dry-run", "--kubeconfig=/absent")
    assert (ended.status, "--to team.a: the name of a namespace" in ended.err) == (2, True)


@pytest.mark.parametrize("namespace", ["team.a", "Team A"])
def test_import_fails_if_its_only_manifest_has_an_invalid_namespace(namespace: str, tmp_path: Path) -> None:
    manifest = called(*shlex.split(f"{CREATE} --zone dns/public --namespace team-a")).out
    (tmp_path / "www.yaml").write_text(manifest.replace("team-a", namespace))

    ended = called("import", tmp_path / "www.yaml", "--zone=dns/public", "--domain=example.com")

    assert (ended.status, ended.out) == (1, "")
    assert "metadata.namespace: the name of a namespace has up to 63 lower-case letters" in ended.err
    assert "No RecordSet was written" in ended.err
