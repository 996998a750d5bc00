"""The list of takeovers."""

import pytest

from kubectl_dns.shared.takeovers.lines import describe_list
from kubectl_dns.shared.takeovers.takeovers import Takeover
from libdnsapi.api.meta import ObjectKey


def offer(zone: str, name: str, found: str) -> Takeover:
    owner = ObjectKey("team-a", f"www-{zone}")
    return Takeover(ObjectKey("dns", zone), owner, name, "A", "token", f"A (TTL 60, {found})", "A (TTL 60, 192.0.2.1)")


@pytest.mark.parametrize(
    ("second_name", "named"), [("www.example.com", ["dns/inside", "dns/public"]), ("db.example.com", [])]
)
def test_rows_name_their_zone_if_two_zones_have_one_name(second_name: str, named: list[str]) -> None:
    listed = [offer("public", "www.example.com", "203.0.113.9"), offer("inside", second_name, "10.9.9.9")]

    rows = [line for line in describe_list(listed, everything=False) if "team-a/www-" in line]

    assert len(rows) == 2
    assert sorted(row.partition(" in Zone ")[2] for row in rows if " in Zone " in row) == named
