"""Installation, upgrade and uninstallation as the pages tell it, typed into a shell against a fresh API server."""

import json
import os
import re
import shutil
import subprocess
import sys
from collections.abc import Iterator
from contextlib import closing, contextmanager
from functools import partial
from pathlib import Path

import pytest
import yaml

from e2e.controlplane import ControlPlane, find_binaries
from e2e.kube import Kube
from e2e.nameservers.programs import find_dig
from e2e.pages import commands, inline, manifests
from e2e.polling import eventually
from e2e.repetitions import repeated
from e2e.stack import Stack, sources
from e2e.stack.bringup import run_services
from e2e.suite.sources import Implementer, hosted_zone
from e2e.toolchain.helm import find_helm, find_oldest_helm
from tests.apiserver import everyday_objects
from tests.apiserver.documented import FIRST_PLAN, REFUSED_NAME, WITHOUT_HELM, runs_on_an_api_server
from tests.package.installed import install
from tools.release import dist

ROOT = Path(__file__).parents[2]
README = ROOT / "README.md"
SECTIONS = {"docs/how-to/install.md": "Install components separately", "docs/how-to/upgrade.md": ""}
"""The section of each page that is typed. Without a heading, it is the whole page."""
REGISTRY = "localhost:5000/dns"
EXTENSIONS = "apiextensions.k8s.io/v1"
RELEASE = [
    "helm install dnsapi-crds charts/dnsapi-crds -n dns-system --create-namespace --wait",
    "helm install dnsapi charts/dnsapi -n dns-system",
]
WITHIN_SECONDS = 600
"""For one command; helm itself waits without end for a server that does not answer."""
INSTALLED_BEFORE = {
    "docs/how-to/upgrade.md": [
        f"{line} --install --create-namespace"
        for line in commands(ROOT / "docs/how-to/upgrade.md")
        if line.startswith("helm upgrade")
    ],
}
"""What a page takes for granted."""


@pytest.fixture(scope="module")
def plane(tmp_path_factory: pytest.TempPathFactory) -> Iterator[ControlPlane]:
    if shutil.which("kubectl") is None and "GITHUB_ACTIONS" not in os.environ:
        pytest.skip("kubectl is not installed")
    started = ControlPlane.start(tmp_path_factory.mktemp("documented") / "plane", find_binaries(), watch_cache=False)
    try:
        yield started
    finally:
        started.stop()


