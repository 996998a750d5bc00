"""Which host names count as mistyped."""

import pytest

from libdnsapi.api.meta import ObjectKey
from libdnsapi.sources.pipelines.model import Pipeline, PipelineTable
from libdnsapi.sources.pipelines.spelling import DomainSpeller


@pytest.mark.parametrize("end", ["exmaple.com", "exampl.com", "exaample.com", "exanple.com", "example.con"])
def test_one_slip_leads_to_the_known_domain(end: str) -> None:
    assert DomainSpeller(["apps.example.com"]).find_meant_name(f"a.apps.{end}") == "a.apps.example.com"


@pytest.mark.parametrize("name", ["a.example.com", "a.example.org", "a.other.com", "a.y.io", "a.examples.com", "a"])
def test_known_and_foreign_domains_are_no_slips(name: str) -> None:
    assert DomainSpeller(["example.com", "examples.com", "x.io"]).find_meant_name(name) == ""


@pytest.mark.parametrize(("namespace", "meant"), [("team-a", "a.example.com"), ("team-b", "")])
def test_a_namespace_learns_only_of_the_domains_of_its_pipelines(namespace: str, meant: str) -> None:
    key = ObjectKey("team-a", "own")
    table = PipelineTable({key: Pipeline(key, "owner", include=("example.com",))}, frozenset({"example.com"}))

    assert table.find_meant_name(namespace, "a.exmaple.com") == meant
