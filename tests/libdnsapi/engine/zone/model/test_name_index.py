"""An index that follows the reads of single names gives the same results as a search of all records."""

from random import Random

import pytest

from libdnsapi.engine.adapter import Guard, RecordKey, RecordSet, Traits
from libdnsapi.engine.zone.model.name_index import NameIndex
from libdnsapi.testing.memory import MemoryDialect

DIALECT = MemoryDialect(Traits(guard=Guard.CONTENT, atomic=True))
NAMES = [f"{name}.example.com" for name in ("a", "b", "a.a", "b.a", "*.a", "a.b.a", "ab", "a-b")]


@pytest.mark.parametrize("seed", range(5))
def test_the_index_follows_reads(seed: int) -> None:
    random = Random(seed)  # noqa: S311 — seeded, so that a failure repeats
    records = {}
    index = NameIndex(records)
    for _ in range(100):
        name = random.choice(NAMES)
        targets = tuple(f"10 {target}." for target in random.sample([*NAMES, "example.net"], random.randrange(3)))
        found = (RecordSet(RecordKey(name, "MX"), 300, targets),) if targets else ()
        index.note_read({name: found})
        records.pop(name, None)
        records.update({name: found} if found else {})
        if random.random() < 0.5:
            continue

        top = random.choice(NAMES)
        assert sorted(index.list_names_below(top)) == sorted(name for name in records if name.endswith(f".{top}"))
        pointers = index.find_pointers("example.com", DIALECT, {}, {})
        links = {(origin, name) for name in pointers.list_targets(top) for origin in pointers.list_origins(name)}
        all_links = {(origin, value[3:-1]) for origin, (mx,) in records.items() for value in mx.values}
        assert links == {link for link in all_links if f".{link[1]}".endswith(f".{top}")}
        empty_targets = pointers.list_empty_targets(top, records.__contains__)
        assert set(empty_targets) == {name for _, name in links} - records.keys()
