"""Nobody but the user's own browser gets a page."""

import webbrowser
from pathlib import Path
from queue import Queue

import pytest

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.ui import browser
from kubectl_dns.commands.ui.guard import BODY_LIMIT, HEADERS
from kubectl_dns.commands.ui.server import Console
from kubectl_dns.terminal.errors import CommandError
from tests.kubectl_dns.commands.ui.clients import Client, Start
from tests.kubectl_dns.memory_cluster import PUBLIC, MemoryCluster


@pytest.fixture
def client(start: Start, monkeypatch: pytest.MonkeyPatch) -> Client:
    return start(MemoryCluster(monkeypatch, PUBLIC), allow_changes=True)


def test_a_key_becomes_a_strict_cookie_for_a_random_path(client: Client, start: Start) -> None:
    assert client.welcome.headers["Set-Cookie"].split("; ")[1:] == [
        f"Path={client.root}",
        "HttpOnly",
        "SameSite=Strict",
    ]
    assert client.root != start(client.api.cluster).root
    assert client.console.server_address[0] == "127.0.0.1"


@pytest.mark.parametrize("path", ["/", "/?key=", "/?key=guess", "/?key=%C3%A4", "used"])
def test_a_missing_wrong_or_used_key_gets_no_cookie(client: Client, path: str) -> None:
    client.console.guard.new_address()

    seen = client.send("GET", client.entry if path == "used" else path)

    assert (seen.status, seen.headers["Set-Cookie"]) == (403, None)
    assert client.root not in seen.body


@pytest.mark.parametrize("page", ["", "status", "style.css"])
@pytest.mark.parametrize(
    "headers",
    [
        {"Cookie": None},
        {"Cookie": "dnsapi=guess"},
        {"Cookie": "dnsapi=\xe4"},
        {"Host": "site.example"},
        {"Host": "127.0.0.1"},
    ],
)
def test_nothing_is_read_without_the_cookie_and_the_exact_host(client: Client, page: str, headers: Document) -> None:
    assert client.send("GET", client.root + page, None, headers).status == 403
    assert client.api.cluster.paths == []


@pytest.mark.parametrize(
    ("headers", "status"),
    [
        ({"Origin": None}, 403),
        ({"Origin": "null"}, 403),
        ({"Origin": "http://127.0.0.1:8080"}, 403),
        ({"Content-Length": "-1"}, 411),
        ({"Transfer-Encoding": "chunked"}, 411),
        ({"Content-Length": str(BODY_LIMIT + 1)}, 413),
        ({"Content-Length": "9" * 5000}, 413),
    ],
)
def test_a_form_is_refused_by_its_headers_alone(client: Client, headers: Document, status: int) -> None:
    assert client.send("POST", f"{client.root}pause", "zone=dns/public", headers).status == status
    assert client.api.cluster.paths == []


def test_the_sender_of_an_oversized_form_gets_the_message(client: Client) -> None:
    assert "larger than 1 MiB" in client.post("preview", yaml="x" * 8 * BODY_LIMIT).text


def test_the_cookies_of_other_local_servers_do_no_harm(client: Client) -> None:
    assert (
        client.send("GET", client.root, None, {"Cookie": f'a={{"b": 1}}; {client.headers["Cookie"]}; c'}).status == 200
    )


@pytest.mark.parametrize(
    ("page", "status"),
    [
        ("api/v1/secrets", 404),
        ("../style.css", 404),
        ("export?zone=dns/../../secrets", 400),
        ("export?zone=dns/public&format=../x", 400),
        ("name?name=service/../x", 400),
        ("undo?name=www&namespace=dns/secrets", 400),
        ("names?q=%ff", 400),
    ],
)
def test_a_request_cannot_name_a_file_or_a_path_at_the_api_server(client: Client, page: str, status: int) -> None:
    assert client.get(page).status == status
    assert not [one for one in client.api.cluster.paths if ".." in one or "secrets" in one]


def test_every_response_has_the_security_headers(client: Client) -> None:
    for seen in (
        client.welcome,
        client.get(),
        client.get("script.js"),
        client.send("GET", "/"),
        client.send("PUT", "/"),
    ):
        assert {name: seen.headers[name] for name in HEADERS} == HEADERS


def test_a_port_in_use_is_an_error_with_advice(client: Client) -> None:
    with pytest.raises(CommandError, match=f"cannot listen on 127.0.0.1:{client.port}"):
        Console(client.console.snapshots.session, client.port)


def test_the_browser_gets_a_private_file_and_not_the_key(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    opened = Queue()
    monkeypatch.setattr(webbrowser, "open", opened.put)

    browser.show("http://127.0.0.1:1024/?key=K", tmp_path)

    (file,) = tmp_path.iterdir()
    assert (opened.get(timeout=60), file.stat().st_mode & 0o777) == (file.as_uri(), 0o600)
    assert "url=http://127.0.0.1:1024/?key=K" in file.read_text()
