"""`make rehearsal`: the make targets of the release workflow, with registries on loopback in place of the public ones.

The release is a candidate of this version. Its registry runs on the node, which then has no other way to the images.
`installation.py` installs from there.
"""

import os
import shlex
import shutil
import subprocess
import time
from collections.abc import Mapping, Sequence
from pathlib import Path

from e2e.cluster import images, isolation, node, registry
from e2e.cluster.layout import PAUSE, REGISTRY, Layout
from e2e.cluster.node import Say
from e2e.cluster.programs import ClusterError, find
from e2e.stack.layout import ROOT
from e2e.toolchain.conda import CondaPackage
from e2e.toolchain.ports import free_ports
from libdnsapi import __version__
from tools.release import dist, staging

VERSION = f"{__version__}-rc.1"
OWNER = "rehearsal"
COSIGN = CondaPackage("cosign", "cosign", "=3")
"""The workflow's installer has the same major version, and so the same format of signatures."""
_SYFT = CondaPackage("syft", "syft", ">=1.40")
_PACKAGES = ("crun", "docker-registry", "npm", "skopeo")
"""Debian's packages beyond those of the node. Each has a program of its name."""
_CONTAINERS_CONF = """\
[containers]
cgroups = "disabled"
default_sysctls = []
default_ulimits = []
[engine]
runtime = "crun"
events_logger = "none"
"""
"""podman may change no control group of the machine, and only crun runs a container without one."""
_WITHOUT_HYBRID_GROUPS = ("sh", "-c", 'umount --quiet /sys/fs/cgroup/unified; exec "$@"', "sh")
"""crun refuses a machine with both versions of control groups. In `confined`, this hides one from a single command."""


def publish(layout: Layout, say: Say) -> None:
    """Start an empty cluster, and build and push a release. Raises ClusterError and the errors of `node.up`."""
    if missing := [package for package in _PACKAGES if shutil.which(package) is None]:
        raise ClusterError(f"install these packages first: apt-get install --yes {' '.join(missing)}")
    node.down(layout)
    node.up(layout, find(), say)
    images.prepare(layout, say)
    images.load(layout, say, [PAUSE])
    shutil.rmtree(staging.STAGED, ignore_errors=True)

    variables = _imitate_workflow(layout)
    _build(layout, variables, say)

    with registry.serve(layout, REGISTRY, on_node=True, is_private=True):
        _run(["make", "release-push"], variables, say, on_node=layout)


def install_plugin(layout: Layout) -> None:
    """Install the release's wheel as the manual says. This needs the package index, which the node cannot reach."""
    (wheel,) = dist.DIST.glob("*.whl")
    folder = find_plugin(layout)
    variables = {"UV_TOOL_DIR": str(folder / "tools"), "UV_TOOL_BIN_DIR": str(folder)}
    options = ["--compile-bytecode", f"--python={ROOT / '.venv/bin/python'}"]
    uv = [str(ROOT / ".venv/bin/uv"), "tool", "install", *options, f"{wheel}[cli]"]
    _run(uv, variables, lambda _: None)


def find_plugin(layout: Layout) -> Path:
    """Return the folder with the release's `kubectl-dns`."""
    return layout.directory / "plugin"


def find_public_key(layout: Layout) -> Path:
    """Return the key that verifies this rehearsal's signatures."""
    return layout.config("cosign.pub")


def find_trusted_root(layout: Layout) -> Path:
    """Return an empty list of authorities. Without it, cosign would download that of Sigstore."""
    return layout.config("trusted-root.json")


