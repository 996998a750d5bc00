# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""The plugin's TypeScript and the library get the same inputs, and must give the same answers."""

import json
import subprocess
from collections.abc import Iterator, Sequence
from itertools import product
from pathlib import Path

from e2e.kube import Document
from libdnsapi.api.printable import printable
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.released_waits import _BEGINNINGS
from libdnsapi.api.status.states import State, summarise
from libdnsapi.dns.rdata import TYPES, body_field

CALL = """
const call = require(process.argv[1])[process.argv[2]];
console.log(JSON.stringify(JSON.parse(fs.readFileSync(0, "utf8")).map((one) => call(one))));
"""


def answers(module: Path, function: str, inputs: Sequence[object]) -> list[object]:
    command = ["node", "--eval", CALL, str(module), function]
    return list(json.loads(subprocess.check_output(command, input=json.dumps(inputs).encode())))  # noqa: S603 — our own script


def conditions() -> Iterator[list[Document]]:
    """Yield each possible condition: alone, and beside a True or a False one of the other type."""
    texts = [(reason, "Why.") for reason in (*Reason, "OfALaterRelease", "constructor")]
    texts += [(reason, f"{before}{one}.") for reason, old in _BEGINNINGS.items() for one in old for before in ("", "x")]
    for type_, other in (("Accepted", "Programmed"), ("Programmed", "Accepted")):
        for (reason, message), status, seen in product(texts, ("True", "False", "Unknown"), (1, 2)):
            one = {"type": type_, "status": status, "reason": reason, "message": message, "observedGeneration": seen}
            yield [one]
            yield from ([one, {"type": other, "status": its, "observedGeneration": 2}] for its in ("True", "False"))


def claims() -> Iterator[Document]:
    waits = [{}, *({"waitsFor": {"cause": "Any", "needsPerson": needed}} for needed in (True, False))]
    for metadata in ({"generation": 2}, {"generation": 2, "deletionTimestamp": "2026-01-01T00:00:00Z"}):
        yield {"metadata": metadata}
        yield {"metadata": metadata, "status": {"conditions": [{"type": "Accepted", "status": "False"}]}}
        for listed, wait in product(conditions(), waits):
            yield {"metadata": metadata, "status": {"conditions": listed, **wait}}


def test_the_plugin_gives_the_librarys_state_reason_and_message(bundles: Path) -> None:
    table = list(claims())
    wanted = [summarise(claim) for claim in table]

    found = answers(bundles / "summary.js", "summarise", table)

    assert {one.state for one in wanted} == set(State)
    for claim, answer, one in zip(table, found, wanted, strict=True):
        assert answer == {"state": one.state, "reason": one.reason, "message": one.message}, claim


def test_the_plugin_escapes_invisible_characters_as_the_library_does(bundles: Path) -> None:
    codes = (*range(0x250), *range(0x2000, 0x2070), 0x3000, 0x65E5, 0xD800, 0xE000, 0xFEFF, 0x1F600, 0xE0001)
    texts = [f"a{chr(code)}b{chr(code)}" for code in codes]

    assert answers(bundles / "text.js", "printable", texts) == [printable(text) for text in texts]


def test_the_plugin_finds_the_values_of_every_record_type(bundles: Path) -> None:
    specs = [{"type": type_, body_field(type_): {row.key: ["one", "two"]}} for type_, row in TYPES.items()]

    assert answers(bundles / "text.js", "declaredValues", specs) == [["one", "two"]] * len(TYPES)


def test_an_alias_and_a_delegation_to_a_zone_show_their_target(bundles: Path) -> None:
    alias = {"type": "A", "options": {"alias": {"dnsName": "lb.example.net"}}}
    delegation = {"type": "NS", "ns": {"fromZone": {"name": "child"}}}

    found = answers(bundles / "text.js", "declaredValues", [alias, delegation])

    assert found == [["alias: {dnsName: lb.example.net}"], ["fromZone: {name: child}"]]
