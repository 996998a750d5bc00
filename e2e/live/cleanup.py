"""Deletes everything inside a fence."""

import asyncio
from collections import defaultdict
from collections.abc import Iterator, Sequence
from contextlib import suppress

from e2e.live.fence import Fence
from libdnsapi.engine.adapter import Dialect, NameChange, RecordSet
from libdnsapi.engine.errors import ServiceError

PAUSES = (0, 0, 0, 2, 10, 30, 60)
"""Seconds before each try. The later ones outlast a short outage or throttling."""
BATCH = 100
"""Names in one call; every provider with batches takes that many."""


async def clean(fence: Fence, dialect: Dialect, pauses: Sequence[float] = PAUSES) -> bool:
    """Return True once a list shows that nothing is left."""
    await asyncio.gather(*fence.writes, return_exceptions=True)
    size = BATCH if dialect.traits.atomic else BATCH // 2 if dialect.traits.bulk else 1
    for number, pause in enumerate(pauses):
        await asyncio.sleep(pause)
        with suppress(ServiceError):
            left = (await fence.page(fence.real.id)).record_sets
            if not left:
                return True
            # After the first try each name goes alone, so that one refusal keeps no other name.
            for batch in _batches(left, size if number == 0 else 1):
                with suppress(ServiceError):
                    await fence.submit(fence.real.id, batch)
    return False


def _batches(record_sets: Sequence[RecordSet], size: int) -> Iterator[list[NameChange]]:
    names: defaultdict[str, list[RecordSet]] = defaultdict(list)
    for each in sorted(record_sets, key=lambda each: each.key.type != "DS"):  # A DS must go before its NS.
        names[each.key.name].append(each)
    changes = [NameChange(name, tuple(before), ()) for name, before in names.items()]
    return (changes[start : start + size] for start in range(0, len(changes), size))
