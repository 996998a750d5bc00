"""`make demo` and `make test` can start on each platform that the README names, and an Intel Mac gets a message."""

import os
import re
import subprocess
import tomllib
from pathlib import Path

import pytest
from packaging import tags
from packaging.utils import parse_wheel_filename

from e2e.controlplane import find_binaries
from e2e.toolchain.programs import HELM, KUBECTL
from tests.harness.toolchain.downloads import publish
from tools.generated import ROOT

PROGRAMS = {
    "etcd": ["etcd"],
    "kubernetes-server": ["kube-apiserver", "kube-controller-manager"],
    "kubernetes-client": ["kubectl"],
    "kubernetes-helm": ["helm"],
}
CHANNELS = {
    "the first builds for Arm Linux": ("3.7.3", "1.36.0", "4.0.0"),
    "only builds that are newer than ours": ("3.99.0", "1.99.0", "4.99.0"),
    "only the oldest builds": ("3.4.16", "1.31.4", "4.0.0"),
}
"""The versions of etcd, Kubernetes and Helm."""
WHEEL_PLATFORMS = {
    "macOS 15": list(tags.mac_platforms((15, 0), "arm64")),
    "Arm Linux": [f"manylinux_2_{glibc}_aarch64" for glibc in range(17, 29)],
    "x86-64 Linux": ["manylinux1_x86_64", *(f"manylinux_2_{glibc}_x86_64" for glibc in range(5, 29))],
}
INTEL_MAC = ("Darwin x86_64", "RELEASE_X86_64")
ROSETTA = ("Darwin x86_64", "RELEASE_ARM64_T6000")
APPLE_SILICON = ("Darwin arm64", "RELEASE_ARM64_T6000")


@pytest.mark.parametrize("channel", CHANNELS)
def test_the_stack_finds_its_programs(channel: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    etcd, kubernetes, helm = CHANNELS[channel]
    for package, version in zip(PROGRAMS, (etcd, kubernetes, kubernetes, helm), strict=True):
        publish(tmp_path / "channel", package, version, PROGRAMS[package])
    monkeypatch.setenv("DNSAPI_CONDA_CHANNEL", (tmp_path / "channel").as_uri())
    monkeypatch.setenv("DNSAPI_CACHE", str(tmp_path / "cache"))
    for variable in ("KUBEBUILDER_ASSETS", "DNSAPI_KUBERNETES", "HELM", "KUBECTL"):
        monkeypatch.delenv(variable, raising=False)

    plane = find_binaries()

    assert plane.etcd.read_text() == f"etcd {etcd}"
    assert plane.apiserver.read_text() == f"kube-apiserver {kubernetes}"
    assert KUBECTL.find().read_text() == f"kubectl {kubernetes}"
    assert HELM.find().read_text() == f"helm {helm}"


@pytest.mark.parametrize("platform", WHEEL_PLATFORMS)
def test_no_locked_package_needs_a_compiler(platform: str) -> None:
    major, minor = map(int, (ROOT / ".python-version").read_text().split("."))
    usable = set(tags.cpython_tags((major, minor), [f"cp{major}{minor}"], WHEEL_PLATFORMS[platform]))
    usable.update(tags.compatible_tags((major, minor), platforms=WHEEL_PLATFORMS[platform]))

    without_wheel = []
    for package in tomllib.loads((ROOT / "uv.lock").read_text())["package"]:
        offered: set[tags.Tag] = set()
        for wheel in package.get("wheels", []):
            *_, wheel_tags = parse_wheel_filename(wheel["url"].rpartition("/")[2])
            offered.update(wheel_tags)
        if not offered & usable:
            without_wheel.append(package["name"])

    assert without_wheel == ["dnsapi"]


def test_the_makefile_uses_nothing_that_came_after_make_3_81() -> None:
    newer = (
        r"^\.(?:ONESHELL|SHELLFLAGS|RECIPEPREFIX)|^\w+ *(?:!=|::=)|^undefine |: private |&:|\$\((?:file|let|intcmp) "
    )

    for file in (ROOT / "Makefile", *ROOT.glob("make/*.mk")):
        assert re.findall(newer, file.read_text(), re.MULTILINE) == [], file.name


def plan(goal: str, machine: tuple[str, str], folder: Path, **variables: str) -> subprocess.CompletedProcess[str]:
    """Let make print its commands for a goal, on a machine whose `uname` gives these answers."""
    system, kernel = machine
    (folder / "uname").write_text(f'#!/bin/sh\nif [ "$1" = -v ]; then echo {kernel}; else echo {system}; fi\n')
    (folder / "uname").chmod(0o755)
    (folder / "Makefile").write_text(f"include {ROOT}/make/environment.mk\ndemo demo-ui up test dist:\n")

    environment = {"PATH": f"{folder}:{os.environ['PATH']}", **variables}
    command = ["make", "--dry-run", goal]
    return subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, check=False)  # noqa: S603 — the user's make


@pytest.mark.parametrize("goal", ["demo", "demo-ui", "up", "test"])
def test_an_intel_mac_gets_a_message_before_any_download(goal: str, tmp_path: Path) -> None:
    ended = plan(goal, INTEL_MAC, tmp_path)

    assert (ended.returncode, ended.stdout) == (2, "")
    assert "cannot run on an Intel Mac" in ended.stderr
    assert "for it. Run this command in a Linux virtual machine" in ended.stderr


def test_a_shell_under_rosetta_gets_the_native_command(tmp_path: Path) -> None:
    assert "Run: arch -arm64 make demo" in plan("demo", ROSETTA, tmp_path).stderr


def test_a_mac_goes_on_if_it_has_an_api_server_or_needs_none(tmp_path: Path) -> None:
    assert plan("demo", APPLE_SILICON, tmp_path).returncode == 0
    assert plan("demo", INTEL_MAC, tmp_path, KUBEBUILDER_ASSETS="/own/build").returncode == 0
    assert plan("dist", INTEL_MAC, tmp_path).returncode == 0
