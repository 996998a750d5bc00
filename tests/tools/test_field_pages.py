"""The committed pages of fields. Another test says that they are what the generator writes."""

import re

import pytest

from libdnsapi.api.meta import JsonObject
from tools.field_pages import EVERYDAY, kind_address
from tools.field_tables import limits, plain, type_name
from tools.kinds import KINDS
from tools.reference import FOLDER


def page(name: str) -> str:
    return (FOLDER / "fields" / f"{name.lower()}.md").read_text()


def paths(text: str) -> list[str]:
    return re.findall(r"^\| `([^`]+)` \|", text, re.MULTILINE)


def test_the_overview_leads_to_every_kind_and_begins_with_recordset_and_zone() -> None:
    overview = (FOLDER / "api.md").read_text()
    headings = re.findall(r"^### (.+)", overview, re.MULTILINE)

    assert headings[:2] == ["RecordSet", "Zone"]
    assert [kind for kind in KINDS if kind.resource.kind not in headings] == []
    assert [kind for kind in KINDS if f"]({kind_address(kind)})" not in overview] == []


def test_required_fields_come_first_then_everyday_ones_and_the_status_last() -> None:
    top = [path for path in paths(page("RecordSet")) if path.count(".") == 1]
    parts = [path.partition(".")[0] for path in top]

    assert top[:6] == ["spec.zoneRef", "spec.provider", "spec.name", "spec.type", "spec.ttl", "spec.a"]
    assert parts == sorted(parts)


@pytest.mark.parametrize("kind", EVERYDAY)
def test_every_everyday_field_exists(kind: str) -> None:
    assert set(EVERYDAY[kind]) <= set(paths(page(kind)))


def test_a_large_field_has_its_own_section() -> None:
    overview, _, section = page("Zone").partition("\n### spec.allowedRecordSets\n")

    assert "See [its fields](#specallowedrecordsets)." in overview
    assert "spec.allowedRecordSets[].records[].name.pattern" in paths(section)


def test_a_page_has_the_rules_of_its_kind() -> None:
    assert "- `spec.domainName`: domainName is immutable: if this Zone was never accepted, delete it" in page("Zone")


def test_what_the_route_53_provider_takes_is_described() -> None:
    record_set, _, others = page("providers/route53").partition("\n## In a Zone\n")

    assert "| `spec.options.alias.hostedZoneID` | string | **Required.** Hosted zone ID of the alias" in record_set
    assert "- spec.ttl must be absent when spec.options.alias is set\n" in record_set
    assert re.search(r"`spec.parameters.sameNameZonePolicy` \| string \| .* One of `Allow` or `Deny`\. \|", others)


@pytest.mark.parametrize(
    ("schema", "name", "sentence"),
    [
        ({"type": "string"}, "string", ""),
        ({"type": "string", "format": "date-time"}, "timestamp", ""),
        ({"type": "string", "maxLength": 253}, "string", "At most 253 characters."),
        ({"type": "string", "enum": ["A", "B", "C"]}, "string", "One of `A`, `B` or `C`."),
        ({"type": "boolean", "enum": [True]}, "boolean", "Only `true`."),
        ({"type": "integer", "format": "int32", "minimum": 0, "maximum": 65535}, "integer", "0 to 65,535."),
        ({"type": "integer", "minimum": 1}, "integer", "At least 1."),
        ({"type": "object", "additionalProperties": {"type": "string"}}, "map of strings", ""),
        ({"type": "array", "minItems": 1, "items": {"type": "object"}}, "list of objects", "At least 1 item."),
        (
            {"type": "array", "minItems": 1, "maxItems": 64, "items": {"type": "string", "maxLength": 16}},
            "list of strings",
            "1 to 64 items, each at most 16 characters.",
        ),
    ],
)
def test_types_and_limits_are_told_in_words(schema: JsonObject, name: str, sentence: str) -> None:
    assert type_name(schema) == name
    assert limits(schema) == sentence


def test_markdown_does_not_swallow_wildcards_or_placeholders() -> None:
    assert plain('"*" or "*.<name>",\n as in `*.a`') == '"\\*" or "\\*.&lt;name>", as in `*.a`'
