# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""The manual's recipes for tunnels, an inside view and two clusters, with the output of `init` as it is printed."""

import json
from collections.abc import Iterator
from dataclasses import dataclass, replace
from pathlib import Path

import pytest

from e2e.active_passive.accounts import BIND, PROVIDERS, Account, open_account
from e2e.active_passive.answers import Question, await_answers
from e2e.active_passive.clusters import SOURCES, Cluster, Pair
from e2e.active_passive.repository import PIPELINE
from e2e.claims import DNS
from e2e.kube import Document
from e2e.polling import eventually
from e2e.repetitions import repeated
from e2e.stack.layout import ROOT
from e2e.suite import manifests
from e2e.suite.sources import Implementer
from e2e.suite.users import ingress
from e2e.switch.reader import Reader
from kubectl_dns.objects.models import Zone
from kubectl_dns.shared.exports.manifests import zone_id

PLATFORM = "recipes"
PUBLIC, PRIVATE = "192.0.2.10", "10.0.0.7"
CLOUDS = [provider for provider in PROVIDERS if provider != BIND]


@dataclass
class Company:
    """One domain and one team. The pages' examples are replaced by these."""

    pair: Pair
    domain: str
    team: str

    def open_shell(self, cluster: Cluster, page: str = "") -> Reader:
        """Return a reader who types into one cluster."""
        words = {"example.com": self.domain, "dns-platform": PLATFORM, "team-a": self.team}
        shell = replace(cluster.shell, kubeconfig=cluster.kube.kubeconfig, page=ROOT / "docs" / page)
        return shell.saying(words)

    def prepare(self, cluster: Cluster, account: Account) -> None:
        """Start the sources, and create the namespaces and the Secret."""
        cluster.add(SOURCES)
        # The pipeline of other tests selects all Zones.
        cluster.kube.delete(PIPELINE["apiVersion"], PIPELINE["kind"], "", PIPELINE["metadata"]["name"])
        cluster.kube.apply_all([manifests.namespace(PLATFORM), manifests.namespace(self.team)])
        for secret in _list_secrets(account):
            cluster.kube.apply(secret | {"metadata": {"namespace": PLATFORM, "name": self.domain}})

    def init(self, account: Account, options: str = "") -> None:
        """Write zone.yaml."""
        secret = f"--secret {self.domain}" if _list_secrets(account) else ""
        command = f"kubectl dns init {self.domain} -n {PLATFORM} {account.init_options} {secret} --all-namespaces"
        self.pair.blue.shell.run(f"{command} {options} > zone.yaml")

    def create_zone(self, provider: str, options: str = "") -> Account:
        """Give blue a Zone at a provider."""
        account = open_account(self.pair, provider, self.domain)
        self.prepare(self.pair.blue, account)
        self.init(account, options)
        self.open_shell(self.pair.blue).run("kubectl apply -f zone.yaml", self.spell_wait())
        return account

    def spell_wait(self) -> str:
        """Return the command that waits for the Zone."""
        return f"kubectl wait zone/{self.domain} -n {PLATFORM} --for=condition=Programmed --timeout=2m"

    def expose(self, cluster: Cluster, name: str, host: str, address: str) -> None:
        """Apply an Ingress, and give it an address."""
        made = ingress(self.team, f"{host}.{self.domain}")
        made["metadata"]["name"] = name
        Implementer(cluster.kube, (address,)).implement(cluster.kube.apply(made))

    def ask(self, account: Account, host: str) -> Question:
        """Return the question for a host at an account's name server."""
        return Question(account.dns_port, f"{host}.{self.domain}")

    def assert_calm(self, cluster: Cluster) -> None:
        """Fail if the team's objects are not live, or have a problem or a Warning."""
        shell = self.open_shell(cluster)
        for listed in cluster.kube.list("networking.k8s.io/v1", "Ingress", self.team):
            shell.run(f"kubectl dns wait ingress/{listed['metadata']['name']} -n {self.team}")
        assert json.loads(shell.run(f"kubectl dns records --problems -n {self.team} -o json"))["problems"] == []
        events = cluster.kube.list("events.k8s.io/v1", "Event", self.team)
        assert [(event["reason"], event["note"]) for event in events if event["type"] == "Warning"] == []


def _list_secrets(account: Account) -> list[Document]:
    return [document for document in account.platform if document["kind"] == "Secret"]


