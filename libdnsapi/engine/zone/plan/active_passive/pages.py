"""Divides receipts into pages, so that few pages change. Pure.

A receipt stays on its page. A new one goes where there is room, first on a page that changes anyway. So an edit writes
one page, and a small zone has only one.
"""

from collections.abc import Iterator
from itertools import count

from libdnsapi.engine.adapter import NameChange
from libdnsapi.engine.zone.model.active_passive_receipts import (
    MOST_RECEIPTS,
    RECEIPTS_A_PAGE,
    Page,
    Pages,
    count_fitting_receipts,
    is_plain_text,
    name_pages,
    read_page,
)
from libdnsapi.engine.zone.model.active_passive_roles import hash_ledger
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.work import build_text_record


def list_page_changes(
    snapshot: ZoneSnapshot, pages: Pages, *, own: frozenset[bytes], inherited: frozenset[bytes]
) -> tuple[tuple[NameChange, ...], int]:
    """Return the changes after which the pages have just these receipts, and how many of them do not fit."""
    ledger = hash_ledger(snapshot.unit.metadata.uid)
    # Somebody else's CNAME or routing policy is never changed, so its name cannot be a page.
    old = {name: read_page(at_name, ledger) for name, at_name in pages.items() if any(map(is_plain_text, at_name))}

    unplaced = set(own | inherited)
    placed: dict[str, set[bytes]] = {}
    for name, page in old.items():
        # Older format: 0.8.0 filled each page up to RECEIPTS_A_PAGE at Azure too. Such a page keeps its receipts.
        staying = unplaced & (page.own | page.inherited)
        placed[name] = set(sorted(staying)[:RECEIPTS_A_PAGE])
        unplaced -= placed[name]

    def is_unchanged(name: str) -> bool:
        return bool(placed[name]) and _divide(placed[name], own) == old.get(name)

    room = max(0, MOST_RECEIPTS - sum(map(len, placed.values())))
    new = sorted(unplaced)[:room]
    omitted = len(unplaced) - len(new)
    names = _list_names(sorted(old, key=is_unchanged), pages, snapshot)
    page_size = min(RECEIPTS_A_PAGE, count_fitting_receipts(snapshot.dialect.traits.longest_text))
    while new:
        receipts = placed.setdefault(next(names), set())
        free = max(0, page_size - len(receipts))
        receipts.update(new[:free])
        del new[:free]

    changes = []
    for name, receipts in placed.items():
        if is_unchanged(name):
            continue
        at_name = pages.get(name, ())
        before = tuple(filter(is_plain_text, at_name))
        beside = tuple(other for other in at_name if other not in before)
        text = _divide(receipts, own).spell(ledger)
        after = (build_text_record(snapshot, name.partition(".")[0], text),) if receipts else ()
        changes.append(NameChange(name, before, after, beside))
    return tuple(changes), omitted


def _divide(receipts: set[bytes], own: frozenset[bytes]) -> Page:
    return Page(own=own.intersection(receipts), inherited=frozenset(receipts - own))


def _list_names(existing: list[str], pages: Pages, snapshot: ZoneSnapshot) -> Iterator[str]:
    """Yield the names of the existing pages, and then without end the names that are free."""
    yield from existing
    prefix = name_pages(snapshot.group)
    for number in count():
        name = f"{prefix}{number}.{snapshot.unit.spec.zone.domain_name}"
        if name not in pages:
            yield name