@pytest.fixture(scope="module")
def release(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("dist")
    dist.build(folder, REGISTRY)
    return folder


@pytest.fixture
def desk(plane: ControlPlane, release: Path, tmp_path: Path) -> Iterator[Path]:
    """A folder as the reader has it, with values of their own; the cluster is emptied afterwards."""
    shutil.copytree(release, tmp_path, dirs_exist_ok=True)
    for name in ("charts", "core_controller", "libdnsapi"):
        (tmp_path / name).symlink_to(ROOT / name)
    (tmp_path / "values.yaml").write_text(yaml.safe_dump({"route53": {"replicas": 1}}))
    config = yaml.safe_load(plane.kubeconfig.read_text())
    for context in config["contexts"]:
        context["context"]["namespace"] = "elsewhere"
    (tmp_path / "kubeconfig").write_text(yaml.safe_dump(config))
    yield tmp_path
    for line in (
        "helm uninstall dnsapi --namespace dns-system --ignore-not-found",
        "helm uninstall dnsapi-crds --namespace dns-system --ignore-not-found",
        "helm uninstall dnsapi-crds --ignore-not-found",
        "kubectl delete crd --selector app.kubernetes.io/part-of=dnsapi",
        "kubectl delete clusterrole,clusterrolebinding --selector app.kubernetes.io/part-of=dnsapi",
    ):
        typed(line, plane, tmp_path)


def shell(command: str, plane: ControlPlane, folder: Path) -> subprocess.CompletedProcess[str]:
    """Run a line in a shell that answers yes to what is asked."""
    if re.match(r"helm \w+ dnsapi ", command):  # No pod becomes ready here.
        command = command.replace(" --wait", "")
    paths = [
        str(folder / "plugin" / "bin"),
        str(find_helm().parent),
        str(Path(sys.executable).parent),
        os.environ["PATH"],
    ]
    environment = dict(os.environ) | {"KUBECONFIG": str(folder / "kubeconfig"), "PATH": os.pathsep.join(paths)}
    return subprocess.run(  # noqa: S602 — lines of our own pages
        command,
        shell=True,
        cwd=folder,
        env=environment,
        capture_output=True,
        text=True,
        check=False,
        input="y\n",
        timeout=WITHIN_SECONDS,
    )


def typed(command: str, plane: ControlPlane, folder: Path) -> str:
    """Run a line and return its output; an exit status other than 0 is a failure."""
    answer = shell(command, plane, folder)
    assert answer.returncode == 0, f"{command}\n{answer.stdout}{answer.stderr}"
    return answer.stdout


@pytest.mark.nightly("Helm installs the charts several times.")
def test_the_plain_manifests_install_with_kubectl_alone(plane: ControlPlane, desk: Path) -> None:
    for line in WITHOUT_HELM:
        typed(line, plane, desk)

    images = typed("kubectl get deployments -n dns-system -o jsonpath={..image}", plane, desk).split()
    typed("kubectl get provider route53.dns.appthrust.io", plane, desk)
    kinds = "validatingwebhookconfiguration,deployment,service,serviceaccount,role,rolebinding,networkpolicy,pdb"
    typed(f"kubectl delete {kinds} -n dns-system --selector app.kubernetes.io/part-of=dnsapi", plane, desk)

    assert [image.rpartition("/")[0] for image in images] == [REGISTRY] * 4


@contextmanager
def replace_pods(plane: ControlPlane, desk: Path) -> Iterator[Stack]:
    """Run the installed release's services as processes, with its values and accounts, beside an emulated Route 53."""
    remove_webhook = "kubectl delete validatingwebhookconfiguration dnsapi-webhook"
    chosen = json.loads(typed("helm get values dnsapi -n dns-system -o json", plane, desk))
    typed(remove_webhook, plane, desk)  # Its Service has no pods. The stack registers its own process.
    try:
        stack = run_services(desk / "stack", print, plane, chosen)
        sources.start_from_values(stack)
        yield stack
    finally:
        Stack.down(desk / "stack")
        typed(f"{remove_webhook} --ignore-not-found", plane, desk)
        typed("dnsapi-core release --all-namespaces --yes", plane, desk)


def test_the_readme_leads_from_a_release_and_an_existing_zone_to_an_ingress_that_answers(
    plane: ControlPlane, desk: Path
) -> None:
    """The Zone must also fit the README's RecordSet. With one more team, all everyday objects need no other option."""
    (wheel,) = desk.glob("*.whl")
    install(desk / "plugin", f"{wheel}[cli]")
    crds, chart, init, namespace, service, ingress, wait, dig = commands(README, "Install it")
    (desk / "www.yaml").write_text(yaml.safe_dump_all(manifests(README)))

    typed(crds, plane, desk)
    assert "kubectl dns init" in typed(chart, plane, desk)
    with replace_pods(plane, desk) as stack, closing(stack.kube()) as kube:
        zone_id = hosted_zone(stack.emulator.http, "example.com")
        planned = typed(FIRST_PLAN.replace("Z0123456789ABCDEFGHIJ", zone_id), plane, desk).splitlines()
        assert "ClusterDNSProvider dns-platform.example.com is new." in planned
        assert set(planned) <= set((ROOT / "docs/how-to/install.md").read_text().splitlines())
        init = init.replace("Z0123456789ABCDEFGHIJ", zone_id)
        for line in (init, namespace, service, ingress):
            typed(line, plane, desk)
        Implementer(kube, ("192.0.2.80",)).implement(kube.get("networking.k8s.io/v1", "Ingress", "team-a", "app"))
        assert typed(wait, plane, desk) == "Ingress team-a/app app.example.com A: Live\n"

        local_dig = dig.replace("dig", f"{find_dig()} @127.0.0.1 -p {stack.emulator.dns_port}", 1)
        assert typed(local_dig, plane, desk) == "192.0.2.80\n"
        assert len(stack.emulator.zones()) == 1
        typed("kubectl wait --for=condition=Ready clusterdnsprovider/dns-platform.example.com", plane, desk)

        shown = README.read_text().partition(f"$ {REFUSED_NAME}\n")[2].partition(" ...\n")[0]
        assert shown.startswith("error: ")
        assert shell(REFUSED_NAME, plane, desk).stderr.startswith(shown)

        typed("kubectl apply -f www.yaml", plane, desk)
        typed("kubectl wait --for=condition=Programmed rset/www -n team-a", plane, desk)
        assert typed(local_dig.replace("app.", "www."), plane, desk) == "192.0.2.10\n"

        typed(init.replace("--owner", f"--owner {everyday_objects.TEAM} --owner"), plane, desk)
        with everyday_objects.deployed(kube):
            expected = everyday_objects.RECORDS
            published = partial(everyday_objects.list_records, stack.emulator, zone_id)
            eventually(published, lambda found: found == expected, within=60, what="a record for each object")


@pytest.mark.parametrize("page", repeated(SECTIONS, first=["docs/how-to/upgrade.md"]))
def test_the_commands_of_the_page_do_what_it_says(page: str, plane: ControlPlane, desk: Path) -> None:
    lines = [*commands(ROOT / page, SECTIONS[page]), *inline(ROOT / page, SECTIONS[page])]
    wanted = [line for line in dict.fromkeys(lines) if runs_on_an_api_server(line)]

    for line in [*INSTALLED_BEFORE.get(page, ()), *wanted]:
        typed(line, plane, desk)

    assert wanted


@pytest.mark.nightly("Helm installs the charts several times.")
@pytest.mark.parametrize("way", ["Keep everything at the provider", "Delete the records"])
def test_each_way_of_the_uninstall_page_removes_the_crds(way: str, plane: ControlPlane, desk: Path) -> None:
    page = ROOT / "docs/how-to/uninstall.md"
    lines = [*commands(page, way), *commands(page, "Remove the CRDs"), *inline(page)]

    for line in [*RELEASE, *filter(runs_on_an_api_server, dict.fromkeys(lines))]:
        typed(line, plane, desk)

    assert typed("kubectl get crd --selector app.kubernetes.io/part-of=dnsapi", plane, desk) == ""


@pytest.mark.nightly("Helm installs the charts several times.")
def test_an_uninstall_keeps_the_crds_until_they_are_deleted_by_their_label(plane: ControlPlane, desk: Path) -> None:
    kube = Kube(plane.kubeconfig)
    for line in RELEASE:
        typed(line, plane, desk)

    typed("helm uninstall dnsapi --namespace dns-system", plane, desk)
    typed("helm uninstall dnsapi-crds --namespace dns-system", plane, desk)
    kept = {one["metadata"]["name"] for one in kube.list(EXTENSIONS, "CustomResourceDefinition")}
    typed("kubectl delete crd --selector app.kubernetes.io/part-of=dnsapi", plane, desk)

    assert {"zones.dns.appthrust.io", "recordsets.dns.appthrust.io"} <= kept
    assert kube.list(EXTENSIONS, "CustomResourceDefinition") == []
    kube.close()


@pytest.mark.nightly("Helm installs the charts several times.")
def test_charts_can_be_installed_again_after_an_uninstall(plane: ControlPlane, desk: Path) -> None:
    gone = [f"helm uninstall {release} --namespace dns-system" for release in ("dnsapi", "dnsapi-crds")]
    for line in [*RELEASE, *gone, *RELEASE]:
        typed(line, plane, desk)

    assert "dnsapi-core" in typed("kubectl get deployments --namespace dns-system --output name", plane, desk)


@pytest.mark.nightly("Helm installs the charts several times.")
def test_the_oldest_helm_installs_upgrades_and_uninstalls(
    plane: ControlPlane, desk: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("HELM", str(find_oldest_helm()))
    for line in (*RELEASE, *INSTALLED_BEFORE["docs/how-to/upgrade.md"], "helm uninstall dnsapi -n dns-system"):
        typed(line, plane, desk)

    assert typed("helm version --short", plane, desk).startswith("v3.17.")


@pytest.mark.nightly("Helm installs the charts several times.")
def test_an_upgrade_keeps_keys_beside_a_role_and_warns(plane: ControlPlane, desk: Path) -> None:
    keys, role = "route53.aws.secretName=keys", "route53.aws.roleARN=arn:aws:iam::123456789012:role/dnsapi"
    for line in (RELEASE[0], f"{RELEASE[1]} --set {keys}"):
        typed(line, plane, desk)

    told = typed(f"helm upgrade dnsapi charts/dnsapi -n dns-system --set {keys},{role}", plane, desk)

    assert "WARNING: route53.aws.secretName and a role" in told


@pytest.mark.nightly("Helm installs the charts several times.")
def test_crds_that_were_applied_by_hand_are_taken_over_when_helm_is_told_to(plane: ControlPlane, desk: Path) -> None:
    typed("kubectl apply --server-side -f charts/dnsapi-crds/templates/", plane, desk)

    refused = shell(RELEASE[0], plane, desk)
    typed(f"{RELEASE[0]} --take-ownership", plane, desk)

    assert "cannot be imported into the current release" in refused.stderr
