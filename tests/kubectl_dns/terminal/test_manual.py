"""Messages name a page of the manual by its title, and by its URL once the project has an address."""

import pytest

from kubectl_dns.terminal import manual
from libdnsapi import __version__

ADDRESS = "https://github.com/Example-Org/dnsapi"


@pytest.mark.parametrize(
    ("path", "words", "address"),
    [
        ("how-to/upgrade.md", 'the manual\'s page "Upgrade"', "how-to/upgrade.md"),
        (
            manual.locate_alert("DnsapiDrift"),
            'the manual\'s page "Alerts", section DnsapiDrift',
            "alerts.md#dnsapidrift",
        ),
        (
            manual.WEBHOOK_SELECTORS,
            'the manual\'s page "Troubleshooting", section "The webhook skips some namespaces"',
            "troubleshooting.md#the-webhook-skips-some-namespaces",
        ),
    ],
)
def test_an_address_adds_the_url_of_a_page(
    path: str, words: str, address: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    assert manual.page(path) == words

    monkeypatch.setattr(manual, "ADDRESS", ADDRESS)

    assert manual.page(path) == f"{words} ({ADDRESS}/blob/HEAD/docs/{address})"


def test_with_an_address_commands_name_the_published_chart(monkeypatch: pytest.MonkeyPatch) -> None:
    assert manual.name_chart() == [f"dnsapi-{__version__}.tgz"]

    monkeypatch.setattr(manual, "ADDRESS", ADDRESS)

    assert manual.name_chart() == ["oci://ghcr.io/example-org/charts/dnsapi", "--version", __version__]
