"""Core and the Route 53 controller agree about which members are standbys."""

import pytest

from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.provider_table import is_standby
from route53_controller.dialect import Route53Dialect
from tests.core_controller.zoneunit.pieces import item


@pytest.mark.slow
@pytest.mark.parametrize(
    ("options", "expected"),
    [
        ({"weight": 0}, True),
        ({"weight": 1}, False),
        ({"failover": "Secondary"}, True),
        ({"failover": "Primary"}, False),
    ],
)
def test_a_standby_is_the_same_for_core_and_the_dialect(options: dict, expected: bool) -> None:
    dialect, member = Route53Dialect(), RecordSetItem.model_validate(item("www", setIdentifier="blue", options=options))
    assert bool(dialect.only_standbys([dialect.desired(member, "example.com")])) == expected
    assert is_standby("route53.dns.appthrust.io", options) == expected
