"""Which keys a DS can refer to, and what a CDS asks for."""

import pytest

from libdnsapi.engine.dnssec import Signing, Switch
from rfc2136_controller.dnssec import signing_of
from tests.rfc2136_controller.dnssec_answers import EXPIRY, NEW, OLD, REVOKED, ZSK, answer

DS, DELETE = f"1 13 2 {'ab' * 32}", "0 0 0 00"


def read(signers: list[str], *cds: str, signs_records: bool = True, now: int = EXPIRY) -> Signing:
    soa = answer("SOA", [". . 1 1 1 1 1"], [ZSK] * signs_records)
    return signing_of(answer("CDS", [*cds], signers), answer("DNSKEY", [OLD, NEW, ZSK, REVOKED], signers), soa, now)


@pytest.mark.parametrize(
    ("signers", "keys"), [([OLD], (OLD,)), ([OLD, NEW], (OLD, NEW)), ([ZSK], (ZSK,)), ([REVOKED, NEW], (NEW,))]
)
def test_a_key_counts_if_it_signs_the_keys_and_is_not_revoked(signers: list[str], keys: tuple[str, ...]) -> None:
    assert read(signers) == Signing(Switch.MANUAL, keys, unlisted_ttl=60, key_ttl=60)


def test_keys_and_a_cds_without_signatures_are_an_unsigned_zone() -> None:
    assert read([], DS) == read([OLD], DELETE, signs_records=False) == Signing(Switch.MANUAL)


@pytest.mark.parametrize(
    ("cds", "asked"), [([DS], ((DS,), False)), ([DELETE], ((), True)), ([DS, DELETE], ((), False))]
)
def test_a_cds_is_followed_unless_it_contradicts_itself(cds: list[str], asked: tuple[object, bool]) -> None:
    seen = read([OLD], *cds)
    assert (seen.ds, seen.deletes_ds) == asked


def test_expired_signatures_are_a_failure() -> None:
    assert "expired" in read([OLD], DS, now=EXPIRY + 1).failure
