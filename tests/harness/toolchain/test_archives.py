"""Programs from archives, by a server of our own: checksums, half a download, a server that does not answer."""

import hashlib
import socket
import threading
from collections.abc import Iterator
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest

from e2e.toolchain import archives
from e2e.toolchain.archives import Archive, checked, get, member
from e2e.toolchain.progress import ProgramError
from e2e.toolchain.ways import UnreachableError
from tests.harness.toolchain.downloads import archive


class Quiet(SimpleHTTPRequestHandler):
    """Serves files and writes nothing about it."""

    def log_message(self, format: str, *arguments: object) -> None:  # noqa: A002 — the name of the base class
        pass


@pytest.fixture
def url(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[str]:
    monkeypatch.setattr(archives, "CONNECT_SECONDS", 60)
    (tmp_path / "files").mkdir()
    get.cache_clear()
    with ThreadingHTTPServer(("127.0.0.1", 0), partial(Quiet, directory=tmp_path / "files")) as server:
        threading.Thread(target=server.serve_forever).start()
        yield f"http://127.0.0.1:{server.server_port}"
        server.shutdown()


def test_a_program_comes_out_of_an_archive_whose_checksum_is_right(url: str, tmp_path: Path) -> None:
    packed = archive("linux/tool", b"program")
    (tmp_path / "files" / "tool.tar.gz").write_bytes(packed)
    right = hashlib.sha256(packed).hexdigest()
    way = Archive("Tool", tmp_path / "tool", lambda: member(checked(f"{url}/tool.tar.gz", right), "linux/tool"))

    assert way.get().read_bytes() == b"program"
    assert way.target.stat().st_mode & 0o111


def test_an_archive_with_another_checksum_is_refused(url: str, tmp_path: Path) -> None:
    (tmp_path / "files" / "tool").write_bytes(b"something else")
    way = Archive("Tool", tmp_path / "tool", lambda: checked(f"{url}/tool", "0" * 64))

    with pytest.raises(ProgramError, match="checksum does not match"):
        way.get()
    assert not way.target.exists()


def test_what_is_not_there_is_told_and_no_reason_to_give_the_server_up(url: str) -> None:
    with pytest.raises(ProgramError, match="404 File not found") as failure:
        get(f"{url}/none")
    assert not isinstance(failure.value, UnreachableError)


def test_half_a_download_is_no_program(tmp_path: Path) -> None:
    def broken() -> bytes:
        raise ConnectionResetError

    way = Archive("Tool", tmp_path / "tool", broken)
    with pytest.raises(ProgramError, match="ConnectionResetError"):
        way.get()
    assert not way.target.exists()


def test_a_server_that_says_nothing_is_given_up_soon(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(archives, "CONNECT_SECONDS", 0.2)
    with (
        socket.create_server(("127.0.0.1", 0)) as silent,
        pytest.raises(UnreachableError, match=r"no answer within 0\.2 s"),
    ):
        get(f"http://127.0.0.1:{silent.getsockname()[1]}/tool")


def test_a_server_that_is_not_there_is_told_at_once() -> None:
    with socket.create_server(("127.0.0.1", 0)) as closed:
        port = closed.getsockname()[1]
    with pytest.raises(UnreachableError, match="not reachable"):
        get(f"http://127.0.0.1:{port}/tool")
