"""Only what was started here is ever ended."""

import json
import os
import signal
import subprocess
import sys
import time
from pathlib import Path

import psutil
import pytest

from e2e.polling import eventually
from e2e.stack.layout import ROOT
from e2e.toolchain import daemons

SLEEPER = [sys.executable, "-c", "import time; time.sleep(60)"]


def test_a_started_program_is_found_again_and_ended(tmp_path: Path) -> None:
    started = daemons.start("sleeper", SLEEPER, tmp_path, log=tmp_path / "log")
    assert daemons.running("sleeper", tmp_path) == started
    assert daemons.stop_recorded("sleeper", tmp_path) is True
    assert not started.alive
    assert daemons.stop_recorded("sleeper", tmp_path) is False


def test_a_pid_that_belongs_to_another_program_by_now_is_left_alone(tmp_path: Path) -> None:
    (tmp_path / "other.pid").write_text(json.dumps({"pid": os.getpid(), "started": "1"}))
    assert daemons.running("other", tmp_path) is None
    assert daemons.stop_recorded("other", tmp_path) is False


def test_a_later_program_with_the_same_pid_gets_no_signal(tmp_path: Path) -> None:
    later = daemons.start("later", SLEEPER, tmp_path, log=tmp_path / "log")
    earlier = daemons.Daemon("earlier", later.pid, "1")

    daemons.kill(earlier)

    assert not daemons.ended(later, within_seconds=0.2)
    daemons.kill(later)


@pytest.mark.skipif(sys.platform != "linux", reason="only Linux counts the start from the boot")
def test_a_program_is_still_found_after_the_clock_was_set(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    started = daemons.start("sleeper", SLEEPER, tmp_path, log=tmp_path / "log")
    created = psutil.Process(started.pid).create_time()
    later_boot = psutil.boot_time() + 3600
    monkeypatch.setattr("psutil._pslinux.boot_time", lambda: later_boot)

    assert psutil.Process(started.pid).create_time() == pytest.approx(created + 3600, abs=1)
    assert daemons.stop_recorded("sleeper", tmp_path) is True


def test_a_broken_pid_file_counts_as_nothing_running(tmp_path: Path) -> None:
    (tmp_path / "broken.pid").write_text("{")
    assert daemons.running("broken", tmp_path) is None


def test_a_stopped_program_is_ended_without_waiting_for_the_end_of_its_grace(tmp_path: Path) -> None:
    started = daemons.start("sleeper", SLEEPER, tmp_path, log=tmp_path / "log")
    os.kill(started.pid, signal.SIGSTOP)
    asked = time.monotonic()
    assert daemons.stop_recorded("sleeper", tmp_path) is True
    assert time.monotonic() - asked < daemons.STOP_GRACE_SECONDS / 2
    assert not started.alive


SECOND_THREAD = """
import ctypes, threading, time
threading.Thread(target=time.sleep, args=[600]).start()
ctypes.CDLL(None).pthread_exit(None)
"""


@pytest.mark.skipif(sys.platform != "linux", reason="only Linux shows such a program as a zombie")
def test_a_program_runs_until_its_last_thread_has_ended(tmp_path: Path) -> None:
    started = daemons.start("threads", [sys.executable, "-c", SECOND_THREAD], tmp_path, log=tmp_path / "log")
    try:
        eventually(lambda: psutil.Process(started.pid).status() == psutil.STATUS_ZOMBIE, what="an ended main thread")
        assert started.alive
    finally:
        os.kill(started.pid, signal.SIGKILL)
    eventually(lambda: not started.alive, what="an ended program")


ORDERLY = """
import pathlib, signal, sys, time
from e2e.toolchain import endings
# A child inherits ignored signals: SIGHUP from nohup, SIGINT from a shell's `&`. So the test sets both itself.
signal.signal(signal.SIGINT, signal.default_int_handler)
signal.signal(signal.SIGHUP, signal.Handlers[sys.argv[2]])
endings.make_orderly()
folder = pathlib.Path(sys.argv[1])
try:
    (folder / "began").touch()
    time.sleep(60)
finally:
    (folder / "cleaned").touch()
"""


def exit_status(folder: Path, *numbers: signal.Signals, on_hangup: signal.Handlers = signal.SIG_DFL) -> int:
    command = [sys.executable, "-c", ORDERLY, str(folder), on_hangup.name]
    with subprocess.Popen(command, cwd=ROOT, stderr=subprocess.DEVNULL) as program:  # noqa: S603 — our own text
        eventually((folder / "began").exists, what="a program at work")
        for number in numbers:
            program.send_signal(number)
        return program.wait(10)


@pytest.mark.parametrize("number", [signal.SIGTERM, signal.SIGHUP, signal.SIGINT])
def test_a_program_that_is_asked_to_end_cleans_up_first(tmp_path: Path, number: signal.Signals) -> None:
    assert exit_status(tmp_path, number) in (128 + number, -number)
    assert (tmp_path / "cleaned").exists()


def test_a_program_under_nohup_survives_a_hangup(tmp_path: Path) -> None:
    assert exit_status(tmp_path, signal.SIGHUP, signal.SIGTERM, on_hangup=signal.SIG_IGN) == 128 + signal.SIGTERM


def test_a_program_that_ended_before_it_was_seen_counts_as_ended() -> None:
    ended = daemons.Daemon("brief", os.getpid(), "")
    gone = daemons.Daemon("brief", 2**22 + 1, "")
    assert not ended.alive
    assert not gone.alive
