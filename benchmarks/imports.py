"""What `kubectl dns import` costs for each format, and how that grows with ten times the records.

`python -m benchmarks.imports [--records N] [--format NAME]` prints JSON lines: CPU seconds and peak memory of the
program for N and 10 N records.
"""

import argparse
import csv
import io
import json
import os
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path

from benchmarks.machine import facts
from benchmarks.rig import emit
from libdnsapi.api.meta import JsonObject

DOMAIN = "example.com"
SECONDS_GOAL, GROWTH_GOAL = 10, 12
"""For 10,000 records, and for ten times the records."""
Records = Iterator[tuple[str, str, str]]


def records(number: int) -> Records:
    """Yield name, type and value of a mix of records. Two share each name, except for CNAMEs."""
    for at in range(number // 5):
        yield f"h{at}", "A", f"10.{at >> 16}.{at >> 8 & 255}.{at & 255}"
        yield f"h{at}", "AAAA", f"2001:db8::{at >> 16:x}:{at & 65535:x}"
        yield f"c{at}", "CNAME", f"h{at}.{DOMAIN}."
        yield f"_s._tcp.h{at}", "SRV", f"1 5 443 h{at}.{DOMAIN}."
        yield f"_s._tcp.h{at}", "TXT", f'"path=/{at}"'


def _octodns(found: Records) -> str:
    names: dict[str, str] = {}
    for name, type_, value in found:
        names[name] = names.get(name, "") + f"- ttl: 300\n  type: {type_}\n  value: {value}\n"
    return "".join(f"{name}:\n{text}" for name, text in names.items())


def _route53(found: Records) -> str:
    sets = [{"Name": f"{n}.{DOMAIN}.", "Type": t, "TTL": 300, "ResourceRecords": [{"Value": v}]} for n, t, v in found]
    return json.dumps({"ResourceRecordSets": sets})


def _terraform(found: Records) -> str:
    values = ({"name": name, "type": type_, "content": value, "ttl": 1} for name, type_, value in found)
    resources = [{"type": "cloudflare_dns_record", "values": one} for one in values]
    return json.dumps({"terraform_version": "1.9.0", "values": {"root_module": {"resources": resources}}})


def _write_table(found: Records, delimiter: str) -> str:
    file = io.StringIO()
    rows = [("Name", "Type", "Value", "TTL"), *((*record, "300") for record in found)]
    csv.writer(file, delimiter=delimiter).writerows(rows)
    return file.getvalue()


FORMATS: Mapping[str, Callable[[Records], str]] = {
    "bind": lambda found: "".join(f"{name} 300 IN {type_} {value}\n" for name, type_, value in found),
    "octodns": _octodns,
    "route53": _route53,
    "terraform": _terraform,
    "csv": lambda found: _write_table(found, ","),
    "tsv": lambda found: _write_table(found, "\t"),
}


def cost(file: Path) -> tuple[float, float]:
    """Return CPU seconds and peak MiB of one import. It fails if a record is left out."""
    command = [sys.executable, "-m", "dnsapi", "import", str(file), "--zone=dns/zone", f"--domain={DOMAIN}", "--strict"]
    with subprocess.Popen(command, stdout=subprocess.DEVNULL) as program:  # noqa: S603 — our own program
        _, status, usage = os.wait4(program.pid, 0)
    if status:
        raise subprocess.CalledProcessError(os.waitstatus_to_exitcode(status), command)
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024


def measured(form: str, number: int, file: Path) -> JsonObject:
    """Return the row of one format."""
    costs = []
    for size in (number, 10 * number):
        file.write_text(FORMATS[form](records(size)))
        costs.append(cost(file))
    (seconds, memory), (more_seconds, more_memory) = costs
    return {
        "bench": "imports",
        "case": form,
        "n": number,
        "cpu_s": [round(seconds, 1), round(more_seconds, 1)],
        "peak_mib": [round(memory), round(more_memory)],
        "growth": {"cpu": round(more_seconds / seconds, 1), "memory": round(more_memory / memory, 1)},
        "goals": {"cpu_s_of_10000": SECONDS_GOAL, "growth": GROWTH_GOAL},
    }


def main() -> None:
    """Measure the formats that are asked for."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--records", type=int, default=10_000)
    parser.add_argument("--format", choices=FORMATS, action="append")
    options = parser.parse_args()
    emit(facts())
    with tempfile.TemporaryDirectory() as folder:
        for form in options.format or FORMATS:
            emit(measured(form, options.records, Path(folder) / "zone"))


if __name__ == "__main__":
    main()
