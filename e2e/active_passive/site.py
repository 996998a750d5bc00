"""One scenario's domains in both clusters, and the steps of a replacement."""

import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from functools import partial

from e2e import pages
from e2e.active_passive.accounts import BIND, open_account
from e2e.active_passive.answers import PAUSE, Question, await_answers
from e2e.active_passive.clusters import BLUE, GREEN, SOURCES, Cluster, Pair
from e2e.active_passive.repository import PIPELINE, Domain
from e2e.claims import DNS, summary, verdict
from e2e.followers.site import key_of, with_spec
from e2e.kube import Document
from e2e.polling import eventually
from e2e.stack.layout import ROOT
from e2e.suite import manifests
from e2e.suite.sources import Implementer
from e2e.toolchain import daemons
from libdnsapi.api.names import RECONCILE_REQUEST_ANNOTATION

ADDRESSES = {BLUE: "192.0.2.10", GREEN: "198.51.100.20"}
"""Of each cluster's load balancer."""
PROGRAMMED, PASSIVE = "True/Programmed", "False/Passive"


class Site:
    """`name` is the namespace of its Zones. It has a domain at each of its providers."""

    def __init__(self, name: str, pair: Pair, providers: Sequence[str], *, with_children: bool = False) -> None:
        """Start the providers. A child is at the next one, because a server with both zones hides the delegation."""
        self.name, self.pair = name, pair
        self.parents: list[Domain] = []
        self.children: list[tuple[Domain, Domain]] = []
        for provider, following in zip(providers, [*providers[1:], providers[0]], strict=True):
            parent = self._open(provider, f"{name}.example" if provider == BIND else f"{name}-{provider}.example")
            self.parents.append(parent)
            if with_children:
                self.children.append((parent, self._open(following, f"eu.{parent.name}")))
        self.domains = [*self.parents, *(child for _, child in self.children)]
        self.team = self.parents[0].team

    def _open(self, provider: str, domain: str) -> Domain:
        return Domain(domain, self.name, open_account(self.pair, provider, domain), ttl=1 if provider == BIND else 60)

    @property
    def hosts(self) -> list[Question]:
        """The questions whose answer is a cluster's address."""
        return [domain.question("www") for domain in self.domains]

    @property
    def constants(self) -> list[Question]:
        """The questions whose answer is the same in both clusters."""
        delegations = [parent.question("eu", "NS") for parent, _ in self.children]
        return [*(parent.question(type_="MX") for parent in self.parents), *delegations]

    def publish(self) -> None:
        """Let blue publish everything, and then give its Zones the field."""
        blue = self.pair.blue
        self._apply(blue, PROGRAMMED, activePassive=None)
        self.await_records(blue, PROGRAMMED)
        blue.kube.apply_all(domain.build_zone() for domain in self.domains)
        self.await_role(blue, blue)

    def join(self) -> None:
        """Apply the same manifests in green."""
        self._apply(self.pair.green, PASSIVE)
        self.await_role(self.pair.green, self.pair.blue)

    def _apply(self, cluster: Cluster, wanted: str, **zone_fields: object) -> None:
        kube = cluster.kube
        cluster.add(SOURCES)
        kube.apply_all([manifests.namespace(self.name), manifests.namespace(self.team, manifests.TEAM_LABEL), PIPELINE])
        for domain in self.domains:
            kube.apply_all([*domain.account.platform, with_spec(domain.build_zone(), **zone_fields)])
        self._await_zones(cluster, lambda zone: verdict(zone, "Programmed") == PROGRAMMED)
        kube.apply_all(parent.build_mx() for parent in self.parents)
        kube.apply_all(parent.build_delegation(child) for parent, child in self.children)
        self.await_records(cluster, wanted)  # before the delegation, the sources would publish in the parent too
        self.expose(cluster, "www", ADDRESSES[cluster.name])

    def expose(self, cluster: Cluster, host: str, *targets: str) -> None:
        """Apply an Ingress in each domain, and wait for its RecordSets. Each target has another type."""
        for domain in self.domains:
            Implementer(cluster.kube, targets).implement(cluster.kube.apply(domain.build_ingress(host)))
        eventually(
            lambda: [record["spec"]["name"] for record in self.list_records(cluster)],
            lambda names: names.count(host) == len(targets) * len(self.domains),
            pause=PAUSE,
            what=f"the RecordSets of {host}",
        )

    def switch(self, cluster: Cluster, *options: str) -> str:
        """Activate a cluster as a script would. Return the confirming command and its output."""
        command = cluster.preview_activation("--namespace", self.name, *options)
        printed = cluster.shell.run(command)
        self.await_role(cluster, cluster)
        await_answers(dict.fromkeys(self.hosts, ADDRESSES[cluster.name]))
        return f"$ {command}\n{printed}"

    def compare(self, cluster: Cluster) -> None:
        """Ask for the comparisons that would otherwise come within ten minutes, and wait for them."""
        request = str(time.time())
        self.patch_zones(cluster, {"metadata": {"annotations": {RECONCILE_REQUEST_ANNOTATION: request}}})
        self._await_zones(cluster, lambda zone: zone["status"].get("handledReconcileRequest") == request)

    def patch_zones(self, cluster: Cluster, patch: Document) -> None:
        """Change all Zones in one cluster."""
        for domain in self.domains:
            cluster.kube.merge_patch(*key_of(domain.build_zone()), patch)

    def count_writes(self) -> dict[str, Mapping[str, int]]:
        """Return what the providers have counted."""
        return {domain.name: domain.account.count_writes() for domain in self.domains}

    def list_records(self, cluster: Cluster) -> list[Document]:
        """Return the RecordSets of the owner and of the team."""
        return [*cluster.kube.list(DNS, "RecordSet", self.name), *cluster.kube.list(DNS, "RecordSet", self.team)]

    def await_role(self, cluster: Cluster, active: Cluster) -> None:
        """Wait until all Zones and RecordSets of a cluster show which one is active."""
        wanted = {"role": "Active" if cluster is active else "Passive", "active": active.name}
        self._await_zones(cluster, lambda zone: wanted.items() <= zone["status"].get("activePassive", {}).items())
        self.await_records(cluster, PROGRAMMED if cluster is active else PASSIVE)

    def await_records(self, cluster: Cluster, wanted: str) -> None:
        """Wait until the condition Programmed of all RecordSets has this status and reason."""
        await_all(partial(self.list_records, cluster), lambda record: verdict(record, "Programmed") == wanted)

    def _await_zones(self, cluster: Cluster, holds: Callable[[Document], bool]) -> None:
        await_all(partial(cluster.kube.list, DNS, "Zone", self.name), holds)


def await_all(read: Callable[[], list[Document]], holds: Callable[[Document], bool]) -> None:
    """Wait until something holds for all objects. A failure shows the conditions of the others."""
    eventually(lambda: [summary(found) for found in read() if not holds(found)], lambda left: not left, pause=PAUSE)


def uninstall(cluster: Cluster) -> str:
    """Stop the sources, and type the uninstall page's commands that delete all objects. Helm has installed nothing."""
    daemons.stop_recorded(SOURCES.name, cluster.stack.layout.pids)
    lines = pages.commands(ROOT / "docs" / "how-to" / "uninstall.md")
    deleting = [line for line in lines if line.startswith(("kubectl get ", "kubectl delete "))]
    printed = replace(cluster.shell, kubeconfig=cluster.kube.kubeconfig).run(*deleting)
    eventually(lambda: not cluster.kube.list(DNS, "ZoneUnit"), what="the end of all ledgers")
    return printed