def _build(layout: Layout, variables: dict[str, str], say: Say) -> None:
    """Run the steps before the push. They need the machine's network, so the base image has a registry there."""
    address = f"127.0.0.1:{free_ports(1)[0]}"
    variables["BASE_REGISTRY"] = f"{address}/library"
    with registry.serve(layout, address, on_node=False):
        base = f"{variables['BASE_REGISTRY']}/{staging.BASE}"
        _run(["podman", "push", "--quiet", images.BASE, base], variables, lambda _: None)

        _run(["make", "release-check"], variables, say)
        outputs = dict(line.split("=", 1) for line in Path(variables["GITHUB_OUTPUT"]).read_text().splitlines())
        variables["BASE"] = outputs["base"]
        _run([*_WITHOUT_HYBRID_GROUPS, "make", "release-image"], variables, say)

    (built,) = staging.STAGED.iterdir()
    variables["ARCHITECTURES"] = built.name
    _run(["make", "release-files"], variables, say)


def _imitate_workflow(layout: Layout) -> dict[str, str]:
    """Return the variables of a tag's run, and those that keep podman and cosign on this machine."""
    layout.config("containers.conf").write_text(_CONTAINERS_CONF)
    storage = f'graphroot = "{layout.storage / "podman"}"\nrunroot = "{layout.runtime / "podman"}"\n'
    layout.config("storage.conf").write_text(f'[storage]\ndriver = "overlay"\n{storage}')
    revision = subprocess.check_output(isolation.confined(["git", "rev-parse", "HEAD"]), cwd=ROOT, text=True).strip()  # noqa: S603 — composed here

    return {
        "GITHUB_ACTOR": registry.USER,
        "GITHUB_EVENT_NAME": "push",
        "GITHUB_OUTPUT": str(layout.config("outputs")),
        "GITHUB_REF_NAME": f"v{VERSION}",
        "GITHUB_REF_TYPE": "tag",
        "GITHUB_REPOSITORY": f"{OWNER}/dnsapi",
        "GITHUB_REPOSITORY_OWNER": OWNER,
        "GITHUB_SERVER_URL": "https://git.example.com",
        "GITHUB_SHA": revision,
        "REGISTRY_HOST": REGISTRY,
        "REGISTRY_TOKEN": registry.TOKEN,
        "SSL_CERT_DIR": str(layout.pki),
        "CONTAINERS_CONF": str(layout.config("containers.conf")),
        "CONTAINERS_STORAGE_CONF": str(layout.config("storage.conf")),
        "BUILD_ARGS": shlex.join(images.list_build_options()),
        "COSIGN": str(COSIGN.get()),
        "COSIGN_PASSWORD": "",
        "SIGN_ARGS": shlex.join(_prepare_signing(layout)),
        "SYFT": str(_SYFT.get()),
        "SYFT_CHECK_FOR_APP_UPDATE": "false",
    }


def _prepare_signing(layout: Layout) -> list[str]:
    """Return the options with which cosign signs with a new key, and asks no authority and no transparency log."""
    cosign = str(COSIGN.get())
    key = find_public_key(layout).with_suffix("")
    services = layout.config("signing-config.json")
    trusted_root = find_trusted_root(layout)
    _run([cosign, "generate-key-pair", f"--output-key-prefix={key}"], {"COSIGN_PASSWORD": ""}, lambda _: None)
    _run([cosign, "signing-config", "create", f"--out={services}"], {}, lambda _: None)
    _run([cosign, "trusted-root", "create", f"--out={trusted_root}"], {}, lambda _: None)
    return [f"--key={key}.key", f"--signing-config={services}", f"--trusted-root={trusted_root}"]


def _run(command: Sequence[str], variables: Mapping[str, str], say: Say, on_node: Layout | None = None) -> None:
    """Run a command on the machine or on a node, and say how long it took. Raises ClusterError."""
    began = time.monotonic()
    name = shlex.join(command[-2:])
    done = subprocess.run(  # noqa: S603 — composed here
        isolation.inside(on_node, command) if on_node else isolation.confined(command),
        env=os.environ | variables,
        cwd=ROOT,
        check=False,
    )
    if done.returncode != 0:
        raise ClusterError(f"this step of the rehearsal failed: {name}")
    say(f"{time.monotonic() - began:5.1f} s  {name}")
