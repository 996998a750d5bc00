"""What the documentation tells people to type, and the manifests that it shows; tests run both."""

import re
import shlex
from collections.abc import Iterator
from pathlib import Path

from e2e.kube import Document, load_documents
from libdnsapi import __version__
from tools.passages import IN_COMMANDS, rewrite

_FENCE = re.compile(r"^(?P<indent> *)```(?P<language>\w*)\n(?P<text>.*?)^(?P=indent)```$", re.MULTILINE | re.DOTALL)
_SHELL = frozenset({"", "sh", "bash", "console"})
_INDENTED = 4
_MENTIONED = 2
"""Words of a command that is only spoken of, such as `kubectl apply --force`."""
_PROGRAM = re.compile(r"(\w+=\S+ )?(make|kubectl|helm|python -m|docker|kind) \S")
_COMMENT = re.compile(r"\s{2,}# .*$")


def commands(page: Path, heading: str = "") -> list[str]:
    """Return the command lines of a page's code blocks in their order, continued lines joined, comments left out.

    In a block with `$ ` prompts only those lines are commands, what stands below them is output. With a `heading`,
    only its section is read.
    """
    found: list[str] = []
    for block in _blocks(section(read_with_local_files(page), heading)):
        prompted = [line[2:] for line in _joined(block) if line.startswith("$ ")]
        found += prompted or _joined(block)
    return [_COMMENT.sub("", command).strip() for command in found if not command.startswith("#")]


def inline(page: Path, heading: str = "") -> list[str]:
    """Return the commands that stand in a page's sentences, as `make`, `kubectl`, `helm` and `python -m` ones."""
    text = _FENCE.sub("", section(read_with_local_files(page), heading))
    found = (" ".join(code.split()) for code in re.findall(r"`([^`]+)`", text))
    return [code for code in found if _PROGRAM.match(code)]


def pasted(page: Path, heading: str = "") -> list[str]:
    """Return what people paste: the commands of blocks, and those in sentences that name what they are about."""
    # A plugin's name counts as one word.
    spoken = (line.replace("kubectl dns ", "kubectl-dns ") for line in inline(page, heading))
    whole = (line for line in spoken if sum(not word.startswith("-") for word in words(line)) > _MENTIONED)
    return [*commands(page, heading), *whole]


def manifests(page: Path, heading: str = "") -> list[Document]:
    """Return the Kubernetes objects of a page's YAML blocks; values files and fragments are left out."""
    fences = _FENCE.finditer(section(page.read_text(), heading))
    texts = [fence["text"] for fence in fences if fence["language"] == "yaml"]
    documents: list[object] = [one for text in texts for one in load_documents(text)]
    return [one for one in documents if isinstance(one, dict) and {"apiVersion", "kind"} <= one.keys()]


def words(command: str) -> list[str]:
    """Split a command as a shell does; variables in front of it are words too."""
    return shlex.split(command)


def from_checkout(command: str) -> str:
    """Return a command with the charts of the checkout in place of the packaged ones."""
    return re.sub(r"\b(dnsapi(?:-crds)?)-\d\S*\.tgz", r"charts/\1", command)


def read_with_local_files(page: Path) -> str:
    """Return a page whose commands name the files of `make dist`, because tests run before the release is published."""
    return rewrite(page.read_text(), IN_COMMANDS, {"version": __version__})


def section(text: str, heading: str) -> str:
    """Return the text under a heading, with its subsections; without a heading, all of it. Raises LookupError."""
    if not heading:
        return text
    # A comment in a block of code looks like a heading.
    prose = _FENCE.sub(lambda fence: " " * len(fence[0]), text)
    found = re.search(rf"^(#+) {re.escape(heading)}$", prose, re.MULTILINE)
    if found is None:
        raise LookupError(f"the page has no heading {heading!r}")
    following = re.compile(rf"^#{{1,{len(found[1])}}} ", re.MULTILINE).search(prose, found.end())
    return text[found.end() : following.start() if following else None]


def _blocks(text: str) -> Iterator[list[str]]:
    """Yield the lines of each block of code that is no other language's, without their indentation."""
    pieces: list[tuple[int, list[str]]] = [
        (fence.start(), _dedented(fence["text"].splitlines(), len(fence["indent"])))
        for fence in _FENCE.finditer(text)
        if fence["language"] in _SHELL
    ]
    plain = _FENCE.sub(lambda fence: "\n" * len(fence[0]), text)  # offsets stay comparable
    offset = 0
    block: list[str] = []
    for line in [*plain.splitlines(), ""]:
        if len(line) - len(line.lstrip()) >= _INDENTED:
            block.append(line.strip())
        elif block:
            pieces.append((offset, block))
            block = []
        offset += len(line) + 1
    return iter([lines for _, lines in sorted(pieces, key=lambda piece: piece[0])])


def _dedented(lines: list[str], indent: int) -> list[str]:
    return [line[indent:] for line in lines if line.strip()]


def _joined(lines: list[str]) -> list[str]:
    """Join lines that end in a backslash with the next one."""
    return re.sub(r"\\\n\s*", "", "\n".join(lines)).splitlines()
