"""Keeps other users of this machine, and other sites in the same browser, out of the console."""

import secrets
import threading
from email.message import Message
from http import HTTPStatus

from kubectl_dns.terminal.commands import spell_dns

HOST = "127.0.0.1"
BODY_LIMIT = 2**20
HEADERS = {
    "Content-Security-Policy": (
        "default-src 'none'; style-src 'self'; script-src 'self'; connect-src 'self'; img-src 'self'; "
        "form-action 'self'; frame-ancestors 'none'; base-uri 'none'"
    ),
    "X-Content-Type-Options": "nosniff",
    "Cache-Control": "no-store",
    "Referrer-Policy": "same-origin",
}
"""The headers of every response."""
_AGAIN = "If this browser had the console open, its history has the pages. Otherwise start `kubectl dns ui` again."


class RefusedError(Exception):
    """A request that gets no page. Its message must reveal nothing, because anybody may have sent it."""

    def __init__(self, message: str, status: HTTPStatus = HTTPStatus.FORBIDDEN) -> None:
        super().__init__(message)
        self.status = status


class Guard:
    """Exchanges keys for a cookie, and checks requests. Each check raises RefusedError."""

    def __init__(self, port: int) -> None:
        self._host = f"{HOST}:{port}"
        self.root = f"/{secrets.token_urlsafe(12)}/"
        """The path of all pages. Cookies ignore ports, so one for / would go to every server on this machine."""
        self._cookie = f"dnsapi={secrets.token_urlsafe(32)}"
        self._keys: set[str] = set()
        self._lock = threading.Lock()

    def new_address(self) -> str:
        """Return an address with a key that works once."""
        self._keys.add(key := secrets.token_urlsafe(32))
        return f"http://{self._host}/?key={key}"

    def check_host(self, headers: Message) -> None:
        """Refuse other names for this address. With one, any site could read the pages (DNS rebinding)."""
        if headers.get_all("Host") != [self._host]:
            raise RefusedError(f"The console answers only at {self._host}. With ssh -L, use that port on both sides.")

    def redeem(self, key: str) -> str:
        """Use up a key, and return the value for Set-Cookie."""
        with self._lock:
            if not any(_same(key, known) for known in self._keys):
                raise RefusedError(f"The key in this address is missing, wrong or used. It works once. {_AGAIN}")
            self._keys.remove(key)
        return f"{self._cookie}; Path={self.root}; HttpOnly; SameSite=Strict"

    def page_of(self, path: str, headers: Message) -> str:
        """Return the part of a path below the root, if the request has the cookie."""
        has_cookie = any(_same(cookie.strip(), self._cookie) for cookie in headers.get("Cookie", "").split(";"))
        if not (has_cookie and path.startswith(self.root)):
            raise RefusedError(f"This browser has not opened the address that the console printed. {_AGAIN}")
        return path.removeprefix(self.root)

    def body_length(self, headers: Message) -> int:
        """Return the length of a form that one of our own pages has sent."""
        if headers.get_all("Origin") != [f"http://{self._host}"]:
            raise RefusedError("Only the console's own pages may send this form.")
        length = headers.get("Content-Length", "")
        if not length.isdecimal() or "Transfer-Encoding" in headers:
            raise RefusedError("The request needs a Content-Length.", HTTPStatus.LENGTH_REQUIRED)
        if len(length) > len(str(BODY_LIMIT)) or int(length) > BODY_LIMIT:
            message = f"The form is larger than 1 MiB. For large manifests, run: {spell_dns('plan', filename='FILE')}"
            raise RefusedError(message, HTTPStatus.REQUEST_ENTITY_TOO_LARGE)
        return int(length)


def _same(given: str, secret: str) -> bool:
    return secrets.compare_digest(given.encode(), secret.encode())
