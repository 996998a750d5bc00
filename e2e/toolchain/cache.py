"""The cache of outside programs. It lies outside the checkout, so that a fresh clone finds what was got before."""

import fcntl
import hashlib
import os
import shutil
import tempfile
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path

from e2e.toolchain.progress import say


def cache_root() -> Path:
    """Return `$DNSAPI_CACHE`, else `$XDG_CACHE_HOME/dnsapi`, else `~/.cache/dnsapi`."""
    if chosen := os.environ.get("DNSAPI_CACHE"):
        return Path(chosen).absolute()
    xdg = os.environ.get("XDG_CACHE_HOME")
    return (Path(xdg) if xdg else Path.home() / ".cache") / "dnsapi"


def digest(files: Iterable[Path], *texts: str) -> str:
    """Return 16 hex digits that change with the content of a file or with a text (flags, versions)."""
    total = hashlib.sha256()
    for file in files:
        total.update(hashlib.sha256(file.read_bytes()).digest())
    for text in texts:
        total.update(hashlib.sha256(text.encode()).digest())
    return total.hexdigest()[:16]


def make_once(target: Path, make: Callable[[Path], None]) -> Path:
    """Return `target`; where it is missing `make` writes it, to a draft that gets the name when it is whole.

    Of several callers at once, in any process, one makes it and the others wait.
    """
    if target.is_file():
        return target
    target.parent.mkdir(parents=True, exist_ok=True)
    with _locked(target.with_suffix(".lock")):
        if target.is_file():  # another caller made it while we waited
            return target
        for left in target.parent.glob(f".{target.name}-*"):  # by somebody who was killed
            shutil.rmtree(left, ignore_errors=True)
        with tempfile.TemporaryDirectory(dir=target.parent, prefix=f".{target.name}-") as folder:
            draft = Path(folder) / target.name
            make(draft)
            draft.chmod(0o755)
            draft.replace(target)
    return target


@contextmanager
def _locked(path: Path) -> Iterator[None]:
    with path.open("w") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            say(f"waiting for another process that gets {path.stem}")
            fcntl.flock(lock, fcntl.LOCK_EX)
        yield
