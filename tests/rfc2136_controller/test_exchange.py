"""What a server's TSIG error means."""

import dns.tsig
import pytest

from rfc2136_controller.exchange import failure


@pytest.mark.parametrize(
    ("error", "cause"), [(dns.tsig.PeerBadKey, "name and algorithm (BADKEY)"), (dns.tsig.PeerBadSignature, "BADSIG")]
)
def test_an_unknown_key_is_told_apart_from_a_wrong_secret(error: type[dns.tsig.PeerError], cause: str) -> None:
    assert cause in failure(error(), b"").advice
