"""Background programs with a pid file: started detached, ended only when the pid is still the program we started.

The file lets another process, such as `make down`, find them. It holds the start time too, so a pid that the system
gave to somebody else is never touched.
"""

import json
import os
import signal
import subprocess
import sys
import time
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

import psutil

STOP_GRACE_SECONDS = 15.0
_POLL_SECONDS = 0.02
_ENDED = (psutil.STATUS_ZOMBIE, psutil.STATUS_DEAD)


@dataclass(frozen=True)
class Daemon:
    """A started program: its name, pid and the start time that the system reports for this pid."""

    name: str
    pid: int
    started: str

    @property
    def alive(self) -> bool:
        """Whether this very program still runs (a zombie does not, nor one that ended before it was seen)."""
        return self._find_process() is not None

    def send_signal(self, number: signal.Signals) -> None:
        """Signal this very program. Does nothing if it has ended."""
        if process := self._find_process():
            with suppress(psutil.NoSuchProcess):
                process.send_signal(number)

    def _find_process(self) -> psutil.Process | None:
        _reap(self.pid)
        try:
            process = psutil.Process(self.pid)
            # The status is that of the main thread. Ports and file locks are free only when the last thread has ended.
            has_ended = process.status() in _ENDED and process.num_threads() <= 1
            if has_ended or _start_time(process) != self.started:
                return None
        except psutil.NoSuchProcess, psutil.AccessDenied:  # another user's process is not the one that we started
            return None
        return process


def start(
    name: str,
    command: Sequence[str],
    directory: Path,
    *,
    log: Path,
    env: Mapping[str, str] | None = None,
    cwd: Path | None = None,
) -> Daemon:
    """Start `command` in its own session; output is appended to `log`, the pid file is `directory/<name>.pid`."""
    log.parent.mkdir(parents=True, exist_ok=True)
    directory.mkdir(parents=True, exist_ok=True)
    with log.open("ab") as output:
        child = subprocess.Popen(  # noqa: S603 — commands are composed in this package only
            command, env=env, cwd=cwd, stdin=subprocess.DEVNULL, stdout=output, stderr=output, start_new_session=True
        )
    try:
        started = _start_time(psutil.Process(child.pid))
    except psutil.NoSuchProcess:  # it has ended already
        started = ""
    daemon = Daemon(name, child.pid, started)
    child.returncode = 0  # the pid file owns it from here: Popen must neither warn nor wait
    draft = directory / f".{name}.pid.new"  # whoever looks meanwhile sees the whole file or none
    draft.write_text(json.dumps({"pid": daemon.pid, "started": daemon.started, "command": list(command)}))
    draft.replace(directory / f"{name}.pid")
    return daemon


def start_again(name: str, directory: Path, *, log: Path) -> Daemon:
    """Return the daemon of a pid file, started with the same command and our environment where it has ended.

    Raises OSError or LookupError where the file does not tell the command or the program is gone.
    """
    command = json.loads((directory / f"{name}.pid").read_text())["command"]
    return running(name, directory) or start(name, command, directory, log=log)


def recorded(name: str, directory: Path) -> Daemon | None:
    """Return the daemon of a pid file, running or not; None without a readable file."""
    try:
        content = json.loads((directory / f"{name}.pid").read_text())
        return Daemon(name, int(content["pid"]), str(content["started"]))
    except OSError, ValueError, KeyError, TypeError:
        return None


def running(name: str, directory: Path) -> Daemon | None:
    """Return the daemon of a pid file if it runs."""
    daemon = recorded(name, directory)
    return daemon if daemon and daemon.alive else None


def stop(daemon: Daemon, *, grace_seconds: float = STOP_GRACE_SECONDS) -> None:
    """Ask with SIGTERM, wait, then SIGKILL. Does nothing to a pid that is no longer this program.

    A program that is stopped (SIGSTOP) is let go on, else it would not hear what it is asked.
    """
    ask(daemon)
    if not ended(daemon, grace_seconds):
        daemon.send_signal(signal.SIGKILL)
        ended(daemon, grace_seconds)


def ask(daemon: Daemon) -> None:
    """Ask a program to end, without waiting for it: several that are asked first end side by side."""
    daemon.send_signal(signal.SIGTERM)
    daemon.send_signal(signal.SIGCONT)


def kill(daemon: Daemon) -> None:
    """SIGKILL at once, as a crash would be; returns when it is gone."""
    daemon.send_signal(signal.SIGKILL)
    ended(daemon, STOP_GRACE_SECONDS)


def stop_recorded(name: str, directory: Path, *, grace_seconds: float = STOP_GRACE_SECONDS) -> bool:
    """Stop the daemon of a pid file and remove the file; True if something ran."""
    daemon = running(name, directory)
    if daemon:
        stop(daemon, grace_seconds=grace_seconds)
    (directory / f"{name}.pid").unlink(missing_ok=True)
    return daemon is not None


def names(directory: Path) -> list[str]:
    """Return the names of all pid files."""
    return sorted(file.stem for file in directory.glob("*.pid"))


def ended(daemon: Daemon, within_seconds: float) -> bool:
    """Wait until the daemon is gone; False when it still runs after the given time."""
    deadline = time.monotonic() + within_seconds
    while daemon.alive:
        if time.monotonic() > deadline:
            return False
        time.sleep(_POLL_SECONDS)
    return True


def _start_time(process: psutil.Process) -> str:
    """Return what tells this process from a later one with the same pid."""
    if sys.platform == "linux":
        # Here `create_time` moves when the clock is set, but the clock ticks since the boot do not.
        since_boot = process.create_time() - psutil.boot_time()
        return str(round(since_boot * os.sysconf("SC_CLK_TCK")))
    return str(process.create_time())


def _reap(pid: int) -> None:
    """Collect the exit status if it is our own child, else it would stay a zombie."""
    with suppress(ChildProcessError):
        os.waitpid(pid, os.WNOHANG)
