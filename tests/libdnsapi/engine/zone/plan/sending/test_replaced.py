"""The old contents that a batch stores, and what that costs."""

from libdnsapi.engine.adapter import RecordKey, RecordSet
from libdnsapi.engine.zone.model.changes import Affected, ChangeGroup
from libdnsapi.engine.zone.model.replaced import ReplacedRecord
from libdnsapi.engine.zone.model.state import UnitState
from libdnsapi.engine.zone.plan.sending.replaced import store_replaced


def saved(name: str) -> ReplacedRecord:
    return ReplacedRecord(record_set_namespace="apps", record_set_name=name, name=name, type="A")


def deletion(name: str, type_: str = "A") -> ChangeGroup:
    old = RecordSet(RecordKey(name, type_), 60, ("x",))
    return ChangeGroup(name, (old,), (), (Affected("apps", name, type=type_),))


def test_only_the_deletion_of_a_saved_record_set_drops_it() -> None:
    state = UnitState(replaced_records=(saved("a"), saved("b"), saved("c")))
    edit = ChangeGroup("d", (), (), (), replaced=(saved("d"),))

    stored = store_replaced(state, [deletion("a"), deletion("b", "TXT"), edit])

    assert [old.name for old in stored.replaced_records] == ["b", "c", "d"]


def test_a_change_is_compared_only_with_the_records_of_its_name() -> None:
    compared = []

    class Name(str):
        __slots__ = ()
        __hash__ = str.__hash__

        def __eq__(self, other: object) -> bool:
            compared.append(other)
            return super().__eq__(other)

    names = [f"h{number}" for number in range(100)]
    state = UnitState(replaced_records=tuple(map(saved, names)))

    stored = store_replaced(state, [deletion(Name(name)) for name in names])

    assert stored.replaced_records == ()
    assert len(compared) <= 5 * len(names)
