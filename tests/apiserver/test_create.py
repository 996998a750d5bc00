"""`kubectl dns create` for a tenant with the chart's roles, with the webhook and core."""

import re
import shlex
import subprocess
import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
import yaml

from dnsapi import manifests
from e2e.controlplane import ControlPlane
from e2e.kube import Document, Kube
from e2e.polling import eventually
from tests.apiserver import ledger_provider
from tests.apiserver.charts import bound, render
from tests.apiserver.definitions import install
from tests.apiserver.manifests import API, changed
from tests.apiserver.program import await_right, condition, needs_kubectl, tell
from tests.apiserver.pull_requests import OWNER, TEAMS, zone, zone_class
from tests.apiserver.webhooks import admission
from tests.kubectl_dns.calls import Ended, called
from tests.webhook.objects import zone_grant

TEAM, OTHER = TEAMS
NO_GRANTS = {"core": {"zoneGrants": {"enabled": False}}}
NAMES = "@|www|api|app[0-9]"
GIVEN = f"--zone {OWNER}/route53 --domain route53.example --provider route53"


class Tenant:
    """Somebody with the role `edit` in the teams' namespaces, and no other."""

    def __init__(self, kube: Kube) -> None:
        self.kube = kube

    def __call__(self, typed: str, namespace: str = TEAM) -> Ended:
        return called(
            *shlex.split(typed), "--as=edit", f"--namespace={namespace}", "--kubeconfig", self.kube.kubeconfig
        )

    def served(self, typed: str, namespace: str = TEAM) -> Ended:
        """Run a command while the provider works."""
        with ThreadPoolExecutor(1) as pool:
            running = pool.submit(self, typed, namespace)
            eventually(lambda: ledger_provider.step(self.kube, OWNER) or running.done(), what="the command's end")
            return running.result()

    def stored(self) -> dict[str, Document]:
        return {one["metadata"]["uid"]: one["spec"] for one in self.kube.list(API, "RecordSet")}


@pytest.fixture(scope="module")
def tenant(control_plane: ControlPlane, kube: Kube, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Tenant]:
    needs_kubectl()
    folder = tmp_path_factory.mktemp("create")
    install(kube, namespaces=(OWNER, *TEAMS))
    kube.apply_all(roles(NO_GRANTS, folder))
    kube.apply_all([changed(bound("edit"), metadata__namespace=team) for team in TEAMS])
    for team in TEAMS:
        await_right(kube, "edit", team)
    kube.apply_all([yaml.safe_load(file.read_text()) for file in manifests.providers().values()])
    tell(kube, kube.apply(zone_class("route53")), conditions=[condition("Accepted", "True", "Accepted")])
    kube.apply(zone("route53", NAMES))
    options = [f"--kubeconfig={control_plane.kubeconfig}", "--health-host=127.0.0.1", "--health-port=0"]
    command = [sys.executable, "-m", "core_controller", *options, "--no-leader-elect"]
    command.append("--zone-grants-owner=dnsapi-core-zonegrants")  # it writes none until that role exists
    with (folder / "core.log").open("wb") as log, subprocess.Popen(command, stderr=log) as core:  # noqa: S603 — ours
        try:
            with admission(control_plane, kube, folder):
                eventually(lambda: ledger_provider.step(kube, OWNER) or is_ready(kube), what="a live Zone")
                yield Tenant(kube)
        finally:
            core.kill()


def roles(values: Document, folder: Path) -> list[Document]:
    return [one for one in render(values, folder) if one["kind"] == "ClusterRole"]


def is_ready(kube: Kube) -> bool:
    conditions = kube.get(API, "Zone", OWNER, "route53").get("status", {}).get("conditions", ())
    return [one["status"] for one in conditions] == ["True", "True"]


@pytest.fixture(scope="module")
def first(tenant: Tenant) -> Ended:
    """The first command of a team."""
    return tenant.served(f"create www.route53.example A 192.0.2.10 --wait {GIVEN}")


def test_a_fresh_tenant_has_a_live_record_after_one_command(first: Ended) -> None:
    assert first == Ended(
        0,
        "recordset.dns.appthrust.io/www.route53.example-a created\n",
        f"www.route53.example A in Zone {OWNER}/route53 is live.\n",
    )


@pytest.mark.usefixtures("first")
def test_the_next_record_needs_no_options_and_time_can_run_out(tenant: Tenant) -> None:
    done = tenant("create api.route53.example TXT 'a b' --wait --timeout 0 -o yaml")

    assert (done.status, yaml.safe_load(done.out)["spec"]["txt"]) == (4, {"values": ["a b"]})
    assert f"kubectl dns wait api.route53.example-txt --namespace {TEAM}" in done.err


