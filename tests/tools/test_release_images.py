"""`make images`, with programs in place of docker and podman that only record their arguments."""

from pathlib import Path

import pytest

from libdnsapi import __version__
from tools.release.images import main

REGISTRY = "--registry=localhost:5000/dns"
CORE, GOOGLE = (f"localhost:5000/dns/dnsapi-{one}:{__version__}" for one in ("core", "google"))


@pytest.fixture
def calls(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The file with the calls of both engines. A build of the webhook fails."""
    log = tmp_path / "calls"
    for name in ("docker", "podman"):
        (tmp_path / name).write_text(f'#!/bin/sh\necho {name} "$@" >> "{log}"\n[ "$2" != --file=Dockerfile.webhook ]\n')
        (tmp_path / name).chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path))
    return log


def test_images_are_built_from_their_dockerfiles_and_then_pushed(calls: Path) -> None:
    assert main([f"{REGISTRY}/", "--images=core google"]) == 0
    assert calls.read_text().splitlines() == [
        f"docker build --file=Dockerfile.core --tag={CORE} .",
        f"docker build --file=providers/Dockerfile --build-arg=PROVIDER=google --tag={GOOGLE} .",
        f"docker push {CORE}",
        f"docker push {GOOGLE}",
    ]


def test_podman_is_used_without_docker_and_names_local_images_as_a_node_does(calls: Path) -> None:
    (calls.parent / "docker").unlink()

    assert main(["--images=cli", "--push=0"]) == 0
    assert (
        calls.read_text() == f"podman build --file=Dockerfile.cli --tag=docker.io/library/dnsapi-cli:{__version__} .\n"
    )


def test_buildx_pushes_several_platforms(calls: Path) -> None:
    assert main([REGISTRY, "--images=core", "--platforms=a/b,a/c", "--build-args=--sbom=true -q"]) == 0
    assert calls.read_text() == (
        f"docker buildx build --platform=a/b,a/c --push --file=Dockerfile.core --tag={CORE} --sbom=true -q .\n"
    )


def test_podman_builds_for_the_one_platform_of_the_nodes(calls: Path) -> None:
    assert main([REGISTRY, "--images=core", "--engine=podman", "--platforms=linux/arm64"]) == 0
    assert calls.read_text().splitlines() == [
        f"podman build --platform=linux/arm64 --file=Dockerfile.core --tag={CORE} .",
        f"podman push {CORE}",
    ]


def test_a_failed_build_pushes_nothing(calls: Path) -> None:
    assert main([REGISTRY]) == 1
    assert [line.split()[1] for line in calls.read_text().splitlines()] == ["build", "build"]


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ([], "name the registry"),
        (["--registry=https://localhost"], "without a scheme"),
        (["--registry=localhost/Team"], "in lower case"),
        (["--registry=localhost/dns:1"], "or tag"),
        ([REGISTRY, "--images=core sources"], "unknown IMAGES: sources."),
        ([REGISTRY, "--engine=other"], "other is not installed"),
        ([REGISTRY, "--engine=podman", "--platforms=a/b,a/c"], "several PLATFORMS need docker"),
        ([REGISTRY, "--push=0", "--platforms=a/b,a/c"], "and a push"),
    ],
)
def test_wrong_input_is_refused_before_any_build(
    arguments: list[str], message: str, calls: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert main(arguments) == 1
    assert message in capsys.readouterr().err
    assert not calls.exists()
