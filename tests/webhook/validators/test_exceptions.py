"""Admission checks the exceptions of a Zone's and a managed pipeline's rules as it checks their patterns."""

import pytest

from kubectl_dns.commands.init.teams import build_open_rule
from tests.webhook.objects import cluster_dns_provider, creation, zone
from webhook.answer import AdmissionAnswer
from webhook.validators.dnsprovider import validate_cluster
from webhook.validators.snapshot import Snapshot
from webhook.validators.zone import validate_spec

PATHS = {"Zone": "spec.allowedRecordSets[0].records[0].name", "pipeline": "spec.allowedRecords.name"}
in_both_kinds = pytest.mark.parametrize("kind", PATHS)


def review(kind: str, snapshot: Snapshot, exceptions: list[str], type_: str = "A") -> AdmissionAnswer:
    everybody = build_open_rule()["namespaces"]
    entry = {"name": {"pattern": ".*", "except": exceptions}, "types": [type_]}
    if kind == "Zone":
        rule = {"namespaces": everybody, "records": [entry]}
        return validate_spec(creation(zone(spec__domainName="example.com", spec__allowedRecordSets=[rule])), snapshot)
    fields = {"spec__allowedNamespaces": everybody, "spec__domainFilter": {"include": ["example.com"]}}
    return validate_cluster(creation(cluster_dns_provider(spec__allowedRecords=entry, **fields)), snapshot)


@in_both_kinds
@pytest.mark.parametrize(
    ("wrong", "said"), [("*.apps", "is not a valid RE2 expression"), ("{namespace}", "must not have a placeholder")]
)
def test_an_exception_that_cannot_work_is_refused_with_its_place(
    kind: str, wrong: str, said: str, snapshot: Snapshot
) -> None:
    (problem,) = review(kind, snapshot, ["www", wrong]).problems

    assert str(problem).startswith(f"{PATHS[kind]}.except[1]: {said}")


@in_both_kinds
def test_a_full_name_gets_a_warning(kind: str, snapshot: Snapshot) -> None:
    answer = review(kind, snapshot, ["www.example.com"])

    assert answer.allowed
    assert f"{PATHS[kind]}.except[0] ends with the Zone's domain" in str(*answer.warnings)


@in_both_kinds
def test_exceptions_are_limited_in_number_and_length(kind: str, snapshot: Snapshot) -> None:
    most = [f"team-{number}" for number in range(1000)]

    assert review(kind, snapshot, most) == AdmissionAnswer()
    assert not review(kind, snapshot, [*most, "www"]).allowed
    assert "at most 100000 characters" in str(*review(kind, snapshot, ["a" * 1000] * 101).problems)


@in_both_kinds
def test_costly_exceptions_are_refused_once(kind: str, snapshot: Snapshot) -> None:
    costly = [f".{{1,253}}{number}" for number in range(50)]

    (problem,) = review(kind, snapshot, costly).problems

    assert problem.path.startswith(f"{PATHS[kind]}.except[")
    assert "too costly" in str(problem)
    assert review(kind, snapshot, costly[:1]).allowed


@in_both_kinds
@pytest.mark.parametrize(
    ("exceptions", "warns"),
    [
        ([r"_acme-challenge(\..+)?"], False),
        ([r"(.+\.)?_.*"], False),
        ([r"_acme-challenge\..+"], True),
        (["_acme-challenge", r"_acme-challenge\.www"], True),
    ],
)
def test_the_warning_about_certificates_ends_only_if_all_challenges_are_excepted(
    kind: str, exceptions: list[str], warns: bool, snapshot: Snapshot
) -> None:
    assert ("get certificates" in "".join(review(kind, snapshot, exceptions, "TXT").warnings)) is warns
