"""A packed store gives what a plain one gives, and needs less memory for large objects."""

import asyncio
import gc
import weakref

import pytest

from libdnsapi.api.meta import KubernetesObject, ObjectKey
from libdnsapi.runtime._packed_store import PACKED_BYTES, PARSED_BYTES, PackedStore
from libdnsapi.runtime.errors import UndecodableError
from libdnsapi.runtime.rest import RawObject
from tests.libdnsapi.runtime.raw_objects import KEY, raw, sent


class Note(KubernetesObject):
    text: str


def huge(count: int) -> list[RawObject]:
    return [sent(f"note{number}", text="x" * (PARSED_BYTES // 2)) for number in range(count)]


@pytest.mark.parametrize("size", [1, PACKED_BYTES])
def test_readers_and_listeners_get_the_whole_object(size: int) -> None:
    store = PackedStore(Note, parsed=0)
    changes = []
    store.add_listener(changes.append)

    store.update(sent(text="a" * size))
    store.observe(raw(version=2, text="b" * size))

    assert store.raw(KEY) == raw(version=2, text="b" * size)
    assert [note.text for note in (changes[1].old, changes[1].new, store.get(KEY))] == ["a" * size, *["b" * size] * 2]
    assert store.size_bytes() < 1000


def test_a_large_object_that_does_not_fit_its_model_is_not_a_missing_one() -> None:
    store = PackedStore(Note)
    store.update(sent(text=["x" * PACKED_BYTES]))

    with pytest.raises(UndecodableError):
        store.get(KEY)


def test_only_the_last_models_of_large_objects_are_kept() -> None:
    store = PackedStore(Note)
    for found in huge(4):
        store.update(found)

    models = [weakref.ref(store.get(ObjectKey("ns", f"note{number}"))) for number in range(4)]
    gc.collect()

    assert [model() is not None for model in models] == [False, False, False, True]


async def test_other_tasks_get_turns_while_a_list_of_large_objects_is_stored() -> None:
    store = PackedStore(Note)
    storing = asyncio.create_task(store.replace([store.lean(found) for found in huge(4)], 1))

    await asyncio.sleep(0)
    meanwhile = len(store)
    await storing

    assert 0 < meanwhile < len(store) == 4
