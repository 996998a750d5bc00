"""An import sums up what a signer has made, and warns of the parent's DS if the zone moves."""

from pathlib import Path

import pytest

from tests.kubectl_dns.dnssec_zones import KEY, RIGHT
from tests.kubectl_dns.imported import imported

ZONE = rf"""$ORIGIN example.com.
$TTL 600
@ SOA ns.example.net. admin 1 2 3 4 5
  DNSKEY {KEY}
  CDS {RIGHT}
  NSEC3PARAM 1 0 0 -
  TYPE65534 \# 5 0D00010001
app CNAME lb.example.net.
  RRSIG CNAME 13 3 600 ( 20300101000000 20200101000000
      1 example.com. AQID )
  NSEC mx CNAME RRSIG NSEC
lab NS ns.example.org.
  DS {RIGHT}
0P9MHAVEQVM6T7VBL5LOP2U3T2RP3TOM NSEC3 1 0 0 - 2T7B4G4VSA5SMI47K61MV5BV1A22BOJR NS DS RRSIG
"""


@pytest.mark.parametrize("options", [[], ["--no-adopt"]])
@pytest.mark.spec("CORE-DS-010")
def test_signatures_get_one_line_and_are_no_loss(tmp_path: Path, options: list[str]) -> None:
    found = imported(tmp_path, ZONE, "--strict", *options, name="signed.zone")

    assert (found.status, set(found.specs)) == (0, {("app", "CNAME"), ("lab", "NS"), ("lab", "DS")})
    assert (found.said.count("RRSIG"), "signed: 7 record sets left out" in found.said) == (1, True)
    assert ("remove the DS" in found.said) == bool(options)
    assert ("app", "RRSIG") in found.left


def test_a_key_below_the_apex_is_a_loss_and_no_sign_of_signing(tmp_path: Path) -> None:
    found = imported(tmp_path, f"$ORIGIN example.com.\nx 60 CDS {RIGHT}\n", "--strict", "--no-adopt", name="a.zone")

    assert (found.status, "signed" in found.said) == (1, False)
