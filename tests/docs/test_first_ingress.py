"""Each page's first Ingress gets an address from GKE's own controller, which needs its Service and takes no class."""

from pathlib import Path

import pytest

from e2e.pages import commands, words
from libdnsapi.api.advice.sources import SOURCES
from libdnsapi.api.provider_table import BUILT_IN
from tests.docs.pages import ROOT

NEW_NAMESPACE = "kubectl create namespace team-a"
INSTALL, STEP = ROOT / "docs" / "how-to" / "install.md", "4. Publish an Ingress"
MANUAL = [ROOT / "README.md", *sorted((ROOT / "docs").rglob("*.md"))]
PAGES = [page for page in MANUAL if NEW_NAMESPACE in page.read_text() and "create ingress app" in page.read_text()]


def test_the_readme_and_the_installation_have_a_first_ingress() -> None:
    assert {page.stem for page in PAGES} == {"README", "install"}


@pytest.mark.parametrize("provider", [row.name for row in BUILT_IN])
def test_each_provider_leads_to_the_first_ingress_with_a_zone_that_admits_it(provider: str) -> None:
    page = ROOT / "docs" / "providers" / f"{provider}.md"
    (init,) = (command for command in commands(page) if command.startswith("kubectl dns init"))
    (ingress,) = (command for command in commands(INSTALL, STEP) if "create ingress" in command)

    assert "how-to/install.md#4-publish-an-ingress)" in page.read_text()
    assert init.startswith("kubectl dns init example.com ")
    assert "--owner team-a=app," in init
    assert "-n team-a --rule 'app.example.com/" in ingress


@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.stem)
def test_the_service_comes_first_and_the_ingress_has_no_class(page: Path) -> None:
    """GKE takes a Service of the type ClusterIP only in some clusters."""
    listed = commands(page)
    _, service, ingress, *_ = listed[listed.index(NEW_NAMESPACE) :]

    assert service == "kubectl create service nodeport app -n team-a --tcp 80"
    assert words(ingress)[-1].endswith("=app:80")
    assert "--class" not in ingress


def test_the_step_for_an_ingress_without_an_address_names_both_causes() -> None:
    step = str(SOURCES["IngressWithoutAddress"])

    assert "check its Services" in step
    assert "GKE's own controller takes no such class" in step
