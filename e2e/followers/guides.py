"""Plays a guide's sections: saves the files that it shows, types its commands, and compares their output."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import partial

from e2e.nameservers.programs import find_dig
from e2e.nameservers.server import HOST
from e2e.polling import eventually
from e2e.switch.reader import Reader

_BLOCK = re.compile(r"^```(yaml|console)\n(.*?)^```$", re.MULTILINE | re.DOTALL)
_REPEATED = ("dig ", "kubectl get ", "kubectl dns zones ", "kubectl delete zone ")
"""A person would repeat these until they show the result."""
_VARIES = re.compile(r"\b\d+[smh](\d+s)?\b|\d{4}-\d\d-\d\dT[\d:]+Z|ns-\d+\.awsdns-\d+\.[a-z.]+|\b[0-9a-f]{12}\b")
"""Ages, times, Route 53's name servers and hashes."""


def _plain(text: str) -> str:
    return " ".join(_VARIES.sub("_", text).split())


def shows(shown: str, printed: str) -> bool:
    """Return True if a command printed what the page shows. `...` stands for any text."""
    pieces = shown.split("...")
    return re.fullmatch(".*".join(re.escape(_plain(one)) for one in pieces), _plain(printed)) is not None


@dataclass
class Guide:
    """`servers` has the local port for each server that the page asks with dig."""

    reader: Reader
    servers: Mapping[str, int]

    def own(self, text: str) -> str:
        """Return a text with the reader's words in place of the examples."""
        for example, own in self.reader.own_words.items():
            text = text.replace(example, own)
        return text

    def sections(self) -> Iterator[str]:
        """Play the whole page, and yield each heading when its section is done."""
        for section in re.split(r"^##+ ", self.own(self.reader.page.read_text()), flags=re.MULTILINE):
            for language, text in _BLOCK.findall(section):
                if language == "console":
                    for step in re.split(r"^\$ ", text.replace("\\\n", ""), flags=re.MULTILINE)[1:]:
                        self._play(*step.split("\n", 1))
                elif text.startswith("# "):
                    (self.reader.folder / text.split()[1]).write_text(text)
            yield section.partition("\n")[0]

    def _play(self, command: str, shown: str) -> None:
        if command.startswith(_REPEATED):
            eventually(partial(self._type, command), partial(shows, shown), pause=1, what=f"{command}\n{shown}")
        else:
            printed = self._type(command)
            assert shows(shown.replace("[y/N]: y", "[y/N]:"), printed), f"{command}\n{printed}"

    def _type(self, command: str) -> str:
        if command.startswith("dig "):
            server, question = command.removeprefix("dig +short @").split(" ", 1)
            command = f"{find_dig()} +short @{HOST} -p {self.servers[server]} {question}"
        done = self.reader.answering(re.sub(r"--timeout=\w+", "--timeout=2m", command), "y")
        with (self.reader.folder / "typed").open("a") as log:
            log.write(f"$ {command}\n{done.stdout}")
        assert done.returncode == 0, f"{command}\n{done.stdout}"
        return done.stdout
