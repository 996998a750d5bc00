"""Pages, charts and the wheel's settings are true with the project's address, and without one."""

import re
import runpy
import shutil
import subprocess
import sys
import tomllib
from pathlib import Path

import pytest
import yaml

from e2e.pages import commands, inline
from e2e.toolchain.helm import find_helm
from libdnsapi import __version__
from tools import address
from tools.generated import ROOT
from tools.passages import IN_ONE_FILE

ADDRESS = "https://github.com/Example-Org/dnsapi"
REGISTRY = "ghcr.io/example-org"
FILES = f"{ADDRESS}/releases/download/v{__version__}"
SOURCE = f"{ADDRESS}/blob/HEAD"
NOT_PUBLISHED = re.compile(
    r"no (images?|charts?)( or charts?)?( of dnsapi)? (is|are) published|publishes no (images|charts)"
    r"|nothing is published yet|not on PyPI|you \[?build (them|its images|all three|the plugin)",
    re.IGNORECASE,
)

pytestmark = pytest.mark.slow


def generate(root: Path, new_address: str) -> Path:
    for file, text in address.files(new_address, root).items():
        file.write_text(text)
    return root


def read_texts(root: Path) -> dict[Path, str]:
    """Return the files that may depend on the address, as they are."""
    files = {*root.rglob("*.md"), *(root / name for name in IN_ONE_FILE)}
    return {file.relative_to(root): file.read_text() for file in files}


