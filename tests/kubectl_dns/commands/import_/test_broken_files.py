"""A broken file never crashes the program or silently changes its meaning. The error names the file and the cause."""

import json
import os
import re
from pathlib import Path

import pytest
import yaml
from hypothesis import given, settings
from hypothesis import strategies as st

from kubectl_dns.commands.move import permission
from kubectl_dns.commands.move.selection import Move
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api.meta import ObjectKey
from tests.apiserver.manifests import RECORD_SET, ZONE, changed
from tests.kubectl_dns.calls import Ended, called
from tests.kubectl_dns.commands.import_.files import BIND, ENDPOINTS, OCTODNS, TERRAFORM, made, specs, terraform_state
from tests.kubectl_dns.commands.import_.provider_files import FILES

IMPORT, PLAN = ("import", "--zone=dns/z", "--domain=example.com"), ("plan", "--offline", "-f")
CAA = changed(
    RECORD_SET, spec__type="CAA", spec__a=None, spec__caa={"records": [{"flags": 0, "tag": "a", "value": "\n"}]}
)


def route53(type_: str = "A", value: object = "192.0.2.1", **fields: object) -> str:
    one = {"Name": "www.example.com.", "Type": type_, "TTL": 60, "ResourceRecords": [{"Value": value}], **fields}
    return json.dumps({"ResourceRecordSets": [one]})


def manifest(**changes: object) -> str:
    return yaml.safe_dump(changed(RECORD_SET, **changes))


def run(folder: Path, content: str, *command: object) -> Ended:
    (folder / "in.yaml").write_text(content)
    return called(*command, folder / "in.yaml")


@pytest.mark.parametrize(
    ("command", "content", "said"),
    [
        (PLAN, "a: !!bool maybe\n", "line 1: this is not a value for the tag"),
        (PLAN, "a: !%c0%80 b\n", "a tag has % escapes that are not UTF-8"),
        (PLAN, "a: !Ref b\n", "line 1: the tag !Ref is not known"),
        (PLAN, "a: b\nc: \x00\n", "line 2: YAML does not allow the character '\\x00'"),
        (PLAN, "a: b\u2028\u2028c: [", "line "),
        (PLAN, "a: {{ .Values.a }}\n", "if this is a template with {{ }}, render it first"),
        (PLAN, manifest() * 2, "`apiVersion` is there twice"),
        (PLAN, "kind: List\nitems: [1]\n", "`items` of a List must be a list of objects"),
        (IMPORT, "www: {type: A, value: 192.0.2.1}\nwww: {type: TXT, value: a}\n", "line 2: `www` is there twice"),
        (IMPORT, f"{OCTODNS}{OCTODNS}", "has 2 documents"),
        (IMPORT, "www: {type: TXT, value: {a: b}}\n", "record 1 has a list or an object in place of one value"),
        (IMPORT, "www: {type: MX, value: {preference: 1}}\n", "record 1 has no 'exchange'"),
        (IMPORT, "kind: [List]\napiVersion: v1\n", "has no records in a known format"),
        (IMPORT, route53(TTL=True), "record 1 has a TTL that is not a whole number of seconds"),
        (IMPORT, route53("TXT", 1), "record 1 has `ResourceRecords` with the wrong type"),
        (IMPORT, ENDPOINTS.replace("60", ".inf"), "record 1 has a TTL that is not a whole number of seconds"),
        (IMPORT, ENDPOINTS.replace("A, targets: [192.0.2.1]", "TXT, targets: abc"), "`targets` with the wrong type"),
        (IMPORT, manifest(spec__name=False), "record 1 (RecordSet www) has a `spec.name` that is not a text"),
        (IMPORT, "$GENERATE 1-9/0 h$ 60 A 192.0.2.1\n", "line 1: a number in $GENERATE cannot be read"),
        (IMPORT, "$GENERATE 1-9 ( h$ 60 A 192.0.2.1\n", "unbalanced parentheses"),
        (IMPORT, "www.example.org. 60 A 192.0.2.1\n", "1 name outside of example.com"),
        (IMPORT[:2], "$ORIGIN a..example.\n", "a..example is not a domain name"),
    ],
    ids=lambda part: part[0] if isinstance(part, tuple) else ascii(part[:40]),
)
def test_a_broken_file_is_named_with_its_cause(command: tuple[str], content: str, said: str, tmp_path: Path) -> None:
    done = run(tmp_path, content, *command)

    assert done.status == 2
    assert done.err.startswith(f"error: {tmp_path / 'in.yaml'}")
    assert said in done.err


@pytest.mark.parametrize(
    ("content", "why"),
    [
        (route53("TXT", '"a" b'), "a value cannot be read"),
        (route53("TXT", '"a" "b'), "a value cannot be read"),
        (
            route53("CAA", '0 issue "a\\012"'),
            "spec.caa.records[0].value: must be printable ASCII: character 2 is '\\n'",
        ),
        (manifest(spec__a="192.0.2.1"), "spec.a: must be an object with fields"),
        (
            manifest(spec__type="CAA", spec__a=None, spec__caa={"records": [{}]}),
            "spec.caa.records[0].flags: is required",
        ),
    ],
)
def test_a_broken_record_is_left_out_with_its_cause(content: str, why: str) -> None:
    assert [one.left for one in made(content, domain="example.com").left] == [why]


