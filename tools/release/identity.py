"""Which release a run of the workflow makes. It follows from the variables of GitHub Actions."""

import re
from collections.abc import Mapping
from dataclasses import dataclass

from libdnsapi import __version__
from tools.release.inputs import ReleaseError, checked_registry

_TAG = re.compile(r"v(?P<final>[0-9]+\.[0-9]+\.[0-9]+)(-rc\.[1-9][0-9]*)?")


@dataclass(frozen=True)
class Release:
    """A version, the commit that it is built from, and where it goes."""

    version: str
    """Of the images and charts, such as 0.9.0 or 0.9.0-rc.1. The programs of a candidate report the final version."""
    is_tagged: bool
    registry: str
    source: str
    """The repository's URL."""
    revision: str

    @property
    def is_final(self) -> bool:
        """False for a release candidate, and for a run without a tag."""
        return self.is_tagged and self.version == __version__

    def name_image(self, component: str) -> str:
        """Return an image's name without a tag."""
        return f"{self.registry}/dnsapi-{component}"


def read_release(environ: Mapping[str, str]) -> Release:
    """Return the release of this run. Raises ReleaseError for a tag that does not fit the checkout."""
    is_tagged = read_variable(environ, "GITHUB_REF_TYPE") == "tag"
    version = _read_version(read_variable(environ, "GITHUB_REF_NAME")) if is_tagged else __version__

    # Owners may have capitals in their names, but images may not.
    owner = read_variable(environ, "GITHUB_REPOSITORY_OWNER").lower()
    return Release(
        version=version,
        is_tagged=is_tagged,
        registry=checked_registry(f"{read_variable(environ, 'REGISTRY_HOST')}/{owner}"),
        source=f"{read_variable(environ, 'GITHUB_SERVER_URL')}/{read_variable(environ, 'GITHUB_REPOSITORY')}",
        revision=read_variable(environ, "GITHUB_SHA"),
    )


def read_variable(environ: Mapping[str, str], name: str) -> str:
    """Return a variable of the workflow. Raises ReleaseError if it is empty."""
    if not environ.get(name):
        raise ReleaseError(f"{name} is not set. Outside of the release workflow, use make images and make dist")
    return environ[name]


def _read_version(tag: str) -> str:
    parts = _TAG.fullmatch(tag)
    if parts is None or parts["final"] != __version__:
        raise ReleaseError(
            f"the tag is {tag}, but libdnsapi/__init__.py has the version {__version__}. "
            f"Delete the tag, and push v{__version__} or a candidate such as v{__version__}-rc.1"
        )
    return tag.removeprefix("v")
