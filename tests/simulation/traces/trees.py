"""Gets the traces of a Git tree: from the cache, or from players that run in a copy of its files."""

import json
import os
import shutil
import site
import subprocess
import sys
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path
from tempfile import TemporaryDirectory

from e2e.toolchain.cache import cache_root, digest

HERE = Path(__file__).parent
ROOT = HERE.parents[2]


def tree_of(commit: str) -> str:
    return _git("rev-parse", "--verify", f"{commit}^{{tree}}")


def working_tree() -> str:
    """Return a tree of today's files, new ones included. Edits during the run then do not disturb it."""
    with TemporaryDirectory() as folder:
        _git("read-tree", "HEAD", GIT_INDEX_FILE=(index := f"{folder}/index"))
        _git("add", "--all", GIT_INDEX_FILE=index)
        return _git("write-tree", GIT_INDEX_FILE=index)


def folder_of(tree: str) -> Path:
    """Return the cache of a tree's traces. Trees that differ only in Markdown files share it."""
    files = (line for line in _git("ls-tree", "-r", tree).splitlines() if not line.endswith(".md"))
    key = digest((HERE / "recorder.py", HERE / "player.py", ROOT / "uv.lock"), sys.version, *files)
    return cache_root() / "traces" / key


def traces(tree: str, processes: int, **choice: object) -> Iterator[tuple[str, Path]]:
    """Yield each story's name and trace as soon as it is there. `choice` has the last fields of `Player`."""
    (folder := folder_of(tree).absolute()).mkdir(parents=True, exist_ok=True)
    with TemporaryDirectory(prefix="dnsapi-traces-") as temporary, ExitStack() as stack:
        copy, (reader, writer), players = Path(temporary), os.pipe(), []
        _git("read-tree", tree, GIT_INDEX_FILE=(index := f"{copy}/index"))
        _git("checkout-index", "--all", f"--prefix={copy}/", GIT_INDEX_FILE=index)
        shutil.copytree(HERE, copy / HERE.relative_to(ROOT), dirs_exist_ok=True)
        for share in range(processes):
            player = stack.enter_context(
                _start(copy, writer, folder=str(folder), share=share, processes=processes, **choice)
            )
            stack.callback(player.kill)
            players.append(player)
        os.close(writer)
        for line in stack.enter_context(os.fdopen(reader)):
            file, _, story = line.rstrip("\n").partition(" ")
            yield story, folder / file
        if any(player.wait() for player in players):
            sys.exit(f"{(copy / 'log').read_text()}error: some stories could not be played")


def _start(copy: Path, pipe: int, **fields: object) -> subprocess.Popen[bytes]:
    # With -S, Python ignores the editable install, so it cannot import anything from the checkout.
    command = [sys.executable, "-S", "-m", "tests.simulation.traces.player", json.dumps({"pipe": pipe, **fields})]
    path = os.pathsep.join((str(copy), str(copy / "providers"), *site.getsitepackages()))
    environment = os.environ | {"PYTHONPATH": path, "PYTHONHASHSEED": "0", "PYTEST_ADDOPTS": ""}
    with (copy / "log").open("a") as log:
        return subprocess.Popen(command, cwd=copy, env=environment, stdout=log, pass_fds=[pipe])  # noqa: S603 — our own


def _git(*arguments: str, **environment: str) -> str:
    command = ["git", *arguments]
    answer = subprocess.run(command, cwd=ROOT, env=os.environ | environment, stdout=subprocess.PIPE, check=False)  # noqa: S603 — no shell
    if answer.returncode:
        sys.exit(f"error: {' '.join(command)} failed")
    return answer.stdout.decode().strip()
