"""A name server's answers with keys and signatures."""

import dns.rdata
import dns.rdataset

from rfc2136_controller.dnssec import Answer

OLD, NEW, ZSK, REVOKED = "257 3 13 AQID", "257 3 13 BAUG", "256 3 13 BwgJ", "385 3 13 CgsM"
EXPIRY = 2000


def answer(type_: str, values: list[str], signers: list[str]) -> Answer:
    tags = (dns.rdata.from_text("IN", "DNSKEY", key).key_id() for key in signers)
    signatures = (dns.rdata.from_text("IN", "RRSIG", f"{type_} 13 2 60 {EXPIRY} 1 {tag} test. AQID") for tag in tags)
    return Answer(dns.rdataset.from_text_list("IN", type_, 60, values), tuple(signatures))
