# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""States and actions are always in sight. At 1,280 pixels no ordinary row wraps. The cluster is in memory."""

from collections.abc import Callable, Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest
from playwright.sync_api import Browser

from e2e.browser.person import Person
from e2e.browser.session import session
from e2e.kube import Document
from tests.kubectl_dns.commands.ui.clients import Start
from tests.kubectl_dns.commands.ui.conftest import start  # noqa: F401 — a fixture
from tests.kubectl_dns.commands.ui.real_names import (
    ACM,
    DEEPEST,
    DKIM,
    DOMAIN,
    SHARED,
    ZONE,
    list_long_names,
    list_records,
)
from tests.kubectl_dns.histories import RecordedCluster

Open = Callable[[list[Document]], Person]
WIDTHS = (390, 640, 800, 1201, 1280)
"""At 1,201 pixels, the tables have the least room for columns."""
LINE_PIXELS = 40
"""A row with one line of text is lower than this, and a row with two lines is higher."""
FEWEST_CHARACTERS = 40
"""Of a value. This shows an IPv6 address whole, and tells two load balancers apart."""

_COUNT_CHARACTERS = """cells => cells.map(cell => {
    const code = cell.querySelector("code");
    const letters = document.createRange();
    letters.setStart(code.firstChild, 0);
    letters.setEnd(code.firstChild, 1);
    const room = cell.clientWidth - parseFloat(getComputedStyle(cell).paddingRight);
    return Math.floor(room / letters.getBoundingClientRect().width);
})"""
_MEASURE_ROWS = """table => [...table.tBodies[0].rows].map(row => ({
    text: row.innerText,
    height: row.getBoundingClientRect().height,
    starts: [...row.cells].slice(1).map(cell => {
        const content = document.createRange();
        content.selectNodeContents(cell);
        return Math.round(content.getBoundingClientRect().left);
    }),
}))"""


@pytest.fixture
def open_console(
    start: Start,  # noqa: F811 — the imported fixture
    browser: Browser,
    screenshots: Path,
    monkeypatch: pytest.MonkeyPatch,
) -> Iterator[Open]:
    """Yield a function that shows these objects to an administrator."""
    with ExitStack() as endings:

        def opened(objects: list[Document]) -> Person:
            client = start(RecordedCluster(monkeypatch, *objects), ZONE["namespace"])
            tab = endings.enter_context(session(browser, width=1280))
            tab.page.goto(client.console.guard.new_address(), wait_until="commit")
            tab.page.get_by_role("heading", name="Start").wait_for()
            tab.page.wait_for_load_state()
            return Person(tab, Path(), screenshots)

        yield opened


def check_table(person: Person, title: str) -> None:
    """Assert that a table fits, that its columns line up, and that only rows with a problem have a second line."""
    table = person.page.get_by_role("table", name=title, exact=True)
    assert table.evaluate("table => table.parentNode.scrollWidth - table.parentNode.clientWidth") == 0

    rows = table.evaluate(_MEASURE_ROWS)
    assert [row["text"] for row in rows if row["height"] > LINE_PIXELS and "Conflict" not in row["text"]] == []
    # A name without records has no content in the other columns.
    starts = {tuple(row["starts"]) for row in rows if len(row["starts"]) > 1}
    assert len(starts) == 1


@pytest.mark.parametrize("count", [16, pytest.param(500, marks=pytest.mark.repetition)])
def test_columns_line_up_and_no_ordinary_row_wraps(open_console: Open, count: int) -> None:
    owner = open_console([SHARED, *list_records(count)])

    owner.click("Names")
    assert f"{count} record sets of {count}" in owner.text
    owner.inspect(f"layout-{count}-names")
    check_table(owner, "Records")

    owner.click("Start", DOMAIN)
    owner.inspect(f"layout-{count}-zone")
    check_table(owner, "Tree of names")
    assert owner.page.get_by_role("row").filter(has_text="checkout").count() == 2

    # The list cuts the key. The keyboard reaches the page that has all of it.
    owner.press(f"mail-2027._domainkey.{DOMAIN}")
    assert DKIM in owner.text.replace('" "', "")
    owner.inspect(f"layout-{count}-key")


def list_faults(person: Person, name: str) -> list[str]:
    """Take a screenshot. Return the tables that scroll sideways, or leave their values too little room."""
    person.inspect(f"long-{name}")
    faults = []
    for table in person.page.get_by_role("table").all():
        title = table.get_attribute("aria-label")
        if excess := table.evaluate("table => table.parentNode.scrollWidth - table.parentNode.clientWidth"):
            faults.append(f"{name}: {title} is {excess} px too wide")
        characters = table.locator("td.values:has(code)").evaluate_all(_COUNT_CHARACTERS)
        if characters and min(characters) < FEWEST_CHARACTERS:
            faults.append(f"{name}: {title} shows {min(characters)} characters")
    return faults


def test_long_names_leave_room_for_the_values_on_every_page(open_console: Open) -> None:
    owner = open_console(list_long_names())
    faults = list_faults(owner, "start")

    for name, clicks in {
        "names": ["Names"],
        "name": [f"{ACM}.{DOMAIN}"],
        "zone": [f"Zone dns-platform/{DOMAIN}"],
        "history": ["History"],
        "unmanaged": ["Back to the Zone", "Records"],
        "rivals": [f"checkout.{DOMAIN}"],
        "deletions": ["Deletions"],
        "confirm": ["Delete now…"],
        "undo": ["Deletions", "Bring back"],
    }.items():
        owner.click(*clicks)
        faults += list_faults(owner, name)
    owner.click("Preview")
    owner.page.get_by_label("Zone", exact=True).select_option(f"dns-platform/{DOMAIN}")
    owner.preview(f"mail-2027._domainkey.{DOMAIN}", "TXT", DKIM.replace("MIIB", "MIIC"))
    faults += list_faults(owner, "preview")
    assert not faults, "\n".join(faults)


def test_states_and_actions_stay_in_sight_beside_long_names(open_console: Open) -> None:
    owner = open_console([*list_long_names(), DEEPEST])
    hidden = {}

    for name, clicks in {
        "start": ["Start"],
        "names": ["Names"],
        "name": [f"{ACM}.{DOMAIN}"],
        "zone": [f"Zone dns-platform/{DOMAIN}"],
        "history": ["History"],
        "export": ["Back to the Zone", "Export"],
        "deletions": ["Deletions"],
        "confirm": ["Delete now…"],
    }.items():
        owner.click(*clicks)
        for width in WIDTHS:
            owner.page.set_viewport_size({"width": width, "height": 800})
            owner.page.screenshot(path=owner.screenshots / f"sight-{width}-{name}.png", full_page=True, caret="initial")
            if found := owner.list_out_of_sight():
                hidden[name, width] = found

    assert hidden == {}
