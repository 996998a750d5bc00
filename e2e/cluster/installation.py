# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""What a user does with the rehearsed release. `make rehearsal` runs these tests on the node, in their order."""

import json
import os
import shlex
import threading
from collections.abc import Iterator
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer

import pytest
import yaml

from e2e import pages
from e2e.cluster import backends, registry, rehearsal, release
from e2e.cluster.layout import ADDRESS, REGISTRY, ROUTE53_PORT, SYSTEM, Layout
from e2e.cluster.programs import ClusterError
from e2e.kube import Kube, load_documents
from e2e.nameservers.programs import find_dig
from e2e.stack.layout import ROOT
from e2e.suite import chart
from e2e.suite.sources import Implementer, hosted_zone
from tools.address import write_install_commands
from tools.release import dist, images

PUSHED_TO = f"{REGISTRY}/{rehearsal.OWNER}"
EMULATOR = chart.values(f"http://{ADDRESS}:{ROUTE53_PORT}")["route53"]["env"]
"""The one addition to the manual's commands: these variables lead the controller to the emulator, not to AWS."""
README = pages.commands(ROOT / "README.md", "Install it")


@pytest.fixture(scope="module", autouse=True)
def _published(layout: Layout) -> Iterator[None]:
    """Make the packages public: the registry now asks for no token."""
    with registry.serve(layout, REGISTRY, on_node=True), pytest.MonkeyPatch.context() as patch:
        patch.setenv("SSL_CERT_DIR", str(layout.pki))
        yield


@pytest.fixture(scope="module")
def files_url() -> Iterator[str]:
    """Serve dist/, as the code host serves the files of a release."""
    with ThreadingHTTPServer(("127.0.0.1", 0), partial(SimpleHTTPRequestHandler, directory=dist.DIST)) as server:
        threading.Thread(target=server.serve_forever).start()
        yield f"http://127.0.0.1:{server.server_port}"
        server.shutdown()


def type_line(layout: Layout, line: str) -> str:
    """Run a line with the release's plugin, in place of the checkout's."""
    return release.typed(layout, f"PATH={shlex.quote(str(rehearsal.find_plugin(layout)))}:$PATH; {line}")


def publish_ingress(layout: Layout, kube: Kube, domain: str, address: str) -> str:
    """Follow the README from `kubectl dns init` on, in an existing zone of this domain. Return what dig prints."""
    zone_id = hosted_zone(os.environ["ROUTE53_EMULATOR_URL"], domain)
    lines = [line.replace("example.com", domain).replace("Z0123456789ABCDEFGHIJ", zone_id) for line in README]
    init, namespace, service, ingress, wait, dig = lines[-6:]

    for line in (init, namespace, service, ingress):
        type_line(layout, line)
    Implementer(kube, (address,)).implement(kube.get("networking.k8s.io/v1", "Ingress", "team-a", "app"))
    type_line(layout, wait)

    host, _, port = backends.name_server(layout).partition(":")
    return type_line(layout, dig.replace("dig", f"{find_dig()} @{host} -p {port}", 1))


def test_the_images_the_charts_and_the_checksums_are_signed(layout: Layout) -> None:
    key = rehearsal.find_public_key(layout)
    options = f"--key={key} --trusted-root={rehearsal.find_trusted_root(layout)} --insecure-ignore-tlog"
    cosign = rehearsal.COSIGN.get()

    for component in images.COMPONENTS:
        image = f"{PUSHED_TO}/dnsapi-{component}:{rehearsal.VERSION}"
        type_line(layout, f"{cosign} verify {options} {image}")
        for statement in ("spdxjson", "slsaprovenance1"):
            type_line(layout, f"{cosign} verify-attestation {options} --type={statement} {image}")
    for name in ("dnsapi", "dnsapi-crds"):
        type_line(layout, f"{cosign} verify {options} {PUSHED_TO}/charts/{name}:{rehearsal.VERSION}")

    verify_blob = f"cd dist && {cosign} verify-blob {options} --bundle=SHA256SUMS.bundle"
    type_line(layout, f"{verify_blob} SHA256SUMS && sha256sum --check SHA256SUMS")
    with pytest.raises(ClusterError, match="invalid signature"):
        type_line(layout, f"{verify_blob} images.txt")


def test_the_readme_installs_from_the_registry_and_an_ingress_answers(
    layout: Layout, kube: Kube, files_url: str
) -> None:
    block = write_install_commands(PUSHED_TO, files_url, rehearsal.VERSION)
    crds, controllers, _ = block.replace("\\\n", "").splitlines()

    type_line(layout, crds)
    type_line(layout, f"{controllers} --set-json {shlex.quote(f'route53.env={json.dumps(EMULATOR)}')}")

    assert publish_ingress(layout, kube, "example.com", "192.0.2.80") == "192.0.2.80\n"
    pulled = {pod["spec"]["containers"][0]["image"] for pod in kube.list("v1", "Pod", SYSTEM)}
    assert len(pulled) == len(["core", "webhook", "route53"])
    assert pulled <= set((dist.DIST / "images.txt").read_text().split()), "each is pulled by its digest"


def test_the_plain_manifests_with_their_further_file_publish_an_ingress(layout: Layout, kube: Kube) -> None:
    for line in (
        "kubectl delete namespace team-a",
        f"helm uninstall dnsapi --namespace {SYSTEM} --wait",
        f"kubectl delete namespace {SYSTEM}",
    ):
        type_line(layout, line)
    folder = layout.directory / "plain"
    folder.mkdir()
    for file in dist.DIST.glob("dnsapi*.yaml"):
        (folder / file.name).write_text(_lead_to_emulator(file.read_text()))

    for line in pages.commands(ROOT / "docs/how-to/install.md", "Without Helm"):
        type_line(layout, f"cd {folder} && {line}")
    type_line(layout, f"kubectl rollout status deployment --namespace {SYSTEM}")

    assert publish_ingress(layout, kube, "example.org", "192.0.2.81") == "192.0.2.81\n"


def _lead_to_emulator(text: str) -> str:
    documents = load_documents(text)
    for document in documents:
        if (document["kind"], document["metadata"]["name"]) == ("Deployment", "dnsapi-route53"):
            (container,) = document["spec"]["template"]["spec"]["containers"]
            container["env"] = [*container.get("env", ()), *EMULATOR]
    return yaml.safe_dump_all(documents)
