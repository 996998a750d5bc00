"""One process that plays its share of the stories. It runs in a copy of a commit's files."""

import gc
import gzip
import json
import os
import signal
import sys
from collections import Counter
from collections.abc import Generator
from dataclasses import dataclass
from functools import cache
from hashlib import sha256
from itertools import cycle
from pathlib import Path

import pytest

from libdnsapi.contract.cel.syntax import parse as cel_parser
from tests.simulation.authors.kinds import KINDS
from tests.simulation.search import search
from tests.simulation.traces.recorder import recording

NO_STORIES = {"test_enumerations.py", "test_hunt.py", "test_resolver.py", "test_seeds.py", "test_traces.py"}


def _name_story(test: pytest.Item) -> str:
    """Return a test's name without its file, so that a story can be compared after its file has moved."""
    return test.nodeid.partition("::")[2]


@dataclass(eq=False)
class Player:
    """Stores the missing traces in `folder`, and writes the file and name of each story into `pipe`."""

    folder: str
    pipe: int
    share: int
    processes: int
    kept: bool
    stories: int
    seed: int
    only: str

    def play_kept(self) -> None:
        tests = Path("tests/simulation").rglob("test_*.py")
        files = sorted(str(file) for file in tests if file.name not in NO_STORIES)
        status = pytest.main(["-q", "--tb=line", "--assert=plain", *files], [self])
        if status not in (pytest.ExitCode.OK, pytest.ExitCode.TESTS_FAILED, pytest.ExitCode.NO_TESTS_COLLECTED):
            sys.exit(status)

    def pytest_collection_modifyitems(self, items: list[pytest.Item]) -> None:
        names = Counter(map(_name_story, items))
        if repeated := [name for name, count in names.items() if count > 1]:
            raise pytest.UsageError(f"Several stories have the same name: {', '.join(repeated)}")
        items[:] = [item for item in items if self._must_play(_name_story(item))]

    @pytest.hookimpl(wrapper=True)
    def pytest_runtest_protocol(self, item: pytest.Item) -> Generator[None, object, object]:
        failures = item.session.testsfailed
        with recording() as lines:
            result = yield
        self._store(_name_story(item), lines, failed=item.session.testsfailed > failures)
        return result

    def play_random(self) -> None:
        for number, kind in zip(range(self.stories), cycle(KINDS)):
            seed = self.seed + number // len(KINDS)
            if self._must_play(story := f"SEED={seed} PROVIDER={kind}"):
                with recording() as lines:
                    found = search(kind, [seed])
                self._store(story, lines, failed=found.failure is not None)

    def _must_play(self, story: str) -> bool:
        file = self._file(story)
        if self.only not in story or int(file.stem, 16) % self.processes != self.share:
            return False
        if is_stored := file.exists():
            self._report(story)
        return not is_stored

    def _store(self, story: str, lines: list[str], *, failed: bool) -> None:
        draft = self._file(story).with_suffix(f".{os.getpid()}")
        draft.write_bytes(gzip.compress("\n".join((story, *lines, "failed" if failed else "passed")).encode(), 4))
        draft.replace(self._file(story))
        self._report(story)

    def _report(self, story: str) -> None:
        os.write(self.pipe, f"{self._file(story).name} {story}\n".encode())

    def _file(self, story: str) -> Path:
        return Path(self.folder, f"{sha256(story.encode()).hexdigest()[:16]}.gz")


def main(player: Player) -> None:
    signal.signal(signal.SIGINT, signal.SIG_DFL)  # an interrupted story must not be stored as a failed one
    cel_parser.parse = cache(cel_parser.parse)  # each start of core parses the Provider's rules again
    gc.freeze()
    gc.set_threshold(50_000)
    if player.kept:
        player.play_kept()
    player.play_random()


if __name__ == "__main__":
    main(Player(**json.loads(sys.argv[1])))
