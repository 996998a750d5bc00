"""Build the images with podman and hand them to containerd.

Where no image registry can be reached, the base image is made of a Debian tree and this machine's Python, and named as
in the Dockerfiles: then it proves the Dockerfiles, not the base.
"""

import os
import shutil
import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path

import psutil

from e2e.cluster.isolation import confined
from e2e.cluster.layout import PAUSE, SIDECAR, Layout
from e2e.cluster.node import Say, ctr
from e2e.cluster.programs import ClusterError, pause_program
from e2e.stack.layout import ROOT
from libdnsapi.api.provider_table import BUILT_IN
from tools.release.images import recipe

BASE = "docker.io/library/python:3.14-slim-bookworm"
KUBECTL = "registry.k8s.io/kubectl:v1.36.3"
"""Where Dockerfile.cli copies kubectl from."""
COMPONENTS = ("core", "webhook", *(provider.name for provider in BUILT_IN))
STARTED = ("core", "webhook", *(provider.name for provider in BUILT_IN if not provider.has_instances))
"""The images that can start without a second container."""
CLI = "cli"
"""The image of the command line: no pod of the charts runs it."""
TAG = "e2e"
_LIBRARIES = (
    "ca-certificates,libssl3,libffi8,zlib1g,libbz2-1.0,liblzma5,libsqlite3-0,libreadline8,libncursesw6,libuuid1,tzdata"
)
_UNUSED = ("test", "idlelib", "tkinter", "turtledemo", "lib2to3")


def name(component: str) -> str:
    """Return the name that the chart's default values give to an image, with our tag."""
    return f"docker.io/library/dnsapi-{component}:{TAG}"


def prepare(layout: Layout, say: Say) -> None:
    """Make the images that the Dockerfiles name, and the sandbox image. Raises ClusterError, ProgramError."""
    layout.storage.mkdir(parents=True, exist_ok=True)
    if not _exists(layout, BASE):
        say("no base image: making one of a Debian tree and this machine's Python (about a minute)")
        _base(layout)
    _pause(layout)
    if not _exists(layout, KUBECTL):
        say("no image of kubectl: making one of this machine's")
        _kubectl(layout)


def list_build_options() -> list[str]:
    """Return the options with which podman builds here."""
    return ["--isolation=chroot", "--network=host", *_mounts()]


def build(layout: Layout, say: Say) -> None:
    """Build all images. Raises ClusterError, ProgramError."""
    prepare(layout, say)
    for component in (*COMPONENTS, CLI):
        say(f"building {name(component)}")
        options = [*list_build_options(), "--format=docker"]
        _podman(layout, "build", *options, *recipe(component), "--tag", name(component), ".")
    _sidecar(layout)


def load(layout: Layout, say: Say, only: Sequence[str] = ()) -> None:
    """Import all images, or only some, into the cluster's containerd. Raises ClusterError."""
    archive = layout.storage / "images.tar"
    images = only or [PAUSE, SIDECAR, *(name(component) for component in (*COMPONENTS, CLI))]
    archive.unlink(missing_ok=True)
    _podman(layout, "save", "--multi-image-archive", "--output", str(archive), *images)
    ctr(layout, "images", "import", str(archive))
    archive.unlink()
    say(f"images in the cluster: {len(images)}")


def sizes(layout: Layout) -> dict[str, int]:
    """Return the bytes of each image over its base."""
    found = {
        one: int(_podman(layout, "image", "inspect", "--format", "{{.Size}}", one))
        for one in map(name, (*COMPONENTS, CLI))
    }
    base = int(_podman(layout, "image", "inspect", "--format", "{{.Size}}", BASE))
    return {image: size - base for image, size in found.items()}


