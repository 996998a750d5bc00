"""The time of a process, beside a node and an API server whose dates can step."""

import asyncio
from datetime import timedelta

import pytest

from libdnsapi.runtime._cluster_clock import ClusterClock
from libdnsapi.runtime._date_header import DateHeader
from libdnsapi.testing.clock import START, FakeClock, settle
from libdnsapi.testing.kubernetes import FakeKubernetes
from tests.libdnsapi.runtime.dates import MovableClock

SECOND, MINUTE, STEP = timedelta(seconds=1), timedelta(minutes=1), timedelta(hours=5)
each_way = pytest.mark.parametrize("step", [STEP, -STEP], ids=["forward", "back"])


class Machines:
    """A process that has started while all dates were right."""

    def __init__(self) -> None:
        self.true = FakeClock()
        self.node, self.server = MovableClock(self.true), MovableClock(self.true)
        self.clock = ClusterClock(self.node, FakeKubernetes(self.server).server_date)
        self.clock.now()
        self.has_waits = False

    async def watch(self) -> asyncio.Task[None]:
        task = asyncio.create_task(self.clock.wait_for_lasting_step(lambda: self.has_waits))
        await settle()
        return task


@each_way
async def test_the_time_goes_on_whatever_the_dates_do(step: timedelta) -> None:
    m = Machines()
    m.node.offset = m.server.offset = step
    await m.true.advance(MINUTE)
    assert m.clock.now() == START + MINUTE


@each_way
def test_a_process_on_a_node_with_a_wrong_date_takes_the_date_of_the_first_answer(step: timedelta) -> None:
    true = FakeClock()
    header = DateHeader(true)
    clock = ClusterClock(MovableClock(true, step), header.read)
    assert clock.now() == START + step
    header.note("Thu, 01 Jan 2026 00:00:00 GMT", sent_at=0)
    assert START <= clock.now() <= START + SECOND


async def test_a_slow_answer_does_not_make_a_right_date_wrong() -> None:
    true = FakeClock()
    header = DateHeader(true)
    await true.advance(20.5 * SECOND)
    header.note("Thu, 01 Jan 2026 00:00:00 GMT", sent_at=0)
    await true.advance(MINUTE)
    assert ClusterClock(true, header.read).now() == true.now()


@pytest.mark.parametrize("text", ["", "soon", "Thu, 41 Jan 2026 00:00:00 GMT"])
def test_an_unreadable_header_tells_no_date(text: str) -> None:
    header = DateHeader(FakeClock())
    header.note(text, sent_at=0)
    assert header.read() is None


@each_way
@pytest.mark.parametrize(("moved", "counts"), [(["node"], False), (["server"], False), (["node", "server"], True)])
def test_a_provider_gets_the_date_of_the_majority(step: timedelta, moved: list[str], counts: bool) -> None:
    m = Machines()
    for name in moved:
        getattr(m, name).offset = step
    assert m.clock.estimate_true_date() == (START + step if counts else START)


@each_way
async def test_only_a_step_of_the_server_that_lasts_is_followed(step: timedelta) -> None:
    m = Machines()
    watch = await m.watch()
    m.node.offset = step
    for offset in (5 * SECOND, 5 * SECOND, step, timedelta(), step):
        m.server.offset = offset
        await m.true.advance(14 * MINUTE)
        assert not watch.done()
    await m.true.advance(3 * MINUTE)
    assert watch.done()


@each_way
async def test_no_step_is_followed_while_a_wait_runs(step: timedelta) -> None:
    m = Machines()
    watch = await m.watch()
    m.server.offset, m.has_waits = step, True
    await m.true.advance(60 * MINUTE)
    assert not watch.done()
    m.has_waits = False
    await m.true.advance(MINUTE)
    assert watch.done()
