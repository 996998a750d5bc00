"""What a release's `init` and `migrate` print. The first line of each recorded file is its command."""

import shlex
import subprocess
from pathlib import Path

import yaml

from e2e.kube import Document
from e2e.releases import find_python
from e2e.stack.layout import ACCOUNT_ID
from e2e.switch.installation import IMAGE, OWNER

_AWS = f"--provider route53 --aws-account-id {ACCOUNT_ID}"
_UUID = "11111111-2222-3333-4444-555555555555"
_AZURE = f"--azure-subscription-id {_UUID} --azure-resource-group dns --azure-use-managed-identity"
INIT_OPTIONS = {
    "route53": f"{_AWS} --owner team-a --pipeline",
    "route53-rebuildable": f"{_AWS} --subdomains apps --rebuildable --pipeline",
    "cloudflare": "--provider cloudflare --all-namespaces --pipeline --cloudflare-proxied",
    "rfc2136": "--provider rfc2136 --rfc2136-host 127.0.0.1 --rfc2136-tsig-keyname dnsapi --owner team-a --pipeline",
    "google": "--provider google --google-project dns-project --owner team-a --pipeline",
    "azure": f"--provider azure {_AZURE} --owner team-a --pipeline",
    "bridge": "--provider bridge --webhook-instance home --witness _dnsapi/TXT --owner team-a --pipeline",
}
_AWS_FLAGS = ("--provider=aws", "--aws-zone-type=public")
MIGRATIONS = {
    "route53": (_AWS_FLAGS, f"--aws-account-id {ACCOUNT_ID}"),
    "route53-protected": (_AWS_FLAGS, f"--aws-account-id {ACCOUNT_ID} --protect"),
    "route53-existing-zone": (_AWS_FLAGS, "--zone dns-platform/example.com"),
    "cloudflare": (("--provider=cloudflare", "--cloudflare-proxied"), ""),
}
"""The flags of ExternalDNS, and the options of `migrate`."""


def make_deployment(domain: str, *flags: str) -> Document:
    """Return an ExternalDNS that publishes Ingresses and Services."""
    arguments = [*flags, "--source=ingress", "--source=service", "--policy=sync"]
    arguments += [f"--domain-filter={domain}", f"--txt-owner-id={OWNER}"]
    container: Document = {"name": "external-dns", "image": IMAGE, "args": arguments}
    if "--provider=cloudflare" in flags:
        token = {"secretKeyRef": {"name": "cloudflare", "key": "token"}}
        container["env"] = [{"name": "CF_API_TOKEN", "valueFrom": token}]
    return {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": {"namespace": "external-dns", "name": "external-dns"},
        "spec": {"template": {"spec": {"containers": [container]}}},
    }


def run_command(source: Path, line: str, given: str = "") -> str:
    """Run `dnsapi` of the release in `source`, with `given` as standard input. Return its standard output."""
    command = [find_python(), "-m", "dnsapi", *shlex.split(line)]
    return subprocess.check_output(command, cwd=source, input=given, text=True)  # noqa: S603 — the release's command


def run_migrate(source: Path, deployment: Document, options: str) -> str:
    """Return the pipeline that the release in `source` prints for an ExternalDNS."""
    return run_command(source, f"migrate external-dns --offline --filename - {options}", yaml.safe_dump(deployment))


def record(source: Path, folder: Path) -> None:
    """Write the manifests of all commands into a folder."""
    folder.mkdir(parents=True, exist_ok=True)
    for name, options in INIT_OPTIONS.items():
        line = f"init example.com {options}"
        (folder / f"init-{name}.yaml").write_text(f"# dnsapi {line}\n{run_command(source, line)}")

    for name, (flags, options) in MIGRATIONS.items():
        domain = "example.com" if "--zone" in options else "example.net"  # the Zone is the one that `init` prints
        manifests = run_migrate(source, make_deployment(domain, *flags), options)
        heading = f"# dnsapi migrate external-dns {options}".strip() + f", for ExternalDNS with {' '.join(flags)}"
        (folder / f"migrate-{name}.yaml").write_text(f"{heading}\n{manifests}")
