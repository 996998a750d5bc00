# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""The built plugin in Chromium, against the stack, as service accounts with the chart's roles."""

import re
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Locator, Page, expect

from e2e.browser.session import launched, session
from e2e.claims import DNS
from e2e.headlamp.hosts import serving
from e2e.headlamp.scene import DOMAIN, MANY, MARKUP, TEAM, ZONE, account, address, arrange
from e2e.stack.layout import ROOT
from e2e.suite.cluster import Cluster
from libdnsapi.api.status.states import summarise

Visit = Callable[[tuple[str, str], str], Page]
TENANT, OWNER, ONLY_RECORDS = ("dnsapi-tenant-view", TEAM), ("dnsapi-platform", ""), ("only-records", TEAM)
SCREENSHOTS = ROOT / ".local" / "headlamp-screenshots"
ICONS = re.compile(r"https://api\.(iconify\.design|simplesvg\.com|unisvg\.com)/")
"""Headlamp asks these hosts for icons. The session blocks the requests."""
REFUSALS = re.compile(r"Failed to load resource: .* status of (401|403|404|502)|Failed to fetch CRDs: .* is forbidden")
"""Chromium logs each failed request. Headlamp asks for much that these users may not read."""
CLOSED_EARLY = "WebSocket error: Event "
"""Headlamp logs this if a page is left before its watch has connected."""


@pytest.fixture(scope="module")
def browser(cluster: Cluster) -> Iterator[Browser]:
    arrange(cluster)
    expect.set_options(timeout=30_000)
    with launched() as chromium:
        yield chromium


@pytest.fixture
def visit(browser: Browser, cluster: Cluster, bundles: Path, tmp_path: Path) -> Iterator[Visit]:
    """Yield a function that opens a page as a user. The test's last page is saved as a screenshot."""
    with ExitStack() as servers, session(browser, width=1440, height=1200) as tab:

        def opened(user: tuple[str, str], path: str) -> Page:
            url = servers.enter_context(serving(account(cluster, *user, tmp_path), bundles, tmp_path))
            tab.page.goto(f"{url}/{path}")
            return tab.page

        tab.page.add_init_script("localStorage.tables_rows_per_page = 50")
        yield opened
        tab.page.screenshot(path=SCREENSHOTS / f"{tmp_path.name}.png")
        tab.page.close()
        tab.blocked[:] = [url for url in tab.blocked if not ICONS.match(url)]
        tab.errors[:] = [one for one in tab.errors if not REFUSALS.match(one) and not one.startswith(CLOSED_EARLY)]


def row(page: Page, text: str) -> Locator:
    return page.locator("tr", has_text=text)


def shows(page: Page, *texts: str) -> None:
    for text in texts:
        expect(page.locator("main")).to_contain_text(text)


def is_green(label: Locator) -> bool:
    red, green, blue, *_ = map(int, re.findall(r"\d+", label.evaluate("one => getComputedStyle(one).backgroundColor")))
    return green > max(red, blue)


def test_a_team_with_one_namespace_sees_its_records_with_values_and_states(visit: Visit, cluster: Cluster) -> None:
    page = visit(TENANT, "recordsets")

    records = cluster.kube.list(DNS, "RecordSet", TEAM)
    expect(page.locator("tbody tr")).to_have_count(len(records))
    for one in records:
        found = page.locator(f"tr:has(a[href$='/{TEAM}/{one['metadata']['name']}'])")
        expect(found.locator("td")).to_contain_text(
            [one["spec"]["type"], summarise(one).state.value, one["status"]["shortValues"]]
        )
    shows(page, f"many.{DOMAIN}", f"lost [{TEAM}/misspelt]", "RecordSetConflict")
    expect(page.locator("main")).not_to_contain_text("You may not")


def test_a_live_record_with_a_warning_is_not_green_and_says_why(visit: Visit, cluster: Cluster) -> None:
    page = visit(TENANT, "recordsets")

    assert is_green(row(page, "many.").get_by_text("Live"))
    assert not is_green(row(page, "HiddenByDelegation").get_by_text("Live"))
    page.get_by_role("link", name="hidden.").click()
    warning = cluster.kube.get(DNS, "RecordSet", TEAM, "hidden")["status"]["warnings"][0]
    expect(page.get_by_role("alert").filter(has_text=warning["reason"])).to_contain_text(warning["message"])
    expect(row(page, "HiddenByDelegation")).to_contain_text("Warning")


def test_the_details_have_all_values_and_follow_a_change(visit: Visit, cluster: Cluster) -> None:
    page = visit(TENANT, f"recordsets/{TEAM}/many")
    shows(page, *MANY)

    cluster.programmed(*cluster.apply(address("many", *MANY, "203.0.113.7")))

    expect(page.get_by_text("203.0.113.7", exact=True)).to_be_visible()


