"""Somebody who has the console in a browser, and a terminal with the same kubeconfig."""

import json
import os
import subprocess
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from playwright.sync_api import FloatRect, Locator, Page, expect

from e2e.browser.console import PROGRAM
from e2e.browser.session import Session
from e2e.kube import Document
from e2e.polling import eventually

_MOST_TABS = 150
_MARGIN_PIXELS = 14
_CLICK_MILLISECONDS = 30
_FIND_OUT_OF_SIGHT = """elements => elements.filter(element => {
    const box = element.getBoundingClientRect();
    const frame = (element.closest(".scroll") ?? document.documentElement).getBoundingClientRect();
    const overlaps = element.matches("td, th") && element.scrollWidth > element.clientWidth + 1;
    return overlaps || box.width === 0 || box.left < frame.left - 1 || box.right > frame.right + 1;
}).map(element => element.innerText)"""


@dataclass(frozen=True)
class Person:
    """Finds things by their roles and names, as a screen reader does."""

    session: Session
    kubeconfig: Path
    screenshots: Path

    @property
    def page(self) -> Page:
        """The tab."""
        return self.session.page

    @property
    def text(self) -> str:
        """The visible text between header and footer."""
        return self.page.get_by_role("main").inner_text()

    def control(self, name: str, row: str = "") -> Locator:
        """Return the first link or button with this name, in the table row that has the text `row` if one is given."""
        scope = self.page.get_by_role("row").filter(has_text=row) if row else self.page
        link, button = (
            scope.get_by_role("link", name=name, exact=True),
            scope.get_by_role("button", name=name, exact=True),
        )
        return link.or_(button).first

    def click(self, *names: str, row: str = "") -> None:
        """Click links or buttons, each of which loads a page."""
        for name in names:
            with self.page.expect_navigation():
                self.control(name, row).click()

    def send_twice(self, name: str) -> None:
        """Double-click the button of a form. The second click comes while the first request is under way."""
        button = self.control(name)
        button.scroll_into_view_if_needed()
        box = button.bounding_box()
        assert box is not None
        self.page.mouse.dblclick(box["x"] + box["width"] / 2, box["y"] + box["height"] / 2, delay=_CLICK_MILLISECONDS)
        # The browser aborts the first request, which would fail a wait for a navigation.
        expect(button).to_have_count(0)
        self.page.get_by_role("contentinfo").wait_for()
        self.page.wait_for_load_state()

    def search(self, text: str) -> None:
        """Use the search box."""
        self.page.get_by_role("searchbox").fill(text)
        self.click("Search")

    def preview(self, name: str, record_type: str, values: str) -> None:
        """Send the form for a new record."""
        self.page.get_by_label("Full name").fill(name)
        self.page.get_by_label("Type", exact=True).select_option(record_type)
        self.page.get_by_label("Values").fill(values)
        self.click("Preview the record")

    def paste(self, manifests: str) -> None:
        """Send the form for manifests."""
        self.page.get_by_label("YAML").fill(manifests)
        self.click("Preview the manifests")

    def copy_manifest(self) -> str:
        """Click the manifest's copy button, and return the clipboard."""
        self.page.context.grant_permissions(["clipboard-read", "clipboard-write"])
        self.page.locator("#manifest").get_by_role("button").click()
        self.control("Copied").wait_for()
        return str(self.page.evaluate("navigator.clipboard.readText()"))

    def tab_to(self, target: Locator) -> None:
        """Press Tab until the target has the focus, which must be visible."""
        element = target.element_handle()
        for _ in range(_MOST_TABS):
            self.page.keyboard.press("Tab")
            if element.evaluate("one => one === document.activeElement"):
                assert element.evaluate("one => getComputedStyle(one).outlineStyle") != "none"
                return
        raise AssertionError(f"the keyboard does not reach {target}")

    def press(self, name: str) -> None:
        """Like `click`, with the keyboard."""
        self.tab_to(self.control(name))
        with self.page.expect_navigation():
            self.page.keyboard.press("Enter")

    def refresh_until(self, holds: Callable[[], bool]) -> None:
        """Refresh until the controllers have followed."""

        def look() -> str:
            self.click("Refresh")
            return self.text

        eventually(look, lambda _: holds(), pause=0.5)

    def table(self, title: str, *columns: str) -> list[tuple[str, ...]]:
        """Return some columns of a table, with single spaces between words."""
        head, *rows = self.page.get_by_role("table", name=title, exact=True).evaluate(
            "table => [...table.rows].map(row => [...row.cells].map(cell => cell.innerText))"
        )
        return [tuple(" ".join(row[head.index(one)].split()) for one in columns) for row in rows]

    def list_out_of_sight(self) -> list[str]:
        """Return the names, namespaces, states and actions that are hidden, overlap, or need scrolling sideways."""
        wanted = self.page.get_by_role("main").locator(".whole, .badge, .button, form button, tbody .short")
        return list(wanted.evaluate_all(_FIND_OUT_OF_SIGHT))

    def photograph(self, name: str, end: Locator) -> None:
        """Take a screenshot that ends just below an element. It replaces the one that `inspect` took."""
        bottom = end.evaluate("element => element.getBoundingClientRect().bottom + scrollY")
        width = self.page.evaluate("innerWidth")
        clip = FloatRect(x=0, y=0, width=width, height=bottom + _MARGIN_PIXELS)
        self.page.screenshot(path=self.screenshots / f"{name}.png", full_page=True, caret="initial", clip=clip)

    def inspect(self, name: str) -> None:
        """Take a screenshot. The page must pass axe, and must neither show backticks nor scroll sideways."""
        # To hide the caret, Playwright would change the page's styles.
        self.page.screenshot(path=self.screenshots / f"{name}.png", full_page=True, caret="initial")
        assert "`" not in self.text, f"{name} shows backticks"
        violations = self.session.violations()
        assert not violations, "\n".join([name, *violations])
        excess = self.page.locator("html").evaluate("one => one.scrollWidth - one.clientWidth")
        assert excess == 0, f"{name} is {excess} px too wide"

    def run(self, command: str, given: str = "") -> str:
        """Return the output of a command of `kubectl dns`. Its exit code may be a verdict, so it is not checked."""
        words = [str(PROGRAM), *command.split()]
        environment = dict(os.environ, KUBECONFIG=str(self.kubeconfig))  # as for the console: advice repeats a flag
        done = subprocess.run(words, env=environment, input=given, capture_output=True, text=True, check=False)  # noqa: S603 — our own
        assert done.stdout, done.stderr
        return done.stdout

    def json(self, command: str, given: str = "") -> Document:
        """Return the output of a command with `-o json`."""
        return dict(json.loads(self.run(f"{command} -o json", given)))

    def apply(self, manifests: str) -> None:
        """Apply manifests with kubectl."""
        command = ["kubectl", "apply", "--server-side", "--filename=-", f"--kubeconfig={self.kubeconfig}"]
        subprocess.run([*command, f"--cache-dir={self.kubeconfig.parent}"], input=manifests, text=True, check=True)  # noqa: S603 — fixed
