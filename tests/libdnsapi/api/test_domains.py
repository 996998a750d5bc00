"""How a name relates to a domain."""

import pytest

from libdnsapi.api.domains import is_below, is_subdomain, relative_name


@pytest.mark.parametrize(
    ("name", "relative", "inside", "below"),
    [
        ("example.com", "@", True, False),
        ("www.example.com", "www", True, True),
        ("a.b.example.com", "a.b", True, True),
        ("*.example.com", "*", True, True),
        ("_acme-challenge.example.com", "_acme-challenge", True, True),
        ("example.com.example.com", "example.com", True, True),
        ("myexample.com", "myexample.com", False, False),
        ("example.com.au", "example.com.au", False, False),
        ("com", "com", False, False),
        ("", "", False, False),
    ],
)
def test_only_whole_labels_at_the_end_are_the_domain(name: str, relative: str, inside: bool, below: bool) -> None:
    assert relative_name(name, "example.com") == relative
    assert is_subdomain(name, "example.com") is inside
    assert is_below(name, "example.com") is below


def test_a_file_format_can_have_its_own_name_for_the_apex() -> None:
    assert relative_name("example.com", "example.com", apex="") == ""
    assert relative_name("www.example.com", "example.com", apex="") == "www"