@pytest.mark.usefixtures("first")
@pytest.mark.parametrize(
    ("typed", "namespace", "status", "told"),
    [
        ("app1.route53.example A 192.0.2.1 --dry-run=server", TEAM, 0, "created (server dry run)"),
        ("www.route53.example A 192.0.2.1", TEAM, 1, "already has this name and type"),
        ("app1.route53.example A 192.0.2.1 --name www.route53.example-a", TEAM, 1, "already exists"),
        ("mail.route53.example A 192.0.2.1", TEAM, 1, "error: RecordSet name is not allowed"),
        ("route53.example CNAME a.example", TEAM, 1, "error: spec."),
        (f"www.route53.example A 192.0.2.1 {GIVEN}", OTHER, 1, f"belongs to RecordSet {TEAM}/www.route53.example-a"),
        (f"www.route53.example A 192.0.2.1 {GIVEN} --zone {OWNER}/typo", OTHER, 1, f"{OWNER}/typo does not exist"),
        (f"app1.route53.example A 192.0.2.1 {GIVEN}", OWNER, 2, 'cannot create resource "recordsets"'),
    ],
)
def test_a_dry_run_or_a_refusal_changes_nothing(
    tenant: Tenant, typed: str, namespace: str, status: int, told: str
) -> None:
    before = tenant.stored()

    done = tenant(f"create {typed}", namespace)

    assert told in done.out + done.err
    assert (done.status, tenant.stored()) == (status, before)


def test_a_wrong_domain_does_not_pass_as_success(tenant: Tenant) -> None:
    done = tenant.served(f"create app2.wrong.example A 192.0.2.1 {GIVEN} --domain wrong.example --wait", OTHER)

    assert done.status == 1
    assert "--domain is wrong: the Zone makes this name app2.route53.example" in done.err


def test_with_grants_a_fresh_tenant_sees_its_own_rules_and_needs_no_options(tenant: Tenant, tmp_path: Path) -> None:
    kube, fresh = tenant.kube, "create-fresh"
    kube.apply_all(roles({}, tmp_path))
    kube.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": fresh, "labels": {"team": "fresh"}}})
    kube.apply(changed(bound("edit"), metadata__namespace=fresh))
    wider = zone("route53", NAMES)
    rule = {"namespaces": {"selector": {"matchLabels": {"team": "fresh"}}}}
    wider["spec"]["allowedRecordSets"].append(rule | {"records": [{"name": {"pattern": "fresh"}, "types": ["A"]}]})
    kube.apply(wider)

    listed = eventually(lambda: tenant("zones", fresh), lambda done: "route53" in done.out, what="a grant")
    done = tenant.served("create fresh.route53.example A 192.0.2.1 --wait", fresh)

    assert [line.split() for line in listed.out.splitlines()] == [
        ["DOMAIN", "ZONE", "VISIBILITY", "NAMES", "TYPES"],
        ["route53.example", f"{OWNER}/route53", "Public", "fresh", "A"],
    ]
    assert (done.status, done.err) == (0, f"fresh.route53.example A in Zone {OWNER}/route53 is live.\n")
    for typed in ("create mail.route53.example", "create a.other.example", "set mail.route53.example"):
        assert f"namespace {fresh} may use: fresh (A)" in tenant(f"{typed} A 192.0.2.1", fresh).err


def test_a_grant_cannot_be_written_even_with_the_right_to(tenant: Tenant) -> None:
    metadata = {"namespace": TEAM, "name": "writer"}
    rules = [{"apiGroups": ["dns.appthrust.io"], "resources": ["zonegrants"], "verbs": ["create"]}]
    binding = changed(bound("writer"), metadata=metadata, roleRef__kind="Role")
    role = {"apiVersion": binding["apiVersion"], "kind": "Role", "metadata": metadata, "rules": rules}
    tenant.kube.apply_all([role, binding])
    command = ["kubectl", "create", "-f-", "--validate=false", "--as=writer", f"--kubeconfig={tenant.kube.kubeconfig}"]
    grant = yaml.safe_dump(zone_grant(metadata__namespace=TEAM))

    def refusal() -> str:
        return subprocess.run(command, input=grant, capture_output=True, text=True, check=False).stderr  # noqa: S603 — ours

    told = eventually(refusal, lambda text: "cannot create resource" not in text, what="the right")

    assert "zonegrants are written only by the controllers" in told


def test_set_changes_a_value_and_waits_for_it(tenant: Tenant) -> None:
    tenant.served(f"create app3.route53.example A 192.0.2.10 --wait {GIVEN}")

    done = tenant.served("set app3.route53.example A 192.0.2.20 --wait")

    assert (done.status, done.out.splitlines()[1:]) == (0, ["  old: 192.0.2.10, TTL 300", "  new: 192.0.2.20, TTL 300"])
    stored = tenant.kube.get(API, "RecordSet", TEAM, "app3.route53.example-a")
    assert [(one["status"], one["observedGeneration"]) for one in stored["status"]["conditions"]] == [("True", 2)] * 2