@pytest.fixture(scope="module")
def unpublished(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A copy of the files without an address, whatever the checkout has."""
    root = tmp_path_factory.mktemp("unpublished")
    for folder in ("charts", "docs", "examples"):
        shutil.copytree(ROOT / folder, root / folder)
    for name in ("README.md", "SECURITY.md", "mkdocs.yml", "pyproject.toml"):
        shutil.copy(ROOT / name, root)
    return generate(root, "")


@pytest.fixture(scope="module")
def published(unpublished: Path, tmp_path_factory: pytest.TempPathFactory) -> Path:
    return generate(shutil.copytree(unpublished, tmp_path_factory.mktemp("published") / "copy"), ADDRESS)


def test_only_without_an_address_pages_say_that_nothing_is_published(unpublished: Path, published: Path) -> None:
    def find_pages(root: Path) -> list[str]:
        return [str(file) for file, text in read_texts(root).items() if NOT_PUBLISHED.search(" ".join(text.split()))]

    assert {"README.md", "docs/comparison.md", "docs/how-to/install.md"} <= set(find_pages(unpublished))
    assert find_pages(published) == [], "give the sentence a published form in tools/passages.toml"


def test_without_an_address_nothing_links_to_a_release(unpublished: Path) -> None:
    linked = re.compile(r"/blob/HEAD/|/releases/download/v\S*/dnsapi|oci://ghcr\.io/[a-z]|site_url|urls\.Repository")

    assert [file for file, text in read_texts(unpublished).items() if linked.search(text)] == []


def test_the_address_can_be_changed_and_taken_back(unpublished: Path, published: Path, tmp_path: Path) -> None:
    other = "https://github.com/other-example/other-example.github.io"
    copy = shutil.copytree(published, tmp_path / "copy")

    assert read_texts(generate(copy, ADDRESS)) == read_texts(published)
    assert "example-org" not in "".join(read_texts(generate(copy, other)).values()).lower()
    assert read_texts(generate(copy, "")) == read_texts(unpublished)


def test_the_published_commands_follow_the_version(published: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(address, "__version__", "99.0.0")

    texts = address.files(ADDRESS, published)

    assert __version__ not in texts[published / "README.md"]
    assert [file for file, text in texts.items() if FILES in text or f"--version {__version__}" in text] == []


def test_the_readme_has_the_commands_that_a_rehearsal_runs(published: Path) -> None:
    block = address.write_install_commands(REGISTRY, FILES, __version__)

    assert f"```sh\n{block}```" in (published / "README.md").read_text()
    assert f"helm install dnsapi oci://{REGISTRY}/charts/dnsapi --version {__version__} " in block
    assert f"--values {FILES}/values-small.yaml " in block


def test_only_the_page_about_building_names_a_packaged_chart(published: Path) -> None:
    packaged = re.compile(r"helm .*dnsapi\S*\.tgz")

    assert {file.name for file, text in read_texts(published).items() if packaged.search(text)} <= {"images.md"}


def test_the_tests_of_pages_type_the_same_commands_in_both_states(unpublished: Path, published: Path) -> None:
    def find_typed(page: Path) -> list[str]:
        return [line for line in (*commands(page), *inline(page)) if line.startswith(("helm", "kubectl"))]

    for page in unpublished.rglob("*.md"):
        assert find_typed(published / page.relative_to(unpublished)) == find_typed(page), page


def test_each_link_to_the_project_leads_to_a_file_or_to_a_page_that_github_has(published: Path) -> None:
    released = ("values-small.yaml", "dnsapi-crds.yaml", "dnsapi.yaml")
    known = {ADDRESS, f"{ADDRESS}/releases", f"{ADDRESS}/issues", f"{FILES}/dnsapi-{__version__}-py3-none-any.whl"}
    known |= {f"{FILES}/{name}" for name in released}
    texts = read_texts(published)
    links = set(re.findall(rf"{ADDRESS}[\w./-]*", "\n".join(texts.values())))

    assert known & links
    assert [link for link in links - known if not (ROOT / link.removeprefix(f"{SOURCE}/")).exists()] == []
    assert [str(file) for file, text in texts.items() if "example-org.github.io" in text] == ["mkdocs.yml"]


def test_the_charts_the_wheel_and_the_site_have_the_address(published: Path) -> None:
    charts = [yaml.safe_load(file.read_text()) for file in published.glob("charts/*/Chart.yaml")]
    project = tomllib.loads((published / "pyproject.toml").read_text())["project"]
    site = yaml.safe_load((published / "mkdocs.yml").read_text())

    assert [(chart["home"], chart["sources"]) for chart in charts] == [(ADDRESS, [ADDRESS])] * 2
    assert project["urls"]["Repository"] == ADDRESS
    assert (site["site_url"], site["repo_url"]) == ("https://example-org.github.io/dnsapi/", ADDRESS)


def test_alerts_and_notes_link_to_the_repository(published: Path) -> None:
    install = [str(find_helm()), "install", "dnsapi", str(published / "charts" / "dnsapi"), "--dry-run=client"]
    command = [*install, "--set=global.prometheusRule.enabled=true"]

    printed = subprocess.run(command, capture_output=True, text=True, check=True).stdout  # noqa: S603 — our own command

    assert f"runbook_url: {SOURCE}/docs/alerts.md#dnsapinoleader\n" in printed
    assert f"({SOURCE}/docs/how-to/uninstall.md)" in printed.partition("NOTES:")[2]


def test_an_edited_passage_is_named(unpublished: Path, tmp_path: Path) -> None:
    copy = shutil.copytree(unpublished, tmp_path / "copy")
    (copy / "docs" / "comparison.md").write_text("# Comparison\n")

    with pytest.raises(ValueError, match=r"docs/comparison\.md no longer has the passage .* tools/passages\.toml"):
        address.files("", copy)


def test_a_wrong_address_ends_the_generator_with_one_line(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr("libdnsapi.project.ADDRESS", "https://git.example.com/dns/dnsapi")
    monkeypatch.setattr(sys, "argv", ["address.py", "--check"])

    with pytest.raises(SystemExit, match="1"):
        runpy.run_path(address.__file__, run_name="__main__")

    (line,) = capsys.readouterr().err.splitlines()
    assert "Write https://github.com/OWNER/REPOSITORY" in line
