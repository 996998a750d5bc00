import pytest

from tools.manual.repository import with_site_links


@pytest.mark.parametrize(
    ("page", "link", "expected"),
    [
        ("how-to/zones.md", "[a](../../CONTRIBUTING.md#tests)", "[a](../repository/CONTRIBUTING.md#tests)"),
        ("index.md", "[a](../CHANGELOG.md)", "[a](repository/CHANGELOG.md)"),
        ("repository/CHANGELOG.md", "[a](docs/how-to/zones.md#b)", "[a](../how-to/zones.md#b)"),
        ("repository/CHANGELOG.md", "[a](SECURITY.md)", "[a](SECURITY.md)"),
        ("repository/CHANGELOG.md", "[a](docs/develop)", "a (`docs/develop` in the repository)"),
        ("index.md", "[the\nexamples](../examples/)", "the\nexamples (`examples` in the repository)"),
        ("index.md", "[`tools/drift.py`](../tools/drift.py)", "`tools/drift.py` (in the repository)"),
    ],
)
def test_a_link_that_leaves_docs_leads_to_a_copy_or_becomes_a_path(page: str, link: str, expected: str) -> None:
    assert with_site_links(link, page, address="") == expected


def test_with_an_address_such_a_link_leads_to_the_repository() -> None:
    address = "https://github.com/example-org/dnsapi"

    assert with_site_links("[a](../tools/drift.py)", "index.md", address) == f"[a]({address}/blob/HEAD/tools/drift.py)"


@pytest.mark.parametrize(
    "text", ["[a](../index.md#b)", "[a](#b)", "[a](https://example.com/)", "[a](../../missing.md)", "[a-z](.+)"]
)
def test_other_links_stay_as_they_are(text: str) -> None:
    assert with_site_links(text, "how-to/zones.md") == text
