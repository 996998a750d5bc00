"""The figures that the benchmarks of a failover and of a first address share."""

import json
from datetime import datetime

import pytest

from benchmarks.bulks import Shape, list_births
from benchmarks.dns_providers import Write, parse_bind_log
from benchmarks.failover_run import count_spec_writes, divide_cpu
from benchmarks.series import Rows


def test_the_control_planes_share_is_that_of_the_api_server_and_etcd() -> None:
    assert divide_cpu({"core": 3.0, "sources": 1.0, "kube-apiserver": 5.0, "etcd": 1.0}) == {
        "programs_cpu_seconds": 4.0,
        "control_plane_cpu_seconds": 6.0,
        "control_plane_cpu_percent": 60,
    }


def test_routes_of_about_the_same_age_have_names_from_all_over_the_alphabet() -> None:
    names = list(list_births(Shape(1000, 1)))
    tenths = {sorted(names).index(name) // 100 for name in names[:50]}

    assert (len(names), tenths) == (1000, set(range(10)))


def test_only_writes_of_a_slice_itself_count_as_writes_of_its_spec() -> None:
    writes = {"POST zoneunitslices": 1, "PATCH zoneunitslices": 2, "PATCH zoneunitslices/status": 4, "PUT zoneunits": 8}

    assert count_spec_writes(writes) == 3


def test_binds_log_tells_when_records_were_written_but_not_markers() -> None:
    head = "10-Jan-2027 06:30:01.250 client @0x7f 127.0.0.1#4000/key dnsapi: updating zone 'example.com/IN':"
    lines = [
        f"{head} deleting rrset at 'a.example.com' A",
        f"{head} adding an RR at 'b.example.com' CNAME a.example.com.",
        f"{head} deleting an RR at c.example.com A",
        f"{head} adding an RR at 'a-c.example.com' TXT \"heritage=external-dns\"",
        "10-Jan-2027 06:30:01.250 running",
    ]
    logged = datetime(2027, 1, 10, 6, 30, 1, 250_000).astimezone().timestamp()

    assert parse_bind_log("\n".join(lines)) == [Write(f"{name}.example.com", logged) for name in "abc"]


def test_each_measurement_is_compared_with_the_floor_of_its_own_run(capsys: pytest.CaptureFixture[str]) -> None:
    rows = Rows({"bench": "failover"})
    for floor, seconds in ((5, 10), (10, 15), (4, 12)):
        rows.add_floor(floor)
        rows.add("dnsapi", "today", {"seconds": seconds})
    rows.emit_medians()

    printed = [json.loads(line) for line in capsys.readouterr().out.splitlines()]
    ours = [row for row in printed if row["program"] == "dnsapi"]
    assert [(row["run"], row["ratio_to_floor"]) for row in ours] == [(1, 2), (2, 1.5), (3, 3), ("median", 2)]
    assert ours[-1]["spread"] == {"seconds": [10, 15], "ratio_to_floor": [1.5, 3]}
