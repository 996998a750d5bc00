"""Follow a page of the manual as its reader does: save its files, type its commands, and compare what they print.

A `yaml` block whose first line is a comment with a file's name is saved under that name. In a `console` block, a line
that begins with `$ ` is a command, and the lines below it are its output. `...` stands for any number of lines if it is
alone on its line, and otherwise for a part of the line.
"""

import re
import subprocess
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path

from e2e.kube import Document, load_documents

SKIP = "..."
MASKS = {
    "time": r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ",
    "ago": r"\(\d+ (second|minute)s? ago\)",
    "hash": r"(?<=-)[0-9a-f]{16}\b",
    "newer-kubectl": r'(?<=" deleted)( from \S+ namespace)?$',
    "name-server": r"ns-\d+\.awsdns-\d+\.[a-z.]+",
}
"""What differs from run to run."""
_BLOCK = re.compile(r"^```(?P<language>yaml|console)\n(?P<text>.*?)^```$", re.MULTILINE | re.DOTALL)
_FILE_NAME = re.compile(r"# ([\w-]+\.yaml)\n")
_APPLY = re.compile(r"kubectl apply .*--filename (\S+\.yaml)")
_FAILURE = re.compile(
    r"^(error|Error)\b|\bFAIL\b| is not live\b|^Waiting does not help|Somebody must make room", re.MULTILINE
)
_SECONDS = 300


@dataclass(frozen=True)
class File:
    """A file that the reader saves."""

    name: str
    text: str


@dataclass(frozen=True)
class Command:
    """A line that the reader types, with the output that the page shows."""

    line: str
    shown: str


def steps(text: str) -> Iterator[File | Command]:
    """Yield the files and commands of a page in their order."""
    for block in _BLOCK.finditer(text):
        if block["language"] == "console":
            for part in re.split(r"^\$ ", block["text"], flags=re.MULTILINE)[1:]:
                line, _, shown = part.partition("\n")
                yield Command(line, shown)
        elif named := _FILE_NAME.match(block["text"]):
            yield File(named[1], block["text"])


def matches(shown: str, printed: str) -> bool:
    """Return True if a page shows what was printed. Empty lines and the widths of columns do not count."""
    parts = (
        r"(?:.*\n)*" if line == SKIP else ".*".join(map(re.escape, line.split(SKIP))) + "\n" for line in _masked(shown)
    )
    return re.fullmatch("".join(parts), "".join(f"{line}\n" for line in _masked(printed))) is not None


def _masked(text: str) -> list[str]:
    for name, pattern in MASKS.items():
        text = re.sub(pattern, f"<{name}>", text, flags=re.MULTILINE)
    return [" ".join(line.split()) for line in text.splitlines() if line.strip()]


@dataclass(frozen=True)
class Terminal:
    """A shell in a folder. It keeps exported variables from one command to the next."""

    folder: Path
    environment: Mapping[str, str]
    functions: str = ""

    def type(self, line: str) -> subprocess.CompletedProcess[str]:
        """Run a line. Its standard error is part of its output, as on a screen."""
        script = (
            f"set -o pipefail\n{self.functions}\n[ ! -e .exported ] || . ./.exported\n"
            f"{line}\nstatus=$?\nexport -p > .exported\nexit $status"
        )
        return subprocess.run(  # noqa: S603 — a line of our own pages
            ["bash", "-c", script],  # noqa: S607 — the reader's shell
            cwd=self.folder,
            env=self.environment,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            check=False,
            timeout=_SECONDS,
        )

    def follow(self, text: str, after_apply: Callable[[list[Document]], None] | None = None) -> None:
        """Do all steps of a page. `after_apply` gets the objects of each file that was applied.

        A command must fail exactly where the page shows a failure. The first difference raises AssertionError: after a
        failed start, kubectl would send the later commands to its default address.
        """
        for step in steps(text):
            if isinstance(step, File):
                (self.folder / step.name).write_text(step.text)
                continue
            answer = self.type(step.line)
            if not matches(step.shown, answer.stdout) or bool(answer.returncode) != bool(_FAILURE.search(step.shown)):
                raise AssertionError(
                    f"$ {step.line}\n--- the page shows:\n{step.shown}"
                    f"--- it ended with {answer.returncode}, and printed:\n{answer.stdout}"
                )
            if after_apply and (applied := _APPLY.fullmatch(step.line)):
                after_apply(load_documents((self.folder / applied[1]).read_text()))
