"""A person who types the commands of a page into a shell."""

import os
import subprocess
import sys
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from pathlib import Path

from e2e.pages import commands
from e2e.stack.layout import ROOT

PAGE = ROOT / "docs" / "how-to" / "migrate.md"


@dataclass(frozen=True)
class Reader:
    """`folder` has the files that commands write. `own_words` replace the examples of the page."""

    kubeconfig: Path
    folder: Path
    own_words: Mapping[str, str] = field(default_factory=dict)
    page: Path = PAGE

    def saying(self, own_words: Mapping[str, str]) -> Reader:
        """Return a reader who replaces more examples."""
        return replace(self, own_words={**self.own_words, **own_words})

    def commands(self, heading: str) -> list[str]:
        """Return the commands of a section."""
        found = commands(self.page, heading)
        for example, own in self.own_words.items():
            found = [one.replace(example, own) for one in found]
        return found

    def follow(self, heading: str) -> str:
        """Type the commands of a section and return what they print. Each must succeed."""
        return self.run(*self.commands(heading))

    def run(self, *lines: str) -> str:
        """Type commands and return what they print. Each must succeed."""
        printed = ""
        for command in lines:
            done = self.type(command)
            assert done.returncode == 0, f"{command}\n{done.stdout}"
            printed += done.stdout
        return printed

    def answering(self, command: str, *answers: str) -> subprocess.CompletedProcess[str]:
        """Type a command at a terminal, and these answers to its questions."""
        keyboard, terminal = os.openpty()
        try:
            os.write(keyboard, "".join(f"{one}\n" for one in answers).encode())
            return self.type(command, terminal)
        finally:
            os.close(keyboard)
            os.close(terminal)

    def type(self, command: str, terminal: int = subprocess.DEVNULL) -> subprocess.CompletedProcess[str]:
        """Type one command; its `stdout` has both streams, as a terminal shows them."""
        path = os.pathsep.join([str(Path(sys.executable).parent), os.environ["PATH"]])  # kubectl-dns is there
        environment = {"KUBECONFIG": str(self.kubeconfig), "PATH": path, "HOME": str(self.folder), "COLUMNS": "200"}
        environment["PYTHONPATH"] = os.pathsep.join([str(ROOT), str(ROOT / "providers")])
        return subprocess.run(  # noqa: S602 — a line of our own page
            command,
            shell=True,
            cwd=self.folder,
            env=environment,
            stdin=terminal,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            check=False,
            timeout=300,
        )
