"""`import` reads each format as its own tool does."""

from pathlib import Path
from typing import Any

import pytest

from tests.kubectl_dns.commands.import_.files import resource
from tests.kubectl_dns.imported import imported, state

SOA = "@ SOA ns.example.net. admin.example.net. 1 2 3 4 77\n"
HEAD = f"$ORIGIN example.com.\n$TTL 300\n{SOA}@ NS ns.example.net.\n"
WWW = "www A 192.0.2.1\n"
DOMAIN = "--domain=example.com"


def addresses(specs: dict[tuple[str, str], dict[str, Any]]) -> dict[str, str]:
    return {name: f"{one['ttl']} {' '.join(one['a']['addresses'])}" for (name, _), one in specs.items()}


@pytest.mark.parametrize(
    ("content", "expected"),
    [
        (f"{HEAD}{WWW}key. 0 ANY TSIG hmac-sha256. 1 300 1 AA== 1 NOERROR 0\n", {"www": "300 192.0.2.1"}),
        (f"{HEAD}www in 1h a 192.0.2.1\n\tTYPE1 \\# 4 c0000201\n", {"www": "3600 192.0.2.1"}),
        (f"$ORIGIN example.com.\n{SOA}a 60 A 192.0.2.2\n{WWW}", {"a": "60 192.0.2.2", "www": "77 192.0.2.1"}),
        (f"{HEAD}www 90 A 192.0.2.1\nwww 60 A 192.0.2.1\n", {"www": "90 192.0.2.1"}),
        (f"{HEAD}www 60 A 192.0.2.1\n@ NS ns.example.org.\nwww 90 A 192.0.2.1\n", {"www": "90 192.0.2.1"}),
        (f"$ORIGIN example.com.\na 60 A 192.0.2.2\n{WWW}", {"a": "60 192.0.2.2", "www": "60 192.0.2.1"}),
        (f"$ORIGIN .\nexample.com 60{SOA[1:]}$ORIGIN lab.example.com.\n{WWW}", {"www.lab": "60 192.0.2.1"}),
        (f"example.com. 60{SOA[1:]}$ORIGIN lab\n{WWW}", {"www.lab": "60 192.0.2.1"}),
        (f"{HEAD}$GENERATE 9-10 h${{1,3,x}} IN 60 A 192.0.2.$\n", {"h00a": "60 192.0.2.9", "h00b": "60 192.0.2.10"}),
        (f'{HEAD}$GENERATE 26-26 ${{0,5,n}} A "192.0.2.$"\n', {"a.1.0": "300 192.0.2.26"}),
    ],
)
def test_a_zone_file_is_read_as_bind_reads_it(content: str, expected: dict[str, str], tmp_path: Path) -> None:
    done = imported(tmp_path, content, "--strict")

    assert (done.status, done.answer["domain"], addresses(done.specs)) == (0, "example.com", expected)


@pytest.mark.parametrize(
    ("line", "why"),
    [
        ("ns.example.net. A 192.0.2.53", "it is outside of example.com"),
        ('x LUA A "pickrandom({1})"', "LUA records are not supported"),
        ("x TYPE65534 \\# 1 00", "TYPE65534 records are not supported"),
        ("x HINFO only-one", "HINFO records are not supported"),
        ("x DS 1 13 2 ABCDEF", "a value cannot be read"),
        ("x SRV 1 2 3 a\nx SRV 1 2 b", "a value cannot be read"),
        ("x CH TXT a", "its class is CH, not IN"),
        ("x CNAME a\nx CNAME b", "it has 2 targets"),
    ],
)
def test_one_record_set_that_cannot_be_held_does_not_refuse_the_file(line: str, why: str, tmp_path: Path) -> None:
    done = imported(tmp_path, f"{HEAD}{line}\n{WWW}", "--strict")

    assert (done.status, set(done.specs)) == (1, {("www", "A")})
    assert why in list(done.left.values())[-1]


def test_strings_that_are_joined_are_named_unless_they_come_out_the_same(tmp_path: Path) -> None:
    lines = f'a TXT "v=1" "rp=q"\nb TXT two words\nc TXT "{"x" * 255}" "y"\nd TXT "{"x" * 300}"\ne TXT a\\;b\n'
    done = imported(tmp_path, HEAD + lines)

    assert [one["txt"]["values"][0] for one in done.specs.values()] == [
        "v=1rp=q",
        "twowords",
        f"{'x' * 255}y",
        "x" * 300,
        "a;b",
    ]
    assert list(done.changed) == [("a", "TXT"), ("b", "TXT")]


def test_an_included_zone_file_has_its_own_origin(tmp_path: Path) -> None:
    (tmp_path / "parts").mkdir()
    (tmp_path / "parts" / "one").write_text(f"{WWW}$ORIGIN deep\n$INCLUDE parts/two\n$INCLUDE two other.example.com.\n")
    (tmp_path / "parts" / "two").write_text("@ A 192.0.2.2")
    done = imported(tmp_path, f'{HEAD}$INCLUDE "parts/one" lab ; a comment\n{WWW}')

    assert list(addresses(done.specs)) == ["www.lab", "deep.lab", "other", "www"]


