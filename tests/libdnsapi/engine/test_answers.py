"""What may be shown of a provider's answer."""

import re
from typing import Literal

import msgspec
import pytest

from libdnsapi.engine.answers import UnexpectedAnswerError, decode_answer, plain_words


class Listed(msgspec.Struct):
    id: Literal["a"]
    labels: dict[str, str] = {}


@pytest.mark.parametrize(
    ("content", "said"),
    [
        (b"[{}]", "the field [0].id is missing"),
        (b'[{"id": "secret"}]', "the field [0].id has a wrong type or value"),
        (b'[{"id": "a", "labels": {"secret": 1}}]', "the field [0].labels[...] has a wrong type or value"),
        (b'"secret"', "it has a wrong type"),
        (b"<html>secret", "it is not valid JSON"),
    ],
)
def test_an_unexpected_answer_is_named_by_its_field_and_never_by_its_content(content: bytes, said: str) -> None:
    with pytest.raises(UnexpectedAnswerError) as raised:
        decode_answer(content, list[Listed])
    assert str(raised.value) == said


@pytest.mark.parametrize(
    ("message", "shown"),
    [
        ("Permission 'dns.list' denied on projects/other.", "Permission 'dns.list' denied on …"),
        ("It isn't on in project other, nor in 123456789012", "It isn't on in project … nor in …"),
        ("The client 'Acme Corp DNS' of Acmeprod has 20 zones.", "The client … of … has 20 zones"),
        ("Denied ('Acme Corp DNS') here", "Denied … here"),
        ("Bad token ya29.a0Af for joe@example.com\x1b[2J", "Bad token … for …"),
        ("The client 'Joe's Acme Corp DNS' isn't known", "The client … isn't known"),
        ("The subscription Payments is off", "The subscription … is off"),
        ("Unknown project ID payments", "Unknown project …"),
        ("a" * 40, ""),
        ("", ""),
    ],
)
def test_only_plain_words_and_permissions_are_shown(message: str, shown: str) -> None:
    assert plain_words(message, re.compile(r"dns\.list"), "acmeprod") == shown
