"""A zone or a witness that can never work is refused, with the field and the remedy."""

import pytest
from pydantic import JsonValue

from tests.webhook.objects import bridge_identity, creation
from tests.webhook.validators.requests import admitted
from webhook.answer import message


def zones(*each: str) -> list[JsonValue]:
    return [
        {"domain": domain, "witness": {"name": name, "type": type_}} for domain, name, type_ in map(str.split, each)
    ]


def test_a_parent_and_its_child_are_admitted() -> None:
    assert admitted(creation(bridge_identity(spec__zones=zones("example.com @ NS", "a.example.com www A")))).allowed


@pytest.mark.parametrize(
    ("changes", "words"),
    [
        ({"spec__instance": "Home"}, "spec.instance: must be a key of the chart value bridge.instances"),
        ({"spec__zones": zones("Example.com. www A")}, "spec.zones[0].domain: must not end with a dot"),
        ({"spec__zones": zones("example.com www. A")}, "spec.zones[0].witness.name: must be @ or a lower-case name"),
        ({"spec__zones": zones("example.com www txt")}, "spec.zones[0].witness.type: must be a record type in upper"),
        ({"spec__zones": zones("example.com example.com A")}, "name: is relative to the zone: write @"),
        ({"spec__zones": zones("example.com a A", "example.com b A")}, "spec.zones[1].domain: is listed twice"),
        ({"spec__zones": zones("example.com x.a A", "a.example.com y A")}, "belongs to the zone a.example.com"),
        ({"spec__types": ["CAA"]}, "spec.types[0]: must be one of"),
    ],
)
def test_a_wrong_field_is_named(changes: dict[str, JsonValue], words: str) -> None:
    assert words in message(admitted(creation(bridge_identity(**changes))).problems)
