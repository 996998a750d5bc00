"""What follows from the project's address."""

import pytest

from libdnsapi.project import find_fault, find_registry, find_release_files, find_site, find_source

ADDRESS = "https://github.com/Example-Org/dnsapi"


def test_nothing_follows_from_an_empty_address() -> None:
    assert [find_fault(""), find_registry(""), find_site(""), find_release_files("1.2.3", "")] == [""] * 4
    assert find_source("docs/index.md", "") == "docs/index.md"


def test_the_registry_the_files_and_the_pages_follow_from_the_address() -> None:
    assert find_fault(ADDRESS) == ""
    assert find_registry(ADDRESS) == "ghcr.io/example-org"
    assert find_release_files("1.2.3", ADDRESS) == f"{ADDRESS}/releases/download/v1.2.3"
    assert find_source("docs/index.md", ADDRESS) == f"{ADDRESS}/blob/HEAD/docs/index.md"


@pytest.mark.parametrize(
    ("address", "site"),
    [
        (ADDRESS, "https://example-org.github.io/dnsapi/"),
        ("https://github.com/Example-Org/Example-Org.github.io", "https://example-org.github.io/"),
    ],
)
def test_the_site_is_at_github_pages(address: str, site: str) -> None:
    assert find_site(address) == site


@pytest.mark.parametrize(
    "address",
    [
        "https://git.example.com/example-org/dnsapi",
        "http://github.com/example-org/dnsapi",
        "git@github.com:example-org/dnsapi.git",
        "github.com/example-org/dnsapi",
        "https://github.com/example-org",
        f"{ADDRESS}/",
        f"{ADDRESS}.git",
        f"{ADDRESS}/tree/main",
        f"{ADDRESS}\n",
        " ",
    ],
)
def test_a_wrong_address_is_named_with_its_file(address: str) -> None:
    assert find_fault(address).startswith(f"ADDRESS in libdnsapi/project.py is {address!r}, ")
    with pytest.raises(ValueError, match="ADDRESS in"):
        find_registry(address)
