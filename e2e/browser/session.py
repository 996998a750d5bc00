"""Chromium for tests: a script error or a request beyond loopback fails the test, and axe checks accessibility."""

import os
from collections.abc import Iterator
from contextlib import closing, contextmanager
from typing import Literal
from urllib.parse import urlsplit

from playwright.sync_api import Browser, BrowserContext, ConsoleMessage, Page, Route, sync_playwright

from e2e.guard.sitecustomize import is_local
from e2e.toolchain.chromium import find_axe, find_chromium, font_variables

WCAG_22_AA = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa"]
_OPTIONS = (
    "--disable-gpu",
    "--disable-quic",
    "--no-proxy-server",
    # Also stops what Playwright cannot intercept: redirects, WebSockets and the browser's own requests.
    "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost",
)
# Without `preload`, axe fetches no style sheets, which the page's policy would refuse.
_RUN_AXE = """async tags =>
    (await axe.run({runOnly: tags, preload: false, resultTypes: ["violations"]})).violations"""


class Session:
    """One tab with its own cookies. A test that expects an entry of `errors` or `blocked` removes it."""

    def __init__(self, context: BrowserContext) -> None:
        """Watch all pages of the context, and open one."""
        self.errors: list[str] = []
        self.blocked: list[str] = []
        context.route(_leaves_loopback, _abort)
        context.on("request", lambda request: self._note_request(request.url))
        context.on("weberror", lambda failure: self.errors.append(f"script error: {failure.error}"))
        context.on("console", self._note_message)
        self.page: Page = context.new_page()
        self.page.on("websocket", lambda socket: self._note_request(socket.url))

    def violations(self) -> list[str]:
        """Return what axe finds against WCAG 2.2 AA on the current page."""
        # The debugger runs the script, so the page's Content-Security-Policy stays enforced.
        self.page.evaluate(f"() => {{ if (!window.axe) {{ {find_axe().read_text()}\n}} }}")
        found = self.page.evaluate(_RUN_AXE, WCAG_22_AA)
        return [f"{rule['id']}: {node['html']}: {node['failureSummary']}" for rule in found for node in rule["nodes"]]

    def _note_request(self, url: str) -> None:
        if _leaves_loopback(url):
            self.blocked.append(url)

    def _note_message(self, message: ConsoleMessage) -> None:
        source = message.location["url"]
        if message.type == "error" and not _leaves_loopback(source):  # `blocked` has the others
            self.errors.append(f"{message.text} ({source})")


@contextmanager
def launched() -> Iterator[Browser]:
    """Yield a headless Chromium. Raises ProgramError."""
    program = find_chromium()
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(
            executable_path=program, args=_OPTIONS, env={**os.environ, **font_variables(program)}
        )
        with closing(browser):
            yield browser


@contextmanager
def session(
    browser: Browser,
    *,
    width: int = 1280,
    height: int = 800,
    scheme: Literal["light", "dark"] = "light",
    has_script: bool = True,
) -> Iterator[Session]:
    """Yield a new session. At its end, raises AssertionError if it has errors or blocked requests."""
    context = browser.new_context(
        viewport={"width": width, "height": height}, color_scheme=scheme, java_script_enabled=has_script
    )
    with closing(context):
        opened = Session(context)
        yield opened
    assert not opened.blocked, f"requests beyond loopback: {opened.blocked}"
    assert not opened.errors, f"errors in the browser: {opened.errors}"


def _leaves_loopback(url: str) -> bool:
    address = urlsplit(url)
    return address.scheme in {"http", "https", "ws", "wss"} and not is_local(address.hostname or "")


def _abort(route: Route) -> None:
    route.abort()
