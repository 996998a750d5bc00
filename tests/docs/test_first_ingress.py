"""Each page's first Ingress gets an address from GKE's own controller, which needs its Service and takes no class."""

from pathlib import Path

import pytest

from e2e.pages import commands, words
from libdnsapi.api.advice.sources import SOURCES
from tests.docs.pages import ROOT

NEW_NAMESPACE = "kubectl create namespace team-a"
MANUAL = [ROOT / "README.md", *sorted((ROOT / "docs").rglob("*.md"))]
PAGES = [page for page in MANUAL if NEW_NAMESPACE in page.read_text() and "create ingress app" in page.read_text()]


def test_the_readme_the_installation_and_each_provider_have_a_first_ingress() -> None:
    providers = {"azure", "bridge", "cloudflare", "google", "rfc2136", "route53"}

    assert {page.stem for page in PAGES} == {"README", "install", *providers}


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
