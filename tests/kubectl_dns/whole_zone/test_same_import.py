"""An import of the Zone's unmanaged records takes what an import of a zone file takes."""

from collections.abc import Callable
from dataclasses import replace
from pathlib import Path

import pytest

from tests.kubectl_dns.calls import called
from tests.kubectl_dns.whole_zone.running import ZONE, Running, read_json, record_set, stranger

Start = Callable[..., Running]
THE_ZONE = f"--zone={ZONE}"
TOKEN = f'"{"a" * 43}"'
RECORDS = (
    stranger("_acme-challenge.old", "TXT", TOKEN),
    stranger("_acme-challenge.far", "CNAME", "tokens.example.com."),
    stranger("tokens", "TXT", TOKEN),
    replace(stranger("zero", "A", "192.0.2.1"), ttl=0),
    replace(stranger("zero", "TXT", '"x"'), ttl=0),
    stranger("parts", "TXT", '"a" "b"'),
    stranger("old", "SPF", '"v=spf1 -all"'),
)


def test_both_forms_give_the_same_result(start: Start, tmp_path: Path) -> None:
    start(*RECORDS)
    lines = [f"{record.key.name}. {record.ttl} {record.key.type} {record.values[0]}\n" for record in RECORDS]
    (tmp_path / "zone").write_text("".join(lines))
    of_file = ("import", tmp_path / "zone", THE_ZONE, "--domain=example.com", "--provider=route53")

    with_file = read_json(*of_file)
    without = read_json("import", THE_ZONE)

    for field in ("recordSets", "left", "changed"):
        assert sorted(without[field], key=str) == sorted(with_file[field], key=str)
    left = {remark["name"].removesuffix(".example.com") for remark in without["left"]}
    assert left == {"_acme-challenge.old", "tokens", "old"}
    assert [new["spec"]["ttl"] for new in without["recordSets"] if new["spec"]["name"] == "zero"] == [1, 1]
    assert "missing   parts.example.com" in called("import", THE_ZONE, "--strict").err
    assert "its TTL is 0" in called("export", ZONE, "-obind", "--unmanaged").err


def test_a_token_behind_a_managed_cname_is_left_out(start: Start) -> None:
    running = start(stranger("tokens", "TXT", TOKEN))
    running.apply(record_set(ZONE.namespace, "_acme-challenge", "CNAME", "tokens.example.com"))

    done = read_json("import", THE_ZONE)

    assert (done["recordSets"], [remark["name"] for remark in done["left"]]) == ([], ["tokens.example.com"])


@pytest.mark.parametrize("shape", ["bind", "octodns", "json"])
def test_an_export_does_not_turn_an_unmanaged_token_into_a_record_set(shape: str, start: Start, tmp_path: Path) -> None:
    start(RECORDS[0], stranger("www", "A", "192.0.2.1"))
    (tmp_path / "example.com.yaml").write_text(called("export", ZONE, f"-o{shape}", "--unmanaged").out)

    done = read_json("import", tmp_path / "example.com.yaml", THE_ZONE)

    assert [new["spec"]["name"] for new in done["recordSets"]] == ["www"]
