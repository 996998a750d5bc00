"""`python -m tools.release.publish check | image | sboms | files | scan | push`: the steps of the release workflow.

They read the variables of GitHub Actions, which `make rehearsal` imitates. Only the last step writes to a registry.
"""

import argparse
import os
import shlex
import sys
from collections.abc import Mapping
from pathlib import Path

from e2e.toolchain.helm import HelmMissingError
from tools.generated import ROOT
from tools.release import dist, images, pushing, staging
from tools.release.identity import Release, read_release, read_variable
from tools.release.inputs import ReleaseError
from tools.release.notes import write_notes

CHANGELOG = ROOT / "CHANGELOG.md"
ARCHITECTURES = "amd64 arm64"


def check_release(release: Release, environ: Mapping[str, str]) -> None:
    """Refuse what would fail a later step, and give those steps the outputs `base` and `final`."""
    write_notes(CHANGELOG.read_text(), release)
    dist.check_versions(dist.CHARTS)
    base = staging.resolve_base(_name_base(environ))
    with Path(read_variable(environ, "GITHUB_OUTPUT")).open("a") as outputs:
        outputs.write(f"base={base}\nfinal={str(release.is_final).lower()}\n")
    sys.stdout.write(f"Release {release.version} for {release.registry}, built on {base}\n")


def build_images(release: Release, environ: Mapping[str, str]) -> None:
    """Build and start the image COMPONENT, or all. Without the BASE of `check`, as in a pull request, find one."""
    chosen = environ.get("COMPONENT")
    if chosen and chosen not in images.COMPONENTS:
        raise ReleaseError(f"unknown COMPONENT: {chosen}. Choose from: {' '.join(images.COMPONENTS)}")
    base = environ.get("BASE") or staging.resolve_base(_name_base(environ))
    for component in [chosen] if chosen else images.COMPONENTS:
        staging.build_image(component, release, base, shlex.split(environ.get("BUILD_ARGS", "")))


def write_sboms(environ: Mapping[str, str]) -> None:
    """List the packages of each built image. The step `files` includes this; a scan without a release needs no more."""
    for component in images.COMPONENTS:
        for architecture in _list_architectures(environ):
            staging.list_packages(component, architecture)


def build_files(release: Release, environ: Mapping[str, str]) -> None:
    """Write the images' SBOMs, and dist/ with charts and manifests that pull these images by digest."""
    base = read_variable(environ, "BASE")
    digests = staging.combine_images(_list_architectures(environ))
    write_sboms(environ)
    staging.write_provenance(release, base)

    pinned = [f"{release.name_image(component)}:{release.version}@{digest}" for component, digest in digests.items()]
    texts = {
        "images.txt": "".join(f"{image}\n" for image in pinned),
        "base-image.txt": f"{base}\n",
        "NOTES.md": write_notes(CHANGELOG.read_text(), release),
    }
    dist.build(dist.DIST, release.registry, dist.Published(release.version, pinned, texts))


def _list_architectures(environ: Mapping[str, str]) -> list[str]:
    return environ.get("ARCHITECTURES", ARCHITECTURES).split()


def _name_base(environ: Mapping[str, str]) -> str:
    return f"{environ.get('BASE_REGISTRY', 'docker.io/library')}/{staging.BASE}"


def main(arguments: list[str]) -> int:
    """Run a step and return the exit status."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("step", choices=("check", "image", "sboms", "files", "scan", "push"))
    step = parser.parse_args(arguments).step
    try:
        release = read_release(os.environ)
        match step:
            case "check":
                check_release(release, os.environ)
            case "image":
                build_images(release, os.environ)
            case "sboms":
                write_sboms(os.environ)
            case "files":
                build_files(release, os.environ)
            case "scan":
                staging.scan_images()
            case _:
                pushing.push_release(release, dist.DIST, os.environ, shlex.split(os.environ.get("SIGN_ARGS", "")))
    except (ReleaseError, HelmMissingError, OSError) as error:
        sys.stderr.write(f"error: {error}\n")
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