@pytest.fixture
def company(pair: Pair, request: pytest.FixtureRequest) -> Iterator[Company]:
    name = f"recipe-{request.node.function.__name__.split('_')[2]}-{request.getfixturevalue('provider')}"
    yield Company(pair, f"{name}.example", name)
    for cluster in pair:
        # A record that waits for its deletion would hold up the uninstallation in a later test.
        for zone in cluster.kube.list(DNS, "Zone", PLATFORM):
            cluster.kube.merge_patch(DNS, "Zone", PLATFORM, zone["metadata"]["name"], {"spec": {"protection": None}})
        for listed in cluster.kube.list("networking.k8s.io/v1", "Ingress", name):
            cluster.kube.delete("networking.k8s.io/v1", "Ingress", name, listed["metadata"]["name"])


@pytest.mark.parametrize("provider", ["cloudflare"])
def test_a_tunnel_is_proxied_without_any_setting(company: Company, provider: str) -> None:
    account = company.create_zone(provider)

    printed = company.open_shell(company.pair.blue, "providers/cloudflare.md").follow("Tunnels")

    assert "(proxied)" in printed
    assert company.ask(account, "www").ask().endswith(".cfargotunnel.com.")  # the emulator has no proxy of its own
    company.assert_calm(company.pair.blue)


@pytest.mark.parametrize("provider", repeated(CLOUDS, first=["cloudflare"]))
def test_an_inside_view_gets_the_private_targets(company: Company, provider: str) -> None:
    blue = company.pair.blue
    outside = company.create_zone(provider, "--cloudflare-proxied" if provider == "cloudflare" else "")
    inside = open_account(company.pair, BIND, company.domain)
    (secret,) = _list_secrets(inside)
    Path(blue.shell.folder, "secret.txt").write_text(secret["stringData"]["secret"])
    server = inside.init_options.partition("--public ")[2]
    shell = company.open_shell(blue, "how-to/sources.md")
    company.expose(blue, "www", "www", PUBLIC)

    example = f"--rfc2136-host ns1.{company.domain} --rfc2136-tsig-keyname dnsapi"
    shell.saying({example: server}).follow("3. Create the inside Zone")
    company.expose(blue, "wiki", "wiki", PRIVATE)
    company.expose(blue, "shop", "shop", PUBLIC)
    company.expose(blue, "shop-inside", "shop", PRIVATE)

    answers = {"www": (PUBLIC, PUBLIC), "wiki": ("", PRIVATE), "shop": (PUBLIC, PRIVATE)}
    await_answers({company.ask(inside, host): answer for host, (_, answer) in answers.items()})
    company.assert_calm(blue)
    await_answers({company.ask(outside, host): answer for host, (answer, _) in answers.items()})


@pytest.mark.parametrize("provider", repeated(PROVIDERS, first=[BIND]))
def test_two_clusters_have_their_own_names_and_a_common_one(company: Company, provider: str) -> None:
    blue, green = company.pair
    account = company.create_zone(provider)
    company.prepare(green, account)
    if provider != BIND:
        zone = Zone.read(blue.kube.get(DNS, "Zone", PLATFORM, company.domain))
        company.init(account, f"--zone-id {zone_id(zone)}")
    shell = replace(company.open_shell(blue, "how-to/zones.md"), kubeconfig=blue.shell.kubeconfig)
    commands = shell.commands("Use a zone from two clusters")

    shell.run(*commands)
    company.expose(blue, "one", "one", PUBLIC)
    company.expose(green, "two", "two", "192.0.2.20")

    shop = company.ask(account, "shop")
    await_answers({company.ask(account, "one"): PUBLIC, company.ask(account, "two"): "192.0.2.20"})
    assert shop.ask() == "pool.example.net."
    for cluster in company.pair:
        company.assert_calm(cluster)

    blue.kube.merge_patch(DNS, "Zone", PLATFORM, company.domain, {"spec": {"protection": None}})
    blue.kube.delete("networking.k8s.io/v1", "Ingress", company.team, "shop")
    eventually(lambda: len(blue.kube.list(DNS, "RecordSet", company.team)) == 1, what="the deletion in blue")
    company.open_shell(green).run(f"kubectl dns reconcile {PLATFORM}/{company.domain}")
    await_answers({shop: "pool.example.net.", company.ask(account, "one"): PUBLIC})
