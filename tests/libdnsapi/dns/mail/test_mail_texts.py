"""Broken SPF, DMARC and DKIM texts get one warning, and valid ones none."""

import pytest

from libdnsapi.dns.mail.policy_texts import policy_text_advice
from tests.libdnsapi.dns.keys import DKIM_KEY

TEN = " ".join(f"include:s{number}.example.net" for number in range(10))


@pytest.mark.parametrize(
    ("name", "value", "told"),
    [
        ("a", "v=spf1 include: _spf.example.net ~all", "'include:' is not a valid"),
        ("a", "v=spf1 include=a.example ~all", "not a valid"),
        ("a", "v=spf1 include:a.example, mx", "not a valid"),
        ("a", "v=spf1 include:a.example~all", "not a valid"),
        ("a", "v=spf1 include:192.0.2.1", "not a valid"),
        ("a", "v=spf1 ip4:192.0.2.0/33", "not a valid"),
        ("a", "v=spf1 ip4:2001:db8::1", "not a valid"),
        ("a", "v=spf1 exists:%{x}.a.example", "not a valid"),
        ("a", "v=spf1 mx \u2013all", r"'\u2013all' is not a valid"),
        ("a", "v=spf1 mx ~all include:_spf.example.net", "after all"),
        ("a", "v=spf1 mx ~all v=spf1 include:_spf.example.net ~all", "two SPF policies"),
        ("a", f"v=spf1 {TEN} mx -all", "11 terms"),
        ("a", "v=spf1 redirect=a.example -all", "ignore redirect="),
        ("a", "v=spf1 redirect=a.example redirect=b.example", "only one redirect="),
        ("a", "v=spf1; mx", "must begin"),
        ("a", "v=spf1include:a.example", "must begin"),
        ("a", "include:a.example ~all", "must begin"),
        ("_dmarc", "v=spf1 -all", "not at this name"),
        ("a", '@ 3600 IN TXT "v=spf1 mx -all"', "zone file"),
        ("a", "TXT record: v=spf1 a ~all", "a label"),
        ("a", "'verify=abc'", "quotes are published"),
        ("a", "\u201cverify=abc\u201d", "quotes are published"),
        ("a", '( "one" "two" )', "quotes are published"),
        ("a", "v=DMARC1; p=reject", "at _dmarc.DOMAIN"),
        ("_dmarc", "v=DMARC1 p=reject rua=x@example.com", "semicolons"),
        ("_dmarc", "p=reject; v=DMARC1", "must begin"),
        ("_dmarc", "v=dmarc1; p=reject", "must begin"),
        ("_dmarc", "v=DMARC1", "has no p="),
        ("_dmarc", "v=DMARC1; p=block", "p= must be"),
        ("_dmarc", "v=DMARC1; p=none; p=reject", "only once"),
        ("_dmarc", "v=DMARC1; p=none; rua=x@example.com", "mailto:"),
        ("_dmarc", "v=DMARC1; p=none; pct=101", "0 to 100"),
        ("_dmarc", "v=DMARC1; policy=none", "unknown"),
        ("k._domainkey", 'v=DKIM1; p=AAAA" "BBBB', "join the parts"),
        ("k._domainkey", "v=DKIM1; k=rsa", "no key"),
        ("k._domainkey", "v=DKIM1; p=oops", "wrong length"),
        ("k._domainkey", f"k=rsa; p={DKIM_KEY[:252]}", "wrong length"),
        ("k._domainkey", "v=DKIM1; p=<your key>", "base64"),
        ("k._domainkey", f"k=dsa; p={DKIM_KEY}", "rsa or ed25519"),
        ("k._domainkey", DKIM_KEY, "TAG=VALUE"),
        ("k.domainkey", f"v=DKIM1; p={DKIM_KEY}", "SELECTOR._domainkey"),
    ],
    ids=lambda text: text[:40],
)
def test_a_broken_text_gets_one_warning(name: str, value: str, told: str) -> None:
    (warning,) = policy_text_advice(name, [value])

    assert told in warning


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("@", "V=SPF1 +A/24//64 MX:a.example./28 ?ptr ip6:2001:DB8::/32 ip4:192.0.2.7/24 -ALL exp=b.example ra=x"),
        ("@", "v=spf1 exists:%{ir}.%{l1r+-}._spf.%{d} redirect=_spf.example.net"),
        ("@", f"v=spf1 {TEN} ip4:192.0.2.1 -all"),
        ("@", "spf2.0/pra include:a.example -all"),
        ("@", '{"a":"","b":"it\'s"}'),
        ("_dmarc", "v=DMARC1;p=Reject;np=none;psd=n;t=y;fo=1:d;rua=mailto:a@a.example!10m, mailto:b@b.example;"),
        ("_dmarc", "v=DMARC1; rua=mailto:a@a.example"),
        ("_dmarc_shared", "v=DMARC1; p=none"),
        ("a.example._report._dmarc", "v=DMARC1"),
        ("*._domainkey", "v=DKIM1; p="),
        ("_domainkey", "t=y; o=~"),
        ("_adsp._domainkey", "dkim=all"),
        ("_dkim", f"v=DKIM1; g=*; n=a note; p={DKIM_KEY[:99]} {DKIM_KEY[99:]}"),
        ("k._domainkey", f"k=ed25519; p={'A' * 43}="),
    ],
    ids=lambda text: text[:40],
)
def test_a_valid_text_gets_none(name: str, value: str) -> None:
    assert list(policy_text_advice(name, [value])) == []
