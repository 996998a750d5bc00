"""The controller for DNS servers on the local stack. Its example is the quickstart on a BIND, without the alias."""

import shutil
from collections.abc import Iterator, Mapping
from contextlib import closing, contextmanager
from functools import partial

from e2e.claims import DNS, owner_name
from e2e.kube import Document, Kube
from e2e.nameservers.bind import Bind
from e2e.nameservers.queries import ask
from e2e.nameservers.server import HOST, NameServer
from e2e.stack import Stack, charts, demo
from e2e.stack.providers import processes
from e2e.toolchain import daemons

NAME, TITLE = "rfc2136", "the DNS server"
NAMESPACE = "dns-servers"
"""The namespace of identities and classes. The controller may read its Secrets."""
RFC2136 = "rfc2136.dns.appthrust.io/v1alpha1"
PROVIDER = {"name": "rfc2136.dns.appthrust.io", "version": "v1alpha1"}
CLASS = "inside"
_REPLACED = ("Route53Identity", "ZoneClass")
_PLATFORM = "dns-platform"


def demonstrate(stack: Stack, kube: Kube, say: demo.Say) -> tuple[demo.Result, list[str]]:
    """Start the controller and a new BIND, and run the example."""
    (zone,) = (one for one in demo.documents() if one["kind"] == "Zone")
    daemons.stop_recorded("named", stack.layout.pids)
    processes.stop(stack, NAME)
    folder = stack.layout.directory / "bind"
    shutil.rmtree(folder, ignore_errors=True)  # records of an earlier run would be conflicts
    server = Bind(folder, pids=stack.layout.pids, zones=[zone["spec"]["domainName"]])
    server.start()
    start(stack)
    return run(kube, server, say), [f"dig @{HOST} -p {server.port} www.{server.zones[0]}"]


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
