"""The files of `make dist`. tests/apiserver/test_documented_commands.py installs them."""

import hashlib
import json
import re
import shutil
import subprocess
from pathlib import Path

import pytest
import yaml

from e2e.kube import load_documents
from libdnsapi import __version__
from tests.charts.conftest import CHART, Render
from tests.charts.values import OPTIONAL, switched
from tools.archives import unpack
from tools.generated import ROOT
from tools.release import dist, headlamp, images

REGISTRY = "localhost:5000/dns"
PACKAGED = f"dnsapi-{__version__}.tgz"
CANDIDATE = f"{__version__}-rc.1"
DIGEST = f"sha256:{'1' * 64}"


def pulled(text: str) -> set[str]:
    return set(re.findall(r'^[ -]+image: "?([^"\s]+)', text, re.MULTILINE))


@pytest.fixture(scope="module")
def release(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("dist")
    (folder / "dnsapi-0.0.1.tgz").touch()
    plugin = tmp_path_factory.mktemp("headlamp")
    shutil.copy(headlamp.PLUGIN / "package.json", plugin)
    (plugin / "dist").mkdir()
    (plugin / "dist" / "main.js").write_text("// built")
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(headlamp, "PLUGIN", plugin)
        dist.build(folder, REGISTRY)
    return folder


def test_a_release_has_a_checksum_for_each_file_and_no_file_of_an_earlier_build(release: Path) -> None:
    sums = {line[66:]: line[:64] for line in (release / "SHA256SUMS").read_text().splitlines()}
    files = [file for file in release.iterdir() if file.name != "SHA256SUMS"]

    assert sums == {file.name: hashlib.sha256(file.read_bytes()).hexdigest() for file in files}
    assert set(sums) == {
        *(PACKAGED, f"dnsapi-crds-{__version__}.tgz", "values-small.yaml", "dnsapi-headlamp.tar.gz"),
        *("dnsapi.yaml", "dnsapi-crds.yaml", f"dnsapi-{__version__}-py3-none-any.whl"),
    }
    assert REGISTRY not in (CHART / "Chart.yaml").read_text()


def test_the_plugin_for_headlamp_unpacks_into_one_folder_and_has_the_version(release: Path, tmp_path: Path) -> None:
    unpack((release / "dnsapi-headlamp.tar.gz").read_bytes(), tmp_path)
    package = json.loads((tmp_path / "dnsapi" / "package.json").read_text())

    assert (tmp_path / "dnsapi" / "main.js").read_text() == "// built"
    assert package["version"] == __version__
    assert "@kinvolk/headlamp-plugin" in package["devDependencies"], "without it, Headlamp disables the plugin"


def test_a_plugin_for_headlamp_that_is_not_built_is_left_out(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(headlamp, "PLUGIN", tmp_path)

    assert headlamp.pack(tmp_path) is None
    assert list(tmp_path.iterdir()) == []


def test_every_pod_and_hook_pulls_an_image_that_make_images_pushes(release: Path, render: Render) -> None:
    values = {one: switched(one) for one in (*OPTIONAL, "acme")} | {"uninstall": {"release": True}}
    make = ["make", "--old-file=.venv/.synced", "images", f"REGISTRY={REGISTRY}", "ENGINE=echo"]
    calls = subprocess.run(make, cwd=ROOT, capture_output=True, text=True, check=True).stdout  # noqa: S603 — our own command
    pushed = set(re.findall(r"^push (\S+)$", calls, re.MULTILINE))

    documents = render(values, chart=release / PACKAGED)
    used = pulled(yaml.safe_dump(documents))

    assert {"Job", "Pod"} <= {one["kind"] for one in documents}
    assert len(pushed) == len(images.COMPONENTS)
    assert pushed - used == {f"{REGISTRY}/dnsapi-cli:{__version__}"}
    assert used - pushed == {"registry.example/webhook:v1"}, "the user's own container at the bridge"
    assert set() < pulled((release / "dnsapi.yaml").read_text()) < pushed


def set_core_image(**image: str) -> dict[str, object]:
    """Return the values of both components that run the image of core."""
    return {"core": {"image": image}, "sources": {"image": image}}


@pytest.mark.parametrize(
    "values",
    [
        {"global": {"image": {"registry": "localhost/own"}}},
        set_core_image(registry="localhost/own"),
        set_core_image(repository="localhost/own/dnsapi-core"),
        {"global": {"image": {"registry": "localhost"}}} | set_core_image(repository="own/dnsapi-core"),
    ],
)
def test_a_registry_in_the_users_values_wins(values: dict[str, object], release: Path, render: Render) -> None:
    used = pulled(yaml.safe_dump(render(values, chart=release / PACKAGED)))

    assert {image for image in used if "dnsapi-core" in image} == {f"localhost/own/dnsapi-core:{__version__}"}


def test_the_plain_manifests_begin_with_the_namespace_and_have_no_hook_or_secret(release: Path) -> None:
    text = (release / "dnsapi.yaml").read_text()
    kinds = [one["kind"] for one in load_documents(text)]

    assert kinds[0] == "Namespace"
    assert not {"Job", "Pod", "Secret"} & set(kinds)
    assert re.findall(r"helm\.sh/hook|managed-by: Helm|caBundle:", text) == []


def test_the_plain_manifests_have_the_sources(release: Path) -> None:
    documents = load_documents((release / "dnsapi.yaml").read_text())
    deployments = {document["metadata"]["name"] for document in documents if document["kind"] == "Deployment"}

    assert deployments == {"dnsapi-core", "dnsapi-route53", "dnsapi-sources", "dnsapi-webhook"}


@pytest.fixture(scope="module")
def candidate(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The chart of a published release candidate."""
    folder = tmp_path_factory.mktemp("dist")
    pinned = [f"{REGISTRY}/dnsapi-{component}:{CANDIDATE}@{DIGEST}" for component in images.COMPONENTS]
    dist.build(folder, REGISTRY, dist.Published(CANDIDATE, pinned, {"NOTES.md": "Notes"}))
    assert "NOTES.md" in (folder / "SHA256SUMS").read_text()
    return folder / f"dnsapi-{CANDIDATE}.tgz"


def test_every_pod_and_hook_of_a_published_chart_pulls_by_digest(candidate: Path, render: Render) -> None:
    values = {one: switched(one) for one in (*OPTIONAL, "acme")} | {"uninstall": {"release": True}}

    used = pulled(yaml.safe_dump(render(values, chart=candidate)))

    assert {image for image in used if not image.endswith(f":{CANDIDATE}@{DIGEST}")} == {"registry.example/webhook:v1"}


@pytest.mark.parametrize(
    ("values", "image"),
    [
        ({"global": {"image": {"tag": "own"}}}, f"{REGISTRY}/dnsapi-core:own"),
        ({"global": {"image": {"registry": "localhost/own"}}}, f"localhost/own/dnsapi-core:{CANDIDATE}"),
        ({"global": {"image": {"registry": REGISTRY}}}, f"{REGISTRY}/dnsapi-core:{CANDIDATE}@{DIGEST}"),
        (set_core_image(digest=f"sha256:{'2' * 64}"), f"{REGISTRY}/dnsapi-core@sha256:{'2' * 64}"),
    ],
)
def test_a_published_digest_is_only_for_the_published_image(
    values: dict[str, object], image: str, candidate: Path, render: Render
) -> None:
    used = pulled(yaml.safe_dump(render(values, chart=candidate)))

    assert {name for name in used if "dnsapi-core" in name} == {image}


def test_without_a_registry_the_build_names_none_and_says_so(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr(dist, "DIST", tmp_path)

    assert dist.main([]) == 0
    assert "name no registry" in capsys.readouterr().out
    assert f"dnsapi-core:{__version__}" in pulled((tmp_path / "dnsapi.yaml").read_text())


def test_charts_of_another_version_fail_the_build_and_leave_no_files(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr(dist, "DIST", tmp_path)
    monkeypatch.setattr(dist, "__version__", "99.0.0")

    assert dist.main([]) == 1
    assert "run make generate" in capsys.readouterr().err
    assert not tmp_path.exists()
