"""Promise 1 across names, for hand-made records that were there first, and that the Zone's owner never gives up."""

from collections.abc import Collection, Container

from tests.simulation.judge.changed_answers import Change, add_both_families, find_lost_hosts, find_moved_targets
from tests.simulation.judge.resolver import Served, is_within
from tests.simulation.world.records import Record, Records


def find_changes(fixed: Collection[Record], records: Records, new: Record, asked_for: Container[str]) -> list[Change]:
    """Return which answers of the `fixed` records a new record would change. Hosts that are asked for do not count."""
    before, after = Served((), records), Served((), add_both_families(records | {new.id: new}, new.key))
    lost = list(find_lost_hosts(fixed, before, after, new.key.name))
    given = [change.name for change in lost if change.name in asked_for]
    hosts = [change for change in lost if not any(is_within(change.name, host) for host in given)]
    return [*find_moved_targets(fixed, before, after, until=()), *hosts]
