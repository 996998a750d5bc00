# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""A team with only the DNS roles plans, applies and awaits one DNSEndpoint, while the platform changes its provider."""

import json
from pathlib import Path

import pytest

from e2e.claims import DNS
from e2e.kube import Document
from e2e.nameservers.bind import Bind
from e2e.nameservers.queries import ask
from e2e.nameservers.server import HOST, running
from e2e.polling import eventually
from e2e.stack import Stack, charts, installation
from e2e.stack.providers import rfc2136
from e2e.suite.cluster import Cluster
from e2e.suite.sources import EXTERNAL_DNS
from e2e.suite.users import run, user_of

pytest_plugins = ("e2e.suite.sources_process",)
DOMAIN, USER, RBAC = "short.example", "short-form", "rbac.authorization.k8s.io"
DKIM = "v=DKIM1; k=rsa; p=" + "A" * 400
ADDRESS = ("www.", "A", "192.0.2.10")
MAIL = [
    ("", "MX", "10 mail.example.net"),
    ("", "TXT", "v=spf1 mx -all"),
    ("", "CAA", '0 issue "ca.example.net"'),
    ("s1._domainkey.", "TXT", DKIM),
    ("_sip._tcp.", "SRV", "10 5 5060 sip.example.net"),
]


class Team:
    """Runs the commands of a user who has the DNS roles in one namespace."""

    def __init__(self, namespace: str, file: Path) -> None:
        """`file` is the team's manifest."""
        self.name, self.file, self._options = namespace, file, f"--namespace {namespace} --as {USER}"

    def write(self, *entries: tuple[str, str, str]) -> None:
        """Save a DNSEndpoint. Each entry is a prefix of the team's name, a type and a target."""
        listed = [
            {"dnsName": f"{prefix}{self.name}.{DOMAIN}", "recordType": type_, "targets": [target]}
            for prefix, type_, target in entries
        ]
        head = {"apiVersion": EXTERNAL_DNS, "kind": "DNSEndpoint", "metadata": {"name": "web"}}
        self.file.write_text(json.dumps(head | {"spec": {"endpoints": listed}}))

    def runs(self, command: str, status: int = 0) -> str:
        """Run a command on the manifest, and return its output."""
        done = run(f"kubectl {command} -f {self.file} {self._options}")
        assert done.returncode == status, done.stdout + done.stderr
        return done.stdout

    def publishes(self) -> None:
        """Apply the manifest, and wait for it."""
        self.runs("apply")
        self.runs("dns wait --timeout 60s")


@pytest.fixture
def tenant(cluster: Cluster, team: str, tmp_path: Path) -> Team:
    """Install the chart's CRD, and give a user the rules of the chart's DNS roles."""
    rendered = charts.render({"sources": {"dnsEndpoints": {"enabled": True}}}, tmp_path / "values.json")
    installation.definitions(cluster.kube, rendered.definitions())
    rules = [rule for one in rendered.rights() if "-tenant-" in one["metadata"]["name"] for rule in one["rules"]]
    head: Document = {"apiVersion": f"{RBAC}/v1", "metadata": {"namespace": team, "name": USER}}
    user, role = ({"apiGroup": RBAC, "kind": kind, "name": USER} for kind in ("User", "Role"))
    cluster.apply(
        head | {"kind": "Role", "rules": rules}, head | {"kind": "RoleBinding", "subjects": [user], "roleRef": role}
    )
    return Team(team, tmp_path / "web.json")


def withdraw(cluster: Cluster, tenant: Team, pipeline: Document) -> None:
    cluster.kube.delete(EXTERNAL_DNS, "DNSEndpoint", tenant.name, "web")
    eventually(lambda: not cluster.kube.list(DNS, "RecordSet", tenant.name), what="the end of the RecordSets")
    cluster.delete(pipeline)


def is_refused_another_name(cluster: Cluster, tenant: Team, name: str) -> None:
    tenant.write(ADDRESS, ("not-", "A", "192.0.2.12"), *MAIL[1:])
    planned = tenant.runs("dns plan", 1)
    assert (f"- {name} MX" in planned, "spec.endpoints[1]: " in planned) == (True, True)
    assert f"- {name} MX" in run(f"kubectl dns plan -n {tenant.name} -f {tenant.file}").stdout
    tenant.runs("apply")
    assert f"spec.endpoints[1] not-{name} A: Refused, NotAllowedByZone" in tenant.runs("dns wait", 1)
    eventually(
        lambda: {
            (one["reason"], one["message"].partition(": ")[0]) for one in cluster.kube.list("v1", "Event", tenant.name)
        },
        lambda found: ("NotAllowedByZone", "spec.endpoints[1]") in found,
        what="the Event about the refused entry",
    )


@pytest.mark.nightly("It starts a second provider.")
@pytest.mark.usefixtures("sources")
def test_one_manifest_serves_two_providers(cluster: Cluster, stack: Stack, tenant: Team, tmp_path: Path) -> None:
    name, setup = f"{tenant.name}.{DOMAIN}", f"{DOMAIN} --owner {tenant.name}"
    with user_of(cluster, "e2e-short", f"--provider route53 --aws-account-id {cluster.account_id}") as user:
        (zone,) = cluster.programmed(user.init(setup))
        try:
            tenant.write(ADDRESS)
            assert f"+ www.{name} A  300 192.0.2.10" in tenant.runs("dns plan")
            tenant.publishes()
            assert (f"www.{name}.", "A") in cluster.records(zone)

            tenant.write(("www.", "A", "192.0.2.11"), *MAIL)
            assert "300 192.0.2.10 -> 300 192.0.2.11" in tenant.runs("dns plan")
            tenant.publishes()
            assert "192.0.2.11" in str(cluster.records(zone)[f"www.{name}.", "A"])
            assert tenant.runs("dns plan --exit-code") == ""

            is_refused_another_name(cluster, tenant, name)
        finally:
            withdraw(cluster, tenant, user.applied[-1])
    cluster.emulator.delete_zone(*cluster.zone_ids(DOMAIN))

    with running(Bind(tmp_path / "bind", zones=[DOMAIN])) as server, rfc2136.controller(stack):
        options = f"--provider rfc2136 --public --rfc2136-host {HOST} --rfc2136-port {server.port} --secret init"
        with user_of(cluster, rfc2136.NAMESPACE, f"{options} --rfc2136-tsig-keyname {server.key.name}") as user:
            zone = user.init(setup)
            user.follow("kubectl create secret", server.key.secret)
            cluster.programmed(zone)
            try:
                tenant.write(ADDRESS, *MAIL)
                tenant.publishes()
                assert ask(server, f"www.{name}.", "A") == ("192.0.2.10",)
                assert all(ask(server, f"{prefix}{name}.", type_) for prefix, type_, _ in MAIL)
            finally:
                withdraw(cluster, tenant, user.applied[-1])
