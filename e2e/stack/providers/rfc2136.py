"""The controller for DNS servers on the local stack. Its example is the quickstart on a BIND, without the alias."""

import json
import shutil
from collections.abc import Iterator, Mapping
from contextlib import closing, contextmanager
from functools import partial

from e2e.claims import DNS, owner_name
from e2e.kube import Document, Kube
from e2e.nameservers.bind import Bind
from e2e.nameservers.queries import ask
from e2e.nameservers.server import HOST, Key, NameServer
from e2e.stack import Stack, charts, demo
from e2e.stack.providers import processes
from e2e.stack.story import ExistingZone
from e2e.toolchain import daemons

NAME = "rfc2136"
NAMESPACE = "dns-servers"
"""The namespace of identities and classes. The controller may read its Secrets."""
RFC2136 = "rfc2136.dns.appthrust.io/v1alpha1"
PROVIDER = {"name": "rfc2136.dns.appthrust.io", "version": "v1alpha1"}
CLASS = "inside"
_REPLACED = ("Route53Identity", "ZoneClass")
_PLATFORM = "dns-platform"


def start_with_zone(stack: Stack, _kube: Kube, domain: str) -> ExistingZone:
    """Start the controller, and a BIND with a zone."""
    port, key = _start_server(stack, domain)
    if not processes.has_controller(stack, NAME):
        start(stack)
    options = ["--provider", NAME, "--public", "--rfc2136-host", HOST, "--rfc2136-port", str(port)]
    options += ["--rfc2136-tsig-keyname", key.name]
    return ExistingZone(domain, NAMESPACE, options, port, {"secret": key.secret})


def _start_server(stack: Stack, domain: str) -> tuple[int, Key]:
    """Return the port and key of the stack's BIND. One that runs is kept, because a Zone cannot change its server."""
    folder = stack.layout.directory / "bind"
    access_file = folder / "access.json"
    if not daemons.running("named", stack.layout.pids):
        shutil.rmtree(folder, ignore_errors=True)  # records of an earlier stack would be conflicts
        server = Bind(folder, pids=stack.layout.pids, zones=[domain])
        server.start()
        access_file.write_text(json.dumps({"port": server.port, "secret": server.key.secret}))
    access = json.loads(access_file.read_text())
    return access["port"], Key(secret=access["secret"])


def start(stack: Stack, *options: str, secret_namespace: str = NAMESPACE) -> str:
    """Start the controller. Return its health URL. Raises StackError."""
    with closing(stack.kube()) as kube:
        arguments = processes.install(stack, kube, NAME, charts.only(NAME, [secret_namespace]))
    return processes.start_controller(stack, NAME, [*arguments, *options])


@contextmanager
def controller(stack: Stack, *options: str, secret_namespace: str = NAMESPACE) -> Iterator[str]:
    """Run the controller during the block."""
    try:
        yield start(stack, *options, secret_namespace=secret_namespace)
    finally:
        processes.stop(stack, NAME)


def platform(server: NameServer, name: str = CLASS, host: str = HOST) -> list[Document]:
    """Return a server's Secret, identity and ZoneClass, each called `name`. All namespaces may use the class."""
    reference = {"name": name, "key": "secret"}
    tsig = {"keyName": server.key.name, "algorithm": server.key.algorithm, "secretRef": reference}
    parts = {
        "provider": PROVIDER,
        "controllerName": "rfc2136.dns.appthrust.io/controller",
        "identityRef": {"name": name},
        "parameters": {},
        "allowedZones": {"namespaces": {"from": "All"}},
    }
    return [
        {"apiVersion": "v1", "kind": "Secret", **_named(name), "stringData": {"secret": server.key.secret}},
        _document(RFC2136, "Rfc2136Identity", name, {"server": f"{host}:{server.port}", "tsig": tsig}),
        _document(DNS, "ZoneClass", name, parts),
    ]


def _named(name: str) -> Document:
    return {"metadata": {"namespace": NAMESPACE, "name": name}}


def _document(api_version: str, kind: str, name: str, spec: Mapping[str, object]) -> Document:
    return {"apiVersion": api_version, "kind": kind, **_named(name), "spec": dict(spec)}


def documents(server: NameServer) -> list[Document]:
    """Return the example with this server in the place of Route 53."""
    kept = [one for one in demo.documents() if one["kind"] not in _REPLACED and "options" not in one.get("spec", {})]
    moved = [_moved(one) for one in kept if one["metadata"]["name"] != _PLATFORM]
    return [*platform(server), *moved]


def _moved(document: Document) -> Document:
    """Return a document of the example with this provider's namespace, Provider and class."""
    metadata, spec = dict(document["metadata"]), dict(document.get("spec", {}))
    if metadata.get("namespace") == _PLATFORM:
        metadata["namespace"] = NAMESPACE
    if document["kind"] == "Zone":
        spec |= {"provider": PROVIDER, "zoneClassRef": {"name": CLASS}}
    if document["kind"] == "RecordSet":
        spec |= {"provider": PROVIDER, "zoneRef": spec["zoneRef"] | {"namespace": NAMESPACE}}
    return document | {"metadata": metadata} | ({"spec": spec} if spec else {})


def run(kube: Kube, server: NameServer, say: demo.Say) -> demo.Result:
    """Apply the example anew, wait until all of it is Programmed, and ask the server. Raises DemoError."""
    manifests = documents(server)
    demo.remove(kube, manifests, say)
    return demo.publish(kube, manifests, partial(_read, server))


def _read(server: NameServer, claim: Document) -> demo.Answer:
    domain = server.zones[0]
    name, type_ = (
        (f"{domain}.", "NS") if claim["kind"] == "Zone" else (owner_name(claim, domain), claim["spec"]["type"])
    )
    return name, ask(server, name, type_)
