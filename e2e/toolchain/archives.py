"""Programs from the archives that their projects publish, checked by the checksums beside them."""

import hashlib
import http.client
import io
import platform
import tarfile
import urllib.error
import urllib.request
from collections.abc import Callable
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from queue import Empty, Queue
from threading import Thread

import yaml

from e2e.guard.sitecustomize import DOWNLOADS
from e2e.toolchain.cache import make_once
from e2e.toolchain.progress import ProgramError, say
from e2e.toolchain.ways import UnreachableError

CONNECT_SECONDS = 5.0
"""How long a server may take to begin its answer: its name looked up, connected, greeted, asked."""
_READ_SECONDS = 30.0
_Answer = http.client.HTTPResponse | Exception


@dataclass(frozen=True)
class Archive:
    """A program that `content` downloads, to the file `target`; `project` publishes it."""

    project: str
    target: Path
    content: Callable[[], bytes]

    @property
    def label(self) -> str:
        """What people call it."""
        return f"the archives of {self.project}"

    def obstacle(self) -> str:
        """Return nothing: whether a server can be reached is known when it was asked."""
        return ""

    def get(self) -> Path:
        """Download the program. Raises ProgramError."""
        return make_once(self.target, self._download)

    def _download(self, draft: Path) -> None:
        say(f"downloading {draft.name} from {self.label} (the first time only)")
        try:
            draft.write_bytes(self.content())
        except (OSError, http.client.HTTPException, LookupError, tarfile.TarError, yaml.YAMLError) as error:
            raise ProgramError(f"not readable ({type(error).__name__}: {error})") from error


@cache
def get(url: str) -> bytes:
    """Return what a server has at `url`. Raises UnreachableError, OSError, HTTPException."""
    answers: Queue[_Answer] = Queue()
    Thread(target=_open, args=(url, answers), name=DOWNLOADS, daemon=True).start()
    try:
        answer = answers.get(timeout=CONNECT_SECONDS)
    except Empty:
        raise UnreachableError(f"no answer within {CONNECT_SECONDS:g} s: {url}") from None
    if isinstance(answer, urllib.error.HTTPError):
        answer.close()
        raise ProgramError(f"{answer.code} {answer.reason}: {url}") from answer
    if isinstance(answer, Exception):
        raise UnreachableError(f"not reachable ({getattr(answer, 'reason', answer)}): {url}") from answer
    with answer:
        return answer.read()


def _open(url: str, answers: Queue[_Answer]) -> None:
    """In a thread of its own: the look-up of a name cannot be told when to give up."""
    try:
        answers.put(urllib.request.urlopen(url, timeout=_READ_SECONDS))  # noqa: S310 — https constants of ours
    except Exception as error:
        answers.put(error)


def checked(url: str, expected: str, algorithm: str = "sha256") -> bytes:
    """Return the content of `url` if its checksum is as `expected`. Raises ProgramError."""
    content = get(url)
    if hashlib.new(algorithm, content).hexdigest() != expected:
        raise ProgramError(f"the checksum does not match: {url}")
    return content


def member(archive: bytes, name: str) -> bytes:
    """Return a file of a compressed tar archive. Raises KeyError, TarError."""
    with tarfile.open(fileobj=io.BytesIO(archive), mode="r:gz") as tar:
        file = tar.extractfile(name)
        if file is None:
            raise KeyError(name)
        return file.read()


def system() -> str:
    """Return this system as Go names it."""
    return platform.system().lower()


def machine() -> str:
    """Return this processor as Go names it."""
    return {"x86_64": "amd64", "aarch64": "arm64"}.get(platform.machine(), platform.machine())
