"""Annotations under our own prefixes: each has its effect or is answered."""

import pytest

from libdnsapi.api import names
from libdnsapi.api.dns.annotations import KNOWN, annotation_problems, canonical, is_true
from libdnsapi.api.source_metadata import names as source_names
from tools.annotation_advice import ANNOTATIONS


@pytest.mark.parametrize(
    ("kind", "name", "value", "told"),
    [
        ("Zone", "paused", "true", ""),
        ("Zone", "paused", "True", ""),
        ("Zone", "paused", "TRUE", ""),
        ("Zone", "paused", "False", ""),
        ("Zone", "paused", "yes", 'has the value "yes", which has no effect. Write true or false.'),
        ("Zone", "paused", "", 'has the value "", which has no effect'),
        ("Zone", "pause", "true", "is unknown and has no effect. Do you mean dns.appthrust.io/paused?"),
        ("Zone", "owner", "me", "A Zone may have: description, reconcile-request, paused"),
        ("RecordSet", "paused", "true", "has no effect on a RecordSet; it works on a Zone"),
        ("ZoneClass", "paused", "true", "has no effect on a ZoneClass; it works on a Zone"),
        ("RecordSet", "deletion-policy", "Retain", ""),
        ("RecordSet", "deletion-policy", "retain", "will wait until it is corrected. Write Delete or Retain or Imm"),
        ("Zone", "deletion-policy", "Retain", "it works on a RecordSet"),
        ("Zone", "allow-retain", "True", ""),
        ("Zone", "allow-retain", "1", "Write true or false"),
        ("Zone", "list-markers", '{"txtOwnerId": "prod", "txtPrefix": "%{record_type}-"}', ""),
        ("Zone", "remove-markers", "true", "has no effect. Write the takeOver of a pipeline"),
        ("Zone", "allow-marker-adoption", '[{"txtOwnerId": "a"}, {"txtOwnerId": "b"}]', ""),
        ("Zone", "allow-marker-adoption", '[{"txtOwnerId": "a"}, {"owner": "b"}]', "Write the takeOver of a pipeline"),
        ("Zone", "allow-marker-adoption", "prod", "Write the takeOver of a pipeline"),
        ("Zone", "description", "anything", ""),
    ],
)
def test_an_annotation_without_effect_is_answered(kind: str, name: str, value: str, told: str) -> None:
    problems = list(annotation_problems(kind, {f"dns.appthrust.io/{name}": value, "example.com/paused": "x"}))
    assert len(problems) == bool(told)
    assert told in "".join(problems)


@pytest.mark.parametrize("name", ["route53.dns.appthrust.io/paused", "sources.dns.appthrust.io/paused"])
def test_the_prefixes_of_our_parts_are_ours_too(name: str) -> None:
    assert "is unknown" in next(annotation_problems("Zone", {name: "true"}))


def test_obvious_spellings_of_yes_work_and_reach_the_ledger_as_one() -> None:
    assert [is_true(value) for value in ("true", "True", " TRUE ", "yes", "", None)] == [True] * 3 + [False] * 3
    assert canonical(names.PAUSED_ANNOTATION, "True") == "true"
    assert canonical(names.PAUSED_ANNOTATION, "yes") == "yes"
    assert canonical(names.CONFIRM_DELETIONS_ANNOTATION, "True") == "True"


def test_every_documented_annotation_is_known() -> None:
    assert ANNOTATIONS.keys() <= KNOWN.keys()


def test_no_annotation_of_the_sources_causes_a_warning() -> None:
    written = {value: "x" for name, value in vars(source_names).items() if name.endswith("_ANNOTATION")}
    assert list(annotation_problems("RecordSet", written)) == []
