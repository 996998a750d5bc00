"""Runs `kubectl dns ui` as a child process, and reads its pages without a browser."""

import os
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from http.cookiejar import CookieJar
from pathlib import Path
from urllib.parse import urlencode, urljoin
from urllib.request import HTTPCookieProcessor, ProxyHandler, Request, build_opener

from e2e.toolchain.progress import ProgramError

PROGRAM = Path(sys.executable).with_name("kubectl-dns")
_STOP_SECONDS = 30


@dataclass(frozen=True)
class Console:
    """A running console. Its `address` works once."""

    address: str
    process: subprocess.Popen[str]


class Client:
    """Has the cookie of one console."""

    def __init__(self, address: str) -> None:
        """Use up the key in the address."""
        cookies = CookieJar()
        self._opener = build_opener(ProxyHandler({}), HTTPCookieProcessor(cookies))
        self._opener.open(address).close()
        (cookie,) = cookies
        self._origin, self._root = urljoin(address, "/").removesuffix("/"), cookie.path

    def read(self, path: str, **form: str) -> str:
        """Return a page. With a form, send it by POST. Raises HTTPError."""
        url, body = f"{self._origin}{self._root}{path}", urlencode(form).encode() or None
        with self._opener.open(Request(url, body, {"Origin": self._origin})) as response:  # noqa: S310 — our console
            return str(response.read().decode())


@contextmanager
def running(kubeconfig: Path, *options: str, program: Path = PROGRAM) -> Iterator[Console]:
    """Yield a console that opens no browser. It runs in the kubeconfig's folder. Raises ProgramError."""
    command = [str(program), "ui", "--no-open", *options]
    environment = dict(os.environ, KUBECONFIG=str(kubeconfig))
    with subprocess.Popen(  # noqa: S603 — our own program
        command, env=environment, cwd=kubeconfig.parent, stdout=subprocess.PIPE, text=True
    ) as process:
        try:
            assert process.stdout is not None
            if not (address := process.stdout.readline().strip()):
                raise ProgramError(f"the console ended with exit code {process.wait()}")
            yield Console(address, process)
        finally:
            process.terminate()
            try:
                process.wait(_STOP_SECONDS)
            finally:
                process.kill()