def _base(layout: Layout) -> None:
    tree = layout.storage / "base"
    shutil.rmtree(tree, ignore_errors=True)
    _run(["debootstrap", "--variant=minbase", f"--include={_LIBRARIES}", "bookworm", str(tree)])
    local = tree / "usr" / "local"
    library = f"python{sys.version_info.major}.{sys.version_info.minor}"
    prefix = Path(sys.base_prefix)
    ignored = shutil.ignore_patterns("__pycache__", "site-packages", "config-*", *_UNUSED)
    shutil.copytree(prefix / "lib", local / "lib", ignore=ignored, symlinks=True, dirs_exist_ok=True)
    (local / "lib" / library / "site-packages").mkdir(exist_ok=True)
    shutil.copy(Path(sys.base_prefix) / "bin" / library, local / "bin" / library)
    for link in ("python", "python3"):
        (local / "bin" / link).symlink_to(library)
    pip = local / "bin" / "pip"
    pip.write_text('#!/bin/sh\nexec python -m pip "$@"\n')
    pip.chmod(0o755)
    for command in (["ldconfig"], [f"/usr/local/bin/{library}", "-m", "ensurepip"]):
        _run(["chroot", str(tree), *command])
    for compiled in local.rglob("__pycache__"):  # the official image has none
        shutil.rmtree(compiled)
    archive = layout.storage / "base.tar"
    _run(["tar", "--directory", str(tree), "--create", "--file", str(archive), "."])
    _podman(layout, "import", str(archive), BASE)
    archive.unlink()
    shutil.rmtree(tree)


def _pause(layout: Layout) -> None:
    if _exists(layout, PAUSE):
        return
    context = layout.storage / "pause"
    context.mkdir(exist_ok=True)
    shutil.copy(pause_program(), context / "pause")
    (context / "Dockerfile").write_text('FROM scratch\nCOPY pause /pause\nUSER 65535:65535\nENTRYPOINT ["/pause"]\n')
    _podman(layout, "build", "--isolation=chroot", "--tag", PAUSE, str(context))


def _sidecar(layout: Layout) -> None:
    """Add the emulators to the webhook's image, which has the packages that they need, such as cryptography."""
    file = layout.storage / "Dockerfile.sidecar"
    program = '["python", "-m", "e2e.emulators.bridge"]'
    file.write_text(f"FROM {name('webhook')}\nCOPY . /app/e2e/emulators\nENTRYPOINT {program}\n")
    _podman(layout, "build", "--isolation=chroot", f"--file={file}", "--tag", SIDECAR, "e2e/emulators")


def _kubectl(layout: Layout) -> None:
    program = shutil.which("kubectl")
    if program is None:
        raise ClusterError("kubectl is not on the PATH")
    context = layout.storage / "kubectl"
    context.mkdir(exist_ok=True)
    shutil.copy(program, context / "kubectl")
    (context / "Dockerfile").write_text("FROM scratch\nCOPY kubectl /bin/kubectl\n")
    _podman(layout, "build", "--isolation=chroot", "--tag", KUBECTL, str(context))


def _mounts() -> list[str]:
    """Return what lets pip and uv reach the package index as this machine does."""
    wanted = [Path("/etc/pip.conf"), Path("/etc/ssl/certs")]
    mounts = [f"--volume={path}:{path}:ro" for path in wanted if path.exists()]
    authority = os.environ.get("SSL_CERT_FILE")
    return [*mounts, f"--env=SSL_CERT_FILE={authority}"] if authority else mounts


def _exists(layout: Layout, image: str) -> bool:
    try:
        _podman(layout, "image", "inspect", "--format", "{{.Id}}", image)
    except ClusterError:
        return False
    return True


def _podman(layout: Layout, *arguments: str) -> str:
    own = [f"--root={layout.storage / 'podman'}", f"--runroot={layout.runtime / 'podman'}"]
    return _run(["podman", "--storage-driver=overlay", *own, *arguments])


def _run(command: Sequence[str]) -> str:
    answer = subprocess.run(confined(command), capture_output=True, text=True, check=False, cwd=ROOT)  # noqa: S603 — composed here
    if answer.returncode != 0:
        raise ClusterError(f"{' '.join(command[:6])} …: {answer.stderr.strip()[-2000:]}")
    return answer.stdout.strip()


def remove(layout: Layout) -> list[Path]:
    """Remove what clusters of this directory and their images keep on the disk, and return what that was.

    Raises ClusterError where something below is still mounted: removing would reach into it.
    """
    kept = [path for path in (layout.directory, layout.storage, layout.runtime) if path.exists()]
    mounts = [partition.mountpoint for partition in psutil.disk_partitions(all=True)]
    for path in kept:
        if below := [mount for mount in mounts if Path(mount).is_relative_to(path)]:
            raise ClusterError(f"{below[0]} is still mounted; end what uses it, or unmount it")
    for path in kept:
        shutil.rmtree(path)
    return kept