@pytest.mark.parametrize(
    ("content", "said"),
    [
        (manifest(spec__a={"adresses": ["192.0.2.1"]}), "spec.a.addresses: is required"),
        (manifest(spec__a__addresses="192.0.2.1"), "spec.a.addresses: must be a list"),
        (manifest(spec__a__addresses=[1]), "spec.a.addresses[0]: must be a text"),
        (manifest(spec__type="CNAME", spec__a=None, spec__cname="lb.example"), "spec.cname: must be an object"),
        (manifest(spec__type="MX", spec__a=None, spec__mx={"records": ["1 a.example"]}), "spec.mx.records[0]: must be"),
        (manifest(spec__zoneRef="dns/z"), "spec.zoneRef: must be an object"),
        (manifest(spec__zoneRef={"name": ["z"]}), "spec.zoneRef.name: must be a text"),
        (manifest(spec__options="alias"), "spec.options: must be an object"),
        (manifest(spec__adoption=True), "spec.adoption: must be an object"),
        (manifest(spec__ttl=True), "spec.ttl: must be a number"),
        (manifest(spec__ttl=10**30), "spec.ttl: "),
        (manifest(metadata="www"), "metadata.name: is required"),
        (manifest(kind="Record Set."), "kind: write RecordSet"),
        (manifest(metadata__name=404), "metadata.name: must be a text"),
        (yaml.safe_dump(CAA), "spec.caa.records[0].value: must be printable ASCII"),
        (yaml.safe_dump(changed(ZONE, spec__domainName=["a"])), "spec.domainName: must be a text"),
    ],
    ids=lambda part: "" if "\n" in part else part,
)
def test_a_wrong_manifest_is_refused_with_file_and_field(content: str, said: str, tmp_path: Path) -> None:
    done = run(tmp_path, content, *PLAN)
    line, note = done.out.splitlines()

    assert done.status == 1
    assert line.startswith("  ! ")
    assert line.endswith(f"in {tmp_path / 'in.yaml'}")
    assert note.strip().startswith(said)
    assert json.loads(run(tmp_path, content, "plan", "-ojson", *PLAN[1:]).out)["summary"]["refused"] == 1


def test_a_plan_keeps_a_caa_value_that_the_old_manifests_have(tmp_path: Path) -> None:
    (tmp_path / "old.yaml").write_text(yaml.safe_dump(CAA))
    edited = yaml.safe_dump(changed(CAA, spec__ttl=61))

    assert run(tmp_path, edited, "plan", "--old", tmp_path / "old.yaml", *PLAN[1:]).status == 0


@pytest.mark.parametrize("text", ["2024-01-01", "2024-13-45", "=", "0x_", "9" * 5000], ids=lambda text: text[:10])
def test_what_is_no_value_of_json_stays_a_text(text: str, tmp_path: Path) -> None:
    content = manifest(spec__type="TXT", spec__a=None, spec__txt={"values": ["HERE"]}).replace("HERE", text)
    (found,) = json.loads(run(tmp_path, content, "plan", "-ojson", *PLAN[1:]).out)["changes"]

    assert found["after"]["values"] == [f'"{text}"']


def test_a_list_of_octodns_does_not_become_one_text() -> None:
    assert specs(made("www: {type: TXT, value: [a, b]}", "example.com.yaml"))["www", "TXT"]["txt"] == {
        "values": ["a", "b"]
    }


def test_a_ttl_with_a_point_is_shown(tmp_path: Path) -> None:
    assert " A  300 192.0.2.1 " in run(tmp_path, manifest(spec__ttl=300.0), *PLAN).out


def test_the_strings_of_terraform_are_joined_however_the_type_is_written() -> None:
    state = terraform_state(*TERRAFORM).replace('"TXT"', '"txt"')

    assert specs(made(state, domain="example.com"))["t", "TXT"]["txt"] == {"values": ["v=12"]}


def test_a_move_stops_before_its_first_step_if_the_new_record_set_would_be_refused() -> None:
    leaving = changed(CAA, metadata__deletionTimestamp="2026-01-01T00:00:00Z")
    move = Move(ObjectKey("team-a", "www"), ObjectKey("team-b", "www"), RecordSet.read(leaving), None)

    with pytest.raises(CommandError, match=r"a new RecordSet cannot have this value: spec\.caa\.records"):
        permission.check(None, [move])


def test_old_manifests_from_a_pipe_are_read(tmp_path: Path) -> None:
    reader, writer = os.pipe()
    os.write(writer, manifest().encode())
    os.close(writer)
    done = run(tmp_path, manifest(), "plan", f"--old=/dev/fd/{reader}", *PLAN[1:])
    os.close(reader)

    assert done.err == "1 unchanged.\n"


SAMPLES = (
    BIND,
    OCTODNS,
    ENDPOINTS,
    route53(),
    *(one if isinstance(one, str) else json.dumps(one) for one in FILES.values()),
    terraform_state(*TERRAFORM),
    yaml.safe_dump_all([ZONE, RECORD_SET, CAA]),
)
WORDS = (
    "",
    "null",
    "1",
    "[]",
    "{}",
    "[1]",
    '{"a": 1}',
    '""',
    "true",
    "1e999",
    "\\",
    "(",
    "$GENERATE",
    "&a",
    "*a",
    "\n",
)


@pytest.mark.slow
@settings(max_examples=400)
@given(
    sample=st.sampled_from(SAMPLES), edits=st.lists(st.tuples(st.integers(0, 999), st.sampled_from(WORDS)), max_size=3)
)
def test_no_edit_of_a_file_ends_in_a_fault(
    tmp_path_factory: pytest.TempPathFactory, sample: str, edits: list[tuple[int, str]]
) -> None:
    parts = re.split(r'("[^"\n]*"|[\w.-]+)', sample)
    for place, word in edits:
        parts[place * 2 % (len(parts) - 1) + 1] = word
    for command in (IMPORT, PLAN):
        done = run(tmp_path_factory.getbasetemp(), "".join(parts), *command)

        assert done.status in {0, 1} or "in.yaml" in done.err
