"""Runs commands and console pages against a `Server`, and writes down all that they print and write."""

import io
import json
import re
import shlex
import shutil
import subprocess
import sys
import threading
from collections.abc import Iterator
from contextlib import ExitStack, chdir, contextmanager, nullcontext
from pathlib import Path
from unittest import mock
from urllib.parse import parse_qsl

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.commands.ui.server import Console
from kubectl_dns.commands.ui.session import Session
from kubectl_dns.inputs.options import ConnectionOptions
from libdnsapi import __version__
from tests.golden.scenes import provider_scene
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.ui import clients
from tests.kubectl_dns.connection.requests import copy_json
from tests.kubectl_dns.recorded.server import Recording, Server

HERE = Path(__file__).parent
_CODE = re.compile(r"(?:--confirm|, token) ([\w-]+)")
_VARYING = (
    (r'(reconcile-request": ")[^"]*\+00:00', r"\1NOW"),  # from the machine's clock
    (r"draft=\w+", "draft=KEY"),
    (r'data-version="[\w-]+"', 'data-version="HASH"'),
    (r"http://127\.0\.0\.1:\d+/\?key=\S+", "ADDRESS"),
    (rf"(dnsapi-(?:crds-)?|/v?|this program is ){re.escape(__version__)}\b", r"\1VERSION"),
)


def read_cases(file: str) -> dict[str, list[str]]:
    """Return the lines of `commands.txt` or `pages.txt` by transcript."""
    cases = {}
    for line in (HERE / file).read_text().splitlines():
        if line.startswith("["):
            section = cases.setdefault(line.strip("[]"), [])
        elif line and not line.startswith("#"):
            section.append(line)
    return cases


class Stopwatch:
    """Time that passes only while a command sleeps."""

    def __init__(self) -> None:
        self.seconds = 0.0

    def sleep(self, seconds: float) -> None:
        self.seconds += max(seconds, 0.001)
        assert self.seconds < 3600, "the command never ends"


@contextmanager
def connect_to(server: Server, folder: Path) -> Iterator[None]:
    """Replace all that a command sees of this machine: cluster, kubectl, time, terminal and current folder."""

    def run_program(command: list[str], **_: object) -> subprocess.CompletedProcess:
        if command[0] == "kubectl":
            answer = server.home if "namespace}" in " ".join(command) else "recorded"
            return subprocess.CompletedProcess(command, 0, answer, "")
        server.shown_writes.append(f"RUN python {shlex.join(command[1:])}")
        return subprocess.CompletedProcess(command, 0)

    stopwatch = Stopwatch()
    replacements = (
        mock.patch.object(ConnectionOptions, "open", return_value=nullcontext(Cluster(Path()))),
        # `plan` and the console open connections of their own.
        mock.patch.multiple(Cluster, request=server.request, now=lambda _: server.now(), text=server.text),
        mock.patch.multiple(Cluster, read_ahead=server.read_ahead, drop_early_answers=server.drop_early_answers),
        mock.patch.multiple("time", sleep=stopwatch.sleep, monotonic=lambda: stopwatch.seconds),
        mock.patch("subprocess.run", run_program),
        mock.patch("shutil.which", return_value=None),
        mock.patch.object(sys, "stdin", io.StringIO()),
        mock.patch.dict("os.environ", COLUMNS="120"),
        chdir(folder),
    )
    with ExitStack() as stack:
        for replacement in replacements:
            stack.enter_context(replacement)
        yield


def copy_inputs(folder: Path) -> Path:
    return shutil.copytree(HERE / "inputs", folder / "inputs")


def transcribe_commands(server: Server, case: str, folder: Path) -> str:
    """Run a line of `commands.txt`. A fault of the program is raised."""
    lines = []
    code = "none"
    # `ui` ends as soon as it would serve.
    with connect_to(server, folder), mock.patch("socketserver.BaseServer.serve_forever"), mock.patch("signal.signal"):
        for step in case.split(" && "):
            if step in _EDITS:
                _EDITS[step](server)
                continue
            command, _, file = step.replace("CODE", code).partition(" > ")
            ended = called(*shlex.split(command))
            if file:
                Path(file).write_text(ended.out)
            if shown := _CODE.search(ended.out + ended.err):
                code = shown[1]

            lines.append(f"{server.user}$ kubectl dns {command}")
            lines += _mark("|", ended.out) + _mark("!", ended.err) + _take_writes(server)
            lines.append(f"exit {ended.status}")
    return _join(lines)


def transcribe_pages(server: Server, case: str, folder: Path) -> str:
    """Visit a line of `pages.txt`."""
    lines = []
    form = {}
    with connect_to(server, folder), _open_browser(server) as browser:
        for step in case.split(" && "):
            method, _, address = step.partition(" ")
            page, _, query = address.partition("?")
            fields = dict(parse_qsl(query)) if query else form
            if "yaml" in fields:
                fields["yaml"] = Path(fields["yaml"]).read_text()
            # A preview's result has an address with a random key.
            send = browser.submit if page == "preview" else browser.post
            seen = browser.get(page, **fields) if method == "GET" else send(page, **fields)
            assert seen.status != 500, f"{step} failed"
            form = seen.form

            lines.append(f"{server.user}$ {step}")
            lines += _mark("|", seen.body) + _take_writes(server)
            lines.append(f"status {seen.status} {seen.headers.get('Location', '')}".strip())
    return _join(lines)


@contextmanager
def _open_browser(server: Server) -> Iterator[clients.Client]:
    with Console(Session(Path(), "recorded", server.user, server.home, allow_changes=True), 0) as console:
        console.snapshots.clock = lambda: 0
        threading.Thread(target=console.serve_forever, args=[0.001]).start()
        try:
            yield clients.Client(console, None)
        finally:
            console.shutdown()


def _lose_ledgers(server: Server) -> None:
    lost = [key for key in server.objects if key[0].startswith("zoneunit") and key[2].startswith("example.org")]
    backup = {"apiVersion": "v1", "kind": "List", "items": [server.objects.pop(key) for key in lost]}
    Path("ledgers.json").write_text(json.dumps(backup))


def _end_preview(server: Server) -> None:
    key = ("clusterdnsproviders", "", "old")
    server.objects[key] = copy_json(server.objects[key])
    del server.objects[key]["spec"]["preview"]


def _begin_restore(server: Server) -> None:
    restored = provider_scene("191826bc/route53", "restored")
    server.load(Recording(restored.recorded_at, [stored for _, stored in restored.objects]))


_EDITS = {"begun-restore": _begin_restore, "lose-ledgers": _lose_ledgers, "end-preview": _end_preview}


def _take_writes(server: Server) -> list[str]:
    lines = _mark(">", "".join(f"{write}\n" for write in server.shown_writes))
    server.shown_writes.clear()
    return lines


def _mark(sign: str, text: str) -> list[str]:
    """Begin each line with a sign. What an editor or git would change, such as a blank at the end, gets a `$`."""
    lines = []
    for line in text.removesuffix("\n").split("\n") if text else ():
        shown = line.replace("\r", "\\r")
        end = "$" if shown != shown.rstrip() else ""
        lines.append(f"{sign} {shown}{end}".rstrip())
    return lines


def _join(lines: list[str]) -> str:
    text = "\n".join(lines) + "\n"
    for pattern, replacement in _VARYING:
        text = re.sub(pattern, replacement, text)
    return text
