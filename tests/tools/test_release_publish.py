"""The steps of the release workflow, with programs that only record their arguments. `make rehearsal` has real ones."""

import hashlib
import json
import os
import re
from collections.abc import Iterator
from pathlib import Path
from unittest.mock import patch

import pytest
import yaml

from libdnsapi import __version__
from tools.generated import ROOT
from tools.release import dist, images, publish, staging
from tools.release.publish import main

MANIFEST = '{"schemaVersion": 2}'
DIGEST = f"sha256:{hashlib.sha256(MANIFEST.encode()).hexdigest()}"
BASE = f"docker.io/library/python@{DIGEST}"
REGISTRY = "localhost:5000/some-org"
SCRIPTS = {
    "cosign": "",
    "grype": "",
    "helm": "",
    "podman": '[ "$1" != image ] || echo arm64',
    "skopeo": f"""case "$1" in inspect) printf '%s' '{MANIFEST}';; login) /bin/cat > "$0.typed";; esac""",
    "syft": "",
}
"""A program also fails if its arguments match the pattern in FAILING."""
CHANGELOG = f"""# Changelog

## Unreleased

Later.

## {__version__} (some day)

### New

- A [guide](docs/a.md#b), [an older release](#010) and [a stranger](https://example.org/c).

## 0.1.0

Earlier.
"""
STEPS = ["check", "image", "sboms", "files", "scan", "push"]


@pytest.fixture
def runner(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Path]:
    """A folder with the programs, and the variables of a release by the owner `Some-Org`."""
    for name, script in SCRIPTS.items():
        record = f'echo {name} "$@" >> "{tmp_path}/calls"\ncase "{name} $*" in $FAILING) exit 1;; esac'
        (tmp_path / name).write_text(f"#!/bin/sh\n{record}\n{script}\n")
        (tmp_path / name).chmod(0o755)
    (tmp_path / "calls").touch()
    (tmp_path / "CHANGELOG.md").write_text(CHANGELOG)
    monkeypatch.setattr(dist, "DIST", tmp_path / "dist")
    monkeypatch.setattr(staging, "STAGED", tmp_path / "staged")
    monkeypatch.setattr(publish, "CHANGELOG", tmp_path / "CHANGELOG.md")
    variables = {
        "PATH": str(tmp_path),
        "HELM": str(tmp_path / "helm"),
        "BASE": BASE,
        "REGISTRY_HOST": "localhost:5000",
        "REGISTRY_TOKEN": "a-token",
        "GITHUB_ACTOR": "somebody",
        "GITHUB_EVENT_NAME": "push",
        "GITHUB_OUTPUT": str(tmp_path / "output"),
        "GITHUB_REF_NAME": f"v{__version__}",
        "GITHUB_REF_TYPE": "tag",
        "GITHUB_REPOSITORY": "Some-Org/dnsapi",
        "GITHUB_REPOSITORY_OWNER": "Some-Org",
        "GITHUB_SERVER_URL": "https://git.example.com",
        "GITHUB_SHA": "abc123",
    }
    with patch.dict(os.environ, variables, clear=True):
        yield tmp_path


@pytest.fixture
def staged(runner: Path) -> Path:
    """What the step `files` leaves for the later ones."""
    (runner / "dist").mkdir()
    for chart in ("dnsapi", "dnsapi-crds"):
        (runner / "dist" / f"{chart}-{__version__}.tgz").touch()
    (runner / "staged/statements").mkdir(parents=True)
    for component in images.COMPONENTS:
        (runner / f"staged/statements/{component}.amd64.spdx.json").touch()
    return runner


def calls(runner: Path, start: str = "") -> list[str]:
    return [line for line in (runner / "calls").read_text().splitlines() if line.startswith(start)]


def visible(runner: Path) -> list[str]:
    """Return the calls that write something which users can find: a tag or a chart."""
    tags = [line for line in calls(runner, "skopeo copy") if "@" not in line]
    return [*tags, *calls(runner, "helm push")]


