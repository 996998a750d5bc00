"""A zone imports with the same names, types and values from its file and from each provider that serves it."""

from pathlib import Path

import pytest

from libdnsapi.dns.rdata import body_field
from libdnsapi.engine.adapter import RecordKey, RecordSet
from libdnsapi.testing.conformance import declared_types
from tests.dialects.admission import CHARTS
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.import_.provider_zones import (
    DOMAIN,
    PROVIDERS,
    ZONE,
    import_unmanaged,
    serve,
    write_zone_file,
)
from tests.kubectl_dns.imported import Imported, Key, imported

DIGEST = "E3B0C44298FC1C149AFBF4C8996FB92427AE41E4649B934CA495991B7852B855"
PART = "k" * 255
RECORDS: dict[Key, dict[str, object]] = {
    ("@", "A"): {"192.0.2.1": "192.0.2.1", "192.0.2.10": "192.0.2.10"},
    ("*", "A"): {"192.0.2.2": "192.0.2.2"},
    ("*.dev", "CNAME"): {"Shop-LB.Hosting.example.": "shop-lb.hosting.example"},
    ("s1._domainkey", "CNAME"): {"_s1.U123.example.NET.": "_s1.u123.example.net"},
    ("xn--bcher-kva", "CNAME"): {"XN--BCHER-KVA.example.": "xn--bcher-kva.example"},
    ("lab", "NS"): {"NS1.Example.NET.": "ns1.example.net", "ns2.example.net.": "ns2.example.net"},
    ("lab", "DS"): {f"12345 13 2 {DIGEST}": f"12345 13 2 {DIGEST.lower()}"},
    ("@", "MX"): {"1 ASPMX.L.MAIL.EXAMPLE.": {"preference": 1, "exchange": "aspmx.l.mail.example"}},
    ("no-mail", "MX"): {"0 .": {"preference": 0, "exchange": "."}},
    ("six", "AAAA"): {"2001:0DB8:0:0:0:0:0:1": "2001:db8::1", "2001:db8:1::": "2001:db8:1::"},
    ("dotted", "AAAA"): {"64:ff9b::192.0.2.33": "64:ff9b::c000:221"},
    ("@", "TXT"): {'"v=spf1 include:_SPF.Example.NET -all"': "v=spf1 include:_SPF.Example.NET -all", '"A=b"': "A=b"},
    ("signs", "TXT"): {'"a; b (c) @ $d"': "a; b (c) @ $d", '" spaces "': " spaces "},
    ("decimal", "TXT"): {r'"\065\;b"': "A;b"},
    ("long", "TXT"): {f'"{PART}" "end"': f"{PART}end"},
    ("parts", "TXT"): {'"v=spf1 " "-all"': "v=spf1 -all"},
    ("quotes", "TXT"): {r'"\"quoted\" start"': '"quoted" start', r'"back\\slash \\065"': r"back\slash \065"},
    ("umlaut", "TXT"): {r'"gr\195\188n"': None},
    ("@", "CAA"): {
        '0 ISSUE "CA.example; a=B"': {"flags": 0, "tag": "issue", "value": "CA.example; a=B"},
        '128 issuewild ";"': {"flags": 128, "tag": "issuewild", "value": ";"},
    },
    ("_sip._tcp", "SRV"): {"10 5 5060 SIP.Example.COM.": "10 5 5060 sip.example.com."},
    ("_none._tcp", "SRV"): {"0 0 0 .": "0 0 0 ."},
    ("1", "PTR"): {"Host.Example.COM.": "host.example.com."},
    ("web", "HTTPS"): {"1 CDN.Example.NET. port=8443 alpn=h2": '1 cdn.example.net. alpn="h2" port="8443"'},
    ("_api", "SVCB"): {"0 API.Example.NET.": "0 api.example.net."},
    ("sip", "NAPTR"): {'1 2 "S" "SIP+D2U" "" _SIP._udp.Example.com.': '1 2 "S" "SIP+D2U" "" _sip._udp.example.com.'},
    ("_25._tcp", "TLSA"): {f"3 1 1 {DIGEST[:32]} {DIGEST[32:]}": f"3 1 1 {DIGEST.lower()}"},
    ("host", "SSHFP"): {f"4 2 {DIGEST}": f"4 2 {DIGEST.lower()}"},
}
"""For each record set: its values as typed, and as a RecordSet has them. None: no RecordSet can have it."""


def make_record_set(name: str, type_: str, *values: str) -> RecordSet:
    return RecordSet(RecordKey(DOMAIN if name == "@" else f"{name}.{DOMAIN}", type_), 3600, values)


def list_values(done: Imported) -> dict[Key, list[object]]:
    found = {}
    for (name, type_), spec in done.specs.items():
        (values,) = spec[body_field(type_)].values()
        found[name, type_] = sorted(values, key=str) if isinstance(values, list) else [values]
    return found


@pytest.mark.parametrize("provider", PROVIDERS)
def test_a_provider_gives_what_the_file_gives(provider: str, monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    chart = provider.split(maxsplit=1)[0]
    types = declared_types(CHARTS / chart / "files/provider.yaml")
    served = {key: values for key, values in RECORDS.items() if key[1] in types}
    typed = [make_record_set(*key, *values) for key, values in served.items()]
    serve(monkeypatch, provider, typed)

    of_file = imported(tmp_path, write_zone_file(typed), f"--provider={chart}", name="zone")
    of_provider = import_unmanaged()

    expected = {key: sorted(values.values(), key=str) for key, values in served.items() if all(values.values())}
    assert list_values(of_file) == expected
    assert list_values(of_provider) == expected
    assert of_provider.left.keys() == served.keys() - expected.keys()


@pytest.mark.parametrize(("options", "ttl"), [((), 300), (("--default-ttl=60",), 60)])
def test_a_record_without_a_ttl_gets_the_default(
    options: tuple[str, ...], ttl: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    serve(monkeypatch, "bridge without TTLs", [make_record_set("web", "A", "192.0.2.5")])

    done = import_unmanaged("--strict", *options)

    assert (done.status, done.specs) == (0, {("web", "A"): {"ttl": ttl, "a": {"addresses": ["192.0.2.5"]}}})
    assert done.changed == {("web", "A"): f"the provider lists no TTL, so it gets {ttl}"}


@pytest.mark.parametrize("shape", ["bind", "octodns", "json", "csv"])
def test_an_export_has_a_record_without_a_ttl(shape: str, monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    serve(monkeypatch, "bridge without TTLs", [make_record_set("web", "A", "192.0.2.5")])

    exported = called("export", ZONE, "--unmanaged", f"-o{shape}")

    assert "the provider lists no TTL, so it gets 300" in exported.err
    done = imported(tmp_path, exported.out, f"--zone={ZONE}", f"--domain={DOMAIN}", name="backup")
    assert done.specs == {("web", "A"): {"ttl": 300, "a": {"addresses": ["192.0.2.5"]}}}


def test_an_alias_without_a_ttl_is_still_left_out(monkeypatch: pytest.MonkeyPatch) -> None:
    serve(monkeypatch, "bridge without TTLs", [make_record_set("web", "A", "lb.example.net")])

    assert "no RecordSet can say exactly" in import_unmanaged().left["web", "A"]