@pytest.mark.usefixtures("first")
def test_set_cannot_change_the_record_of_another_namespace(tenant: Tenant) -> None:
    tenant.served(f"create app4.route53.example A 192.0.2.1 --wait {GIVEN}", OTHER)
    before = tenant.stored()

    done = tenant("set www.route53.example A 192.0.2.1", OTHER)

    assert f"belongs to RecordSet {TEAM}/www.route53.example-a" in done.err
    assert "192.0.2.10" not in done.err
    assert (done.status, tenant.stored()) == (1, before)


@pytest.mark.usefixtures("first")
def test_kubectl_get_shows_the_values_after_the_released_columns(tenant: Tenant) -> None:
    command = ["kubectl", "get", "rset", "www.route53.example-a", "-n", TEAM, "--kubeconfig", tenant.kube.kubeconfig]

    head, row = subprocess.check_output([*command, "--as=edit"], text=True).splitlines()  # noqa: S603 — ours

    assert " ".join(head.split()) == "NAME ZONE TYPE RECORD FQDN ACCEPTED PROGRAMMED REASON WARNING AGE VALUES"
    assert row[head.index("VALUES") :] == "192.0.2.10"


def applied(tenant: Tenant, name: str, /, *flags: str, **changes: object) -> subprocess.CompletedProcess[str]:
    """Apply a RecordSet as the tenant. A change to None leaves a field out."""
    spec = {"zoneRef": {"namespace": OWNER, "name": "route53"}, "provider": zone("route53", NAMES)["spec"]["provider"]}
    spec |= {"type": "A", "name": name, "ttl": 300, "a": {"addresses": ["192.0.2.1"]}} | changes
    spec = {field: value for field, value in spec.items() if value is not None}
    manifest = {"apiVersion": API, "kind": "RecordSet", "metadata": {"namespace": TEAM, "name": name}, "spec": spec}
    command = ["kubectl", "apply", "-f-", "--as=edit", f"--kubeconfig={tenant.kube.kubeconfig}", *flags]
    return subprocess.run(command, input=yaml.safe_dump(manifest), capture_output=True, text=True, check=False)  # noqa: S603 — ours


@pytest.mark.parametrize(
    ("changes", "field"),
    [
        ({"provider": None}, "provider"),
        ({"provider": {"name": "route53.dns.appthrust.io"}}, "provider.version"),
        ({"zoneRef": None}, "zoneRef"),
        ({"zoneRef": {"namespace": OWNER}}, "zoneRef.name"),
        ({"type": None}, "type"),
        ({"name": None}, "name"),
    ],
)
def test_an_omitted_field_is_the_only_field_in_the_refusal(tenant: Tenant, changes: Document, field: str) -> None:
    done = applied(tenant, "app7", **changes)

    assert done.returncode == 1
    assert re.findall(r"spec\.([\w.]+): (\w+ value)", done.stderr) == [(field, "Required value")]


def test_a_short_name_of_a_provider_is_the_only_error_and_has_a_next_step(tenant: Tenant) -> None:
    done = applied(tenant, "app7", provider={"name": "route53", "version": "v1alpha1"})

    assert "does not exist; write route53.dns.appthrust.io" in done.stderr.splitlines()[-1]
    assert (done.returncode, "<nil>" in done.stderr, "* " in done.stderr) == (1, False, False)


def test_a_required_field_cannot_be_removed_later(tenant: Tenant) -> None:
    applied(tenant, "app8")

    for field in ("zoneRef", "provider", "type", "name"):
        assert f"spec.{field}: Required value" in applied(tenant, "app8", **{field: None}).stderr


def addresses(tenant: Tenant, name: str) -> list[str]:
    return tenant.kube.get(API, "RecordSet", TEAM, name)["spec"]["a"]["addresses"]


def test_a_client_side_apply_reverts_set_as_the_warning_says(tenant: Tenant) -> None:
    applied(tenant, "app5")

    done = tenant.served("set rset/app5 192.0.2.2 --wait")

    assert "the next kubectl apply reverts the edit" in done.err
    assert (applied(tenant, "app5").returncode, addresses(tenant, "app5")) == (0, ["192.0.2.1"])


def test_a_server_side_apply_conflicts_with_set_and_never_mixes_the_values(tenant: Tenant) -> None:
    applied(tenant, "app6", "--server-side")

    done = tenant.served("set rset/app6 192.0.2.2 --wait")

    assert "--force-conflicts" in done.err
    assert 'conflict with "dnsapi"' in applied(tenant, "app6", "--server-side").stderr
    assert applied(tenant, "app6", "--server-side", a={"addresses": ["192.0.2.2"]}).returncode == 0
    assert applied(tenant, "app6", "--server-side", "--force-conflicts").returncode == 0
    assert addresses(tenant, "app6") == ["192.0.2.1"]