@pytest.mark.parametrize("form", ["$INCLUDE {}\n", "<<: !include {}\n"])
@pytest.mark.parametrize(
    ("name", "said"),
    [
        ("../outer", "not below the folder"),
        ("link", "not below the folder"),
        ("absent", "No such file"),
        (".", "not a file"),
    ],
)
def test_only_files_below_the_folder_are_included(form: str, name: str, said: str, tmp_path: Path) -> None:
    (folder := tmp_path / "zones").mkdir()
    (tmp_path / "outer").write_text(WWW)
    (folder / "link").symlink_to(tmp_path / "outer")
    done = imported(folder, form.format(name), DOMAIN)

    assert done.status == 2
    assert said in done.said


def test_octodns_includes_values_and_whole_names(tmp_path: Path) -> None:
    (tmp_path / "addresses.yaml").write_text("[192.0.2.1, 192.0.2.2]")
    (tmp_path / "names.yaml").write_text("a: &a {type: A, ttl: 60, values: !include addresses.yaml}\nb: *a\n")
    done = imported(tmp_path, "<<: !include names.yaml\nb: {type: A, value: 192.0.2.3}\n")

    assert addresses(done.specs) == {"a": "60 192.0.2.1 192.0.2.2", "b": "3600 192.0.2.3"}


@pytest.mark.parametrize(
    ("content", "options", "ttl"),
    [
        ("www: {type: A, value: 192.0.2.1}", (), 3600),
        ("www: {type: A, value: 192.0.2.1}", ("--default-ttl=90",), 90),
        (WWW, ("--default-ttl=90",), 90),
        (
            "kind: DNSEndpoint\nspec: {endpoints: [{dnsName: www.example.com, recordType: A, targets: [192.0.2.1]}]}",
            (),
            300,
        ),
    ],
)
def test_records_that_get_a_default_ttl_are_counted(
    content: str, options: tuple[str], ttl: int, tmp_path: Path
) -> None:
    done = imported(tmp_path, content, DOMAIN, "--provider=route53", *options)
    (note,) = done.answer["notes"]

    assert addresses(done.specs) == {"www": f"{ttl} 192.0.2.1"}
    assert note.startswith("1 ")
    assert f"without a TTL got {ttl}" in note


def test_a_backslash_in_a_text_of_octodns_is_kept_and_named(tmp_path: Path) -> None:
    content = r"""
a: {type: TXT, ttl: 60, value: 'v=1\; b'}
b: {type: TXT, ttl: 60, value: 'k\"\"ey'}
"""
    (note,) = imported(tmp_path, content, DOMAIN, "--provider=route53").answer["notes"]

    assert note == "backslashes are kept literally in 1 text, first at b.example.com; compare with the zone"


@pytest.mark.parametrize(("target", "names"), [("", ["c"]), ("inner", ["b", "c"]), ("outer", ["c", "d"])])
def test_octodns_publishes_a_record_only_at_its_targets(target: str, names: list[str], tmp_path: Path) -> None:
    settings = {"a": "ignored: true", "b": "included: [inner]", "c": "ignored: false", "d": "excluded: [inner]"}
    content = "".join(f"{name}: {{type: A, value: 192.0.2.1, octodns: {{{one}}}}}\n" for name, one in settings.items())
    done = imported(tmp_path, content, f"--octodns-target={target}")

    assert list(addresses(done.specs)) == names
    assert len(done.left) == len(settings) - len(names)


@pytest.mark.parametrize(
    ("name", "domain"),
    [
        ("Example.com.yml", "example.com"),
        ("example.com./www.yaml", "example.com"),
        ("example.com._0_base.yaml", None),
        ("records.yaml", None),
        ("zone.txt", None),
    ],
)
def test_the_name_of_an_octodns_file_gives_the_domain_only_if_it_is_one(name: str, domain: str, tmp_path: Path) -> None:
    (tmp_path / name).parent.mkdir(exist_ok=True)
    done = imported(tmp_path, "www: {type: A, value: 192.0.2.1}", name=name)

    assert done.answer.get("domain") == domain
    assert "--domain" in done.said


def test_a_name_that_dns_cannot_have_leaves_out_only_its_resource(tmp_path: Path) -> None:
    values = [{"name": name, "type": "A", "content": "192.0.2.1", "ttl": 60} for name in ("\u2103 \u33a1", "b\u00fcro")]
    done = imported(tmp_path, state(*({"type": "cloudflare_dns_record", "values": one} for one in values)), DOMAIN)

    assert (list(addresses(done.specs)), len(done.left)) == (["xn--bro-hoa"], 1)


def zone(id_: str, name: str, **values: object) -> dict[str, Any]:
    return {"type": "aws_route53_zone", "mode": "data", "values": {"zone_id": id_, "name": name, **values}}


def record(address: str, id_: str, name: str) -> dict[str, Any]:
    return resource(f"aws_route53_record.{address}", zone_id=id_, fqdn=name, records=["192.0.2.1"])


