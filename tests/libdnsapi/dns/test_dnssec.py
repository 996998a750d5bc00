"""A DS is compared with keys as a validating resolver does it."""

import pytest

from libdnsapi.dns.dnssec import canonical, ds_of, fits
from tests.libdnsapi.dns.keys import DS, KEY, OTHER


@pytest.mark.parametrize(
    ("ds", "expected"),
    [
        ([DS], True),
        ([f"{DS[:40]} {DS[40:]}".upper()], True),
        ([OTHER, DS], True),
        ([ds_of("example.net", KEY, 4)], True),
        ([ds_of("example.net", KEY, 1)], True),
        ([ds_of("example.net", KEY, 1), OTHER], False),
        ([ds_of("example.org", KEY)], False),
        ([DS.replace("55648", "55649")], False),
        (["0 0 0 00", "1 13 200 ab", "1 13 99999 ab", "nonsense", ""], False),
        ([], False),
    ],
)
def test_a_ds_set_fits_if_a_usable_value_refers_to_a_key(ds: list[str], expected: bool) -> None:
    assert fits("example.net", ds, ["no key", KEY]) is expected


def test_the_ds_of_a_key_has_one_spelling() -> None:
    assert canonical([DS.upper(), DS]) == (ds_of("example.net", KEY),) == (DS,)
