"""`make dist`: write the charts, plain manifests, wheel and checksums of a release into dist/."""

import argparse
import hashlib
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path

import yaml
from uv import find_uv_bin

from e2e.toolchain.helm import HelmMissingError, find_helm
from libdnsapi import __version__
from tools.generated import ROOT
from tools.release import headlamp
from tools.release.inputs import ReleaseError, checked_registry

CHARTS = ROOT / "charts"
DIST = ROOT / "dist"
NAMESPACE = "dns-system"
NO_REGISTRY = """\
The charts and manifests name no registry, so the images must already be on the nodes.
To pull them, run `make dist REGISTRY=HOST/PATH`, or install the chart with --set global.image.registry=HOST/PATH.
"""
_HELM_LABELS = re.compile(r"^ +(?:app\.kubernetes\.io/managed-by: Helm|helm\.sh/chart: .*)\n", re.MULTILINE)


@dataclass(frozen=True)
class Published:
    """What only the release workflow knows."""

    version: str = __version__
    images: Sequence[str] = ()
    """Each as NAME:TAG@DIGEST."""
    texts: Mapping[str, str] = field(default_factory=dict)
    """Further files, by name."""


def build(folder: Path, registry: str, published: Published | None = None) -> None:
    """Replace the folder with a release. A failed build leaves no folder. Raises ReleaseError, HelmMissingError."""
    published = published or Published()
    if folder.exists():
        shutil.rmtree(folder)
    with tempfile.TemporaryDirectory() as scratch:
        charts, output = Path(scratch, "charts"), Path(scratch, "output")
        shutil.copytree(CHARTS, charts, ignore=shutil.ignore_patterns(".*", "*~", "__pycache__", "*.tgz"))
        check_versions(charts)
        if registry:
            _stamp_charts(charts, registry, published)
        _run(find_helm(), "package", charts / "dnsapi-crds", charts / "dnsapi", "--destination", output)
        shutil.copy(charts / "dnsapi" / "values-small.yaml", output)
        for name, text in {**_render_plain_manifests(charts), **published.texts}.items():
            (output / name).write_text(text)
        _run(Path(find_uv_bin()), "build", "--wheel", "--no-create-gitignore", "--out-dir", output, ROOT)
        headlamp.pack(output)
        (output / "SHA256SUMS").write_text("".join(map(_checksum, sorted(output.iterdir()))))
        shutil.move(output, folder)


def check_versions(charts: Path) -> None:
    """Refuse a chart that would pull the images of another version."""
    for file in sorted(charts.rglob("Chart.yaml")):
        chart = yaml.safe_load(file.read_text())
        if {chart["version"], chart.get("appVersion", __version__)} != {__version__}:
            raise ReleaseError(f"the chart {chart['name']} does not have the version {__version__}: run make generate")


def _stamp_charts(charts: Path, registry: str, published: Published) -> None:
    """Give the charts and their components the release's version, and annotate them with its images.

    A default for `global.image.registry` would also be put before a user's `image.repository` that has a registry.
    A default for `image.digest` would win over a user's tag, and `--reuse-values` would keep it in an upgrade.
    """
    for file in charts.rglob("Chart.yaml"):
        metadata = yaml.safe_load(file.read_text())
        metadata["version"] = published.version
        if "appVersion" in metadata:
            metadata["appVersion"] = published.version
        for dependency in metadata.get("dependencies", ()):
            dependency["version"] = published.version

        if file.is_relative_to(charts / "dnsapi"):
            annotations = metadata.setdefault("annotations", {})
            annotations["dns.appthrust.io/registry"] = registry
            if published.images:
                annotations["dns.appthrust.io/images"] = " ".join(published.images)
        file.write_text(yaml.safe_dump(metadata))


def _render_plain_manifests(charts: Path) -> dict[str, str]:
    """Return the files for kubectl."""
    namespace = yaml.safe_dump({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
    return {
        "dnsapi-crds.yaml": _manifests(charts / "dnsapi-crds"),
        "dnsapi.yaml": namespace + _manifests(charts / "dnsapi"),
    }


def _manifests(chart: Path) -> str:
    """Render a chart for kubectl, without Helm's labels. Hooks are left out, because kubectl would run them at once."""
    oldest = yaml.safe_load((chart / "Chart.yaml").read_text())["kubeVersion"].removeprefix(">=")
    options = ("--namespace", NAMESPACE, "--kube-version", oldest, "--no-hooks")
    return _HELM_LABELS.sub("", _run(find_helm(), "template", chart.name, chart, *options))


def _checksum(file: Path) -> str:
    return f"{hashlib.sha256(file.read_bytes()).hexdigest()}  {file.name}\n"


def _run(program: Path, *arguments: str | Path) -> str:
    done = subprocess.run([program, *arguments], capture_output=True, text=True, check=False)  # noqa: S603 — composed here
    if done.returncode != 0:
        raise ReleaseError(f"{program.name} {arguments[0]} failed:\n{done.stderr.strip()}")
    return done.stdout


def main(arguments: list[str]) -> int:
    """Build the release, list its files and return the exit status."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--registry", default="")
    given = parser.parse_args(arguments).registry
    try:
        registry = checked_registry(given) if given else ""
        build(DIST, registry)
    except (ReleaseError, HelmMissingError, OSError) as error:
        sys.stderr.write(f"error: {error}\n")
        return 1
    sys.stdout.writelines(f"{DIST.name}/{file.name}\n" for file in sorted(DIST.iterdir()))
    pulls = f"The charts and manifests pull the images that `make images REGISTRY={registry}` pushes.\n"
    sys.stdout.write(pulls if registry else NO_REGISTRY)
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
