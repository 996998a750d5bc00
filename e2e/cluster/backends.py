"""What the providers' pods talk to: both emulators and a BIND, and the chart values that point the pods at them.

They listen on the loopback address of the cluster's network namespace. Pods reach them through `forward`.
"""

import json
import sys
from base64 import b64encode

from e2e.cluster.layout import ADDRESS, BIND_PORT, CLOUDFLARE_PORT, HTTPS_PORT, ROUTE53_PORT, SIDECAR, Layout
from e2e.emulators import client
from e2e.emulators.cloudflare.app import ROOT as CLOUDFLARE_API
from e2e.kube import Document
from e2e.nameservers.bind import Bind
from e2e.nameservers.programs import find_server
from e2e.nameservers.server import Key
from e2e.stack.layout import ACCOUNT_ID
from e2e.stack.providers import bridge, cloudflare, rfc2136
from e2e.suite import chart

NAMES = ("route53-emulator", "cloudflare-emulator", "named", "forwarder")
NAMESPACES = sorted({*chart.NAMESPACES, *cloudflare.NAMESPACES, rfc2136.NAMESPACE})
"""They must exist before the chart, which puts Roles into them."""
EGRESS = [{"to": [{"ipBlock": {"cidr": f"{ADDRESS}/32"}}], "ports": [{"port": ROUTE53_PORT}, {"port": BIND_PORT}]}]
"""The ports that the chart does not allow by itself."""
SIDECAR_PORT = 8888
_KEY = Key(secret=b64encode(b"the dummy key of a closed network").decode())
_CLUSTER_AUTHORITY = "/var/run/secrets/kubernetes.io/serviceaccount/ca.crt"


def bind(layout: Layout) -> Bind:
    """Return the cluster's BIND."""
    return Bind(layout.directory / "bind", BIND_PORT, key=_KEY)


def name_server(layout: Layout) -> str:
    """Return the `host:port` at which the Route 53 emulator answers DNS queries."""
    return str(json.loads((layout.directory / "route53.json").read_text())["dns"])


def prepare(layout: Layout) -> dict[str, list[str]]:
    """Write BIND's files, and return all command lines by name. Raises ProgramError."""
    server = bind(layout)
    server.folder.mkdir(exist_ok=True)
    server.add_zone_file(server.zones[0])
    options = {
        "route53": ("--port", str(ROUTE53_PORT), "--account-id", ACCOUNT_ID),
        "cloudflare": ("--port", str(CLOUDFLARE_PORT), "--token", cloudflare.TOKEN, "--plan", "pro"),
    }
    emulators = [client.command(name, layout.directory / f"{name}.json", *options[name]) for name in options]
    named = [str(find_server(server.program)), *server.configure()]
    forwarder = [sys.executable, "-m", "e2e.cluster.forward", str(layout.pki)]
    return dict(zip(NAMES, (*emulators, named, forwarder), strict=True))


def values() -> dict[str, Document]:
    """Return chart values by component. A component without an entry runs with its defaults."""
    return chart.values(f"http://{ADDRESS}:{ROUTE53_PORT}") | {
        "cloudflare": {
            "env": [{"name": "SSL_CERT_FILE", "value": _CLUSTER_AUTHORITY}],
            "extraArgs": [f"--api-url=https://{ADDRESS}:{HTTPS_PORT}{CLOUDFLARE_API}"],
            "settings": {"secretNamespaces": list(cloudflare.NAMESPACES)},
        },
        "rfc2136": {"settings": {"secretNamespaces": [rfc2136.NAMESPACE]}},
        "bridge": {"instances": {bridge.INSTANCE: _instance()}},
    }


def _instance() -> Document:
    """Return an instance of the bridge. It has one pod, because each emulator keeps its own records."""
    repository, _, tag = SIDECAR.partition(":")
    webhook = {
        "image": {"repository": repository, "tag": tag, "pullPolicy": "Never"},
        "args": [f"--port={SIDECAR_PORT}"],
        "livenessProbe": {},  # the emulator listens only on loopback, where the kubelet cannot reach it
        "readinessProbe": {},
    }
    return {"replicas": 1, "identityNamespaces": [bridge.NAMESPACE], "webhook": webhook}
