"""Where the project lives. The owner sets `ADDRESS` and runs `make generate`; all other addresses follow from it."""

import re

ADDRESS = ""
"""The repository, as https://github.com/OWNER/REPOSITORY. Empty: the project is not published."""

_ON_GITHUB = re.compile(r"https://github\.com/(?P<owner>[A-Za-z0-9][A-Za-z0-9-]*)/(?P<repository>[A-Za-z0-9._-]+)")


def find_fault(address: str = ADDRESS) -> str:
    """Return why nothing can be derived from an address, or "" if it is right or empty."""
    if not address:
        return ""
    start = f"ADDRESS in libdnsapi/project.py is {address!r}"
    if not _ON_GITHUB.fullmatch(address):
        return (
            f"{start}, but the release, its registry and the site need a repository on github.com. "
            "Write https://github.com/OWNER/REPOSITORY with nothing after it, or leave it empty."
        )
    if address.endswith((".git", ".")):
        return f'{start}, which is not the address of a page. Remove the ".git" or the dot at its end.'
    return ""


def find_registry(address: str = ADDRESS) -> str:
    """Return the registry and path to which a release pushes its images and charts, or "" without an address."""
    if not address:
        return ""
    owner, _ = _split(address)
    return f"ghcr.io/{owner.lower()}"


def find_site(address: str = ADDRESS) -> str:
    """Return the address that GitHub Pages gives the manual once the owner turns it on, or "" without an address."""
    if not address:
        return ""
    owner, repository = _split(address)
    host = f"{owner.lower()}.github.io"
    # A repository that is named like the host is served at its top.
    if repository.lower() == host:
        return f"https://{host}/"
    return f"https://{host}/{repository}/"


def find_release_files(version: str, address: str = ADDRESS) -> str:
    """Return the URL below which the files of a release lie, with no slash at its end, or "" without an address."""
    if not address:
        return ""
    return f"{address}/releases/download/v{version}"


def find_source(path: str, address: str = ADDRESS) -> str:
    """Return the URL of a file or folder of the repository, or only its path without an address.

    Links to the manual go here, because the site may be off. They name the default branch, because the tag of this
    version may not exist yet.
    """
    if not address:
        return path
    return f"{address}/blob/HEAD/{path}"


def _split(address: str) -> tuple[str, str]:
    if fault := find_fault(address):
        raise ValueError(fault)
    owner, repository = address.split("/")[-2:]
    return owner, repository