@pytest.mark.parametrize(
    ("kind", "name", "final"),
    [("tag", f"v{__version__}", "true"), ("tag", f"v{__version__}-rc.12", "false"), ("branch", "main", "false")],
)
def test_the_check_accepts_the_version_its_candidates_and_a_manual_run(
    runner: Path, kind: str, name: str, final: str
) -> None:
    os.environ.update(GITHUB_REF_TYPE=kind, GITHUB_REF_NAME=name)

    assert main(["check"]) == 0
    assert (runner / "output").read_text() == f"base={BASE}\nfinal={final}\n"
    assert calls(runner) == ["skopeo inspect --raw docker://docker.io/library/python:3.14-slim-bookworm"]


@pytest.mark.parametrize("step", STEPS)
@pytest.mark.parametrize(
    "tag",
    ["v0.0.1", "v0.0.1-rc.1", __version__, *(f"v{__version__}{end}" for end in ("0", "-rc1", "-rc.01", "-beta.1"))],
)
def test_a_wrong_tag_is_refused_before_anything_runs(
    runner: Path, step: str, tag: str, capsys: pytest.CaptureFixture[str]
) -> None:
    os.environ["GITHUB_REF_NAME"] = tag

    assert main([step]) == 1
    assert f"the tag is {tag}, but" in capsys.readouterr().err
    assert calls(runner) == []


