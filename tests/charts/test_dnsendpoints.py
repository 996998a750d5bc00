"""One value adds the source `crd` and the rights on DNSEndpoints."""

import pytest

from e2e.kube import Document
from tests.charts.conftest import Render

ON = {"dnsEndpoints": {"enabled": True}}
ROUTES = ["gateway-httproute", "gateway-grpcroute", "gateway-tlsroute", "gateway-tcproute", "gateway-udproute"]


def verbs(documents: list[Document]) -> dict[str, set[str]]:
    """Return what each role may do with DNSEndpoints."""
    found: dict[str, set[str]] = {}
    for role in documents:
        for rule in role.get("rules", ()):
            if "dnsendpoints" in rule["resources"]:
                found.setdefault(role["metadata"]["name"], set()).update(rule["verbs"])
    return found


@pytest.mark.parametrize("values", [{}, {"sources": {"enabled": False}}])
def test_without_the_value_nothing_reads_defines_or_grants_dnsendpoints(render: Render, values: Document) -> None:
    assert "dnsendpoints" not in str(render(values))


def test_the_sources_may_only_patch_the_status(render: Render) -> None:
    rules = [rule for role in render({"sources": ON}) for rule in role.get("rules", ())]
    assert [rule["verbs"] for rule in rules if "dnsendpoints/status" in rule["resources"]] == [["patch"]]


@pytest.mark.parametrize(
    ("values", "sources"),
    [
        ({**ON, "enabled": False}, ["crd"]),
        (ON, [*ROUTES, "service", "ingress", "crd"]),
        ({**ON, "enabled": True, "settings": {"source": ["crd", "ingress"]}}, ["crd", "ingress"]),
    ],
)
def test_the_value_adds_one_source_and_the_rights(render: Render, values: Document, sources: list[str]) -> None:
    documents = render({"sources": values})

    (pods,) = (one for one in documents if (one["kind"], one["metadata"]["name"]) == ("Deployment", "dnsapi-sources"))
    arguments = pods["spec"]["template"]["spec"]["containers"][0]["args"]
    assert [one for one in arguments if one.startswith("--source=")] == [f"--source={','.join(sources)}"]
    assert ("ingresses" in str(documents)) is ("ingress" in sources)
    read, write = {"get", "list", "watch"}, {"create", "update", "patch", "delete", "deletecollection"}
    assert verbs(documents) == {
        "dnsapi-sources": {"list", "watch"},
        "dnsapi-tenant-view": read,
        "dnsapi-tenant-edit": write,
        "dnsapi-platform": read | write,
    }
