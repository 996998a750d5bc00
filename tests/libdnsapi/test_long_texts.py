"""A tenant's text can be as long as an object. Reading its quotes takes memory of the text's own order."""

import tracemalloc
from collections.abc import Callable

import pytest

from libdnsapi.dns import generic, quoting
from libdnsapi.runtime import splitting

ESCAPES = '"' + '\\"' * 20_000 + '"'
"""A pattern that repeats a group needs 80 times the size of this text."""


@pytest.mark.parametrize(
    ("read", "expected"),
    [
        (lambda: quoting.from_endpoint(ESCAPES), '"' * 20_000),
        (lambda: quoting.from_endpoint(f"{ESCAPES}x"), f"{ESCAPES}x"),
        (lambda: list(splitting.elements(f"[{ESCAPES},1]".encode())), [ESCAPES.encode(), b"1"]),
        (lambda: "not closed" in str(generic.problem("SRV", ESCAPES[:-1])), True),
    ],
    ids=["target", "unquoted target", "deep object", "generic value"],
)
def test_escapes_take_little_memory(read: Callable[[], object], expected: object) -> None:
    tracemalloc.start()
    try:
        found = read()
        _, peak = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()

    assert found == expected
    assert peak < 20 * len(ESCAPES)
