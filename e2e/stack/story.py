"""The story of `make demo`: a team's Ingress is published in an existing zone, and another team is refused."""

import os
import shlex
import subprocess
import sys
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path

import dns.message
import dns.query
import dns.rdatatype

from e2e.claims import is_true
from e2e.kube import Document, Kube, load_documents
from e2e.nameservers.server import HOST
from e2e.polling import eventually
from e2e.stack.demo import WITHIN_SECONDS, DemoError, Say
from libdnsapi.rules.access.policy import NAME_NOT_ALLOWED

OWNER = "shop"
RIVAL = "blog"
OWNER_ADDRESS = "192.0.2.80"
RIVAL_ADDRESS = "203.0.113.66"
_NETWORKING = "networking.k8s.io/v1"
_PLUGIN = Path(sys.executable).with_name("kubectl-dns")


@dataclass(frozen=True)
class ExistingZone:
    """A zone at a running provider, and what `kubectl dns init` needs to use it."""

    domain: str
    namespace: str
    """The namespace for the Zone. The provider's controller may use its credentials."""
    options: Sequence[str]
    dns_port: int
    """The loopback port at which the provider answers for the zone."""
    credentials: Mapping[str, str] = field(default_factory=dict, repr=False)
    """The content of the Secret. Empty if the controller has credentials of its own."""
    hints: Sequence[str] = ()
    """Commands that look at the provider."""

    @property
    def host(self) -> str:
        """The name that both teams ask for."""
        return f"www.{OWNER}.{self.domain}"

    @property
    def ingress_name(self) -> str:
        """The name of the teams' Ingresses. A stack that is kept can have the demos of several providers."""
        return f"web-{self.domain.partition('.')[0]}"


def tell(kube: Kube, zone: ExistingZone, say: Say) -> None:
    """Play the story, and say what happens. Raises DemoError or DeadlineError if it goes another way."""
    say(f"\n1. The platform team takes the existing zone {zone.domain}, and gives two teams a subdomain each.")
    _set_up_zone(kube, zone, say)

    say(f"\n2. The team {OWNER} creates an Ingress for {zone.host}. Its load balancer is {OWNER_ADDRESS}.")
    _apply_ingress(kube, zone, OWNER, OWNER_ADDRESS)
    _quote(_run_plugin(kube, say, "wait", f"ingress/{zone.ingress_name}", "-n", OWNER), say)

    say(f"\n3. The team {RIVAL} creates an Ingress for the same host, with the address {RIVAL_ADDRESS}.")
    _apply_ingress(kube, zone, RIVAL, RIVAL_ADDRESS)
    refusal = _run_plugin(kube, say, "wait", f"ingress/{zone.ingress_name}", "-n", RIVAL, status=1)
    _quote(refusal, say)
    if NAME_NOT_ALLOWED not in refusal:
        raise DemoError(f"the Zone's rules should refuse {RIVAL}, but its Ingress fails for another reason")

    say(f"\n4. DNS has only the address of {OWNER}.")
    addresses = _ask_addresses(zone)
    _quote("\n".join([f"$ {spell_query(zone)}", *addresses]), say)
    if addresses != [OWNER_ADDRESS]:
        raise DemoError(f"DNS answers {addresses} for {zone.host}, and should answer {OWNER_ADDRESS}")


def spell_query(zone: ExistingZone) -> str:
    """Return the command with which people ask the same question as the story."""
    return f"dig +short @{HOST} -p {zone.dns_port} {zone.host}"


def _set_up_zone(kube: Kube, zone: ExistingZone, say: Say) -> None:
    for namespace in (zone.namespace, OWNER, RIVAL):
        kube.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}})
    options = [*zone.options, "-n", zone.namespace]
    if zone.credentials:
        metadata = {"namespace": zone.namespace, "name": "demo"}
        kube.apply({"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "stringData": dict(zone.credentials)})
        options += ["--secret", metadata["name"]]

    printed = _run_plugin(kube, say, "init", zone.domain, *options, "--owner", OWNER, "--owner", RIVAL)
    manifests = load_documents(printed)
    kube.apply_all(manifests)
    _quote(f"Applied its output: {', '.join(manifest['kind'] for manifest in manifests)}.", say)

    *_, zone_manifest, pipeline = manifests
    _await_condition(kube, zone_manifest, "Programmed")
    _await_condition(kube, pipeline, "Ready")


def _await_condition(kube: Kube, manifest: Document, condition: str) -> None:
    metadata = manifest["metadata"]
    eventually(
        lambda: kube.get(manifest["apiVersion"], manifest["kind"], metadata.get("namespace", ""), metadata["name"]),
        lambda stored: is_true(stored, condition),
        within=WITHIN_SECONDS,
        what=f"a {manifest['kind']} that is {condition}",
    )


def _apply_ingress(kube: Kube, zone: ExistingZone, namespace: str, address: str) -> None:
    """Apply an Ingress, and give it an address as an ingress controller would."""
    metadata = {"namespace": namespace, "name": zone.ingress_name}
    spec = {"rules": [{"host": zone.host}]}
    ingress = kube.apply({"apiVersion": _NETWORKING, "kind": "Ingress", "metadata": metadata, "spec": spec})
    path = kube.path(_NETWORKING, "Ingress", namespace, zone.ingress_name)
    kube.request("PUT", f"{path}/status", {**ingress, "status": {"loadBalancer": {"ingress": [{"ip": address}]}}})


def _ask_addresses(zone: ExistingZone) -> list[str]:
    query = dns.message.make_query(zone.host, dns.rdatatype.A)
    response = dns.query.tcp(query, HOST, port=zone.dns_port, timeout=30)
    return [record.to_text() for record_set in response.answer for record in record_set]


def _run_plugin(kube: Kube, say: Say, *arguments: str, status: int = 0) -> str:
    """Show a command of `kubectl dns`, run it, and return its result. Raises DemoError for another exit status."""
    command = shlex.join(["kubectl", "dns", *arguments])
    _quote(f"$ {command}", say)
    environment = dict(os.environ) | {"KUBECONFIG": str(kube.kubeconfig)}
    done = subprocess.run([_PLUGIN, *arguments], env=environment, capture_output=True, text=True, check=False)  # noqa: S603 — our own program
    if done.returncode != status:
        raise DemoError(f"{command} ended with {done.returncode}:\n{done.stdout}{done.stderr}")
    return done.stdout


def _quote(text: str, say: Say) -> None:
    for line in text.splitlines():
        say(f"   {line}")
