"""A repository that begins with `kubectl dns init --rebuildable`, and that clusters of one name apply in turn."""

import re
import time
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import AbstractContextManager
from functools import partial

from e2e.active_passive.accounts import BIND, Account, open_account
from e2e.active_passive.answers import PAUSE, Question, await_answers
from e2e.active_passive.clusters import SOURCES, Cluster, Pair, controller_of
from e2e.active_passive.repository import Domain
from e2e.active_passive.site import PROGRAMMED, await_all
from e2e.claims import DNS, verdict
from e2e.followers.site import with_spec
from e2e.kube import Document, load_documents
from e2e.polling import eventually
from e2e.suite import manifests
from e2e.suite.sources import Implementer
from libdnsapi.api.names import RECONCILE_REQUEST_ANNOTATION
from libdnsapi.engine.zone.model.active_passive_receipts import name_pages

GROUP = "main"
"""`init` chooses it."""
RECEIPT_LENGTH = 24


class Lab:
    """`name` is the namespace of its Zones. It has a domain at each of its providers."""

    def __init__(self, name: str, pair: Pair, providers: Sequence[str]) -> None:
        """Start the providers, and run `init` for each domain."""
        self.name, self.pair = name, pair
        self.providers: dict[str, str] = {}
        """The provider of each domain."""
        self._accounts: dict[str, Account] = {}
        self._manifests: dict[str, list[Document]] = {}
        self.domains = [self.init(provider, f"{name}-{provider}.example") for provider in providers]
        self.team = self.domains[0].team

    def init(self, provider: str, name: str) -> Domain:
        """Add the manifests for a domain to the repository, with a Secret if the account has one."""
        account = open_account(self.pair, provider, name)
        command = f"kubectl dns init {name} {account.init_options} --namespace {self.name}"
        command += " --all-namespaces --rebuildable"
        secrets = [document for document in account.platform if document["kind"] == "Secret"]
        if secrets:
            command += f" --secret {name}"
        namespace, *others = load_documents(self.pair.blue.shell.run(f"{command} 2>/dev/null"))
        secrets = [secret | {"metadata": {"namespace": self.name, "name": name}} for secret in secrets]
        self._manifests[name] = [namespace, *secrets, *others]
        self.providers[name] = provider
        self._accounts[name] = account
        return Domain(name, self.name, account, ttl=1 if provider == BIND else 60)

    def apply(self, cluster: Cluster, domains: Iterable[Domain] = (), **zone_fields: object) -> None:
        """Apply the output of `init` for these domains, or for all. `zone_fields` are edits of their Zones."""
        cluster.add(SOURCES)
        cluster.kube.apply(manifests.namespace(self.team))
        for domain in domains or self.domains:
            for document in self._manifests[domain.name]:
                cluster.kube.apply(with_spec(document, **zone_fields) if document["kind"] == "Zone" else document)

    def apply_mx(self, cluster: Cluster, preference: int = 10) -> None:
        """Apply the owner's hand-written MX in each domain."""
        cluster.kube.apply_all(domain.build_mx(preference, self.name) for domain in self.domains)

    def expose(self, cluster: Cluster, host: str, *targets: str, namespace: str = "") -> None:
        """Apply an Ingress in each domain, by default as the team's, and give it its load balancer's targets."""
        for domain in self.domains:
            ingress = domain.build_ingress(host)
            ingress["metadata"]["namespace"] = namespace or self.team
            Implementer(cluster.kube, targets).implement(cluster.kube.apply(ingress))

    def withdraw(self, cluster: Cluster, host: str, namespace: str = "") -> None:
        """Delete an Ingress in each domain."""
        for domain in self.domains:
            cluster.kube.delete("networking.k8s.io/v1", "Ingress", namespace or self.team, f"{host}.{domain.name}")

    def lose(self, cluster: Cluster) -> AbstractContextManager[None]:
        """Freeze a cluster's controllers for the providers. After the block, they return with all that they knew."""
        return cluster.suspend([controller_of(provider) for provider in set(self.providers.values())])

    def patch_zones(self, cluster: Cluster, patch: Document) -> None:
        """Change all Zones in one cluster."""
        for zone in cluster.kube.list(DNS, "Zone", self.name):
            cluster.kube.merge_patch(DNS, "Zone", self.name, zone["metadata"]["name"], patch)

    def compare(self, cluster: Cluster) -> None:
        """Ask for the comparisons that would otherwise come within ten minutes, and wait for them."""
        request = str(time.time())
        self.patch_zones(cluster, {"metadata": {"annotations": {RECONCILE_REQUEST_ANNOTATION: request}}})
        self.await_zones(cluster, lambda zone: zone["status"].get("handledReconcileRequest") == request)

    def list_questions(self, host: str, type_: str = "A") -> list[Question]:
        """Return the question for a host in each domain."""
        return [domain.question(host, type_) for domain in self.domains]

    def await_answer(self, host: str, answer: str, type_: str = "A") -> None:
        """Wait until a host has this answer in each domain."""
        await_answers(dict.fromkeys(self.list_questions(host, type_), answer))

    def await_zones(self, cluster: Cluster, holds: Callable[[Document], bool]) -> None:
        """Wait until something holds for all Zones."""
        await_all(partial(cluster.kube.list, DNS, "Zone", self.name), holds)

    def await_role(self, cluster: Cluster, role: str, **more: object) -> None:
        """Wait until `status.activePassive` of all Zones has this role, and these further fields."""
        wanted = {"role": role, **more}
        self.await_zones(cluster, lambda zone: wanted.items() <= zone["status"]["activePassive"].items())

    def await_verdict(self, cluster: Cluster, host: str, wanted: str = PROGRAMMED, namespace: str = "") -> None:
        """Wait until a host has RecordSets in all domains, whose condition Programmed has this status and reason."""

        def list_records() -> list[Document]:
            listed = cluster.kube.list(DNS, "RecordSet", namespace or self.team)
            records = [record for record in listed if record["spec"]["name"] == host]
            assert len(records) >= len(self.domains), f"{host} lacks RecordSets"
            return records

        await_all(list_records, lambda record: verdict(record, "Programmed") == wanted)

    def await_receipts(self, *, own: int, inherited: int = 0) -> None:
        """Wait until each domain has so many receipts. They are written at most once a minute."""
        eventually(
            lambda: {domain.name: _count_receipts(domain) for domain in self.domains},
            lambda counts: set(counts.values()) == {(own, inherited)},
            within=180,
            pause=PAUSE,
            what=f"{own} own and {inherited} inherited receipts",
        )

    def count_writes(self) -> dict[str, Mapping[str, int]]:
        """Return what the providers have counted, also for domains that were added later."""
        return {name: account.count_writes() for name, account in self._accounts.items()}

    def read_turns(self) -> set[int]:
        """Return the turns in the records that name the active cluster."""
        texts = [question.ask() for question in self.list_questions(f"_dnsapi-active-{GROUP}", "TXT")]
        return {int(re.findall(r" turn=(\d+)", text)[0]) for text in texts}


def ask_for_page(domain: Domain, group: str = GROUP) -> str:
    """Return the text of a domain's first page of receipts."""
    return domain.question(f"{name_pages(group)}0", "TXT").ask().replace('" "', "").strip('"')


def _count_receipts(domain: Domain) -> tuple[int, int]:
    page = re.search(r" own=(\S*) inherited=(\S*)", ask_for_page(domain))
    if page is None:
        return 0, 0
    return len(page[1]) // RECEIPT_LENGTH, len(page[2]) // RECEIPT_LENGTH