def test_the_details_say_when_the_object_is_deleted(visit: Visit, cluster: Cluster) -> None:
    (record,) = cluster.apply(address("brief", "192.0.2.7", zone={"name": "misspelt"}))
    page = visit(TENANT, f"recordsets/{TEAM}/brief")
    shows(page, "192.0.2.7")

    cluster.delete(record)

    shows(page, f"Cannot read RecordSet {TEAM}/brief", "It was not found.")


def test_the_search_finds_a_value_that_the_list_leaves_out(visit: Visit) -> None:
    page = visit(OWNER, "recordsets")
    expect(row(page, f"taken.{DOMAIN}")).to_have_count(2)
    expect(page.locator("main")).not_to_contain_text(MANY[-1])

    page.get_by_role("button", name="Show/Hide search").click()
    page.locator("main").get_by_placeholder("Search").fill(MANY[-1])

    expect(page.locator("tbody tr")).to_have_text([re.compile(f"^many.{DOMAIN}")])


def test_markup_and_control_characters_stay_text(visit: Visit, cluster: Cluster) -> None:
    about = {"apiVersion": DNS, "kind": "RecordSet", "namespace": TEAM, "name": "markup"}
    event = {"involvedObject": about, "type": "Normal", "reason": "<b>Odd</b>\u202e", "message": f"{MARKUP}\x1b[2J\n"}
    cluster.apply({"apiVersion": "v1", "kind": "Event", "metadata": {"namespace": TEAM, "name": "markup"}, **event})

    page = visit(TENANT, f"recordsets/{TEAM}/markup")

    expect(page.get_by_text(MARKUP, exact=True)).to_be_visible()
    shows(page, r"<b>Odd</b>\u202e", rf"{MARKUP}\x1b[2J\n")
    expect(page.locator("main img, main b")).to_have_count(0)
    assert not {"\u202e", "\x1b"} & set(page.content())


def test_a_grant_shows_allowed_names_and_waiting_deletions(visit: Visit, cluster: Cluster) -> None:
    page = visit(TENANT, "zonegrants")

    expect(row(page, DOMAIN)).to_contain_text(".* (A, ")
    page.get_by_role("link", name=DOMAIN).click()

    (grant,) = cluster.kube.list(DNS, "ZoneGrant", TEAM)
    expect(row(page, "192.0.2.3")).to_contain_text(grant["spec"]["deletions"]["records"][0]["dueAt"])


def test_a_team_without_zones_is_sent_to_its_grants(visit: Visit) -> None:
    shows(visit(TENANT, "zones"), "No Zones in the chosen namespaces. ZoneGrants show")


def test_the_owner_sees_the_zone_and_only_headlamps_editor_can_change_it(visit: Visit, cluster: Cluster) -> None:
    page = visit(OWNER, "zones")

    expect(row(page, DOMAIN)).to_contain_text("Live")
    page.get_by_role("link", name=DOMAIN).click()

    zone = cluster.kube.get(DNS, "Zone", ZONE["namespace"], ZONE["name"])
    shows(page, *zone["status"]["nameServers"], "On (1h delay)", "e2e.example.org/team: true")
    expect(page.get_by_role("button", name="Edit")).to_be_visible()
    expect(page.get_by_role("button", name="Delete")).to_have_count(0)


@pytest.mark.parametrize(
    ("path", "said"),
    [
        ("zones", f"You may not read Zones in {TEAM}"),
        ("zones/e2e-platform/shared", "You may not read Zone e2e-platform/shared"),
        (f"recordsets/{TEAM}/taken", f"You may not read Events in {TEAM}"),
    ],
)
def test_what_cannot_be_read_is_said_and_is_no_empty_list(visit: Visit, path: str, said: str) -> None:
    page = visit(ONLY_RECORDS, path)

    shows(page, said)
    expect(page.locator("main")).not_to_contain_text(re.compile("No (Zones|data|recent)"))


def test_a_user_without_a_namespace_is_told_how_to_choose_one(visit: Visit) -> None:
    page = visit(("system:basic-user", ""), "recordsets")

    shows(page, "You may not read RecordSets in all namespaces", "Allowed namespaces")


def test_a_failing_api_server_gives_a_message_and_no_empty_list(visit: Visit) -> None:
    page = visit(TENANT, f"recordsets/{TEAM}/many")
    shows(page, MANY[0])
    page.route(re.compile(r"/apis/.*/recordsets(\?|$)"), lambda route: route.fulfill(status=502))

    page.get_by_role("button", name="Back").click()

    shows(page, f"Cannot read RecordSets in {TEAM}")
    expect(page.locator("main")).not_to_contain_text(re.compile("No (RecordSets|data)"))
