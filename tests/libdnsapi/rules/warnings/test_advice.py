"""What is legal and hardly meant in one record set."""

import pytest

from libdnsapi.api.dns.recordset import RecordSet, RecordSetSpec
from libdnsapi.dns.mail.policy_texts import policy_text_advice
from libdnsapi.rules.warnings.advice import content_advice
from tests.libdnsapi.dns.keys import DKIM_KEY
from tests.manifests import document


@pytest.mark.parametrize(
    ("file", "name", "told"),
    [
        ("two-spf.yaml", "two-spf", "a name may have one SPF policy, this has 2"),
        ("dkim.yaml", "dkim-pieces", "write the whole DKIM key as one value"),
        ("dkim.yaml", "dkim-pasted", "the quotes are published too"),
        ("dkim.yaml", "spf-escaped", "the backslashes are published too"),
        ("dkim.yaml", "dkim-folded", ""),
    ],
)
def test_texts_that_never_work_are_told(file: str, name: str, told: str) -> None:
    advice = list(content_advice(RecordSet.model_validate(document(file, name)).spec))
    assert len(advice) == bool(told)
    assert told in "".join(advice)


@pytest.mark.parametrize(
    ("value", "told"),
    [
        (" v=spf1 mx -all", ["at its start is published too, so receivers ignore this SPF policy"]),
        ("\tv=DMARC1; p=reject", ["at its start is published too, so receivers ignore this DMARC policy"]),
        ("\u00a0v=STSv1; id=1", ["so receivers ignore this MTA-STS record"]),
        ("\ufeffv=spf1 -all", ["so receivers ignore this SPF policy"]),
        (f" v=DKIM1; p={DKIM_KEY}", ["at its start is published too; remove it"]),
        ("google-site-verification=abc ", ["at its end is published too; remove it"]),
        ("v=spf1 -all ", []),
        ("v=spf1 -all\n", ["at its end is published too; remove it"]),
        ("  token\u200b", ["at its start", "at its end"]),
        (" ", ["at its start"]),
        (' "v=spf1 -all"', ["the quotes are published too", "at its start"]),
        ("v= spf1 -all", ["receivers ignore this SPF policy; write v=spf1 without white space in it"]),
        ("v =TLSRPTv1; rua=mailto:a@example.com", ["write v=TLSRPTv1 without white space in it"]),
        ("v=spf1\tmx -all", ["only plain spaces may separate"]),
        ("v=spf1 mx\u00a0-all", ["only plain spaces may separate"]),
        ("v = DMARC1;\tp=none", []),
        ("v=spf1  mx  -all", []),
        (f"v=DKIM1; p={DKIM_KEY}; ", []),
        ("two words", []),
    ],
)
def test_white_space_that_is_hardly_meant_is_told(value: str, told: list[str]) -> None:
    name = "_dmarc" if "DMARC" in value else "k._domainkey" if "DKIM" in value else "@"
    spec = document("two-spf.yaml", "two-spf")["spec"] | {"name": name, "txt": {"values": [value]}}
    advice = list(content_advice(RecordSetSpec.model_validate(spec)))
    assert len(advice) == len(told)
    assert all(
        text.startswith("spec.txt.values[0]: ") and words in text for text, words in zip(advice, told, strict=True)
    )


def test_a_blank_before_a_caa_value_is_told() -> None:
    body = {
        "type": "CAA",
        "txt": None,
        "caa": {"records": [{"flags": 0, "tag": "iodef", "value": " mailto:a@a.example"}]},
    }
    spec = RecordSetSpec.model_validate(document("two-spf.yaml", "two-spf")["spec"] | body)
    assert list(content_advice(spec)) == [
        "spec.caa.records[0].value: the white space at its start is published too; remove it"
    ]


@pytest.mark.parametrize(
    ("name", "values", "told"),
    [
        ("@", ["v=spf1 -all", "google-site-verification=abc", "MS=ms1"], ""),
        ("@", ["v=spf1 include:a.example", "include:b.example ~all"], "the whole SPF policy"),
        ("@", ["V=SPF1 -all", "v=spf1"], "one SPF policy, this has 2"),
        ("@", ["v=spf1 -all", "v=spf10 is something else"], ""),
        ("_dmarc", ["v=DMARC1; p=none", "v=DMARC1; p=reject"], "one DMARC policy, this has 2"),
        ("_dmarc.shop", ["v=DMARC1; p=none", "rua=mailto:a@example.com"], "the whole DMARC policy"),
        ("a._domainkey", [f"k=rsa; p={DKIM_KEY}", DKIM_KEY], "the whole DKIM key"),
        ("_mta-sts", ["v=STSv1; id=1", "v=STSv1; id=2"], "one MTA-STS record, this has 2"),
        ("_smtp._tls", ["v=TLSRPTv1;", "rua=mailto:a@example.com"], "the whole TLS reporting policy"),
        ("_acme-challenge", ["one", "two"], ""),
        ("_dmarc", ["v=DMARC1; p=none"], ""),
    ],
)
def test_policies_are_whole_and_alone(name: str, values: list[str], told: str) -> None:
    advice = list(policy_text_advice(name, values))
    assert len(advice) == bool(told)
    assert told in "".join(advice)
