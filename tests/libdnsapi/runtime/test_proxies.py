"""The variables about proxies mean what they mean to Go programs. No connection is made."""

import pytest

from libdnsapi.runtime.proxies import describe_proxy, proxy_for
from tests.proxies import only

PROXY = "http://proxy.example:3128"


@pytest.mark.parametrize(
    ("no_proxy", "host", "is_direct"),
    [
        (".svc,.cluster.local,10.96.0.0/12", "10.96.0.1:443", True),
        (".svc,.cluster.local,10.96.0.0/12", "10.112.0.1", False),
        (".svc, .cluster.local , 10.96.0.1/12", "10.111.0.1", True),
        ("10.96.0.0/12", "[::ffff:10.96.0.1]", True),
        ("10.96.0.0/12", "[fd00::1]", False),
        ("10.96.0.0/12", "kubernetes.default.svc", False),
        ("10.96.0.0/99,,:443,/", "10.96.0.1", False),
        ("fd00::/108", "[fd00::1]:443", True),
        ("fd00:0::1", "[fd00::1]", True),
        ("[fd00::1]:443", "[fd00::1]", True),
        ("[fd00::1]:6443", "[fd00::1]", False),
        ("10.96.0.1", "10.96.0.1:6443", True),
        ("10.96.0.1:443", "10.96.0.1", True),
        ("10.96.0.1:80", "10.96.0.1", False),
        ("0.1", "10.96.0.1", False),
        ("example.com", "example.com", True),
        ("Example.COM", "api.example.com", True),
        ("example.com", "badexample.com", False),
        (".example.com", "example.com", False),
        (".example.com", "api.example.com", True),
        ("*.example.com", "api.example.com", True),
        ("example.com:8443", "api.example.com", False),
        ("example.com:443", "api.example.com", True),
        ("other.example,*", "10.96.0.1", True),
        ("", "example.com", False),
        ("", "localhost", True),
        ("", "127.0.0.2", True),
        ("", "[::1]", True),
    ],
)
def test_no_proxy_is_matched(monkeypatch: pytest.MonkeyPatch, no_proxy: str, host: str, is_direct: bool) -> None:
    only(monkeypatch, HTTPS_PROXY=PROXY, NO_PROXY=no_proxy)

    assert proxy_for(f"https://{host}/path") == (None if is_direct else PROXY)


@pytest.mark.parametrize(
    ("variables", "proxy"),
    [
        ({"https_proxy": PROXY}, PROXY),
        ({"HTTPS_PROXY": PROXY, "https_proxy": "http://other.example"}, PROXY),
        ({"HTTPS_PROXY": "", "https_proxy": PROXY}, PROXY),
        ({"HTTPS_PROXY": "proxy.example:3128"}, PROXY),
        ({"HTTPS_PROXY": PROXY, "no_proxy": "example.com"}, None),
        ({"HTTP_PROXY": PROXY}, None),
    ],
)
def test_the_variable_of_the_scheme_counts(monkeypatch: pytest.MonkeyPatch, variables: dict, proxy: str | None) -> None:
    only(monkeypatch, **variables)

    assert proxy_for("https://example.com") == proxy


@pytest.mark.parametrize("proxy", [PROXY, "http://user:p@ss://word@proxy.example:3128/", "proxy.example:3128"])
def test_a_message_names_only_the_address_of_a_proxy(proxy: str) -> None:
    assert describe_proxy(proxy) == " through the proxy proxy.example:3128"
