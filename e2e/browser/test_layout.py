# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""At 1,280 pixels, the columns of the lists line up and no ordinary row wraps. The cluster is in memory."""

from collections.abc import Callable, Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest
from playwright.sync_api import Browser

from e2e.browser.person import Person
from e2e.browser.session import session
from e2e.kube import Document
from tests.apiserver.manifests import changed
from tests.kubectl_dns.commands.ui.clients import Start
from tests.kubectl_dns.commands.ui.conftest import start  # noqa: F401 — a fixture
from tests.kubectl_dns.commands.ui.records import refusal
from tests.kubectl_dns.histories import RecordedCluster
from tests.kubectl_dns.memory_cluster import claim, zone

Open = Callable[[list[Document]], Person]
DOMAIN, ZONE = "example.org", {"namespace": "dns-platform", "name": "example.org"}
DKIM = "v=DKIM1; k=rsa; p=" + "MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEAu5oIUrFDWZK7F4thFxpZa2or6jBEX3cSL6b2" * 5
BALANCER = "k8s-ingress-nginx-5f3c9a1b2d-0123456789abcdef.elb.eu-central-1.amazonaws.com"
TEAMS = ("shop", "payments", "customer-portal", "data-science", "internal-tools")
LINE_PIXELS = 40
"""A row with one line of text is lower than this, and a row with two lines is higher."""

_MEASURE_ROWS = """table => [...table.tBodies[0].rows].map(row => ({
    text: row.innerText,
    height: row.getBoundingClientRect().height,
    starts: [...row.cells].slice(1).map(cell => {
        const content = document.createRange();
        content.selectNodeContents(cell);
        return Math.round(content.getBoundingClientRect().left);
    }),
}))"""


def record(namespace: str, name: str, record_type: str, body: Document, **changes: object) -> Document:
    """Return a live RecordSet with the object name that `kubectl dns create` would give it."""
    full_name = f"{name}.{DOMAIN}".removeprefix("@.")
    made = claim(f"{full_name}-{record_type.lower()}", metadata__namespace=namespace, status__fqdn=full_name)
    made["spec"].pop("a")
    made["spec"] |= {"zoneRef": ZONE, "name": name, "type": record_type, record_type.lower(): body}
    return changed(made, **changes)


def list_records(count: int) -> list[Document]:
    """Return the records of a usual zone, with one conflict, and fill it with the hosts of the teams."""
    lost = refusal("RecordSetConflict")
    records = [
        record("dns-platform", "@", "A", {"addresses": ["192.0.2.1", "192.0.2.2", "192.0.2.3"]}),
        record("dns-platform", "@", "MX", {"records": [{"preference": 10, "exchange": "mail.example.org"}]}),
        record("dns-platform", "@", "TXT", {"values": ["v=spf1 include:_spf.example.net -all", "verify=1"]}),
        record("dns-platform", "mail-2027._domainkey", "TXT", {"values": [DKIM]}),
        record("shop", "www", "CNAME", {"target": BALANCER}),
        record("shop", "*.pull-requests.staging.shop", "AAAA", {"addresses": ["2001:db8:85a3::8a2e:370:7334"]}),
        record("payments", "checkout", "A", {"addresses": ["203.0.113.10"]}),
        record("shop", "checkout", "A", {"addresses": ["198.51.100.50"]}, status__conditions=lost),
    ]
    for number in range(count - len(records)):
        team = TEAMS[number % len(TEAMS)]
        records.append(record(team, f"web-app-{number}.{team}", "A", {"addresses": [f"198.51.100.{number % 250}"]}))
    return records


@pytest.fixture
def open_console(
    start: Start,  # noqa: F811 — the imported fixture
    browser: Browser,
    screenshots: Path,
    monkeypatch: pytest.MonkeyPatch,
) -> Iterator[Open]:
    """Yield a function that shows these records to an administrator."""
    with ExitStack() as endings:

        def opened(records: list[Document]) -> Person:
            shared = changed(zone(DOMAIN, DOMAIN), metadata__namespace=ZONE["namespace"])
            client = start(RecordedCluster(monkeypatch, shared, *records), ZONE["namespace"])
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
    owner = open_console(list_records(count))

    owner.click("Names")
    assert f"{count} record sets of {count}" in owner.text
    owner.inspect(f"layout-{count}-names")
    check_table(owner, "Records")

    owner.click(f"dns-platform/{DOMAIN}")
    owner.inspect(f"layout-{count}-zone")
    check_table(owner, "Tree of names")
    assert owner.page.get_by_role("row").filter(has_text="checkout").count() == 2

    # The list cuts the key. The keyboard reaches the page that has all of it.
    owner.press(f"mail-2027._domainkey.{DOMAIN}")
    assert DKIM in owner.text.replace('" "', "")
    owner.inspect(f"layout-{count}-key")
