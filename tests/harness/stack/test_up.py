"""`make up` on a stack of which something has ended."""

from contextlib import closing
from pathlib import Path

import pytest

from e2e.controlplane import ControlPlane
from e2e.stack import CORE, SERVICES, Stack, StackError, up
from e2e.toolchain import daemons

NOTE = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"namespace": "default", "name": "note"}}


def end(name: str, folder: Path) -> None:
    daemon = daemons.running(name, folder)
    assert daemon
    daemons.kill(daemon)


@pytest.mark.nightly("It starts a stack of its own.")
def test_what_has_ended_is_started_again_and_all_objects_stay(tmp_path: Path) -> None:
    said: list[str] = []
    stack = up(tmp_path, said.append)
    try:
        with closing(stack.kube()) as kube:
            written = kube.apply(NOTE)
            # An old etcd with one member can answer before its log has the write, so a kill can lose the last one.
            kube.apply({**NOTE, "data": {"written": "twice"}})
        end(CORE.name, stack.layout.pids)
        for name in ("kube-apiserver", "etcd"):
            end(name, stack.layout.control_plane)
        said.clear()

        again = up(tmp_path, said.append)

        assert said[0] == "parts of the stack have ended: they are started again, and all objects stay"
        with closing(again.kube()) as kube:
            assert kube.get("v1", "ConfigMap", "default", "note")["metadata"]["uid"] == written["metadata"]["uid"]
        assert all(daemons.running(service.name, stack.layout.pids) for service in SERVICES)
    finally:
        Stack.down(tmp_path)


def test_a_stack_that_begins_anew_says_so_before_it_removes_anything(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Of this one etcd's data are all that is left."""
    (tmp_path / "env").touch()
    data = tmp_path / "controlplane" / "etcd"
    data.mkdir(parents=True)

    class BegunError(Exception):
        """The first thing that was said."""

    def say(text: str) -> None:
        assert data.exists()
        raise BegunError(text)

    monkeypatch.setattr(ControlPlane, "start", lambda *_: pytest.fail("nothing was said"))
    with pytest.raises(BegunError, match="a new one begins without its objects"):
        up(tmp_path, say)


@pytest.mark.parametrize(
    ("beside", "was_started", "words"),
    [
        ("blue", False, "no emulator runs in"),
        ("green", False, "needs a directory of its own"),
        ("blue", True, "uses another emulator"),
    ],
)
def test_a_second_stack_starts_only_beside_another_one_that_runs(
    tmp_path: Path, beside: str, words: str, *, was_started: bool
) -> None:
    (green := tmp_path / "green").mkdir()
    if was_started:
        (green / "env").touch()

    with pytest.raises(StackError, match=words):
        up(green, print, beside=tmp_path / beside)
