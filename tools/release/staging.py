"""The images of a release as files. Nothing here writes to a registry, so a failure leaves no part of a release.

One machine for each architecture builds into `STAGED/ARCHITECTURE`. `combine_images` joins those folders, which fixes
each image's digest before the charts are packed.
"""

import json
import shutil
import sys
import tempfile
from collections.abc import Sequence
from pathlib import Path

from tools.generated import ROOT
from tools.release import images
from tools.release.identity import Release
from tools.release.inputs import ReleaseError
from tools.release.programs import find_program, read_digest, run

STAGED = ROOT / ".local" / "release"
BASE = "python:3.14-slim-bookworm"
"""The base image, as the Dockerfiles name it."""
ACCEPTED_FINDINGS = ROOT / "tools" / "release" / "accepted-findings.yaml"


def resolve_base(name: str) -> str:
    """Return the base image's name with the digest that its tag has now."""
    repository = name.rpartition(":")[0]
    return f"{repository}@{read_digest(f'docker://{name}')}"


def build_image(component: str, release: Release, base: str, options: Sequence[str]) -> None:
    """Build an image on `base` for this machine's architecture, start it, and write it to the folder of images."""
    podman = find_program("podman")
    name = f"localhost/dnsapi-{component}:staged"
    base_name, _, base_digest = base.partition("@")
    labels = {
        "source": release.source,
        "revision": release.revision,
        "version": release.version,
        "base.name": base_name,
        "base.digest": base_digest,
    }
    build = [*images.recipe(component), f"--build-context={BASE}=docker-image://{base}", f"--tag={name}"]
    build += [f"--label=org.opencontainers.image.{label}={value}" for label, value in labels.items()]
    run(podman, "build", *build, *options, ".")

    _start_image(component, name)

    architecture = run(podman, "image", "inspect", "--format={{.Architecture}}", name).strip()
    STAGED.mkdir(parents=True, exist_ok=True)
    run(podman, "push", "--quiet", name, f"oci:{STAGED / architecture}:{component}")


def _start_image(component: str, name: str) -> None:
    """Run an image as a pod would, with arguments that make it import its program and need no server."""
    start = [find_program("podman"), "run", "--rm", "--network=none", "--read-only"]
    if component == "cli":
        example = f"--volume={ROOT / 'examples' / 'quickstart'}:/work:ro"
        run(*start, example, name, "plan", "--offline", "--filename=.")
        run(*start, "--entrypoint=kubectl", name, "version", "--client")
    else:
        run(*start, name, "--help")


def combine_images(architectures: Sequence[str]) -> dict[str, str]:
    """Join the architectures of each image, and return the digests by component. Raises ReleaseError."""
    for architecture in architectures:
        if not (STAGED / architecture / "index.json").is_file():
            raise ReleaseError(f"there are no images for {architecture}: run make release-image on such a machine")
    shutil.rmtree(STAGED / "images", ignore_errors=True)

    podman = find_program("podman")
    digests = {}
    for component in images.COMPONENTS:
        index = f"localhost/dnsapi-{component}:index"
        run(podman, "manifest", "create", index)
        try:
            for architecture in architectures:
                run(podman, "manifest", "add", index, f"oci:{STAGED / architecture}:{component}")
            run(podman, "manifest", "push", "--quiet", "--all", "--format=oci", index, find_image(component))
        finally:
            run(podman, "manifest", "rm", index)
        digests[component] = read_digest(find_image(component))
    return digests


def find_image(component: str) -> str:
    """Return skopeo's reference to an image with all its architectures."""
    return f"oci:{STAGED / 'images'}:{component}"


def list_packages(component: str, architecture: str) -> None:
    """Write the SBOM of an image."""
    sbom = STAGED / "statements" / f"{component}.{architecture}.spdx.json"
    sbom.parent.mkdir(exist_ok=True)
    with tempfile.TemporaryDirectory() as scratch:
        # syft reads only a folder that has a single image.
        run(find_program("skopeo"), "copy", "--quiet", f"oci:{STAGED / architecture}:{component}", f"oci:{scratch}")
        name = f"--source-name=dnsapi-{component}"
        run(find_program("syft"), "scan", f"oci-dir:{scratch}", name, f"--output=spdx-json={sbom}")


def find_sboms(component: str) -> list[Path]:
    """Return an image's SBOMs, one for each architecture. Raises ReleaseError if it has none."""
    sboms = sorted((STAGED / "statements").glob(f"{component}.*.spdx.json"))
    if not sboms:
        raise ReleaseError(f"the image {component} has no SBOM: run make release-files first")
    return sboms


def write_provenance(release: Release, base: str) -> None:
    """Write from which commit and base the images were built, in the form of https://slsa.dev/provenance/v1."""
    base_name, _, base_digest = base.partition("@")
    workflow = f"{release.source}/blob/{release.revision}/.github/workflows/release.yaml"
    dependencies = [
        {"uri": f"git+{release.source}", "digest": {"gitCommit": release.revision}},
        {"uri": f"docker://{base_name}", "digest": {"sha256": base_digest.removeprefix("sha256:")}},
    ]
    definition = {
        "buildType": workflow,
        "externalParameters": {"version": release.version},
        "resolvedDependencies": dependencies,
    }
    statement = {"buildDefinition": definition, "runDetails": {"builder": {"id": workflow}}}
    find_provenance().write_text(json.dumps(statement, indent=2))


def find_provenance() -> Path:
    """Return the file of `write_provenance`."""
    return STAGED / "statements" / "provenance.json"


def scan_images() -> None:
    """Print each image's vulnerabilities that have a fix. Raises ReleaseError if one is critical and not accepted.

    Debian always has some without a fix. A release cannot wait for those.
    """
    options = (f"--config={ACCEPTED_FINDINGS}", "--only-fixed", "--fail-on=critical")
    for component in images.COMPONENTS:
        for sbom in find_sboms(component):
            sys.stdout.write(run(find_program("grype"), f"sbom:{sbom}", *options))
