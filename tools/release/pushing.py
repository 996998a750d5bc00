"""Pushes and signs a staged release. What users look for, a tag or a chart, appears last."""

import os
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from pathlib import Path

from e2e.toolchain.helm import find_helm
from tools.release import images, staging
from tools.release.identity import Release, read_variable
from tools.release.inputs import ReleaseError
from tools.release.programs import find_program, read_digest, run

CHARTS = ("dnsapi-crds", "dnsapi")


def push_release(release: Release, files: Path, environ: Mapping[str, str], signing: Sequence[str]) -> None:
    """Push the images and the charts in `files`. `signing` has further options for cosign.

    After a failure, the same step can run again: it pushes the same bytes.
    """
    # A manual run may also be started on a tag.
    if not release.is_tagged or environ.get("GITHUB_EVENT_NAME") != "push":
        raise ReleaseError("nothing was pushed, because only the push of a tag publishes a release")
    for chart in CHARTS:
        if not (files / f"{chart}-{release.version}.tgz").is_file():
            raise ReleaseError(f"{files.name}/ has no chart {chart} {release.version}: run make release-files first")

    checksums = files / "SHA256SUMS"
    _sign("sign-blob", signing, f"--bundle={checksums}.bundle", str(checksums))

    with _log_in(environ):
        # Without a tag, nobody finds an image. So a failure in this loop leaves nothing that looks like a release.
        for component in images.COMPONENTS:
            _push_signed_image(component, release, signing)
        for component in images.COMPONENTS:
            _copy_image(component, f"{release.name_image(component)}:{release.version}")
        for chart in CHARTS:
            _push_signed_chart(chart, release, files, signing)


@contextmanager
def _log_in(environ: Mapping[str, str]) -> Iterator[None]:
    """Let skopeo, cosign and Helm use the token in REGISTRY_TOKEN, through one file that goes afterwards."""
    with tempfile.TemporaryDirectory() as scratch:
        file = f"{scratch}/config.json"
        # The process ends with this step, so nothing needs the former values.
        os.environ.update(DOCKER_CONFIG=scratch, REGISTRY_AUTH_FILE=file, HELM_REGISTRY_CONFIG=file)
        user = f"--username={read_variable(environ, 'GITHUB_ACTOR')}"
        login = [find_program("skopeo"), "login", user, "--password-stdin", environ["REGISTRY_HOST"]]
        run(*login, typed=read_variable(environ, "REGISTRY_TOKEN"))
        yield


def _push_signed_image(component: str, release: Release, signing: Sequence[str]) -> None:
    image = f"{release.name_image(component)}@{read_digest(staging.find_image(component))}"
    _copy_image(component, image)
    _sign("sign", signing, image)
    _sign("attest", signing, "--type=slsaprovenance1", f"--predicate={staging.find_provenance()}", image)
    for sbom in staging.find_sboms(component):
        _sign("attest", signing, "--type=spdxjson", f"--predicate={sbom}", image)


def _copy_image(component: str, destination: str) -> None:
    # The charts already name the digests, so skopeo must not convert anything.
    options = ("--quiet", "--all", "--preserve-digests", "--retry-times=3")
    run(find_program("skopeo"), "copy", *options, staging.find_image(component), f"docker://{destination}")


def _push_signed_chart(chart: str, release: Release, files: Path, signing: Sequence[str]) -> None:
    run(str(find_helm()), "push", str(files / f"{chart}-{release.version}.tgz"), f"oci://{release.registry}/charts")
    name = f"{release.registry}/charts/{chart}"
    digest = read_digest(f"docker://{name}:{release.version}")
    _sign("sign", signing, f"{name}@{digest}")


def _sign(verb: str, signing: Sequence[str], *arguments: str) -> None:
    run(find_program("cosign"), verb, "--yes", *signing, *arguments)
