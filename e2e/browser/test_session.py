# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""The browser's own checks can fail."""

from http.server import BaseHTTPRequestHandler, HTTPServer
from select import select

import pytest
from playwright.sync_api import Browser

from e2e.browser.session import session

POLICY = """<meta http-equiv="Content-Security-Policy" content="default-src 'none'">"""


@pytest.mark.parametrize("script", ["throw new Error('broken')", "console.error('broken')"])
def test_an_error_of_a_script_fails_the_session(browser: Browser, script: str) -> None:
    with pytest.raises(AssertionError, match="broken"), session(browser) as tab:
        tab.page.set_content(f"<script>{script}</script>")


def test_a_request_to_another_host_is_blocked_and_fails_the_session(
    browser: Browser, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("e2e.browser.session.is_local", lambda _: False)  # so our own server can be that host
    with HTTPServer(("127.0.0.1", 0), BaseHTTPRequestHandler) as server:
        with pytest.raises(AssertionError, match=r"beyond loopback.*icon"), session(browser) as tab:
            tab.page.set_content(f'<img src="http://127.0.0.1:{server.server_port}/icon">')
        assert select([server], [], [], 0)[0] == []


def test_axe_finds_violations_while_the_policy_of_the_page_is_enforced(browser: Browser) -> None:
    with session(browser) as tab:
        tab.page.set_content(f'<html lang="en"><title>A</title>{POLICY}<script>document.title = "B"</script><input>')
        assert [one.partition(":")[0] for one in tab.violations()] == ["label"]
        assert tab.page.title() == "A"
        assert "Content Security Policy" in tab.errors.pop()
