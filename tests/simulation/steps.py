"""The steps that a story can have. A value that stands twice is drawn twice as often."""

from hypothesis import strategies as st

from tests.simulation.actors.contents import NAMES, TYPES
from tests.simulation.actors.stranger import ACTIONS, THEIRS
from tests.simulation.story import Step


class Subject(str):
    """A part of the RecordSet that the story is about at the moment. It is filled in when the step is played."""


CLAIM, ITS_NAMESPACE, ITS_NAME, ITS_TYPE = map(Subject, ("claim", "namespace", "name", "type"))
ALL_CLAIMS = Subject("all")


def one(*values: object) -> st.SearchStrategy:
    """Draw one of these values, or from one of these strategies."""
    return st.sampled_from(range(len(values))).flatmap(lambda index: _drawn(values[index]))


def step(action: str, *args: object, **kwargs: object) -> st.SearchStrategy[Step]:
    named = st.fixed_dictionaries({name: _drawn(value) for name, value in kwargs.items()})
    return st.builds(Step, st.just(action), st.tuples(*map(_drawn, args)), named)


def _drawn(value: object) -> st.SearchStrategy:
    return value if isinstance(value, st.SearchStrategy) else st.just(value)


NAMESPACE = one("team-a", "team-a", "team-a", "team-b", "dns")
NAME, TYPE = one(*NAMES), one("A", "A", "CNAME", *TYPES)
NEAR = one(ITS_NAMESPACE, NAMESPACE), one(ITS_NAME, ITS_NAME, NAME), one(ITS_TYPE, TYPE)
SERIES, SIZE = one(1, 2, 3), one(1, 1, 2, 3, 12)
TWIN, YES_OR_NO = one("", "", "-b"), one(False, True)
PROCESS, CALL = one("engine", "engine", "core"), one("write", "write", "read")
ROUTE, SKIP = one("write", "write", "engine", "engine", "read", "core"), one(0, 0, 0, 0, 1, 1, 2, 3, 5)
ACTION, THEIR_SERIES = one("put", "add", *ACTIONS), one(THEIRS, THEIRS, THEIRS, 1)
KIND = one("ZoneUnit", "ZoneUnitSlice", "ZoneUnitSlice", "RecordSet", "Zone", "Namespace")

FIRST_CLAIMS = st.lists(step("tenants.create", NAMESPACE, NAME, TYPE, size=SIZE), min_size=2, max_size=7)
CREATION = one(
    step("tenants.create", NAMESPACE, NAME, TYPE, series=SERIES, size=SIZE),
    step("tenants.create", *NEAR, series=SERIES, size=SIZE, twin=TWIN),
    step("tenants.create", *NEAR, series=SERIES, size=SIZE, twin=TWIN),
    step("tenants.adopt", *NEAR, twin=TWIN),
)
EDIT = one(
    step("tenants.edit", CLAIM, series=SERIES, size=SIZE, ttl=one(300, 300, 600)),
    step("tenants.edit", CLAIM, size=SIZE),
    step("tenants.copy_from_provider", CLAIM),
    step("tenants.retain", CLAIM, policy=one("Retain", "Retain", None)),
)
REPLACEMENT = one(
    *[step("tenants.replace", CLAIM, TYPE, series=SERIES, pause=one(0, 0.02, 1, 15))] * 3,
    step("tenants.move", CLAIM, NAMESPACE),
)
DELETION = one(
    *[step("tenants.delete", CLAIM)] * 5,
    step("tenants.delete", ALL_CLAIMS),
    step("tenants.delete_namespace", one("team-a", "team-a", "team-b"), pace=one(0.1, 2)),
)
OWNER = one(
    step("owner.allow", one(".*", ".*", "www|api", "mail")),
    step("owner.allow_retain", allowed=YES_OR_NO),
    step("owner.pause"),
    *[step("owner.resume")] * 2,
    *[step("owner.confirm")] * 2,
    *[step("owner.ask_for_comparison")] * 2,
    one(step("owner.delete_zone", with_ledger=YES_OR_NO), step("owner.create_zone")),
)
STRANGER = one(
    step("stranger.write", ACTION, *NEAR[1:], series=THEIR_SERIES, new_version=one(True, True, False)),
    step("stranger.write", ACTION, ITS_NAME, ITS_TYPE, series=THEIR_SERIES, new_version=one(True, True, False)),
    step("stranger.write_at_call", ACTION, CALL, after=YES_OR_NO, type_=one("", "", TYPE), series=THEIR_SERIES),
)
PROVIDER = one(
    step("provider.refuse", ITS_NAME, one(5, 200)),
    step("provider.throttle", CALL, skip=SKIP),
    step("provider.lose_call", CALL, skip=SKIP),
    *[step("provider.lose_answer")] * 2,
    step("provider.apply_late", one(2, 20, 20, 90)),
    *[step("provider.lag", one(2, 20, 200))] * 2,
    step("provider.list_nothing", one(1, 3)),
    step("provider.propagate_in", one(1, 20, 90)),
)
MACHINE = one(
    step("machine.kill", PROCESS, down_for=one(1, 40, 700)),
    *[step("machine.kill_at", ROUTE, after=YES_OR_NO, skip=SKIP, down_for=one(1, 1, 40, 700))] * 3,
    step("machine.replace_leader", ROUTE, skip=SKIP, frozen_for=one(16, 25, 90)),
    step("machine.fail_write", PROCESS, applied=YES_OR_NO, skip=SKIP),
    step("machine.delay_watch", PROCESS, KIND, one(1, 10, 100)),
)
PAUSE = step("time.wait", one(0, 0, 0.03, 0.1, 0.3, 1, 1, 5, 5, 40, 40))
JUMP = step("time.wait", one(15, 40, 40, 120, 120, 660, 660, 800, 800, 7200))
