"""A cluster as the README sets it up, and the rounds that are played on it."""

import json
import time
from collections.abc import Iterator, Sequence
from contextlib import closing, contextmanager
from dataclasses import dataclass
from pathlib import Path

from e2e.claims import DNS, condition, is_true
from e2e.followers.internet import lookup
from e2e.judge.manifests import API_VERSIONS, PLATFORM, apply_asker, apply_gateway, write_manifest
from e2e.judge.providers import Account
from e2e.judge.scenes import Features
from e2e.judge.world import (
    ADDRESSES,
    CHILD,
    DOMAIN,
    MISSING_HOST,
    NEIGHBOUR,
    NEIGHBOURS_LABEL,
    NETWORK,
    TEAM,
    Asker,
    Kind,
    Round,
    World,
)
from e2e.kube import Document, Kube, load_documents
from e2e.plugin import called
from e2e.polling import eventually
from e2e.stack import Stack, installation, sources, up, values
from e2e.stack.layout import ROOT
from e2e.suite.manifests import namespace
from e2e.toolchain import externaldns, gateway

TENANT = "tenant"
RBAC = "rbac.authorization.k8s.io"
QUIET_SECONDS = 11
"""The commands give the sources ten seconds for a new object, and a missing target gets its warning after six."""
FIRST_LOOK_SECONDS = 17
"""New sources look for lasting faults after 15 seconds."""
WITHIN_SECONDS = 600


@contextmanager
def run_stack(directory: Path, features: Features) -> Iterator[Stack]:
    """Run a new stack with the README's chart values, and with those that `init` names for DNSEndpoints if wanted."""
    chosen = values.read(ROOT / "charts" / "dnsapi" / "values-small.yaml")
    if features.reads_endpoints:
        chosen = values.merged(chosen, {"sources": {"dnsEndpoints": {"enabled": True}}})
    Stack.down(directory)
    try:
        stack = up(directory, print, chosen=chosen)
        with closing(stack.kube()) as kube:
            _install_other_kinds(kube, features)
        sources.follow_values(stack)
        yield stack
    finally:
        Stack.down(directory)


def _install_other_kinds(kube: Kube, features: Features) -> None:
    """Install Gateways and two kinds of routes. Without the chart's DNSEndpoints, an ExternalDNS has left its own."""
    definitions = [] if features.reads_endpoints else externaldns.definitions()
    for file in gateway.definition_files():
        if file.stem.endswith(("_gateways", "_httproutes", "_tcproutes")):
            definitions += load_documents(file.read_text())
    installation.definitions(kube, definitions)


def admit_teams(kube: Kube, features: Features) -> None:
    """Create the namespaces and the shared Gateways. The tenant may edit its own namespace, and read nothing else."""
    kube.apply_all(namespace(name) for name in (TEAM, NEIGHBOUR, NETWORK))
    for target in (*ADDRESSES, *features.balancer_hosts, MISSING_HOST):
        apply_gateway(kube, target)

    # The role `edit` lacks the kinds of other projects.
    rules = [
        {"apiGroups": [gateway.GROUP], "resources": ["*"], "verbs": ["*"]},
        {"apiGroups": ["externaldns.k8s.io"], "resources": ["dnsendpoints"], "verbs": ["*"]},
    ]
    metadata = {"namespace": TEAM, "name": "other-kinds"}
    kube.apply({"apiVersion": f"{RBAC}/v1", "kind": "Role", "metadata": metadata, "rules": rules})
    for kind, name in (("Role", "other-kinds"), ("ClusterRole", "edit")):
        binding = {"subjects": [{"kind": "User", "name": TENANT}], "roleRef": {"kind": kind, "name": name}}
        metadata = {"namespace": TEAM, "name": name}
        kube.apply({"apiVersion": f"{RBAC}/v1", "kind": "RoleBinding", "metadata": metadata, **binding})


def apply_init(kube: Kube, account: Account, features: Features) -> Document:
    """Apply what `init` prints, also for a child, and return the Zone when it is ready."""
    owners = [f"--owner={TEAM}=@,*.apps", f"--owner={NEIGHBOUR}=*.apps,*.{NEIGHBOURS_LABEL}"]
    teams = ["--all-namespaces"] if features.is_grown else owners
    zone = _apply_zone(kube, DOMAIN, [*account.init_options, *teams])
    if account.child_options:
        _apply_zone(kube, CHILD, [*account.child_options, *teams])
        _delegate_child(kube, zone)
    return zone


