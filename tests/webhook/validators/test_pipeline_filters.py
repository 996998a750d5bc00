"""Mistakes in the filters of a pipeline are refused with their path."""

import pytest
from pydantic import JsonValue

from libdnsapi.rules.pipeline_filters import SOURCE_NAMES
from sources_controller.settings import KNOWN_SOURCES
from tests.webhook.objects import cluster_dns_provider, creation, dns_provider
from webhook.validators.dnsprovider import validate_cluster, validate_namespaced
from webhook.validators.snapshot import Snapshot


@pytest.mark.parametrize(
    ("field", "value", "path", "words"),
    [
        ("labelFilter", "a in (b", "spec.labelFilter", "write parts such as a=b"),
        ("labelFilter", "a: b", "spec.labelFilter", "unexpected ': b'"),
        ("labelFilter", "a=b;c=d", "spec.labelFilter", '"b;c=d" is not a label value'),
        ("labelFilter", ",".join(["a"] * 101), "spec.labelFilter", "at most 100 parts"),
        ("annotationFilter", 'a="true"', "spec.annotationFilter", "is not a label value"),
        ("annotationFilter", "a/b/c", "spec.annotationFilter", "is not a label key"),
        ("domainFilter", {"regexInclude": "*.example.com"}, "spec.domainFilter.regexInclude", "not a valid RE2"),
        ("domainFilter", {"regexExclude": "(?!a)"}, "spec.domainFilter.regexExclude", "not a valid RE2"),
        ("domainFilter", {"regexInclude": "a", "exclude": ["a.example.com"]}, "spec.domainFilter", "set either"),
        ("sources", ["ingress", "Service"], "spec.sources[1]", "write one of crd, "),
        ("namespaces", ["a,b"], "spec.namespaces[0]", "one name in each entry"),
        ("managedRecordTypes", ["A", "cname"], "spec.managedRecordTypes[1]", "is not a record type"),
        ("excludeRecordTypes", ["AAA"], "spec.excludeRecordTypes[0]", "is not a record type"),
    ],
)
def test_a_mistake_is_refused_with_its_path(field: str, value: JsonValue, path: str, words: str) -> None:
    (problem,) = validate_cluster(creation(cluster_dns_provider(**{f"spec__{field}": value})), Snapshot()).problems

    assert problem.path == path
    assert words in problem.message


def test_the_pipeline_of_a_namespace_names_no_other_namespace() -> None:
    (problem,) = validate_namespaced(creation(dns_provider(spec__namespaces=["app", "shop"])), Snapshot()).problems

    assert problem.path == "spec.namespaces[1]"
    assert "for shop use a ClusterDNSProvider" in problem.message


def test_a_listed_type_that_is_not_managed_is_a_warning() -> None:
    document = cluster_dns_provider(spec__rdataTypes=["SRV", "PTR"], spec__managedRecordTypes=["A", "SRV"])
    answer = validate_cluster(creation(document), Snapshot())

    assert answer.problems == ()
    assert answer.warnings == ("spec.rdataTypes has no effect for PTR: add it to spec.managedRecordTypes",)


def test_a_pipeline_can_name_every_source_of_the_controller() -> None:
    assert sorted(SOURCE_NAMES) == sorted(KNOWN_SOURCES)