def test_outside_of_the_workflow_a_step_names_the_targets_for_people(
    runner: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    del os.environ["GITHUB_REF_TYPE"]

    assert main(["push"]) == 1
    assert "use make images and make dist" in capsys.readouterr().err


@pytest.mark.parametrize(("end", "status"), [("", 1), ("-rc.1", 0)])
def test_only_a_candidate_may_take_its_notes_from_the_unreleased_changes(runner: Path, end: str, status: int) -> None:
    (runner / "CHANGELOG.md").write_text(CHANGELOG.replace(f"## {__version__}", f"## {__version__}1"))
    os.environ["GITHUB_REF_NAME"] += end

    assert main(["check"]) == status


def test_every_image_is_built_on_one_base_and_started_and_none_is_pushed(runner: Path) -> None:
    assert main(["image"]) == 0

    builds = calls(runner, "podman build")
    assert len(builds) == len(images.COMPONENTS)
    for build in builds:
        assert set(build.split()) >= {
            f"--build-context=python:3.14-slim-bookworm=docker-image://{BASE}",
            f"--label=org.opencontainers.image.base.digest={DIGEST}",
            "--label=org.opencontainers.image.source=https://git.example.com/Some-Org/dnsapi",
            "--label=org.opencontainers.image.revision=abc123",
        }
    for component in images.COMPONENTS:
        assert any(f"dnsapi-{component}:" in line for line in calls(runner, "podman run"))
    written = [line.split()[-1] for line in calls(runner, "podman push")]
    assert written == [f"oci:{runner}/staged/arm64:{component}" for component in images.COMPONENTS]


def test_an_image_that_does_not_start_fails_its_step(runner: Path) -> None:
    os.environ.update(COMPONENT="google", FAILING="podman run*")

    assert main(["image"]) == 1
    assert calls(runner, "podman push") == []


def test_the_files_need_the_images_of_both_architectures(runner: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (runner / "staged/amd64").mkdir(parents=True)
    (runner / "staged/amd64/index.json").touch()

    assert main(["files"]) == 1
    assert "no images for arm64" in capsys.readouterr().err


def test_the_files_record_the_digests_and_the_notes_of_this_version(
    runner: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    built = []
    monkeypatch.setattr(dist, "build", lambda *arguments: built.append(arguments))
    for architecture in ("amd64", "arm64"):
        (runner / "staged" / architecture).mkdir(parents=True)
        (runner / "staged" / architecture / "index.json").touch()
    os.environ["GITHUB_REF_NAME"] += "-rc.1"

    assert main(["files"]) == 0

    ((_, registry, published),) = built
    source = "https://git.example.com/Some-Org/dnsapi/blob/abc123"
    assert (registry, published.version) == (REGISTRY, f"{__version__}-rc.1")
    assert f"{REGISTRY}/dnsapi-core:{__version__}-rc.1@{DIGEST}" in published.images
    assert published.texts["base-image.txt"] == f"{BASE}\n"
    assert published.texts["NOTES.md"] == (
        f"### New\n\n- A [guide]({source}/docs/a.md#b), [an older release]({source}/CHANGELOG.md#010) "
        "and [a stranger](https://example.org/c).\n"
    )
    assert len(calls(runner, "syft")) == len(calls(runner, "podman manifest add")) == 2 * len(images.COMPONENTS)
    provenance = json.loads((runner / "staged/statements/provenance.json").read_text())
    assert provenance["buildDefinition"]["resolvedDependencies"][0]["digest"] == {"gitCommit": "abc123"}


@pytest.mark.parametrize(("failing", "status"), [("nothing", 0), ("grype*/cli.amd64*", 1)])
def test_a_finding_in_any_image_fails_the_scan(staged: Path, failing: str, status: int) -> None:
    os.environ["FAILING"] = failing

    assert main(["scan"]) == status
    assert len(calls(staged, "grype sbom:")) == len(images.COMPONENTS)


def test_the_images_of_one_machine_are_scanned_without_a_release(runner: Path) -> None:
    (runner / "staged").mkdir()
    (runner / "syft").write_text('#!/bin/sh\n: > "${4#--output=spdx-json=}"\n')
    os.environ["ARCHITECTURES"] = "arm64"

    assert (main(["sboms"]), main(["scan"])) == (0, 0)

    options = f"--config={staging.ACCEPTED_FINDINGS} --only-fixed --fail-on=critical"
    assert calls(runner, "grype") == [
        f"grype sbom:{runner}/staged/statements/{component}.arm64.spdx.json {options}"
        for component in images.COMPONENTS
    ]


def test_an_accepted_finding_names_one_version_of_one_package_and_a_reason() -> None:
    (example,) = re.findall(r"```yaml\n(ignore:.*?)```", (ROOT / "CONTRIBUTING.md").read_text(), re.DOTALL)

    for text in (example, staging.ACCEPTED_FINDINGS.read_text()):
        config = yaml.safe_load(text)
        assert list(config) == ["ignore"]
        for finding in config["ignore"]:
            assert set(finding) == {"vulnerability", "package", "reason"}
            assert set(finding["package"]) == {"name", "version"}


def test_everything_is_signed_the_charts_come_last_and_the_token_is_no_argument(staged: Path) -> None:
    assert main(["push"]) == 0

    signed = [line.split()[-1] for line in calls(staged, "cosign sign")]
    assert signed == [
        f"{staged}/dist/SHA256SUMS",
        *(f"{REGISTRY}/dnsapi-{component}@{DIGEST}" for component in images.COMPONENTS),
        f"{REGISTRY}/charts/dnsapi-crds@{DIGEST}",
        f"{REGISTRY}/charts/dnsapi@{DIGEST}",
    ]
    assert len(calls(staged, "cosign attest")) == 2 * len(images.COMPONENTS)
    assert [line.split()[-1] for line in calls(staged) if line in visible(staged)] == [
        *(f"docker://{REGISTRY}/dnsapi-{component}:{__version__}" for component in images.COMPONENTS),
        *[f"oci://{REGISTRY}/charts"] * 2,
    ]
    assert (staged / "skopeo.typed").read_text() == "a-token"
    assert "a-token" not in (staged / "calls").read_text()


@pytest.mark.parametrize("failing", ["skopeo copy*dnsapi-cli@*", "cosign sign *dnsapi-cli@*", "cosign sign-blob*"])
def test_a_failure_at_the_last_image_leaves_no_tag_and_no_chart(staged: Path, failing: str) -> None:
    os.environ["FAILING"] = failing

    assert main(["push"]) == 1
    assert visible(staged) == []


@pytest.mark.parametrize("run", [{"GITHUB_EVENT_NAME": "workflow_dispatch"}, {"GITHUB_REF_TYPE": "branch"}])
def test_only_the_push_of_a_tag_publishes(
    staged: Path, run: dict[str, str], capsys: pytest.CaptureFixture[str]
) -> None:
    os.environ.update(run)

    assert main(["push"]) == 1
    assert "nothing was pushed" in capsys.readouterr().err
    assert calls(staged) == []