def _apply_zone(kube: Kube, domain: str, options: Sequence[str]) -> Document:
    printed = called("init", domain, *options)
    assert printed.status == 0, printed.err
    kube.apply_all(load_documents(printed.out))
    # The usual five minutes could end in the middle of a long hearing. The trial ends the delays itself.
    kube.merge_patch(DNS, "Zone", PLATFORM, domain, {"spec": {"protection": {"deletionDelay": "1h"}}})
    return eventually(lambda: kube.get(DNS, "Zone", PLATFORM, domain), lambda zone: is_true(zone, "Programmed"))


def _delegate_child(kube: Kube, parent: Document) -> None:
    spec = {
        "zoneRef": {"name": DOMAIN},
        "provider": parent["spec"]["provider"],
        "name": CHILD.removesuffix(f".{DOMAIN}"),
        "type": "NS",
        "ttl": 300,
        "ns": {"fromZone": {"name": CHILD}},
    }
    kube.apply(
        {"apiVersion": DNS, "kind": "RecordSet", "metadata": {"namespace": PLATFORM, "name": "ns"}, "spec": spec}
    )
    eventually(lambda: kube.get(DNS, "RecordSet", PLATFORM, "ns"), lambda stored: is_true(stored, "Programmed"))


@dataclass
class Installation:
    """The cluster, its Zone and the cloud behind that."""

    kube: Kube
    zone: Document
    account: Account
    stack: Stack
    _markers: int = 0

    def write_file(self, file: Path, askers: list[Asker]) -> Path:
        """Write the manifests of some objects."""
        items = [write_manifest(asker, self.zone["spec"]["provider"]) for asker in askers]
        file.write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": items}))
        return file

    def play(self, world: World, round_: Round) -> None:
        """Apply and delete the objects of a round, and wait for the outcome."""
        for asker in world.applied[round_]:
            apply_asker(self.kube, asker, self.zone["spec"]["provider"])
        if round_ is Round.EDITS:
            for asker in world.deleted:
                self.kube.delete(API_VERSIONS[asker.kind], asker.kind, asker.namespace, asker.name)
        self.settle(0 if round_ is Round.EARLIER else QUIET_SECONDS)

    def settle(self, quiet_seconds: float = QUIET_SECONDS) -> None:
        """Wait until the controllers have done all that they will do soon. The judged commands have no say in that."""
        self._pass_marker()
        versions: set[str] = set()
        changed_at = time.monotonic()

        def is_quiet() -> bool:
            nonlocal versions, changed_at
            record_sets = self.kube.list(DNS, "RecordSet")
            undecided = [record_set for record_set in record_sets if not _is_decided(record_set)]
            assert not undecided, undecided[0]
            newest = {record_set["metadata"]["resourceVersion"] for record_set in record_sets}
            if newest != versions:
                versions = newest
                changed_at = time.monotonic()
            return time.monotonic() >= changed_at + quiet_seconds

        eventually(is_quiet, within=WITHIN_SECONDS, pause=1, what="RecordSets that no longer change")

    def list_events(self) -> list[Document]:
        """Return the Events of the tenant's namespace."""
        return self.kube.list("v1", "Event", TEAM)

    def expire_events(self) -> None:
        """Delete the tenant's Events, as the API server does after an hour, and wait for those that come back.

        Running sources repeat a Warning only after 35 minutes. New ones do it at their first look.
        """
        for event in self.list_events():
            self.kube.delete("v1", "Event", TEAM, event["metadata"]["name"])
        sources.start_from_values(self.stack)
        self._pass_marker()
        count = 0
        changed_at = time.monotonic()

        def is_quiet() -> bool:
            nonlocal count, changed_at
            if (newest := len(self.list_events())) != count:
                count = newest
                changed_at = time.monotonic()
            return time.monotonic() >= changed_at + FIRST_LOOK_SECONDS

        eventually(is_quiet, within=WITHIN_SECONDS, pause=1, what="Events that no longer change")

    def _pass_marker(self) -> None:
        """Send one more edit through all controllers, behind the others."""
        self._markers += 1
        host = f"marker.apps.{DOMAIN}"
        address = f"198.18.3.{self._markers}"
        apply_asker(self.kube, Asker(Kind.INGRESS, NEIGHBOUR, "marker", (host,), address), {})
        port = self.account.dns_port
        eventually(lambda: lookup(port, host) == [address], within=WITHIN_SECONDS, pause=0.5, what="the marker")


def _is_decided(record_set: Document) -> bool:
    is_refused = condition(record_set, "Accepted").get("status") == "False"
    is_shared = any(warning["reason"] == "SameValues" for warning in record_set.get("status", {}).get("warnings", ()))
    return is_refused or is_shared or is_true(record_set, "Programmed") or is_true(record_set, "Stalled")