PRIVATE = zone("ZPRIVATE", "example.com", vpc=[{"vpc_id": "vpc-0"}]), record("both[0]", "ZPRIVATE", "db.example.com")
PUBLIC = zone("ZCOM", "example.com."), record("both[1]", "ZCOM", "a.example.com"), record("b", "ZCOM", "b.example.com")
OTHER = record("org", "ZORG", "www.example.org"), {"type": "oci_dns_rrset", "values": {"name": "x"}}


def test_one_zone_of_a_state_is_read_and_terraform_forgets_only_that(tmp_path: Path) -> None:
    content = state(*PRIVATE, *PUBLIC, *OTHER)
    done = imported(tmp_path, content, "--zone-id=ZCOM", "--provider=route53", "--removed", tmp_path / "removed.tf")

    assert list(addresses(done.specs)) == ["a", "b"]
    assert [line for line in (tmp_path / "removed.tf").read_text().split() if "." in line] == ["aws_route53_record.b"]
    assert done.answer["notes"] == [
        "read zone ZCOM; skipped 2 resources of 2 other zones",
        "skipped 1 resource of the type oci_dns_rrset",
        "no `removed` block for aws_route53_record.both: a record of it is left out or in another zone",
    ]
    assert list(addresses(imported(tmp_path, content, "--domain=example.org").specs)) == ["www"]


@pytest.mark.parametrize(
    ("values", "type_", "body"),
    [
        ({"content": '"a" "b"'}, "TXT", {"values": ["ab"]}),
        ({"content": "v=spf1 -all"}, "TXT", {"values": ["v=spf1 -all"]}),
        ({"content": "5 443 a.example", "priority": 1}, "SRV", {"values": ["1 5 443 a.example."]}),
        (
            {"data": {"flags": {"value": 0, "type": "number"}, "tag": "issue", "value": "ca.example; a=1"}},
            "CAA",
            {"records": [{"flags": 0, "tag": "issue", "value": "ca.example; a=1"}]},
        ),
    ],
)
def test_the_values_of_cloudflares_resources_are_read(
    values: dict[str, object], type_: str, body: object, tmp_path: Path
) -> None:
    own = {"type": "cloudflare_zone", "values": {"id": "1", "zone": "example.com"}}
    one = {"type": "cloudflare_dns_record", "values": {"zone_id": "1", "name": "x", "type": type_, **values}}

    assert body in imported(tmp_path, state(own, one)).specs["x", type_].values()


@pytest.mark.parametrize(
    ("content", "options", "said"),
    [
        (f"$TTL 60\n{SOA}{WWW}$ORIGIN lab.example.com.\n{WWW}", (), "does not name its domain"),
        (HEAD + WWW, ("--domain=www.example.com",), "1 name outside of www.example.com"),
        (WWW, (DOMAIN,), "line 1: this record has no TTL: add $TTL to the file, or give --default-ttl"),
        (f"{HEAD}  {WWW}", (), "line 5: www is not a record type; a name must be at the start of its line"),
        (f'{HEAD}x TXT "a\n{WWW}', (), "line 5: a quote is not closed"),
        (f"{HEAD}$TLL 60\n", (), "line 5: this $TLL is not a directive"),
        (f"{HEAD}; Transfer failed.\n", (), "the transfer is not complete"),
        ("$ORIGIN example.com.\n", (), "has no records"),
        ({"ResourceRecordSets": [], "IsTruncated": True}, (), "only one page"),
        ({"ResourceRecordSets": [], "NextToken": "a"}, (), "without --max-items"),
        ('resource "aws_route53_record" "www" {\n  type = "A"\n}\n', (), "terraform show -json"),
        ('D("example.com", REG,\n  A("@", "192.0.2.1"),\n);\n', (), "dnscontrol get-zones --format=zone"),
        (
            state(*PRIVATE, *PUBLIC),
            (DOMAIN,),
            "choose one with --zone-id\n  ZPRIVATE (example.com, private, 1 resource)",
        ),
        ("kind: dnsendpoint\napiVersion: a/v1\n", (), "Its kind is dnsendpoint; import reads the kinds"),
        (state(*PRIVATE), (), "is a private zone"),
        (state(*PUBLIC), ("--zone-id=ZORG",), "no records of ZORG"),
        (state(*PUBLIC), ("--zone-id=ZCOM", "--domain=com"), "is not a zone of com"),
        (state(OTHER[1]), (), "has no resources of the types aws_route53_record"),
    ],
    ids=lambda part: part[:30] if isinstance(part, str) else "",
)
def test_what_is_not_certain_is_refused_with_the_remedy(
    content: object, options: tuple[str], said: str, tmp_path: Path
) -> None:
    done = imported(tmp_path, content, *options)

    assert done.status == 2
    assert said in done.said


def test_a_target_written_as_an_at_sign_does_not_become_the_root(tmp_path: Path) -> None:
    content = """
www: {type: A, ttl: 60, value: 192.0.2.1}
_sip._tcp: {type: SRV, ttl: 60, value: "1 2 3 @"}
"""
    done = imported(tmp_path, content, DOMAIN, "--provider=route53")

    assert list(done.specs) == [("www", "A")]
    assert "write the full name" in str(done.left)
