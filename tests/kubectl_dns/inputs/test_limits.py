"""A small file cannot make a command build much. Ordinary anchors and $GENERATE lines work."""

from pathlib import Path

import pytest

from kubectl_dns.commands.import_ import formats
from kubectl_dns.commands.import_.generated import Generated
from kubectl_dns.inputs import limits
from kubectl_dns.readers.documents import documents
from kubectl_dns.readers.found import ReadOptions
from kubectl_dns.readers.zone_lines import entries
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.import_.files import made, specs

ORIGIN = "$ORIGIN example.com.\n"
RECORDS, NODES, LEVELS = "limit of 100,000 records", "aliases expand to more than the limit of", "limit of 128 levels"


def layers(number: int, form: str, first: str = "{k: v}") -> str:
    """Return anchors of which each is made of the one before."""
    return f"x0: &x0 {first}\n" + "".join(f"x{n + 1}: &x{n + 1} {form.replace('@', f'*x{n}')}\n" for n in range(number))


YAML = {
    "lists": (layers(30, "[@, @, @]"), NODES),
    "merge keys": (layers(30, "{<<: [@, @, @]}"), NODES),
    "keys": (layers(30, "{? @ : 1, ? [@] : 2}"), NODES),
    "a long text": (layers(1, f"[{'@, ' * 1000}]", "a" * 100_000), NODES),
    "documents that add up": (f"---\n{layers(9, '[@, @, @]')}" * 9, NODES),
    "a list in itself": ("a: &a [*a]\n", "the alias *a is inside its own anchor"),
    "a merge of itself": ("a: &a {b: {<<: *a}}\n", "the alias *a is inside its own anchor"),
    "brackets": ("a: " + "[" * 200_000, LEVELS),
    "dashes": ("- " * 200_000, LEVELS),
    "a chain of aliases": (layers(2000, "[@]"), LEVELS),
    "a chain of merge keys": (layers(2000, "{<<: @}"), LEVELS),
    "deep JSON": ('{"a":' * 129 + "1" + "}" * 129, LEVELS),
    "deeper JSON": ("[" * 200_000, LEVELS),
}
ZONES = {
    "one line": ("$GENERATE 1-2000000000 h$ 300 IN A 192.0.2.1\n", f"line 2: $GENERATE makes more than the {RECORDS}"),
    "lines that add up": ("$GENERATE 1-1000 h$ 300 A 192.0.2.1\n" * 101, "line 102: $GENERATE makes more"),
    "other spellings": ('($generate ; a comment\n"1-2000000000"\n h$ 300 A 192.0.2.1 )', RECORDS),
    "a width": ("$GENERATE 1-2 h${0,2000000000,d} 300 A 192.0.2.1\n", "limit of 127 digits"),
    "many modifiers": (f"$GENERATE 1-9999 h$ 300 OPENPGPKEY {'${0,100}' * 40}\n", "limit of 20,000,000 characters"),
    "long numbers": (f"$GENERATE {10**999}-{10**999 + 9999} h 300 OPENPGPKEY {'$a' * 4}\n", "20,000,000 characters"),
}


@pytest.mark.parametrize("command", [("import", "--zone=dns/z"), ("plan", "--offline", "-f")], ids=["import", "plan"])
@pytest.mark.parametrize("case", YAML)
def test_yaml_past_a_limit_is_refused_with_file_and_limit(case: str, command: tuple[str, ...], tmp_path: Path) -> None:
    content, said = YAML[case]
    (tmp_path / "example.com.yaml").write_text(content)
    done = called(*command, tmp_path / "example.com.yaml")

    assert done.status == 2
    assert done.err.startswith(f"error: {tmp_path / 'example.com.yaml'}")
    assert said in done.err


