from pathlib import Path

import pytest

from tools.generated import ROOT
from tools.manual.exact_names import EXTERNAL_DNS, SOURCES, VALUES, extend_worker, list_names


def section(anchor: str, *first_cells: str) -> str:
    rows = "".join(f"<tr>\n<td><code>{name}</code></td>\n<td><code>other</code></td>\n</tr>" for name in first_cells)
    return f'<h2 id="{anchor}">Title</h2><table>{rows}</table>'


def test_a_section_explains_the_first_column_of_its_tables() -> None:
    content = "<p><code>--mentioned</code></p>" + section("a", "--one", "spec.two[].name") + section("b")

    assert list_names("any.md", content) == {"a": ["--one", "spec.two[].name"]}


def test_annotations_get_their_prefix_and_their_beginning() -> None:
    content = "<p><code>aws-geolocation-continent-code</code> or <code>-country-code</code></p>"

    assert list_names(SOURCES, content)[""] == [
        "external-dns.kubernetes.io/aws-geolocation-continent-code",
        "external-dns.kubernetes.io/aws-geolocation-country-code",
    ]


def test_chart_values_get_their_components() -> None:
    content = section("chart", "core.enabled", "azure.enabled") + section("every-component", "replicas")
    content += section("core", "workers") + section("azure")

    found = list_names(VALUES, content)

    assert found["every-component"] == ["azure.replicas", "core.replicas", "replicas"]
    assert found["core"] == ["core.workers", "workers"]


def test_a_prefix_of_flags_stands_for_all_of_them() -> None:
    assert list_names(EXTERNAL_DNS, "<p><code>--pdns-</code></p>") == {"": ["--pdns-*"]}


@pytest.mark.parametrize("page", [SOURCES, VALUES, EXTERNAL_DNS])
def test_the_pages_with_rules_of_their_own_exist(page: str) -> None:
    assert (ROOT / "docs" / page).is_file()


def test_a_theme_without_the_worker_fails_the_build(tmp_path: Path) -> None:
    with pytest.raises(ValueError, match="not enough values"):
        extend_worker(tmp_path, {})
