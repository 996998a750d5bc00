"""A proxy that drops or resets watches delays a change only briefly."""

import asyncio
from collections.abc import AsyncGenerator, AsyncIterator
from datetime import timedelta
from itertools import pairwise

import pytest

from libdnsapi.runtime.errors import UnavailableError
from libdnsapi.runtime.kubernetes import WatchEvent
from libdnsapi.runtime.reflector import Pace
from libdnsapi.runtime.transport import SILENCE_MARGIN
from tests.libdnsapi.runtime.scene import Scene


@pytest.fixture
async def scene() -> AsyncIterator[Scene]:
    scene = Scene()
    yield scene
    assert scene.task is not None
    scene.task.cancel()
    await asyncio.wait([scene.task])


def reset_watches(scene: Scene, monkeypatch: pytest.MonkeyPatch, seconds: float) -> list[float]:
    """Let each watch break after some seconds without an event. Return the times at which watches begin."""
    began: list[float] = []

    async def watch(*_: object, **__: object) -> AsyncGenerator[WatchEvent]:
        began.append(scene.clock.monotonic())
        await scene.clock.sleep(timedelta(seconds=seconds))
        raise UnavailableError(0, "Disconnected", "reset")
        yield

    monkeypatch.setattr(scene.server, "watch", watch)
    return began


async def test_a_watch_that_is_dropped_without_a_word_delays_a_change_by_two_minutes(
    scene: Scene, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def dropped(*_: object, lifetime: timedelta, **__: object) -> AsyncGenerator[WatchEvent]:
        monkeypatch.undo()  # new connections work
        await scene.clock.sleep(lifetime + SILENCE_MARGIN)
        raise UnavailableError(0, "Timeout", "silent")
        yield

    monkeypatch.setattr(scene.server, "watch", dropped)
    await scene.start()
    await scene.put("one")
    assert scene.names() == []
    await scene.wait(120)
    assert scene.names() == ["one"]
    assert Pace().watch_timeout + SILENCE_MARGIN <= timedelta(minutes=2)


async def test_a_resumed_watch_costs_no_list_and_reports_no_change(scene: Scene) -> None:
    await scene.put("one")
    await scene.start()
    changes: list[object] = []
    scene.informer.add_listener(changes.append)
    await scene.wait(3600)
    assert scene.requests("watch") == 51
    assert (scene.requests("list"), changes) == (1, [])


@pytest.mark.parametrize("seconds", [2, 30])
async def test_a_stream_that_lasted_neither_lengthens_the_pause_nor_costs_a_list(
    scene: Scene, monkeypatch: pytest.MonkeyPatch, seconds: float
) -> None:
    began = reset_watches(scene, monkeypatch, seconds)
    await scene.start()
    await scene.wait(260)
    pauses = [later - earlier - seconds for earlier, later in pairwise(began)]
    assert len(pauses) >= 8
    assert pauses == pytest.approx([0.8] * len(pauses))
    assert scene.requests("list") == 1


@pytest.mark.parametrize("seconds", [2, 30, 89])
async def test_streams_that_last_but_deliver_nothing_lead_to_a_list_before_the_cache_is_stuck(
    scene: Scene, monkeypatch: pytest.MonkeyPatch, seconds: float
) -> None:
    reset_watches(scene, monkeypatch, seconds)
    await scene.start()
    await scene.put("one")
    await scene.wait(379)
    assert scene.names() == ["one"]
    assert scene.requests("list") == 2