@pytest.mark.parametrize("case", ZONES)
def test_a_zone_file_past_a_limit_is_refused_with_file_and_limit(case: str, tmp_path: Path) -> None:
    content, said = ZONES[case]
    (tmp_path / "zone").write_text(ORIGIN + content)
    done = called("import", "--zone=dns/z", tmp_path / "zone")

    assert done.status == 2
    assert done.err.startswith(f"error: {tmp_path / 'zone'}: line ")
    assert said in done.err


@pytest.mark.parametrize("key", ["a", "<<"])
def test_a_file_that_includes_itself_is_refused(key: str, tmp_path: Path) -> None:
    (file := tmp_path / "example.com.yaml").write_text(f"{key}: !include example.com.yaml\n")

    assert "line 1: example.com.yaml includes itself" in called("import", "--zone=dns/z", file).err
    assert "!include is not supported" in called("plan", "--offline", "-f", file).err


@pytest.mark.slow
@pytest.mark.parametrize(
    ("line", "number", "last", "said"),
    [
        ("$INCLUDE {1}\n", 1, "", "limit of 16 levels"),
        ("$INCLUDE {1}\n", 101, "", "limit of 10,000 files"),
        ("$INCLUDE {1}\n", 50, f";{'x' * 1000}", "limit of 2,000,000 repeated characters"),
        ("a{0}: !include {1}\n", 9, layers(8, "[@, @, @]"), NODES),
    ],
    ids=["deep", "many", "long", "aliases"],
)
def test_includes_past_a_limit_are_refused(line: str, number: int, last: str, said: str, tmp_path: Path) -> None:
    levels = 20 if number == 1 else 2
    for level in range(levels):
        (tmp_path / str(level)).write_text("".join(line.format(one, level + 1) for one in range(number)))
    (tmp_path / str(levels)).write_text(last)

    assert said in called("import", "--zone=dns/z", "--domain=example.com", tmp_path / "0").err


def test_the_aliases_of_all_files_of_a_plan_count_together(tmp_path: Path) -> None:
    for number in range(9):
        (tmp_path / f"{number}.yaml").write_text(layers(9, "[@, @, @]"))

    of_one_file = called("plan", "--offline", "-f", tmp_path / "0.yaml").expect(2).err
    assert "there are no Zones" in of_one_file  # so it was read to its end
    assert NODES not in of_one_file
    assert NODES in called("plan", "--offline", "-f", tmp_path).err


def test_a_large_file_may_use_an_anchor_in_every_record() -> None:
    addresses = [f"192.0.2.{number}" for number in range(60)]
    content = f"first: &a {{type: A, values: {addresses}}}\n" + "".join(f"h{number}: *a\n" for number in range(5000))
    (found,) = documents(content, "file")

    assert len(addresses) * len(found) > limits.ALIASED_NODES
    assert found["h4999"] == {"type": "A", "values": addresses}


def test_nesting_up_to_the_limit_is_read() -> None:
    deep = '"a": ' + "[" * 127 + "]" * 127

    assert documents(deep, "file") == documents(f"{{{deep}}}", "file") != []


def test_generated_records_are_read_and_comments_do_not_count() -> None:
    content = (
        f"{ORIGIN}; $GENERATE 1-2000000000 h$ 300 A 192.0.2.1\n"
        "$GENERATE 1-2000000000/1000000000 h${0,3,d} 60 IN A 192.0.2.1\n"
        'www 60 TXT "$GENERATE 1-2000000000"\n'
    )

    assert [name for name, _ in specs(made(content))] == ["h001", "h1000000001", "www"]
    Generated().add(*entries("$GENERATE 1-100000 host-${0,6,d}.pool 300 IN CNAME host-$.pool.example.net.\n"))


@pytest.mark.slow
def test_very_many_values_of_one_name_are_read() -> None:
    (found,) = formats.read(f"{ORIGIN}$GENERATE 1-20000 www 60 TXT v$\n".encode(), "file", ReadOptions()).found

    assert found.body == {"values": [f"v{number + 1}" for number in range(20000)]}
